package dev.catamaran.tool.upgrade.impact;

import static dev.catamaran.tool.release.ReleaseDifferences.DEFAULT;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.release.ReleaseDifferences.Call;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds users who lose or gain a right, because releases spell the default namespace differently.
 */
record PermissionImpact(String from, String to, Usage usage) {
    private static final String LOST = "permission-lost";
    private static final String WIDENED = "permission-widened";
    private static final List<Call> CALLS =
            Call.all().stream().filter(call -> !call.namespace().equals("null")).toList();

    /** Nacos checks a listen request against the namespace, since it names no single config. */
    private static final String LISTENERS =
            ". Applications that listen to configs get no updates with a permission for single"
                + " configs: move them and their configs to a namespace of their own, or let them"
                + " read the whole default namespace";

    /** A stored permission. Its resource is {@code namespace:group:type/name}, with wildcards. */
    private record Permission(String role, String resource, String action) {
        /** The resource without its namespace, narrowed to the call's type if it covers both. */
        String scope(Call call) {
            String scope = resource.substring(resource.indexOf(':') + 1);
            return (scope.equals("*") ? "*:*" : scope)
                    .replaceFirst(":\\*$", ":" + type(call) + "/*");
        }

        boolean allows(Call call, String scope, String release) {
            String pattern = Pattern.quote(resource).replace("*", "\\E.*\\Q");
            return action.contains(actionOf(call))
                    && !scope.contains(call.isNaming() ? ":config/" : ":naming/")
                    && Stream.of("", ConfigKey.PUBLIC)
                            .filter(prefix -> (prefix + ":" + scope).matches(pattern))
                            .anyMatch(prefix -> call.isAllowedBy(prefix, release));
        }

        @Override
        public String toString() {
            return "the permission %s (%s) of the role %s".formatted(resource, action, role);
        }
    }

    List<Finding> findings() {
        if (!usage.authEnabled()) {
            return List.of();
        }
        List<Permission> permissions =
                usage.rows(ContentKey.Type.PERMISSION)
                        .filter(row -> row.size() == 3)
                        .map(row -> new Permission(row.get(0), row.get(1), row.get(2)))
                        .sorted(Comparator.comparing(Permission::toString))
                        .toList();
        Map<String, Set<String>> rolesByUser = new TreeMap<>();
        for (List<String> row : usage.rows(ContentKey.Type.ROLE).toList()) {
            if (row.size() == 2) {
                rolesByUser.computeIfAbsent(row.get(1), user -> new HashSet<>()).add(row.get(0));
            }
        }
        Map<Set<String>, List<String>> usersByRoles = new LinkedHashMap<>();
        rolesByUser.forEach(
                (user, roles) ->
                        usersByRoles.computeIfAbsent(roles, same -> new ArrayList<>()).add(user));
        usersByRoles.keySet().removeIf(roles -> roles.contains("ROLE_ADMIN"));

        boolean hasPublicConfigs = usage.configsIn(ConfigKey.PUBLIC).findAny().isPresent();
        List<Call> useful =
                CALLS.stream()
                        .filter(call -> hasPublicConfigs || call.reaches(from).equals(DEFAULT))
                        .toList();
        List<Finding> findings = new ArrayList<>();
        usersByRoles.forEach(
                (roles, users) -> {
                    List<Permission> held =
                            permissions.stream().filter(one -> roles.contains(one.role())).toList();
                    for (Permission permission : held) {
                        lost(permission, held, useful, users).ifPresent(findings::add);
                        widened(permission, held, users).ifPresent(findings::add);
                    }
                });
        lostInNullNamespace(permissions).ifPresent(findings::add);
        return findings;
    }

    /** Before 3.x, a permission for the default namespace also covers the services in "null". */
    private Optional<Finding> lostInNullNamespace(List<Permission> permissions) {
        Call list = new Call("list", "v1", "null");
        List<LoggedCall> calls =
                usage.calls().stream()
                        .filter(call -> call.namespace().equals("null"))
                        .filter(call -> PublicRoutes.isNaming(call.path()))
                        .toList();
        if (calls.isEmpty()
                || !list.isAllowedBy("", from)
                || list.isAllowedBy("", to)
                || permissions.stream().noneMatch(one -> one.resource().startsWith(":"))
                || permissions.stream().anyMatch(one -> one.resource().startsWith("null:"))) {
            return Optional.empty();
        }
        String evidence =
                "on %s, permissions for the default namespace do not cover the services in the namespace null, which are used by %s"
                        .formatted(server(), LoggedCall.describeCallers(calls));
        return Optional.of(
                CallerImpact.finding(LOST, evidence, "give their role null:*:naming/*", calls));
    }

