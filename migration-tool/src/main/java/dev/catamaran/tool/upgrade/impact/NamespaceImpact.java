package dev.catamaran.tool.upgrade.impact;

import static dev.catamaran.tool.release.ReleaseDifferences.DEFAULT;
import static dev.catamaran.tool.release.ReleaseDifferences.MISSING;
import static dev.catamaran.tool.release.ReleaseDifferences.SEPARATE;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.ReleaseDifferences.Call;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds configs and callers whose namespace ID names other data on the target. */
record NamespaceImpact(String from, String to, Usage usage) {
    static final String CHANGED = "namespace-changed";

    /** The IDs that some releases take for the default namespace, and others for a separate one. */
    static final List<String> ALIASES = List.of(ConfigKey.PUBLIC, "null");

    List<Finding> findings() {
        return ALIASES.stream()
                .flatMap(id -> Stream.of(hiddenConfigs(id), loggedCalls(id), listeners(id)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> hiddenConfigs(String id) {
        List<Call> reads =
                Call.all().stream()
                        .filter(call -> call.operation().equals("read"))
                        .filter(call -> call.namespace().equals(id))
                        .filter(call -> call.reaches(from).equals(SEPARATE))
                        .toList();
        List<ConfigKey> hidden =
                usage.configsIn(id)
                        .filter(config -> reads.stream().anyMatch(read -> differs(read, config)))
                        .toList();
        String evidence =
                "Nacos %s takes the namespace ID %s for the default namespace, and so hides the configs stored under that ID: %s"
                        .formatted(to, id, Baseline.some(hidden));
        return CallerImpact.finding(CHANGED, evidence, remedyForHidden(id, hidden), List.of())
                .when(!hidden.isEmpty());
    }

    private String remedyForHidden(String id, List<ConfigKey> hidden) {
        List<ConfigKey> taken =
                hidden.stream().filter(config -> usage.md5("", config).isPresent()).toList();
        return "save their content with catamaran export --include configs. Publish each that is in use with the same content in the default namespace. Delete the others under the ID %s, such as copies that Nacos 3.x has left"
                        .formatted(id)
                + (taken.isEmpty()
                        ? ""
                        : ". A publish would overwrite another config of the same name for %s: if both are in use, move one with its readers to a namespace of its own"
                                .formatted(Baseline.some(taken)));
    }

    private Optional<Finding> loggedCalls(String id) {
        List<LoggedCall> calls =
                usage.calls().stream()
                        .filter(call -> call.namespace().equals(id) && differs(call))
                        .toList();
        if (calls.isEmpty()) {
            return Optional.empty();
        }
        String otherTarget =
                UpgradePolicy.alternativesTo(NacosReleases.version(to)).stream()
                        .map(other -> new NamespaceImpact(from, other.text(), usage))
                        .filter(other -> calls.stream().noneMatch(other::differs))
                        .findFirst()
                        .map(NamespaceImpact::to)
                        .map("take Nacos %s instead, which answers as today, or "::formatted)
                        .orElse("");
        String routes = Baseline.some(calls.stream().map(CallerImpact::route).toList());
        String evidence =
                "on Nacos %s, the namespace ID %s names other configs in %s, which is called by %s"
                        .formatted(to, id, routes, LoggedCall.describeCallers(calls));
        String remedy = otherTarget + "have these callers leave the namespace empty";
        return Optional.of(CallerImpact.finding(CHANGED, evidence, remedy, calls));
    }

    private Optional<Finding> listeners(String id) {
        List<Usage.Listener> affected =
                usage.listeners().stream()
                        .filter(one -> one.config().namespace().equals(id) && differs(one))
                        .toList();
        String configs = Baseline.some(affected.stream().map(Usage.Listener::config).toList());
        List<Client> clients = affected.stream().map(Usage.Listener::client).toList();
        String evidence =
                "on Nacos %s, clients with the namespace ID %s get other content or no updates for %s. Listening now: %s"
                        .formatted(to, id, configs, String.join("; ", Client.describe(clients)));
        String remedy =
                "put the configs that they need into the default namespace, and restart them with"
                        + " an empty namespace";
        return CallerImpact.finding(CHANGED, evidence, remedy, List.of()).when(!affected.isEmpty());
    }

    private boolean differs(LoggedCall logged) {
        Optional<String> api = PublicRoutes.configApi(CallerImpact.route(logged));
        if (api.isEmpty()) {
            return false;
        }
        String operation = logged.method().equals("POST") ? "write" : "read";
        Call call = new Call(operation, api.get(), logged.namespace());
        String group = logged.parameters().get("group");
        String dataId = logged.parameters().get("dataId");
        return (call.isWrite() || group == null || dataId == null || usage.content().isEmpty())
                ? moves(call)
                : differs(call, new ConfigKey(logged.namespace(), group, dataId));
    }

    /** A client that reads one namespace and listens to another is not told of changes. */
    private boolean differs(Usage.Listener listener) {
        ConfigKey config = listener.config();
        String protocol = listener.client().grpc() ? "grpc" : "v1";
        Call read = new Call("read", protocol, config.namespace());
        Call listen = new Call("listen", protocol, config.namespace());
        return differs(read, config)
                || (served(read, config, from).isPresent()
                        && read.reaches(from).equals(listen.reaches(from))
                        && !read.reaches(to).equals(listen.reaches(to)));
    }

    private boolean differs(Call read, ConfigKey config) {
        return moves(read) && !served(read, config, from).equals(served(read, config, to));
    }

    private boolean moves(Call call) {
        return !call.reaches(from).equals(MISSING) && !call.reaches(from).equals(call.reaches(to));
    }

    /** The MD5 of what a read would get from today's rows. */
    private Optional<String> served(Call read, ConfigKey config, String release) {
        if (!read.reaches(release).equals(DEFAULT)) {
            return usage.md5(read.namespace(), config);
        }
        // 3.x merges both IDs; conflicts between them have a finding of their own
        return usage.md5(ConfigKey.PUBLIC, config)
                .filter(any -> Trait.NACOS_3.test(release))
                .or(() -> usage.md5("", config));
    }
}
