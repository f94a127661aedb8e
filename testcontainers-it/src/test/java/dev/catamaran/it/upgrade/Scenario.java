package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One row of {@code scenarios.csv}; see {@code docs/how-to/test-the-whole-upgrade.md}.
 *
 * @param then the releases that follow {@code to}, separated by spaces
 */
public record Scenario(
        String id,
        String setup,
        String way,
        String direction,
        String from,
        String to,
        String then,
        List<String> options) {
    static final String SELECTION = "catamaran.it.scenarios";

    private static final String COMMON_OPTIONS =
            "stock|heavy|http-only|no-miss|paused-job|killed-job|kill-between-jobs|lost-journal|dead-driver|secure|small|no-filter|default-settle|check|doctor|hooks|kill|failing|(via|paused-at)=.+";
    private static final String HOST_OPTIONS =
            "aged|hardened|old-bash|old-file|faults|aftermath|same-database|interrupted|disturbed-dump|restart|(servers|logins|start|storage|timezone|filter|earlier|nginx|access)=.+";

    public Scenario {
        String platformOptions =
                switch (setup) {
                    case "hosts-in-place", "hosts-separate" -> HOST_OPTIONS;
                    case "docker" -> "final-files|example=hosts";
                    case "compose" ->
                            "final-files|handover|no-sudo|example=cluster-(hostname|embedded)";
                    case "kubernetes" ->
                            "final-files|handover|admin-role|argo|faults|cluster-ip|hostile|ordered|no-claims|deleted-pods|crashed|storage=derby|example=(quick-start|deployment|actuator|operator)";
                    case "commands" -> "";
                    default -> throw new IllegalArgumentException(id + ": unknown set-up " + setup);
                };
        require(id, way, "staged|rolling|single|offline");
        require(id, direction, "forward|undo|rollback|restart");
        for (String option : options) {
            require(id, option, COMMON_OPTIONS + "|" + platformOptions);
        }
    }

    private static void require(String id, String word, String known) {
        if (!word.matches(known)) {
            throw new IllegalArgumentException("%s: %s is none of %s".formatted(id, word, known));
        }
    }

    static Scenario parse(String line) {
        String[] cells = line.split(",", -1);
        if (cells.length != 8) {
            throw new IllegalArgumentException("a scenario needs 8 columns: " + line);
        }
        List<String> options = cells[7].isEmpty() ? List.of() : List.of(cells[7].split(" ", -1));
        return new Scenario(
                cells[0], cells[1], cells[2], cells[3], cells[4], cells[5], cells[6], options);
    }

    String line() {
        return String.join(
                ",", id, setup, way, direction, from, to, then, String.join(" ", options));
    }

    static List<Scenario> all() {
        try (InputStream table = Scenario.class.getResourceAsStream("/scenarios.csv")) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .skip(1)
                    .map(Scenario::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Optional<Scenario> named(String id) {
        return all().stream().filter(row -> row.id.equals(id)).findFirst();
    }

    /** The rows with these comma-separated IDs, or all rows for an empty text. */
    static List<Scenario> select(String ids) {
        return ids.isBlank()
                ? all()
                : Stream.of(ids.split(",", -1))
                        .map(String::strip)
                        .map(id -> named(id).orElseThrow(() -> unknown(id)))
                        .toList();
    }

    private static IllegalArgumentException unknown(String id) {
        return new IllegalArgumentException(
                "-D%s: scenarios.csv has no row with the ID '%s'".formatted(SELECTION, id));
    }

    boolean has(String option) {
        return options.contains(option);
    }

    Optional<String> value(String key) {
        return options.stream()
                .filter(option -> option.startsWith(key + "="))
                .map(option -> option.substring(key.length() + 1))
                .findFirst();
    }

    boolean isStaged() {
        return way.equals("staged");
    }

    boolean isRolling() {
        return way.equals("rolling");
    }

    boolean isSingle() {
        return way.equals("single");
    }

    boolean isOffline() {
        return way.equals("offline");
    }

    boolean hasNginx() {
        return value("nginx").isPresent();
    }

    /** Whether the last release begins the job. */
    boolean isBegunByRelease() {
        return has("paused-job") || has("killed-job");
    }

    /** How many instances the HTTP provider keeps registered. */
    int steadyInstances() {

        return has("small") ? 7 : Workload.STEADY_INSTANCES;
    }

    /** Whether the last release serves no SDK of 1.x, so that all applications need one of 2.x. */
    boolean isGrpcOnly() {
        return Trait.LACKS_ADAPTER.test(last());
    }

    /** Whether the applications begin with an SDK of 1.x, and are updated after the first job. */
    boolean updatesSdks() {
        return isGrpcOnly() && isStaged();
    }

    NacosApi observer(String server) {
        NacosApi api = new NacosApi(server);
        if (gainsAdminLogin()) {
            return api.followingV3(Logins.clientSettings(Hosts.ADMIN));
        }
        return isGrpcOnly() ? api.followingV3() : api;
    }

    /** Whether servers without authentication end as a 3.x, whose admin API needs a login. */
    boolean gainsAdminLogin() {
        return !hasLogins() && last().startsWith("3.");
    }

    boolean hasLogins() {
        return !has("logins=off");
    }

    /** The release that runs at the end. */
    String last() {
        return then.isEmpty() ? to : later().get(later().size() - 1);
    }

    List<String> later() {
        return then.isEmpty() ? List.of() : List.of(then.split(" ", -1));
    }

    /** The releases that the driver meets, in order. */
    List<String> releases() {
        return Stream.concat(Stream.of(from, value("via").orElse(to), to), later().stream())
                .distinct()
                .toList();
    }

    /** Whether the first servers accept long metadata and Chinese data ids. */
    boolean acceptsAnyParameter() {
        return !has("stock") || !hasParameterCheck();
    }

    private boolean hasParameterCheck() {
        return !from.matches("1\\..*|2\\.[012]\\..*");
    }

    /** The operator's settings, which the {@link Probes} expect to stay in force. */
    List<String> settings() {
        List<String> settings = new ArrayList<>();

        if (has(Securing.OPTION)) {
            settings.add(Securing.shortTokens(from));
        }
        if (from.startsWith("3.")) {
            // the first servers would log their secrets, in files that the later ones continue
            settings.add("logging.level.com.alibaba.nacos.core=WARN");
            settings.add("logging.level.com.alibaba.nacos.common.remote.client=OFF");
        }
        if (!has("stock")) {
            settings.add(
                    "management.endpoints.web.exposure.include="
                            + (platform() == UpgradePlatform.HOSTS ? "*" : "prometheus"));
            // Spring Boot renamed this key, and Nacos 1.4.1 reads both names
            settings.add(
                    from.matches("1\\.3\\..*|1\\.4\\.1")
                            ? "server.tomcat.max-http-post-size=10MB"
                            : "server.tomcat.max-http-form-post-size=10MB");
            if (hasParameterCheck()) {
                settings.add("nacos.core.param.check.enabled=false");
            }
        }
        return settings;
    }

    public UpgradePlatform platform() {
        return switch (setup) {
            case "docker" -> UpgradePlatform.DOCKER;
            case "compose" -> UpgradePlatform.COMPOSE;
            case "kubernetes" -> UpgradePlatform.KUBERNETES;
            case "commands" -> UpgradePlatform.OWN_COMMANDS;
            default -> UpgradePlatform.HOSTS;
        };
    }

    /** The rows of the compatibility matrix that this scenario fills. */
    public List<String> upgrades() {
        if (direction.equals("restart")) {
            return List.of("restart of " + from);
        }
        List<String> upgrades = new ArrayList<>(List.of("%s, %s to %s".formatted(way, from, to)));
        String before = to;
        for (String next : later()) {
            upgrades.add("%s, %s to %s".formatted(isSingle() ? way : "rolling", before, next));
            before = next;
        }
        if (!direction.equals("forward")) {
            upgrades.add("%s, %s to %s".formatted(way, direction, from));
        }
        return upgrades;
    }

    @Override
    public String toString() {
        return id;
    }
}
