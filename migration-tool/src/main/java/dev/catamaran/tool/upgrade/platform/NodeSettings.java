package dev.catamaran.tool.upgrade.platform;

import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.companion.Setting;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Extensions;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What {@code upgrade settings} reported on one node, and the judgement of all nodes together.
 *
 * @param digests keyed hashes of what must be equal on all nodes
 */
public record NodeSettings(
        boolean logins,
        List<Setting> settings,
        List<NodeSettings.Problem> findings,
        Map<String, String> digests,
        List<String> notes,
        @Nullable Boolean derby,
        @Nullable String database,
        @Nullable String authentication) {

    /** A finding as the verbs on a node print it. */
    record Problem(String check, String evidence, String remedy) {

        Finding at(String address) {
            return new Finding(address, check, evidence, remedy);
        }
    }

    public static CheckResult judge(
            Map<String, NodeSettings> nodes,
            boolean hasLogin,
            boolean toNacos3,
            Set<String> accepted) {
        List<Finding> findings = new ArrayList<>();
        Set<String> notes = new TreeSet<>();
        for (Map.Entry<String, NodeSettings> entry : nodes.entrySet()) {
            String address = entry.getKey();
            NodeSettings node = entry.getValue();
            node.findings.forEach(problem -> findings.add(problem.at(address)));
            for (String note : node.notes) {
                boolean ofAll =
                        note.startsWith(SecurityNotes.PREFIX)
                                && nodes.values().stream()
                                        .allMatch(other -> other.notes.contains(note));
                notes.add(ofAll ? note : address + ": " + note);
            }
            for (Setting setting : node.settings) {
                String fate = describe(setting);
                if (setting.needsAccept() && !accepted.contains(setting.key())) {
                    String remedy = "if you can do without it, add --accept " + setting.key();
                    findings.add(new Finding(address, "setting-dropped", fate, remedy));
                } else if (setting.fate() == Setting.Fate.DROPPED
                        || setting.fate() == Setting.Fate.RENAMED) {
                    notes.add(fate);
                }
            }
        }
        difference(nodes, "authentication setting", NodeSettings::logins).ifPresent(findings::add);
        Set<String> names = new TreeSet<>();
        nodes.values().forEach(node -> names.addAll(node.digests.keySet()));
        for (String name : names) {
            difference(nodes, name, node -> node.digests.getOrDefault(name, ""))
                    .ifPresent(findings::add);
        }
        boolean logins = nodes.values().stream().anyMatch(NodeSettings::logins);
        if (logins && !hasLogin) {
            String evidence = "authentication is enabled, and the driver has no credentials";
            String remedy =
                    "set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an administrator's name"
                            + " and password";
            findings.add(new Finding("", "login-missing", evidence, remedy));
        }
        if (toNacos3
                && !logins
                && nodes.values().stream()
                        .anyMatch(node -> Nacos3Settings.followsLoginSwitch(node.settings))) {
            String open =
                    "authentication is disabled, so the admin API and the console of Nacos 3.x will"
                            + " be open to everyone, although a stock installation protects them";
            if (accepted.contains(Nacos3Settings.OPEN_ADMIN_API)) {
                notes.add(SecurityNotes.PREFIX + open + ". Enable authentication to protect both.");
            } else {
                notes.removeIf(SecurityNotes::endsWithProtection);
            }
        }
        List<String> all = new ArrayList<>(notes);
        if (!nodes.isEmpty()) {
            all.add(
                    0,
                    logins
                            ? "Authentication is enabled, and stays enabled."
                            : "Authentication is disabled, and stays disabled.");
        }
        boolean derby = nodes.values().stream().anyMatch(node -> Boolean.TRUE.equals(node.derby));
        return new CheckResult(
                findings,
                all,
                List.of(),
                List.of(),
                derby,
                Map.of(),
                nodes.values().stream()
                        .findFirst()
                        .map(NodeSettings::extensions)
                        .orElse(Extensions.NONE));
    }

    public Extensions extensions() {
        List<String> kept =
                settings.stream()
                        .filter(
                                one ->
                                        one.source().equals(Plugins.SOURCE)
                                                && one.fate() == Setting.Fate.CARRIED)
                        .map(Setting::key)
                        .toList();
        return new Extensions(
                Optional.ofNullable(database).filter(name -> !name.matches("mysql|")),
                "ldap".equals(authentication),
                kept,
                Plugins.contains(
                        settings.stream()
                                .filter(one -> one.source().equals(Plugins.SOURCE))
                                .map(Setting::key)
                                .toList(),
                        Plugins.LEGACY_ADAPTER));
    }

    private static String describe(Setting setting) {
        String fate = setting.fate().name().toLowerCase(Locale.ROOT);
        return "%s (%s) is %s: %s"
                .formatted(setting.key(), setting.source(), fate, setting.effect());
    }

    private static Optional<Finding> difference(
            Map<String, NodeSettings> nodes, String name, Function<NodeSettings, ?> value) {
        Map<Object, List<String>> groups = new LinkedHashMap<>();
        nodes.forEach(
                (address, node) ->
                        groups.computeIfAbsent(value.apply(node), key -> new ArrayList<>())
                                .add(address));
        String sides = groups.values().stream().map(Object::toString).collect(joining(" and "));
        String evidence = "the %s differs between %s".formatted(name, sides);
        String remedy = "give every server the same one, and restart those that you change";
        return new Finding("", "settings-differ", evidence, remedy).when(groups.size() > 1);
    }
}
