# Reduces an access log to its distinct calls. Logs hold tokens and passwords, so only listed
# parameters are printed, and other fields only if they have the form of an address, a time or a product.
#
# Output, separated by tabs:
#   call METHOD PATH QUERY STATUS AGENT TIME ADDRESSES COUNT
#   tokenless ADDRESS AGENT
#   since TIME-OF-THE-FIRST-LINE
#   end  LINES-UNDERSTOOD LINES-WITH-AN-AGENT
BEGIN {
    OFS = "\t"
    MAX_SHAPES = 2000; MAX_CALLS = 5000; CALLS_PER_SHAPE = 100; ADDRESS_CHARS = 300
    context = ENVIRON["CONTEXT"]
    addAll("tenant namespaceId namespace", namespaces)
    addAll("dataId group groupName tag serviceName clusters clusterName healthyOnly pageNo pageSize", readParameters)
    addAll("ip port cluster nid id role appName hasIpCount serviceNameParam groupNameParam onlyStatus", readParameters)
    addAll("serviceName groupName clusterName", namingParameters)
    # The values of these select a handler or a behaviour, so each value has a ring of its own.
    addAll("search show beta export exportV2 import clone delType checkNamespaceIdExist withInstances", flags)
    addAll("enabled enable ephemeral healthy weight", namingFlags)
}

function addAll(text, set,    words, i) {
    for (i = split(text, words, " "); i > 0; i--) set[words[i]] = 1
}

function found(matches, text) { return matches ? substr(text, RSTART, RLENGTH) : "" }

