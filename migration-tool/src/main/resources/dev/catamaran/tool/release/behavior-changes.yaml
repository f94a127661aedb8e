# The differences between releases that can hurt applications, by the name of their finding.
# GeneratedCallsIT found them, and generated-differences.txt says which releases have each.
#
#   change     completes "On Nacos X, ..."
#   remedy     what the operator can do
#
# The other fields are regular expressions. A match of the first three blocks the upgrade.
#   calls      searched in a logged call: PUT /v1/ns/instance {enabled=false, serviceName=a} 200 curl/8.1
#              A registration ends with other-kind=true if its service also has instances of the other kind.
#              The read of a config has the parameter servedAs, with the content type that it gets now.
#   instances  searched in a registered instance:
#              ephemeral=true clusters-at-address=1 slow-heartbeat=false cluster=DEFAULT metadata={a=1}
#   clients    matches a connected SDK: Nacos-Go-Client:v1.0.1
#   unless     a call of the same caller for the same service that makes its "calls" harmless
#   hints      a logged or counted call that earns a note

offline-flag-kept:
  change: >-
    an offline flag, a weight or metadata that an update has set outlasts a new registration, so an instance that is
    redeployed at the same address within a minute stays offline or keeps the old values
  remedy: >-
    once the instance has started, have the script send PUT /v1/ns/instance with enabled=true, the usual weight and the
    new metadata. The check recognizes that call if its parameters are in the URL
  # A call that names no service has its parameters in its body, where the log does not show them.
  calls: '^(PUT|PATCH) /v1/ns/instance \{(.*(enabled?=false|weight=0[.0]*[,}]).* 200 |(?!.*serviceName=).* 200 )'
  unless: '^(PUT|PATCH) /v1/ns/instance (?!.*(enabled?=false|weight=0[.0]*[,}])).*(enabled?=true|weight=).* 200 '
  hints: '^(PUT|PATCH|DELETE) /v1/ns/instance/metadata/batch |^(PUT|PATCH) /v1/ns/instance '

service-made-persistent:
  change: a service that POST /v1/ns/service has created is persistent, and refuses ephemeral instances
  remedy: have the application register without creating its service first, since a registration creates the service
  calls: '^POST /v1/ns/service .* 200 '
  unless: '^POST /v1/ns/instance .*ephemeral=false'
  hints: '^POST /v1/ns/service '

service-kinds-mixed:
  change: a service takes either persistent or ephemeral instances, and refuses the other kind
  remedy: register one of the two kinds under another service name
  calls: '^POST /v1/ns/instance .* 200 .* other-kind=true$'

list-field-gone:
  change: >-
    the hosts of GET /v1/ns/instance/list lack the field valid, so an application that keeps only valid hosts finds none
  remedy: >-
    have applications read the field healthy, for which subscribers need the Go SDK 1.1.0 or later. Versions up to 1.1.3
    still report themselves as 1.0.1, so with those, accept this finding afterwards
  calls: '^GET /v1/ns/instance/list .* Nacos-[Gg]o-Client:v1\.0\.'
  clients: 'Nacos-[Gg]o-Client:v1\.0\..*'

cluster-name-refused:
  change: a registration is refused if its cluster name has other characters than letters, digits and '-'
  remedy: give the cluster another name, in its providers and in the consumers that ask for it
  instances: ' cluster=(?![0-9a-zA-Z-]* metadata=)'
  calls: '^POST /v\d/ns/instance .*clusterName=[0-9a-zA-Z-]*[^0-9a-zA-Z,}-].* 200 '

heartbeat-settings-refused:
  change: a registration is refused if its heartbeat interval is longer than its heartbeat timeout or its delete timeout
  remedy: >-
    correct the metadata preserved.heart.beat.interval, preserved.heart.beat.timeout and preserved.ip.delete.timeout,
    whose defaults are 5000, 15000 and 30000
  instances: ' slow-heartbeat=true '

one-instance-per-address:
  change: a service keeps one instance for each address, so a registration in one cluster replaces that in another
  remedy: register each address in only one cluster of a service
  instances: '^ephemeral=true clusters-at-address=(?!1 )'

reserved-metadata:
  change: >-
    the metadata keys publishInstanceWeight and publishInstanceEnable make the service's list fail, and customInstanceId
    is removed
  remedy: rename that key
  instances: '[{ ](publishInstanceWeight|publishInstanceEnable|customInstanceId)='

instance-id-changed:
  change: an instance that asks for a snowflake ID gets another form of ID
  remedy: make sure that no application parses the instance ID, for example as a worker number
  instances: 'preserved\.instance\.id\.generator=snowflake'

group-wildcard-gone:
  change: GET /v1/ns/service/list with groupName=* lists no service
  remedy: have the caller list each group, or use GET /v1/ns/catalog/services
  calls: '^GET /v1/ns/service/list .*groupName=\*'

trailing-slash-refused:
  change: a route is not found if its path ends with a slash
  remedy: remove the slash from the caller's URL
  calls: '^\S+ /v\d/.*trailingSlash=true.* 200 '

catalog-with-instances-fails:
  change: GET /v1/ns/catalog/services with withInstances=true fails
  remedy: have the caller leave that parameter out, and list each service's instances
  calls: '^GET /v1/ns/catalog/services .*withInstances=true'

instance-update-changed:
  change: >-
    an update of an instance no longer creates an absent one, keeps the metadata keys that were registered, and enables
    the instance unless it says otherwise
  remedy: have the caller register with POST, and pass the cluster and the flags ephemeral and enabled to each update
  hints: '^(PUT|PATCH) /v1/ns/instance '

absent-answers-changed:
  change: a read of an absent service or instance no longer answers with the status 500, but with 400 or 404
  remedy: have the caller take those for "absent" too
  hints: '^GET /v1/ns/(service|instance) .* 500 '

service-delete-refused:
  change: a service that still has instances cannot be deleted
  remedy: have the caller deregister the instances first
  hints: '^DELETE /v1/ns/service '

service-name-grouped:
  change: the field serviceName of a listed host begins with the group, as in DEFAULT_GROUP@@orders
  remedy: have the caller accept both forms
  hints: '^GET /v1/ns/instance/list .* 200 (?!Nacos-)\S'

config-content-type-changed:
  change: a config is served as text/plain, whatever its type, so a proxy may begin to compress it
  remedy: have the caller parse the content itself, and turn gzip off for Java SDKs before 1.4
  hints: '^GET /v1/cs/configs \{(?!.*show=).*servedAs=(?!text/plain)'

unhealthy-not-served:
  change: a service without settings whose instances are all unhealthy no longer lists them as healthy
  remedy: save a protection threshold for that service
