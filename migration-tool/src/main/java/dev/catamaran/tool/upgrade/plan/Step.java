package dev.catamaran.tool.upgrade.plan;

import static dev.catamaran.tool.upgrade.plan.Software.CATAMARAN;
import static dev.catamaran.tool.upgrade.plan.Software.NACOS_1;
import static dev.catamaran.tool.upgrade.plan.Software.NACOS_2;
import static dev.catamaran.tool.upgrade.plan.Software.NACOS_3;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.CommandName;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One step of an upgrade or a rollback. A replacement has a number instead of an address, because
 * its node is chosen when it begins, by who leads then.
 *
 * @param number counts the replacements of one kind from 1. For {@link Kind#AWAIT_TOKENS} it is the
 *     earlier token lifetime in seconds, and for other steps 0
 * @param from outside the staged way, the earlier release that the step concerns; may be empty
 * @param to the later release, also in a rollback; empty in the staged way
 */
public record Step(Kind kind, int number, String from, String to) {

    /** Jobs of earlier versions have no releases. */
    public Step {
        from = Objects.requireNonNullElse(from, "");
        to = Objects.requireNonNullElse(to, "");
    }

    public Step(Kind kind, int number) {
        this(kind, number, "", "");
    }

    /** The kinds of step, those of an upgrade in their order. */
    public enum Kind {
        PREFLIGHT("check the servers, and lock the cluster for this job"),
        BACKUP("export the persistent services and instances, and back up the database"),
        EXPORT("export the persistent services and instances, and the configs"),
        SCHEMA("add the tables and columns that Nacos 2.x needs"),
        COMPANION("start the companion"),
        PROVE("start Nacos 2.x as a trial with each server's settings, outside the cluster"),
        CATAMARAN("replace a Nacos 1.x server with a member, the leader last"),
        MIRRORING("start copying every write into the 2.x store"),
        JRAFT("switch writes to the 2.x store"),
        SOAK("watch the cluster on the 2.x store, and verify that a rollback is possible"),
        FINALIZED("close the 1.x store; you cannot roll back after this"),
        NACOS2("replace a member with a Nacos 2.x server, the leader last"),
        STOP_COMPANION("stop the companion"),
        COMPARE("compare the persistent services and instances with the backup"),
        BACK_TO_MIRRORING("roll back: switch writes back to the 1.x store"),
        BACK_TO_LEGACY("roll back: stop the mirror"),
        NACOS1("roll back: put Nacos 1.x back on one node"),
        RESTORE(
                "roll back: stop all members, copy the leader's records to every home, start Nacos"
                        + " 1.x"),
        DOUBLE_WRITE(
                "compare the 1.x and the 2.x store, and close the double write; you cannot return"
                        + " to the 1.x store after this"),
        ROLL("replace a server of %1$s with %2$s"),
        LAST_ROLL(
                "replace the last server of %1$s with %2$s; you cannot roll back to %1$s after"
                        + " this"),
        REBALANCE("even out the clients' gRPC connections"),
        REPLACE("stop Nacos %1$s, convert a copy of its data, and start %2$s"),
        ROLL_BACK("roll back: put Nacos %1$s back on one node"),
        RETURN("roll back: stop Nacos %2$s, and start the old release with the current data"),
        RESTART("restart a server, the leader last"),
        SECURE_SETTINGS(
                "change the settings that need no waiting, and prepare any change of secrets"),
        AWAIT_TOKENS("wait until every application has a short-lived token"),
        CHANGE_SECRETS("replace the published secrets at all servers at once"),
        VERIFY_SECURITY("confirm that every server refuses the old credentials");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String key() {
            Kind named = this == LAST_ROLL ? ROLL : this;
            return named.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public static Step of(Kind kind) {
        return new Step(kind, 0);
    }

    /** The name for {@code --until} and for messages. */
    public String name() {
        return number == 0 || kind == Kind.AWAIT_TOKENS ? kind.key() : kind.key() + "-" + number;
    }

    public String title() {
        String title = kind.title.formatted(from, to);
        return to.isEmpty() ? title : title.replace("Nacos 2.x", "Nacos " + to);
    }

    /** Whether it is part of the staged way, the only one with members. */
    public boolean isStaged() {
        return to.isEmpty();
    }

    /** Whether it only prepares the upgrade, and leaves every server as it is. */
    public boolean onlyPrepares() {
        return Set.of(
                        Kind.PREFLIGHT,
                        Kind.BACKUP,
                        Kind.EXPORT,
                        Kind.SCHEMA,
                        Kind.COMPANION,
                        Kind.PROVE)
                .contains(kind);
    }

    /** Whether it swaps one Nacos release for a later one. */
    public boolean swapsForward() {
        return kind == Kind.ROLL || kind == Kind.LAST_ROLL || kind == Kind.REPLACE;
    }

    /**
     * Whether it cannot be taken back, or stops the only server again, so that the operator must
     * agree.
     */
    public boolean needsConsent() {
        return kind == Kind.DOUBLE_WRITE || kind == Kind.LAST_ROLL || kind == Kind.RETURN;
    }

    /** Whether it stops a server or moves clients, or follows such a step within Nacos's delay. */
    public boolean endangersEdits() {
        return commands().contains(CommandName.BEFORE_NODE)
                || Set.of(Kind.RESTORE, Kind.REBALANCE, Kind.STOP_COMPANION, Kind.COMPARE)
                        .contains(kind);
    }

    /** Whether it changes the config database, or lets another release use it. */
    public boolean endangersContent() {
        return commands().contains(CommandName.BEFORE_NODE)
                || Set.of(Kind.SCHEMA, Kind.PROVE, Kind.FINALIZED, Kind.RESTORE, Kind.COMPARE)
                        .contains(kind);
    }

    /** Whether its earlier release is of 2.x, and its later one of 3.x. */
    public boolean crossesTo3x() {
        return !from.isEmpty()
                && NacosReleases.renamesDefaultNamespace(
                        NacosReleases.version(from), NacosReleases.version(to));
    }

    /** What may run on the nodes when the step has ended. */
    public Set<Software> allowed() {
        return switch (kind) {
            case COMPARE,
                    DOUBLE_WRITE,
                    ROLL,
                    LAST_ROLL,
                    REBALANCE,
                    ROLL_BACK,
                    RESTART,
                    SECURE_SETTINGS,
                    AWAIT_TOKENS,
                    CHANGE_SECRETS,
                    VERIFY_SECURITY ->
                    Set.of(NACOS_2, NACOS_3);
            case REPLACE, RETURN -> Set.of(NACOS_1, NACOS_2, NACOS_3);
            case CATAMARAN, NACOS1 -> Set.of(NACOS_1, CATAMARAN);
            case MIRRORING, JRAFT, SOAK, FINALIZED, BACK_TO_MIRRORING, BACK_TO_LEGACY ->
                    Set.of(CATAMARAN);
            case NACOS2 -> Set.of(CATAMARAN, NACOS_2);
            case RESTORE -> Set.of(NACOS_1);
            case STOP_COMPANION -> Set.of(NACOS_1, NACOS_2);
            case PREFLIGHT, BACKUP, EXPORT, SCHEMA, COMPANION, PROVE ->
                    Set.of(NACOS_1, CATAMARAN, NACOS_2, NACOS_3);
        };
    }

    /** Whether members may depend on the companion during this step. */
    public boolean needsCompanion() {
        return kind.compareTo(Kind.CATAMARAN) >= 0 && kind.compareTo(Kind.NACOS2) <= 0;
    }

    /** Of a replacement, the commands that run while the old server still serves. */
    public List<CommandName> beforeStop() {
        return kind == Kind.CATAMARAN ? List.of(CommandName.BACKUP_RUNNING) : List.of();
    }

    /** Of a replacement, the command that stops the old server. */
    public CommandName stop() {
        return kind == Kind.CATAMARAN ? CommandName.STOP_NACOS1 : CommandName.STOP_CATAMARAN;
    }

    /** Of a replacement, the commands between the stop and the start. */
    public List<CommandName> whileStopped() {
        return switch (kind) {
            case CATAMARAN -> List.of(CommandName.BACKUP_HOME, CommandName.PREPARE_CATAMARAN);
            case NACOS2 -> List.of(CommandName.PREPARE_NACOS2);
            default -> List.of(CommandName.PREPARE_NACOS1);
        };
    }

    /** Of a replacement, the command that starts the new server. */
    public CommandName start() {
        return switch (kind) {
            case CATAMARAN -> CommandName.START_CATAMARAN;
            case NACOS2 -> CommandName.START_NACOS2;
            default -> CommandName.START_NACOS1;
        };
    }

    /**
     * Whether the watcher sends canaries during this step, each of which adds to config history.
     */
    public boolean disturbsWrites() {
        return switch (kind) {
            case PREFLIGHT,
                    BACKUP,
                    EXPORT,
                    COMPANION,
                    PROVE,
                    SOAK,
                    FINALIZED,
                    STOP_COMPANION,
                    COMPARE,
                    SECURE_SETTINGS,
                    AWAIT_TOKENS,
                    VERIFY_SECURITY ->
                    false;
            case SCHEMA,
                    CATAMARAN,
                    MIRRORING,
                    JRAFT,
                    NACOS2,
                    BACK_TO_MIRRORING,
                    BACK_TO_LEGACY,
                    NACOS1,
                    RESTORE,
                    DOUBLE_WRITE,
                    ROLL,
                    LAST_ROLL,
                    REBALANCE,
                    REPLACE,
                    ROLL_BACK,
                    RETURN,
                    RESTART,
                    CHANGE_SECRETS ->
                    true;
        };
    }

    /** Its commands in their order. */
    public List<CommandName> commands() {
        return switch (kind) {
            case PREFLIGHT -> List.of(CommandName.CHECK_NODE);
            case BACKUP -> List.of(CommandName.BACKUP_DATABASE);
            case SCHEMA -> List.of(CommandName.SCHEMA);
            case COMPANION -> List.of(CommandName.START_COMPANION);
            case STOP_COMPANION -> List.of(CommandName.STOP_COMPANION);
            case PROVE -> List.of(CommandName.PROVE_NACOS2);
            case CATAMARAN, NACOS2, NACOS1 ->
                    Stream.of(
                                    beforeStop(),
                                    List.of(CommandName.BEFORE_NODE, stop()),
                                    whileStopped(),
                                    List.of(start(), CommandName.AFTER_NODE))
                            .flatMap(List::stream)
                            .toList();
            case RESTORE ->
                    List.of(
                            CommandName.CHECK_NODE,
                            CommandName.STOP_CATAMARAN,
                            CommandName.PACK_RECORDS,
                            CommandName.UNPACK_RECORDS,
                            CommandName.PREPARE_NACOS1,
                            CommandName.START_NACOS1);
            case ROLL, LAST_ROLL, REPLACE, ROLL_BACK, RETURN, RESTART ->
                    List.of(CommandName.BEFORE_NODE, CommandName.AFTER_NODE);
            case MIRRORING,
                    JRAFT,
                    SOAK,
                    FINALIZED,
                    COMPARE,
                    BACK_TO_MIRRORING,
                    BACK_TO_LEGACY,
                    DOUBLE_WRITE,
                    EXPORT,
                    REBALANCE,
                    SECURE_SETTINGS,
                    AWAIT_TOKENS,
                    CHANGE_SECRETS,
                    VERIFY_SECURITY ->
                    List.of();
        };
    }

    /** Whether it replaces one server of a roll, in either direction. */
    public boolean isOfRoll() {
        return kind == Kind.ROLL || kind == Kind.LAST_ROLL || kind == Kind.ROLL_BACK;
    }
}