function userAgent(text) {
    # These two HTTP libraries pose as browsers.
    if (index(text, "PowerShell")) return "PowerShell"
    if (index(text, "Hutool")) return "Hutool"
    if (!match(text, /[ "](Catamaran|Nacos-[A-Za-z#+-]+(:v?[0-9.]+|:catamaran)?|[A-Za-z][A-Za-z_-]*\/v?[0-9][0-9.]*)/)) return ""
    return substr(found(1, text), 2, 60)
}

function timeIn(text) { return found(match(text, /[0-9][0-9]\/[A-Z][a-z][a-z]\/[0-9:]+ [-+][0-9]+/), text) }

function addressIn(text,    one) {
    one = found(match(text, /[ "]([0-9]+\.[0-9]+\.[0-9]+\.[0-9]+|[0-9a-f]*:[0-9a-f]*:[0-9a-f]*:[0-9a-f:]+)/), text)
    return one == "" ? "unknown" : substr(one, 2, 45)
}

# Whether a protected route was called without credentials in its URL. An SDK has them in the body.
function isTokenless(url) {
    return (agent !~ /^Nacos-/ || agent ~ /^Nacos-Server/) && !index(url, "accessToken=") && !index(url, "username=") &&
        url ~ /\/v[123]\/((client\/|admin\/)?(cs\/configs?|ns\/(instance|service)(\/list)?)|auth\/[a-z]+)($|\?)/ && !index(url, "/login")
}

function isPeerRoute(path) {
    return path ~ /^\/v1\/(cs\/communication|core\/cluster\/report|ns\/(distro|raft\/(beat|vote|datum|peer)))/ ||
        path ~ /^\/v1\/ns\/(service\/(status|checksum)|operator\/server\/status)/
}

# The driver adapts a container's own probes.
function isProbe() {
    return agent ~ /^kube-probe/ ||
        (ENVIRON["IN_CONTAINER"] != "" && path ~ /\/health/ && address ~ /^(127\.0\.0\.1|[0:]+1)$/)
}

# Without user agents, other calls could be those of a peer, the console or Catamaran.
function isClientCall(path, query) {
    return path ~ /^\/v[123]\/(client\/)?(cs\/configs?(\/listener)?|ns\/instance(\/beat|\/list)?)$/ &&
        query !~ /&(search|show|beta|export|exportV2)=/
}

# Sets query to the parameters that may leave the node, and form to their names and the namespace.
function reduceQuery(text,    pairs, count, i, at, name, namingWrite, byValue) {
    query = form = ""
    namingWrite = method != "GET" && path ~ /\/ns\// && path !~ /\/beat$/
    count = split(text, pairs, "&")
    for (i = 1; i <= count && length(query) < 2000; i++) {
        at = index(pairs[i], "=")
        name = substr(pairs[i], 1, at - 1)
        # Each client has a port of its own, so only the subscription itself is kept.
        if (pairs[i] ~ /^udpPort=[1-9]/) { query = query "&udpPort=true"; form = form "&udpPort" }
        byValue = name in namespaces || name in flags || (namingWrite && name in namingFlags)
        if (!byValue && !(method == "GET" && name in readParameters) && !(namingWrite && name in namingParameters)) continue
        # A caller that joins its parameters wrongly puts its token into a value.
        if (substr(pairs[i], at + 1) ~ /=|%3[Dd]/ || length(pairs[i]) > 1000) continue
        query = query "&" pairs[i]
        form = form "&" (byValue ? pairs[i] : name)
    }
}

# Each shape of call keeps its latest calls in a ring, so that a frequent shape displaces no rare one.
function remember(shape, call,    slot) {
    if (!(call in latest)) {
        if (!(shape in position) && shapes++ >= MAX_SHAPES) return
        slot = position[shape] % CALLS_PER_SHAPE
        if (calls >= MAX_CALLS && !((shape, slot) in ring)) slot = 0
        position[shape] = slot + 1
        if ((shape, slot) in ring) {
            delete latest[ring[shape, slot]]
            delete counts[ring[shape, slot]]
            delete addresses[ring[shape, slot]]
        } else calls++
        ring[shape, slot] = call
    }
    counts[call]++
    latest[call] = substr(before after, 1, 500)
    if (!index(" " addresses[call], " " address " ")) addresses[call] = addresses[call] address " "
    while (length(addresses[call]) > ADDRESS_CHARS) addresses[call] = substr(addresses[call], index(addresses[call], " ") + 1)
}

since == "" && NR <= 4 { since = timeIn($0) }
NR <= 2 && /^oldest / { next }

# match() is slow in GNU awk, so it is kept away from the long URLs.
match($0, /(GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE) \//) {
    before = " " substr($0, 1, RSTART - 1)
    split(substr($0, RSTART), request, " ")
    if (request[3] !~ /^HTTP\/[0-9]\.[0-9]/ || request[2] ~ /[^!-~]/) next
    after = substr($0, RSTART + length(request[1] " " request[2] " HTTP/1.1")) " "
    if (!match(after, /^[^0-9A-Za-z]+(status[^0-9]+)?[1-5][0-9][0-9][^0-9.]/)) next
    status = substr(after, RLENGTH - 3, 3) + 0
    understood++
    agent = userAgent(after before)
    if (agent != "") withAgent++
    # Some monitors call themselves Mozilla, but the console never asks a health route.
    if (agent ~ /^Mozilla/ && !index(request[2], "/console/health/")) next
    if (agent ~ /^Catamaran/ || index(request[2], "CATAMARAN_UPGRADE")) next
    if (status == 200 && isTokenless(request[2])) {
        address = addressIn(before)
        if (!((address OFS agent) in tokenless) && tokenlessCallers++ < 100) tokenless[address OFS agent] = 1
    }
    if (agent ~ /^Nacos-Server/) next

    method = request[1]
    path = substr(request[2], 1, match(request[2] "?", /[?;&=%]/) - 1)
    gsub(/\/\/+/, "/", path)
    if (index(path, context "/") != 1 || length(path) > 200) next
    path = substr(path, length(context) + 1)
    slash = path != "/" && sub(/\/$/, "", path)
    # A caller can rely on the error for an absent config, service or instance.
    if (status >= 400 && !(status ~ /^(400|404|500)$/ && path ~ /\/(cs\/configs?|ns\/(service|instance))$/)) next
    address = addressIn(before)
    if (isPeerRoute(path) || isProbe() || path ~ /^\/catamaran\//) next
    # Catamaran's timers on the nodes send no user agent.
    if (agent == "" && request[3] ~ /^HTTP\/1\.0/ && method != "GET" && path ~ /\/switches$|\/configs?$/) next

    reduceQuery(substr(request[2], index(request[2], "?") + 1))
    if (method == "GET" && agent !~ /^Nacos-/ && request[2] ~ /[?&](accessToken|username)=/) { query = query "&withLogin=true"; form = form "+" }
    if (slash) { query = query "&trailingSlash=true"; form = form "/" }
    # The pattern of Nacos's images before 3.0 ends with the status, the size and the duration.
    if (after ~ /^[-" 0-9]*[0-9] $/ && !isClientCall(path, query)) next
    remember(method OFS path OFS form OFS status OFS agent, method OFS path OFS query OFS status OFS agent)
}

END {
    for (call in tokenless) print "tokenless", call
    for (call in latest) {
        split(call, fields, OFS)
        time = timeIn(latest[call])
        if (withAgent || isClientCall(fields[2], fields[3])) print "call", call, time, addresses[call], counts[call]
    }
    print "since", since
    print "end", understood + 0, withAgent + 0
}