    private Optional<Finding> lost(
            Permission permission, List<Permission> held, List<Call> useful, List<String> users) {
        Predicate<Call> isKept =
                call -> anyAllows(held, Stream.of(call), permission.scope(call), to);
        List<Call> lost = allowed(permission, useful, from).filter(isKept.negate()).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        String evidence =
                "on %s, %s no longer lets %s %s"
                        .formatted(server(), permission, Baseline.some(users), Baseline.some(lost));
        String remedy = "give that role " + grants(permission, lost, to);
        if (lost.stream().anyMatch(this::reachesSeparateConfigs)) {
            remedy +=
                    ". That also opens the default namespace's own configs to the role, unless you"
                            + " narrow it to :GROUP:config/DATA_ID"
                            + LISTENERS;
        }
        return Optional.of(CallerImpact.finding(LOST, evidence, remedy, List.of()));
    }

    private static boolean anyAllows(
            List<Permission> held, Stream<Call> calls, String scope, String release) {
        return calls.anyMatch(
                call -> held.stream().anyMatch(one -> one.allows(call, scope, release)));
    }

    /** A right that a user already has by another protocol or spelling is not new. */
    private Optional<Finding> widened(
            Permission permission, List<Permission> held, List<String> users) {
        List<Call> before = inDefaultNamespace(from);
        Set<String> gained = new LinkedHashSet<>();
        for (Call call : allowed(permission, inDefaultNamespace(to), to).toList()) {
            Stream<Call> alike = before.stream().filter(old -> right(old).equals(right(call)));
            if (!anyAllows(held, alike, permission.scope(call), from)) {
                gained.add(right(call));
            }
        }
        if (gained.isEmpty() || namesOnePublicConfig(permission)) {
            return Optional.empty();
        }
        List<String> replacements = new ArrayList<>();
        List<Call> kept = allowed(permission, before, from).toList();
        if (!kept.isEmpty()) {
            replacements.add(grants(permission, kept, from));
        }
        List<ConfigKey> separate = usage.configsIn(ConfigKey.PUBLIC).toList();
        boolean keepsConfigs =
                !separate.isEmpty()
                        && allowed(permission, CALLS, from).anyMatch(this::reachesSeparateConfigs);
        if (keepsConfigs) {
            replacements.add(
                    "public:GROUP:config/DATA_ID for each config under the ID public that the role needs (%s)"
                            .formatted(Baseline.some(separate)));
        }
        String rights = String.join(", ", gained);
        String evidence =
                "on %s, %s also lets %s %s in the default namespace"
                        .formatted(server(), permission, Baseline.some(users), rights);
        String remedy =
                replacements.isEmpty()
                        ? "delete that permission"
                        : "replace that permission with %s. Add the new ones first"
                                .formatted(String.join(" and ", replacements));
        remedy += keepsConfigs ? LISTENERS : "";
        return Optional.of(CallerImpact.finding(WIDENED, evidence, remedy, List.of()));
    }

    /** Such a permission follows its config when Nacos 3.x merges the two namespaces. */
    private boolean namesOnePublicConfig(Permission permission) {
        return allowed(permission, CALLS, from).anyMatch(this::reachesSeparateConfigs)
                && usage.configsIn(ConfigKey.PUBLIC)
                        .map(config -> "public:" + config.group() + ":config/" + config.dataId())
                        .anyMatch(permission.resource()::equals);
    }

    private boolean reachesSeparateConfigs(Call call) {
        return !call.isNaming() && call.reaches(from).equals(ReleaseDifferences.SEPARATE);
    }

    private static Stream<Call> allowed(Permission permission, List<Call> calls, String release) {
        return calls.stream()
                .filter(call -> permission.allows(call, permission.scope(call), release));
    }

    private static List<Call> inDefaultNamespace(String release) {
        return CALLS.stream().filter(call -> call.reaches(release).equals(DEFAULT)).toList();
    }

    /** The narrowest permissions with which a release allows these calls. */
    private static String grants(Permission permission, List<Call> calls, String release) {
        Map<String, Set<String>> actions = new TreeMap<>();
        for (Call call : calls) {
            String prefix = call.isAllowedBy("", release) ? "" : ConfigKey.PUBLIC;
            actions.computeIfAbsent(
                            prefix + ":" + permission.scope(call), resource -> new TreeSet<>())
                    .add(actionOf(call));
        }
        StringJoiner grants = new StringJoiner(" and ");
        for (Map.Entry<String, Set<String>> one : actions.entrySet()) {
            String grant =
                    PublicRoutes.grant(
                            permission.role(), one.getKey(), String.join("", one.getValue()));
            grants.add(one.getKey() + " (" + grant + ")");
        }
        return grants.toString();
    }

    private String server() {
        return to.equals(ReleaseDifferences.MEMBER) ? "the temporary members" : "Nacos " + to;
    }

    private static String right(Call call) {
        return (call.isWrite() ? "write " : "read ") + (call.isNaming() ? "services" : "configs");
    }

    private static String type(Call call) {
        return call.isNaming() ? "naming" : "config";
    }

    private static String actionOf(Call call) {
        return call.isWrite() ? "w" : "r";
    }
}
