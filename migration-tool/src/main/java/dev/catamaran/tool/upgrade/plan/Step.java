package dev.catamaran.tool.upgrade.plan;

import static dev.catamaran.tool.upgrade.file.CommandName.*;
import static dev.catamaran.tool.upgrade.plan.Step.Property.*;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.CommandName;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One step of a job, as the journal stores it. The job's procedure has its work. A replacement has
 * a number instead of an address, because its node is chosen when it begins, by who leads then.
 *
 * @param number counts the replacements of one kind from 1, and is 0 for other steps
 * @param from the earlier release that the step concerns; empty where members come in between
 * @param to the later release, also in a rollback; empty where members come in between
 */
public record Step(Kind kind, int number, String from, String to) {

    private static final Set<Software> OLD = Set.of(Software.NACOS_1, Software.CATAMARAN);
    private static final Set<Software> MEMBERS = Set.of(Software.CATAMARAN);
    private static final Set<Software> NEW = Set.of(Software.NACOS_2, Software.NACOS_3);
    private static final Set<Software> NACOS =
            Set.of(Software.NACOS_1, Software.NACOS_2, Software.NACOS_3);
    public static final Set<Software> ANY =
            Set.of(Software.NACOS_1, Software.CATAMARAN, Software.NACOS_2, Software.NACOS_3);
    private static final List<CommandName> HOOKS = List.of(BEFORE_NODE, AFTER_NODE);

    /** Jobs of earlier versions have no releases. */
    public Step {
        from = Objects.requireNonNullElse(from, "");
        to = Objects.requireNonNullElse(to, "");
    }

    /** What the gates, the watcher and the plan must know about a kind of step. */
    public enum Property {
        /** It leaves every server as it is. */
        PREPARES,
        /** It stops and starts a server, which includes the next three. */
        RESTARTS,
        /** It moves clients, or follows a stop within the delay after which Nacos deletes edits. */
        ENDANGERS_EDITS,
        /** It changes the config database, or lets another release use it. */
        ENDANGERS_CONTENT,
        /** The watcher sends canaries during it, each of which adds to the config history. */
        DISTURBS_WRITES,
        /** Members may depend on the companion during it. */
        NEEDS_COMPANION,
        /** It replaces one Nacos release with a later one. */
        UPGRADES_NACOS,
        /** It replaces one server of a roll, in either direction. */
        IN_ROLL,
        /** No rollback is possible after it. */
        ENDS_ROLLBACK
    }

