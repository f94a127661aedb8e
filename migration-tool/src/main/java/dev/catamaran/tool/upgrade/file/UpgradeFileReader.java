package dev.catamaran.tool.upgrade.file;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import dev.catamaran.tool.upgrade.file.UpgradeFile.Times;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads an upgrade file and checks all of it, so that no mistake shows up halfway through. */
public final class UpgradeFileReader {

    private static final int MAX_BYTES = 1 << 20;
    private static final int MIN_NODES = 3;
    private static final List<String> KEYS =
            List.of(
                    "nodes",
                    "way",
                    "via",
                    "then",
                    "plugins",
                    "then-plugins",
                    "rate-limit",
                    "companion",
                    "context-path",
                    "soak",
                    "settle",
                    "timeouts",
                    "allow-missing",
                    "on-harm",
                    "packet-filter",
                    "delay-writes",
                    "platform",
                    "commands",
                    "hooks",
                    "nacos2",
                    "ssh-config",
                    "java-archives",
                    "layout",
                    "compose",
                    "docker",
                    "kubernetes");

    private static final Map<String, Strategy> WAY_OF_KEY =
            new TreeMap<>(Map.of("companion", Strategy.STAGED, "via", Strategy.ROLLING));

    private static final List<String> DERIVED = List.of("ip", "port", "companion");
    private static final Pattern NEAR_PLACEHOLDER = Pattern.compile("(?<!\\$)\\{ *([\\w-]+) *}");
    private static final Pattern DURATION = Pattern.compile("(\\d{1,6}) ?([smhd])");
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,6})?) ?%");

    private UpgradeFileReader() {}

    public static UpgradeFile read(Path file) throws IOException, InvalidFileException {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw new InvalidFileException(
                    file + " is not a file. Write one with: catamaran upgrade init");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new InvalidFileException(
                        file + " is larger than 1 MiB, so it is not an upgrade file.");
            }
            return parse(file.toString(), SavedText.decode(bytes));
        }
    }

    /** Parses the text of a file; {@code name} is for messages. */
    public static UpgradeFile parse(String name, String text) throws InvalidFileException {
        YamlValue root = YamlValue.parse(name, text);
        Map<String, YamlValue> keys = root.map(KEYS);
        YamlValue listed = root.required("nodes", "List the cluster's servers.");
        Strategy way = way(keys);
        List<Node> nodes = nodes(listed, way);
        Optional<Node> companion =
                way == Strategy.STAGED ? companion(root, nodes) : Optional.empty();
        Optional<Deployment> deployment = deployment(root, keys, listed, nodes);
        if (deployment.orElse(null) instanceof Hosts hosts
                && companion.isPresent()
                && hosts.at(companion.get().address()).isEmpty()) {
            String why = "the companion runs on a node. Give it the host of one, and another port.";
            throw root.required("companion").wrong(why);
        }
        Map<CommandName, List<List<String>>> commands = new EnumMap<>(CommandName.class);
        if (deployment.isEmpty() && way != Strategy.STAGED) {
            throw root.required("way")
                    .wrong(
                            "your own commands serve only the staged upgrade. Write the file with"
                                    + " catamaran upgrade init --ssh, --compose or --statefulset.");
        }
        if (deployment.isEmpty()) {
            YamlValue section =
                    root.required("commands", "catamaran upgrade init writes examples.");
            commands.putAll(
                    commands(section, one -> !one.isHook() && !one.isOfSwap(), nodes, companion));
        }
        YamlValue hooks = keys.get("hooks");
        if (hooks != null) {
            commands.putAll(commands(hooks, CommandName::isHook, nodes, companion));
        }

        TargetPlugins plugins =
                TargetPlugins.read(deployment.map(Deployment::target), keys.get("plugins"));
        return new UpgradeFile(
                nodes,
                companion,
                contextPath(keys.get("context-path")),
                times(keys),
                allowedMissing(keys.get("allow-missing")),
                commands,
                choice(keys.get("on-harm"), "stop", "undo").equals("undo"),
                deployment.map(one -> one.withPlugins(plugins)),
                way,
                via(keys.get("via"), deployment),
                !keys.containsKey("packet-filter")
                        || filterSwitch(keys.get("packet-filter"), deployment),
                filterSwitch(keys.get("delay-writes"), deployment),
                then(keys, deployment),
                rateLimit(keys.get("rate-limit")),
                plugins);
    }

    /** Below 100, the watcher could not read its sample in time, and would report harm. */
    private static int rateLimit(@Nullable YamlValue value) throws InvalidFileException {
        return value == null
                ? UpgradeFile.DEFAULT_RATE_LIMIT
                : Integer.parseInt(
                        value.text("[1-9]\\d{2,4}", "the calls per second, from 100 to 99999"));
    }

    /** Reads one release or a list, whose first entry takes {@code then-plugins}. */
    private static List<TargetPlugins> then(
            Map<String, YamlValue> keys, Optional<Deployment> deployment)
            throws InvalidFileException {
        YamlValue value = keys.get("then");
        YamlValue firstPlugins = keys.get("then-plugins");
        if (value == null) {
            TargetPlugins.read(Optional.empty(), firstPlugins);
            return List.of();
        }
        if (deployment.filter(Deployment::takesSeveralJobs).isEmpty()) {
            throw value.wrong(
                    "a second job needs containers, or hosts with layout: in-place. Leave out then,"
                            + " and write another file once this upgrade has ended.");
        }
        List<TargetPlugins> targets = new ArrayList<>();
        for (YamlValue item :
                value.isList() ? value.list("at least one archive or image") : List.of(value)) {
            YamlValue plugins =
                    item.isMap() ? item.map(List.of("release", "plugins")).get("plugins") : null;
            if (targets.isEmpty() && firstPlugins != null) {
                if (plugins != null) {
                    throw firstPlugins.wrong(
                            "the first entry of then has its own plugins. Keep one of the two"
                                    + " lists.");
                }
                plugins = firstPlugins;
            }
            String release = release(item.isMap() ? item.required("release") : item, deployment);
            targets.add(TargetPlugins.read(Optional.of(release), plugins));
        }
        return List.copyOf(targets);
    }

    private static String release(YamlValue value, Optional<Deployment> deployment)
            throws InvalidFileException {
        return deployment.orElse(null) instanceof Hosts
                ? value.text(Compose.PATH, "the path of an archive")
                : value.image();
    }

    /** Reads a switch that only a platform with a packet filter can turn on. */
    private static boolean filterSwitch(@Nullable YamlValue value, Optional<Deployment> deployment)
            throws InvalidFileException {
        if (value == null) {
            return false;
        }
        boolean on = value.flag();
        if (on && deployment.isEmpty()) {
            throw value.wrong("your own commands have no packet filter. Remove this key.");
        }
        return on;
    }

    private static Strategy way(Map<String, YamlValue> keys) throws InvalidFileException {
        String name = choice(keys.get("way"), "staged", "rolling", "single", "offline");
        Strategy way = Strategy.valueOf(name.toUpperCase(Locale.ROOT));
        for (Map.Entry<String, Strategy> owner : WAY_OF_KEY.entrySet()) {
            YamlValue value = keys.get(owner.getKey());
            if (value != null && owner.getValue() != way) {
                throw value.wrong(
                        "this key belongs to way: %s. Remove the key, or change way."
                                .formatted(owner.getValue().key()));
            }
        }
        return way;
    }

    private static List<String> via(@Nullable YamlValue value, Optional<Deployment> deployment)
            throws InvalidFileException {
        List<String> via = new ArrayList<>();
        if (value != null && !value.isEmpty()) {

            for (YamlValue item : value.list("a list of archives or images")) {
                via.add(release(item, deployment));
            }
        }
        return List.copyOf(via);
    }

    private static Optional<Deployment> deployment(
            YamlValue root, Map<String, YamlValue> keys, YamlValue listed, List<Node> nodes)
            throws InvalidFileException {
        YamlValue named = keys.get("platform");
        String platform = choice(named, "commands", "hosts", "compose", "kubernetes", "docker");
        for (Map.Entry<String, YamlValue> key : keys.entrySet()) {
            String owner =
                    switch (key.getKey()) {
                        case "nacos2", "ssh-config", "java-archives", "layout" -> "hosts";
                        case "commands", "compose", "docker", "kubernetes" -> key.getKey();
                        default -> platform;
                    };
            if (!owner.equals(platform)) {
                String why = "this key belongs to platform: %s. Remove it, or set that platform.";
                throw key.getValue().wrong(why.formatted(owner));
            }
        }

        return switch (platform) {
            case "hosts" -> Optional.of(HostsReader.read(root, keys, listed, nodes));
            case "compose" -> Optional.of(Compose.read(root.required(platform), listed, nodes));
            case "docker" -> Optional.of(DockerRun.read(root.required(platform), listed, nodes));
            case "kubernetes" ->
                    Optional.of(Kubernetes.read(root.required(platform), listed, nodes));
            default -> Optional.empty();
        };
    }

    /** One of the words; the first if the key is absent. */
    private static String choice(@Nullable YamlValue value, String usual, String... others)
            throws InvalidFileException {
        String text = value == null ? usual : value.text().toLowerCase(Locale.ROOT);
        if (value != null && !text.equals(usual) && !List.of(others).contains(text)) {
            throw value.wrong("write %s or %s.".formatted(usual, String.join(" or ", others)));
        }
        return text;
    }

    private static List<Node> nodes(YamlValue list, Strategy way) throws InvalidFileException {
        List<Node> nodes = new ArrayList<>();
        for (YamlValue item : list.list("a list of servers, such as: - address: 10.0.0.1:8848")) {
            nodes.add(node(item, nodes));
        }
        if (way == Strategy.SINGLE && nodes.size() > 1) {
            throw list.wrong(
                    "way: single takes one server. Write the file again with catamaran upgrade"
                            + " init.");
        }
        if (way == Strategy.OFFLINE && nodes.size() < 2) {
            throw list.wrong("way: offline takes a cluster. For one server, write way: single.");
        }
        if (!way.hasOutage() && nodes.size() < MIN_NODES) {
            throw list.wrong(
                    "a cluster needs three servers to go on while one is replaced. List all of"
                            + " them; for two, write way: offline.");
        }
        return nodes;
    }

    private static Optional<Node> companion(YamlValue root, List<Node> nodes)
            throws InvalidFileException {
        String advice =
                "Give its address, or none if the cluster uses neither configuration nor"
                        + " authentication.";
        YamlValue value = root.required("companion", advice);
        boolean none = !value.isMap() && value.text().equalsIgnoreCase("none");
        return none ? Optional.empty() : Optional.of(node(value, nodes));
    }

    private static Node node(YamlValue item, List<Node> others) throws InvalidFileException {
        Map<String, YamlValue> keys = item.isMap() ? item.map() : Map.of("address", item);
        YamlValue written =
                item.isMap() ? item.required("address", "Write it as in cluster.conf.") : item;
        String text = written.text();
        Optional<Member> member =
                Member.parse(text).filter(parsed -> !parsed.host().startsWith("-"));
        if (member.isEmpty()) {
            throw written.wrong(
                    "'%s' is not an address. Write HOST:PORT as in cluster.conf, with a port above 1000."
                            .formatted(SavedText.visible(text)));
        }
        String address = member.get().toString();
        if (others.stream().anyMatch(other -> other.address().equals(address))) {
            throw written.wrong(address + " is a node already. List each address only once.");
        }
        Map<String, String> variables = new HashMap<>();
        for (Map.Entry<String, YamlValue> key : keys.entrySet()) {
            if (DERIVED.contains(key.getKey())
                    || !UpgradeFile.PLACEHOLDER.matcher("{" + key.getKey() + "}").matches()) {
                throw key.getValue()
                        .wrong(
                                "a variable's name has lower-case letters, digits, - and _, and is"
                                        + " not ip, port or companion. Rename it.");
            }
            String value = key.getValue().text();
            if (key.getValue().isNull()) {
                throw key.getValue().wrong("the variable has no value. Give it one.");
            }
            variables.put(key.getKey(), value);
        }
        variables.remove("address");
        return new Node(address, variables);
    }

    private static String contextPath(@Nullable YamlValue value) throws InvalidFileException {
        if (value == null) {
            return "/nacos";
        }
        if (!value.text().matches("/[\\w./-]*")) {
            throw value.wrong("expected a path such as /nacos, or / for the root.");
        }
        return value.text().replaceAll("/+$", "");
    }

    private static Times times(Map<String, YamlValue> keys) throws InvalidFileException {
        YamlValue section = keys.get("timeouts");
        Map<String, YamlValue> timeouts =
                section == null ? Map.of() : section.map(List.of("command", "start", "gate"));
        for (YamlValue timeout : timeouts.values()) {
            if (duration(timeout, Duration.ZERO).isZero()) {
                throw timeout.wrong("a timeout of zero fails at once. Write 1s or more.");
            }
        }
        return new Times(
                duration(keys.get("soak"), Times.DEFAULT.soak()),
                duration(keys.get("settle"), Times.DEFAULT.settle()),
                duration(timeouts.get("command"), Times.DEFAULT.command()),
                duration(timeouts.get("start"), Times.DEFAULT.start()),
                duration(timeouts.get("gate"), Times.DEFAULT.gate()));
    }

    private static Duration duration(@Nullable YamlValue value, Duration otherwise)
            throws InvalidFileException {
        if (value == null) {
            return otherwise;
        }
        Matcher written = DURATION.matcher(value.text());
        if (!written.matches()) {
            throw value.wrong(
                    "'%s' is not a duration. Write a whole number with s, m, h or d, such as 30s."
                            .formatted(SavedText.visible(value.text())));
        }
        long amount = Long.parseLong(written.group(1));
        return switch (written.group(2)) {
            case "s" -> Duration.ofSeconds(amount);
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            default -> Duration.ofDays(amount);
        };
    }

    private static AllowedMissing allowedMissing(@Nullable YamlValue section)
            throws InvalidFileException {
        Map<String, YamlValue> keys =
                section == null ? Map.of() : section.map(List.of("ephemeral", "persistent"));
        return new AllowedMissing(
                percent(keys.get("ephemeral"), AllowedMissing.DEFAULT.ephemeral()),
                percent(keys.get("persistent"), AllowedMissing.DEFAULT.persistent()));
    }

    private static double percent(@Nullable YamlValue value, double otherwise)
            throws InvalidFileException {
        if (value == null) {
            return otherwise;
        }
        Matcher written = PERCENT.matcher(value.text());
        if (!written.matches() || Double.parseDouble(written.group(1)) > 100) {
            throw value.wrong(
                    "'%s' is not a percentage. Write 0%% to 100%%."
                            .formatted(SavedText.visible(value.text())));
        }
        return Double.parseDouble(written.group(1));
    }

    private static Map<CommandName, List<List<String>>> commands(
            YamlValue section,
            Predicate<CommandName> belongs,
            List<Node> nodes,
            Optional<Node> companion)
            throws InvalidFileException {
        List<CommandName> names = Stream.of(CommandName.values()).filter(belongs).toList();
        Map<String, YamlValue> keys = section.map(names.stream().map(CommandName::key).toList());
        String companionAddress = companion.map(Node::address).orElse("");
        Map<CommandName, List<List<String>>> commands = new EnumMap<>(CommandName.class);
        for (CommandName name : names) {
            boolean needed =
                    name.need == CommandName.Need.ALWAYS
                            || (name.need == CommandName.Need.WITH_COMPANION
                                    && companion.isPresent());
            if (needed || keys.containsKey(name.key())) {
                List<Node> targets =
                        switch (name.target) {
                            case NODE -> nodes;
                            case FIRST_NODE -> nodes.subList(0, 1);
                            case COMPANION -> companion.stream().toList();
                        };
                YamlValue value =
                        section.required(name.key(), "catamaran upgrade init writes an example.");
                commands.put(name, argumentLists(value, targets, companionAddress));
            }
        }
        return commands;
    }

    private static List<List<String>> argumentLists(
            YamlValue command, List<Node> targets, String companion) throws InvalidFileException {
        String expected =
                "a list of arguments, such as [systemctl, stop, nacos], or a list of such lists";
        List<YamlValue> items = command.list(expected);
        List<List<String>> lists = new ArrayList<>();
        for (YamlValue list : items.get(0).isList() ? items : List.of(command)) {
            List<String> arguments = new ArrayList<>();
            for (YamlValue argument : list.list(expected)) {
                checkPlaceholders(argument, targets, companion);
                arguments.add(argument.text());
            }
            if (arguments.get(0).isBlank()) {
                throw list.wrong("the first argument is empty. Name the program there.");
            }
            lists.add(List.copyOf(arguments));
        }
        return List.copyOf(lists);
    }

    private static void checkPlaceholders(YamlValue argument, List<Node> targets, String companion)
            throws InvalidFileException {
        for (Matcher near = NEAR_PLACEHOLDER.matcher(argument.text()); near.find(); ) {
            String name = near.group(1).toLowerCase(Locale.ROOT);
            if (!near.group().equals("{" + name + "}")
                    && targets.stream()
                            .anyMatch(one -> one.placeholders(companion).containsKey(name))) {
                throw argument.wrong(
                        "%s would not be filled in. Write {%s}.".formatted(near.group(), name));
            }
        }
        Matcher found = UpgradeFile.PLACEHOLDER.matcher(argument.text());
        while (found.find()) {
            for (Node target : targets) {
                Map<String, String> known = target.placeholders(companion);
                if (!known.containsKey(found.group(1))) {
                    String names = String.join(", ", new TreeSet<>(known.keySet()));
                    throw argument.wrong(
                            "%s has no value for %s, which has %s. Add it there, or correct it."
                                    .formatted(found.group(), target.address(), names));
                }
            }
        }
    }
}
