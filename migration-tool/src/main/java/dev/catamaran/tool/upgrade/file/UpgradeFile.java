package dev.catamaran.tool.upgrade.file;

import dev.catamaran.tool.release.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The operator's description of one upgrade.
 *
 * @param companion empty for a cluster that uses neither configuration nor logins
 * @param commands for each name, the argument lists that are run one after the other
 * @param undoesHarm whether a harmful step is taken back without being asked
 * @param deployment empty for the platform {@code commands}, the only one with more than hooks
 * @param via the archives or images that the route passes before the target, if it needs them
 * @param packetFilter whether the driver may keep clients away from a server by a packet filter
 * @param delayWrites whether that filter may delay HTTP naming writes while a server leaves or
 *     returns
 * @param then the targets of the further jobs
 * @param rateLimit the most calls per second to one server
 * @param plugins the first target, with its plugins
 */
public record UpgradeFile(
        List<Node> nodes,
        Optional<Node> companion,
        String contextPath,
        Times times,
        AllowedMissing allowedMissing,
        Map<CommandName, List<List<String>>> commands,
        boolean undoesHarm,
        Optional<Deployment> deployment,
        Strategy strategy,
        List<String> via,
        boolean packetFilter,
        boolean delayWrites,
        List<TargetPlugins> then,
        int rateLimit,
        TargetPlugins plugins) {
    public static final int DEFAULT_RATE_LIMIT = 500;

    /** {@code ${name}} is left alone, because a shell on the node may be meant to expand it. */
    static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{([a-z][a-z0-9_-]*)}");

    /**
     * How long the driver waits.
     *
     * @param soak in JRAFT, before FINALIZED
     * @param settle after a replaced server is ready, before the next change
     * @param command for a command to end
     * @param start for a started server to answer
     * @param gate for each condition of a gate
     */
    public record Times(
            Duration soak, Duration settle, Duration command, Duration start, Duration gate) {

        public static final Times DEFAULT =
                new Times(
                        Duration.ofMinutes(10),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(5));
    }

    /** The percentage of instances that may disappear during one step, as applications end. */
    public record AllowedMissing(double ephemeral, double persistent) {

        public static final AllowedMissing DEFAULT = new AllowedMissing(10, 0);
        public static final AllowedMissing ALL = new AllowedMissing(100, 100);
    }

    public UpgradeFile {
        nodes = List.copyOf(nodes);
        commands = Map.copyOf(commands);
    }

    /** A file with the operator's commands that stops at harm. */
    public UpgradeFile(
            List<Node> nodes,
            Optional<Node> companion,
            String contextPath,
            Times times,
            AllowedMissing allowedMissing,
            Map<CommandName, List<List<String>>> commands) {
        this(
                nodes,
                companion,
                contextPath,
                times,
                allowedMissing,
                commands,
                false,
                Optional.empty(),
                Strategy.STAGED,
                List.of(),
                false,
                false,
                List.of(),
                DEFAULT_RATE_LIMIT,
                TargetPlugins.NONE);
    }

    public Replacement replacement() {
        return new Replacement(nodes.size(), strategy.hasOutage(), strategy.hasMembers());
    }

    /** Whether the servers serve configuration, which the driver then probes too. */
    public boolean hasConfigs() {
        return companion.isPresent() || !hasMembers();
    }

    /** Whether Catamaran members stand in between two releases. */
    public boolean hasMembers() {
        return strategy.hasMembers();
    }

    /** Whether the platform has this command. */
    public boolean has(CommandName name) {
        if (name == CommandName.HAND_BACK && (hasMembers() || deployment.isEmpty())) {
            return false;
        }
        if (deployment.isEmpty() || name.isHook()) {
            return commands.containsKey(name) || (name.isOfSwap() && !hasMembers());
        }
        // built-in platforms back up before the stop, which keeps the gap short
        return name != CommandName.BACKUP_HOME
                && !deployment.get().idleCommands().contains(name)
                && (name.need != CommandName.Need.WITH_COMPANION || companion.isPresent());
    }

    /** The deployment, if it is of this kind. */
    public <T extends Deployment> Optional<T> deployment(Class<T> kind) {
        return deployment.filter(kind::isInstance).map(kind::cast);
    }

    public Optional<Hosts> hosts() {
        return deployment(Hosts.class);
    }

    public List<String> addresses() {
        return nodes.stream().map(Node::address).toList();
    }

    /** The addresses of the other nodes. */
    public List<String> peersOf(String address) {
        return addresses().stream().filter(other -> !other.equals(address)).toList();
    }

    /** The argument lists of a command, filled in for one address; empty if it is not given. */
    public List<List<String>> arguments(CommandName name, String address) {
        Node node =
                nodes.stream()
                        .filter(one -> one.address().equals(address))
                        .findFirst()
                        .or(() -> companion)
                        .orElseThrow();
        Map<String, String> values = node.placeholders(companion.map(Node::address).orElse(""));
        return commands.getOrDefault(name, List.of()).stream()
                .map(list -> list.stream().map(argument -> fill(argument, values)).toList())
                .toList();
    }

    private static String fill(String argument, Map<String, String> values) {
        return PLACEHOLDER
                .matcher(argument)
                .replaceAll(
                        found ->
                                Matcher.quoteReplacement(
                                        values.getOrDefault(found.group(1), found.group())));
    }

    /** The file for a restart, which stops one server at a time also after an offline upgrade. */
    public UpgradeFile forRestart() {
        return strategy == Strategy.OFFLINE
                ? forJob(Strategy.ROLLING, plugins, List.of(), List.of())
                : this;
    }

    /** The targets of all jobs that the file asks for. */
    public List<TargetPlugins> targets() {
        return Stream.concat(Stream.of(plugins), then.stream()).toList();
    }

    /** The file of one job of the route, which further ones may follow. */
    public UpgradeFile forJob(
            Strategy own, TargetPlugins target, List<String> passed, List<TargetPlugins> later) {
        return new UpgradeFile(
                nodes,
                companion.filter(any -> own.hasMembers()),
                contextPath,
                times,
                allowedMissing,
                commands,
                undoesHarm,
                deployment.map(one -> one.withPlugins(target)),
                own,
                passed,
                packetFilter,
                delayWrites,
                later,
                rateLimit,
                target);
    }
}