    /** The kinds of step. Released jobs hold their names, so never change one. */
    @SuppressWarnings("ImmutableEnumChecker") // the collections are unmodifiable
    public enum Kind {
        PREFLIGHT(
                "check the servers, and lock the cluster for this job",
                ANY,
                List.of(CHECK_NODE),
                PREPARES),
        BACKUP(
                "export the persistent services and instances, and back up the database",
                ANY,
                List.of(BACKUP_DATABASE),
                PREPARES),
        EXPORT("export the persistent services and instances, and the configs", ANY, PREPARES),
        SCHEMA(
                "add the tables and columns that Nacos 2.x needs",
                ANY,
                List.of(CommandName.SCHEMA),
                PREPARES,
                ENDANGERS_CONTENT,
                DISTURBS_WRITES),
        ADMIN_LOGIN(
                "set up the administrator that the admin API and the console will need",
                ANY,
                PREPARES),
        COMPANION("start the companion", ANY, List.of(START_COMPANION), PREPARES),
        PROVE(
                "start Nacos 2.x as a trial with each server's settings, outside the cluster",
                ANY,
                List.of(PROVE_NACOS2),
                PREPARES,
                ENDANGERS_CONTENT),
        CATAMARAN(
                "replace a Nacos 1.x server with a member, the leader last",
                OLD,
                List.of(
                        BACKUP_RUNNING,
                        BEFORE_NODE,
                        STOP_NACOS1,
                        BACKUP_HOME,
                        PREPARE_CATAMARAN,
                        START_CATAMARAN,
                        AFTER_NODE),
                RESTARTS,
                NEEDS_COMPANION),
        MIRRORING(
                "start copying every write into the 2.x store",
                MEMBERS,
                DISTURBS_WRITES,
                NEEDS_COMPANION),
        JRAFT("switch writes to the 2.x store", MEMBERS, DISTURBS_WRITES, NEEDS_COMPANION),
        SOAK(
                "watch the cluster on the 2.x store, and verify that a rollback is possible",
                MEMBERS,
                NEEDS_COMPANION),
        FINALIZED(
                "close the 1.x store; you cannot roll back after this",
                MEMBERS,
                ENDANGERS_CONTENT,
                NEEDS_COMPANION,
                ENDS_ROLLBACK),
        NACOS2(
                "replace a member with a Nacos 2.x server, the leader last",
                Set.of(Software.CATAMARAN, Software.NACOS_2),
                List.of(BEFORE_NODE, STOP_CATAMARAN, PREPARE_NACOS2, START_NACOS2, AFTER_NODE),
                RESTARTS,
                NEEDS_COMPANION),
        STOP_COMPANION(
                "stop the companion",
                Set.of(Software.NACOS_1, Software.NACOS_2),
                List.of(CommandName.STOP_COMPANION),
                ENDANGERS_EDITS),
        COMPARE(
                "compare the persistent services and instances with the backup",
                NEW,
                ENDANGERS_EDITS,
                ENDANGERS_CONTENT),
        BACK_TO_MIRRORING(
                "roll back: switch writes back to the 1.x store", MEMBERS, DISTURBS_WRITES),
        BACK_TO_LEGACY("roll back: stop the mirror", MEMBERS, DISTURBS_WRITES),
        NACOS1(
                "roll back: put Nacos 1.x back on one node",
                OLD,
                List.of(BEFORE_NODE, STOP_CATAMARAN, PREPARE_NACOS1, START_NACOS1, AFTER_NODE),
                RESTARTS),
        RESTORE(
                "roll back: stop all members, copy the leader's records to every home, start Nacos"
                        + " 1.x",
                Set.of(Software.NACOS_1),
                List.of(
                        CHECK_NODE,
                        STOP_CATAMARAN,
                        PACK_RECORDS,
                        UNPACK_RECORDS,
                        PREPARE_NACOS1,
                        START_NACOS1),
                ENDANGERS_EDITS,
                ENDANGERS_CONTENT,
                DISTURBS_WRITES),
        DOUBLE_WRITE(
                "compare the 1.x and the 2.x store, and close the double write; you cannot return"
                        + " to the 1.x store after this",
                NEW,
                DISTURBS_WRITES),
        ROLL("replace a server of %1$s with %2$s", NEW, HOOKS, RESTARTS, UPGRADES_NACOS, IN_ROLL),
        LAST_ROLL(
                "replace the last server of %1$s with %2$s; you cannot roll back to %1$s after"
                        + " this",
                NEW, HOOKS, RESTARTS, UPGRADES_NACOS, IN_ROLL, ENDS_ROLLBACK),
        REBALANCE("even out the clients' gRPC connections", NEW, ENDANGERS_EDITS, DISTURBS_WRITES),
        REPLACE(
                "stop Nacos %1$s, convert a copy of its data, and start %2$s",
                NACOS, HOOKS, RESTARTS, UPGRADES_NACOS),
        ROLL_BACK("roll back: put Nacos %1$s back on one node", NEW, HOOKS, RESTARTS, IN_ROLL),
        RETURN(
                "roll back: stop Nacos %2$s, and start the old release with the current data",
                NACOS, HOOKS, RESTARTS),
        RESTART("restart a server, the leader last", NEW, HOOKS, RESTARTS),
        SECURE_SETTINGS(
                "change the settings that need no waiting, and prepare any change of secrets", NEW),
        CACHE_TOKENS("have the servers cache tokens from their next start on", NEW),
        ENABLE_AUTHENTICATION(
                "wait until every application has a new token, and enable authentication again",
                NEW),
        AWAIT_TOKENS("wait until every application has a short-lived token", NEW),
        CHANGE_SECRETS("replace the secrets at all servers at once", NEW, DISTURBS_WRITES),
        VERIFY_SECURITY("confirm that every server refuses the published credentials", NEW);

        private final String title;
        private final Set<Software> allowed;
        private final List<CommandName> commands;
        private final Set<Property> properties;

        Kind(String title, Set<Software> allowed, Property... properties) {
            this(title, allowed, List.of(), properties);
        }

        Kind(
                String title,
                Set<Software> allowed,
                List<CommandName> commands,
                Property... properties) {
            Set<Property> all = new HashSet<>(List.of(properties));
            if (all.contains(RESTARTS)) {
                all.addAll(List.of(ENDANGERS_EDITS, ENDANGERS_CONTENT, DISTURBS_WRITES));
            }
            this.title = title;
            this.allowed = Set.copyOf(allowed);
            this.commands = commands;
            this.properties = Set.copyOf(all);
        }

        public String key() {
            Kind named = this == LAST_ROLL ? ROLL : this;
            return named.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** What may run on the nodes when the step has ended. */
        public Set<Software> allowed() {
            return allowed;
        }

        /** The commands and hooks of an upgrade file that it runs, in their order. */
        public List<CommandName> commands() {
            return commands;
        }
    }

    public static Step of(Kind kind) {
        return new Step(kind, 0, "", "");
    }

    /** The steps of one kind with the numbers from {@code first} to {@code last}. */
    public static List<Step> numbered(Kind kind, int first, int last, String from, String to) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> new Step(kind, number, from, to))
                .toList();
    }

    public boolean has(Property property) {
        return kind.properties.contains(property);
    }

    /** The name for {@code --until} and for messages. */
    public String name() {
        return number == 0 ? kind.key() : kind.key() + "-" + number;
    }

    public String title() {
        String title = kind.title.formatted(from, to);
        return to.isEmpty() ? title : title.replace("Nacos 2.x", "Nacos " + to);
    }

    /** Whether its earlier release is of 2.x, and its later one of 3.x. */
    public boolean crossesTo3x() {
        return !from.isEmpty()
                && NacosReleases.renamesDefaultNamespace(
                        NacosReleases.version(from), NacosReleases.version(to));
    }

    /** Whether it replaces one server of a roll, in either direction. */
    public boolean isOfRoll() {
        return kind == Kind.ROLL || kind == Kind.LAST_ROLL || kind == Kind.ROLL_BACK;
    }
}
