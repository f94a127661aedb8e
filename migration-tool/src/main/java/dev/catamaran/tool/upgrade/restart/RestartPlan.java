package dev.catamaran.tool.upgrade.restart;

import static dev.catamaran.tool.upgrade.restart.RestartFacts.Condition.COMPANION;
import static dev.catamaran.tool.upgrade.restart.RestartFacts.Condition.CONFIGS;
import static dev.catamaran.tool.upgrade.restart.RestartFacts.Condition.PACKET_FILTER;
import static dev.catamaran.tool.upgrade.restart.RestartFacts.Purpose.ROLLBACK;
import static dev.catamaran.tool.upgrade.restart.RestartFacts.Purpose.UNDO;
import static dev.catamaran.tool.upgrade.restart.RestartFacts.Purpose.UPGRADE;
import static java.util.function.Predicate.not;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.restart.RestartFacts.Condition;
import dev.catamaran.tool.upgrade.restart.RestartFacts.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which actions a restart has. Pure. The test resources have the resulting list for each
 * kind of restart, and docs/driver/actions.md explains each action.
 */
final class RestartPlan {

    private final RestartFacts facts;
    private final Step step;
    private final List<Action> actions = new ArrayList<>();

    private RestartPlan(RestartFacts facts) {
        this.facts = facts;
        this.step = facts.step();
    }

    static List<Action> of(RestartFacts facts) {
        RestartPlan plan = new RestartPlan(facts);
        switch (facts.step().kind()) {
            case REPLACE, RETURN -> {
                if (facts.has(Condition.OFFLINE)) {
                    plan.replaceAllServers();
                } else {
                    plan.restartSingleServer();
                }
            }
            case RESTORE -> plan.restartAllServers();
            case RESTART -> {
                if (facts.cluster().nodes().size() == 1) {
                    plan.restartSingleServer();
                } else {
                    plan.restartOneOfACluster();
                }
            }
            default -> plan.restartOneOfACluster();
        }
        plan.addIf(
                facts.is(UNDO),
                facts.has(Condition.OFFLINE)
                        ? AllServers.command(CommandName.AFTER_NODE, Stage.STARTED)
                        : Action.command(CommandName.AFTER_NODE, Stage.STARTED));
        return List.copyOf(plan.actions);
    }

    private void restartOneOfACluster() {
        boolean upgradesToMember = facts.is(UPGRADE) && facts.coming().isMember();
        boolean leaves3x = step.crossesTo3x() && goesBack();
        boolean routesConfigs = facts.has(COMPANION) && step.kind() == Step.Kind.CATAMARAN;

        addIf(step.crossesTo3x(), ConfigRouting.RELOAD_2X);
        addIf(facts.has(PACKET_FILTER) && !goesBack(), ClientAccess.REQUIRE_FILTER);
        addIf(upgradesToMember, MemberSnapshot.SHORTEN_RAFT_LOGS);
        backUp();
        addIf(routesConfigs && facts.stopsLastNacos1(), ConfigRouting.TO_COMPANION);
        if (!facts.coming().isMember()) {
            sampleConfigs();
        }
        add(pauseExpiry(), Action.command(CommandName.BEFORE_NODE, Stage.STOPPED));
        addIf(leaves3x, DefaultNamespace.CARRY_BACK_AT_PEER);
        leave();
        // Nacos 3.3 has not kept the rows of the empty tenant in step
        addIf(
                goesBack()
                        && mayUseMysqlOn3x()
                        && !Trait.MIGRATES_DEFAULT_NAMESPACE.test(step.to()),
                DefaultNamespace.RETURN);
        changeData();
        start();
        addIf(upgradesToMember, MemberSnapshot.AWAIT_RECORDS, Readiness.AWAIT_SERVING);
        addIf(upgradesToMember && routesConfigs, ConfigRouting.RELOAD_COMPANION);
        catchUp();
        admit();
        addIf(!facts.has(Condition.MEMBERS) && !facts.is(Purpose.RESTART), DoubleWrite.KEEP_CLOSED);
        addIf(
                !facts.has(Condition.MEMBERS) && facts.leaving().is(Software.NACOS_3) && goesBack(),
                DefaultNamespace.CARRY_BACK);
        add(facts.is(UNDO) ? ExpiryPause.RESUME : ExpiryPause.RESUME_AND_WATCH);
        if (!involvesNacos1()) {
            settle();
        }
        addIf(routesConfigs && facts.is(UNDO), ConfigRouting.FROM_COMPANION);
    }

    private boolean involvesNacos1() {
        return facts.leaving().is(Software.NACOS_1) || facts.coming().is(Software.NACOS_1);
    }

    private Action pauseExpiry() {
        if (involvesNacos1()) {
            return ExpiryPause.PAUSE_1X_PEERS;
        }
        return facts.is(UNDO) ? ExpiryPause.TRY_PAUSE : ExpiryPause.PAUSE;
    }

    /** An undo does only what is quick, since the server that leaves is doing harm. */
    private void leave() {
        boolean isMember = facts.leaving().isMember();
        boolean careful = !facts.is(UNDO);
        boolean storesSwitchesInOwnGroup =
                facts.cluster().node(facts.node()).runsRelease(not(Trait.READS_1X_STORE));

        addIf(
                careful
                        && !facts.has(Condition.MEMBERS)
                        && !facts.has(Condition.STOPPED_ADDRESS_REFUSES),
                RaftSnapshots.RECONNECT);
        add(ClientAccess.CLOSE_BEFORE_STOP);
        addIf(facts.has(CONFIGS), CatchUp.NOTE_CONFIGS);
        addIf(careful && isMember, LeaderTransfer.OFF_MEMBER);
        addIf(careful && clientsWillChangeToGrpcWrites(), LeaderTransfer.BEFORE_CLIENTS);
        addIf(
                !goesBack()
                        && facts.cluster()
                                .where(
                                        node ->
                                                !node.runsRelease(
                                                        Trait.TAKES_PERSISTENT_WRITES_OVER_GRPC))
                                .isEmpty(),
                LeaderTransfer.WITH_CLIENTS);
        add(goesBack() ? ConnectionDrain.TRY_MOVE_CLIENTS : ConnectionDrain.MOVE_CLIENTS);
        add(SettingsHold.LOWER_THRESHOLD);
        addIf(careful && isMember, LeaderTransfer.AWAIT_LOOKUP);
        addIf(careful && storesSwitchesInOwnGroup, ExpiryPause.SNAPSHOT);
        addIf(careful, Readiness.AWAIT_PEERS);
        add(Membership.ISOLATE);
        // a member hands over its last writes and its raft groups by itself
        addIf(!isMember, LeaderTransfer.HAND_OVER);
        add(ServerProcess.stopOf(facts.leaving()));
        // without a refusal, the peers would only begin their count of failures anew
        addIf(
                facts.has(Condition.STOPPED_ADDRESS_REFUSES) && facts.leaving().isNacos2OrLater(),
                Membership.REPORT_STOP);
        add(ConnectionDrain.FINISH);
    }

    /** Whether this server takes persistent writes only over HTTP, and another also over gRPC. */
    private boolean clientsWillChangeToGrpcWrites() {
        Predicate<NodeState> overHttp =
                node -> node.runsRelease(not(Trait.TAKES_PERSISTENT_WRITES_OVER_GRPC));
        return overHttp.test(facts.cluster().node(facts.node()))
                && !facts.cluster().where(not(overHttp)).isEmpty();
    }

    private void changeData() {
        if (facts.is(UNDO)) {
            add(UndoGuard.REQUIRE_RETURN);
            addIf(facts.coming().is(Software.NACOS_1), UndoGuard.PREPARE_NACOS1);
            addIf(
                    facts.coming().isMember(),
                    Action.command(CommandName.PREPARE_RETURN, Stage.STOPPED));
        } else if (facts.has(Condition.MEMBERS)) {
            List<CommandName> commands = step.kind().commands();
            commands.subList(
                            commands.indexOf(facts.leaving().stop()) + 1,
                            commands.indexOf(facts.coming().start()))
                    .forEach(command -> add(Action.command(command, Stage.STOPPED)));
        } else {
            addIf(facts.is(UPGRADE), Action.command(CommandName.PREPARE_NEW, Stage.STOPPED));
        }
    }

    private void start() {
        add(
                switch (facts.coming().software()) {
                    case CATAMARAN -> ClientAccess.OPEN_MEMBER_TO_PEERS;
                    case NACOS_1 -> ClientAccess.CLOSE_HTTP;
                    case NACOS_3 -> Membership.CLOSE_FOR_3X_START;
                    default -> Membership.CLOSE_FOR_START;
                });
        addIf(
                membersRelayConfigs() && !facts.coming().isMember(),
                goesBack() ? ConfigRouting.TRY_AVOID_UPSTREAM : ConfigRouting.AVOID_UPSTREAM);
        add(ServerProcess.startOf(facts.coming()));
        addIf(facts.coming().isNacos2OrLater(), Membership.JOIN);
        add(ServerProcess.AWAIT_ANSWER);
        // Nacos 1.x expires live instances 5 s after it has loaded them, so its pause comes first
        addIf(!facts.coming().is(Software.NACOS_1), SettingsHold.RESTORE_THRESHOLD);
        follow();
        // a deleted pod returns by itself, but only this command resumes what its stop has paused
        addIf(facts.is(Purpose.RESTART), Action.command(CommandName.START_SAME, Stage.STARTED));
    }

    private boolean membersRelayConfigs() {
        return facts.has(Condition.MEMBERS) && facts.has(CONFIGS) && !facts.is(Purpose.RESTART);
    }

    private void follow() {
        addIf(!facts.is(UNDO), ServerProcess.NOTE_ANSWER);
        add(ServerProcess.FOLLOW);
    }

    /** A member needs none of this, because it is ready only once it has caught up. */
    private void catchUp() {
        if (facts.coming().isMember()) {
            add(Readiness.AWAIT_READY);
            return;
        }
        addIf(facts.coming().is(Software.NACOS_1), Nacos1Return.LEAVE_OLD_RAFT);
        addIf(
                facts.coming().isNacos2OrLater(),
                Membership.INTRODUCE_PEERS,
                ClientAccess.OPEN_TO_PEERS);
        add(Readiness.RELOAD_UNTIL_READY, ExpiryPause.INCLUDE_SERVER);
        addIf(facts.coming().is(Software.NACOS_1), SettingsHold.RESTORE_THRESHOLD);
        add(CatchUp.AWAIT);
        addIf(facts.has(CONFIGS), ConfigReads.READ);
    }

    /** An undo has no time for that, and uses the sample of its step. */
    private void sampleConfigs() {
        addIf(facts.has(CONFIGS) && !facts.is(UNDO), ConfigReads.SAMPLE);
    }

    private void admit() {
        boolean keepsTokens =
                facts.is(Purpose.RESTART)
                        ? !facts.has(Condition.NEW_TOKEN_SECRET)
                        : facts.is(UPGRADE) && !facts.has(Condition.MEMBERS);

        addIf(facts.has(Condition.PAUSED_AUTHENTICATION), AuthenticationPause.INCLUDE_SERVER);
        addIf(keepsTokens, Readiness.REQUIRE_TOKENS);
        addIf(!goesBack(), Readiness.REQUIRE_FINGERPRINT);
        // an undo of Nacos 2.x ends the order that its step has given
        addIf(
                membersRelayConfigs() && (!facts.coming().isMember() || goesBack()),
                goesBack() ? ConfigRouting.TRY_ALLOW_UPSTREAM : ConfigRouting.ALLOW_UPSTREAM);
        add(ClientAccess.ADMIT);
        // Nacos 1.x needs its pause for the whole settle time
        if (involvesNacos1()) {
            settle();
        } else {
            add(ExpiryPause.AWAIT_HEARTBEATS);
        }
    }

    /** A packet filter could refuse a probe, and a readiness gate waits for the pod's Services. */
    private void settle() {
        addIf(
                !facts.coming().isMember(),
                goesBack() ? Readiness.TRY_AWAIT_PROBES : Readiness.AWAIT_PROBES);
        add(Readiness.SETTLE);
    }

    private void restartSingleServer() {
        // only a packet filter opens by itself if the driver dies, and clients have no other server
        boolean closes = facts.has(PACKET_FILTER);
        boolean keepsTargetsWrites = facts.is(ROLLBACK) || facts.has(Condition.TARGET_SERVED);

        backUp();
        addIf(facts.is(ROLLBACK), Action.command(CommandName.CHECK_NODE, Stage.STOPPED));
        add(Action.command(CommandName.BEFORE_NODE, Stage.STOPPED));
        addIf(facts.is(ROLLBACK), SingleServerData.SAVE_CONTENT, KeptSecrets.SAVE);
        sampleConfigs();
        addIf(closes && !facts.is(UNDO), EphemeralSnapshot.SAVE);
        addIf(facts.is(ROLLBACK), SingleServerData.WRITE_CANARY);
        beginOutage();
        saveRecords();
        add(ServerProcess.stopOf(facts.leaving()));
        addIf(facts.is(UPGRADE), Action.command(CommandName.PREPARE_NEW, Stage.STOPPED));
        convertConfigs();
        addIf(keepsTargetsWrites, SingleServerData.RETURN_DERBY);
        addIf(
                facts.has(Condition.TARGET_STARTED),
                keepsTargetsWrites
                        ? SingleServerData.RETURN_RECORDS
                        : SingleServerData.TRY_RETURN_RECORDS);
        add(ServerProcess.startOf(facts.coming()), ServerProcess.AWAIT_ANSWER);
        follow();
        add(Readiness.AWAIT_SERVING);
        addIf(facts.has(Condition.PAUSED_AUTHENTICATION), AuthenticationPause.INCLUDE_SERVER);
        addIf(facts.is(ROLLBACK), KeptSecrets.RESTORE);
        verifyData(keepsTargetsWrites);
        addIf(closes, EphemeralSnapshot.RESTORE);
        add(ClientAccess.ADMIT, Outage.END);
        addIf(facts.is(ROLLBACK), SingleServerData.RELEASE_OLD_JOB);
        add(Readiness.AWAIT_READY, CatchUp.REFRESH_LISTS, EphemeralSnapshot.RESTORE_EDITS);
        add(ExpiryPause.RESUME);
        addIf(facts.has(CONFIGS), ConfigReads.READ);
        addIf(!goesBack(), Readiness.REQUIRE_FINGERPRINT);
        settle();
        addIf(facts.coming().isNacos2OrLater(), RecordComparison.UNDO_PROBES);
    }

    /** An undo must not wait for the server that does harm. */
    private void beginOutage() {
        addIf(
                facts.has(PACKET_FILTER) && !facts.is(UNDO),
                goesBack() ? ExpiryPause.TRY_PAUSE_BEFORE_OUTAGE : ExpiryPause.PAUSE_BEFORE_OUTAGE);
        add(Outage.BEGIN);
    }

    /** A server of a cluster on Derby that lacks config files is restarted within the outage. */
    private boolean mayNeedRepair() {
        return facts.has(Condition.OFFLINE) && !facts.has(Condition.MYSQL);
    }

    private void convertConfigs() {
        addIf(mayUseMysqlOn3x(), goesBack() ? DefaultNamespace.RETURN : DefaultNamespace.CONVERT);
    }

    /** With the betas in their new table, the servers of Nacos 2.5 can start together. */
    private boolean copiesOnlyBetas() {
        return facts.has(Condition.MYSQL)
                && !Trait.NACOS_3.test(step.to())
                && Trait.HAS_GRAY_TABLE.test(step.to())
                && !Trait.HAS_GRAY_TABLE.test(step.from());
    }

    /** The rollback of a job that has ended does not know the database. */
    private boolean mayUseMysqlOn3x() {
        return Trait.NACOS_3.test(step.to())
                && !facts.is(Purpose.RESTART)
                && (facts.has(Condition.MYSQL)
                        || (step.kind() == Step.Kind.RETURN
                                && facts.has(CONFIGS)
                                && !facts.has(Condition.OTHER_DATABASE)));
    }

    private void saveRecords() {
        add(ClientAccess.REFUSE_WRITES);
        addIf(
                !facts.is(UNDO),
                facts.is(UPGRADE) ? RecordComparison.SAVE : RecordComparison.TRY_SAVE);
    }

    /** A server that goes back may need the driver's writes before it can be compared. */
    private void verifyData(boolean keepsTargetsWrites) {
        addIf(goesBack(), ClientAccess.ADMIT_DRIVER);
        addIf(
                keepsTargetsWrites && facts.leaving().is(Software.NACOS_3),
                DefaultNamespace.CARRY_BACK);
        addIf(goesBack() && facts.has(Condition.OFFLINE), DoubleWrite.KEEP_CLOSED);
        addIf(UnloadedServiceRepair.mayBeNeeded(facts), UnloadedServiceRepair.LOAD_CANARIES);
        addIf(goesBack(), SingleServerData.VERIFY_RECORDS);
        add(goesBack() ? RecordComparison.TRY_COMPARE : RecordComparison.COMPARE);
        addIf(facts.has(CONFIGS), mayNeedRepair() ? ConfigReads.READ : ConfigReads.READ_OLDEST);
        addIf(
                facts.has(Condition.OFFLINE) && facts.is(UPGRADE),
                ClusterTransfer.COMPARE,
                AllServers.END_UNDO);
        addIf(!goesBack(), ClientAccess.ADMIT_DRIVER);
        add(goesBack() ? RecordComparison.TRY_RESTORE_HEALTH : RecordComparison.RESTORE_HEALTH);
    }

    /** An undo returns to the untouched data, because the target has refused all writes. */
    private void replaceAllServers() {
        boolean keepsTargetsWrites = facts.is(ROLLBACK) && facts.has(Condition.TARGET_STARTED);

        addIf(facts.is(ROLLBACK), AllServers.command(CommandName.CHECK_NODE, Stage.STOPPED));
        addIf(facts.is(ROLLBACK), ClusterTransfer.REQUIRE_RETURNABLE);
        addIf(facts.is(UPGRADE), AllServers.command(CommandName.BACKUP_RUNNING, Stage.SERVING));
        add(AllServers.command(CommandName.BEFORE_NODE, Stage.STOPPED));
        addIf(facts.is(ROLLBACK), SingleServerData.SAVE_CONTENT, KeptSecrets.SAVE);
        sampleConfigs();
        addIf(!facts.is(UNDO), EphemeralSnapshot.SAVE);
        addIf(facts.is(ROLLBACK), SingleServerData.WRITE_CANARY);
        beginOutage();
        add(AllServers.CLOSE);
        addIf(facts.is(UPGRADE), AllServers.QUIESCE);
        saveRecords();
        add(AllServers.STOP);
        addIf(facts.is(UPGRADE), ClusterTransfer.CONVERT);
        addIf(keepsTargetsWrites, ClusterTransfer.RETURN);
        convertConfigs();
        addIf(facts.is(UPGRADE) && copiesOnlyBetas(), DefaultNamespace.CONVERT);
        addIf(goesBack(), AllServers.command(CommandName.PUT_BACK, Stage.STOPPED));
        add(AllServers.START, Readiness.AWAIT_SERVING);
        addIf(facts.has(CONFIGS) && !facts.is(UNDO), AllServers.ADOPT_HISTORY);
        addIf(goesBack(), Restoration.AWAIT_RAFT_CHANGE);
        addIf(facts.is(ROLLBACK), KeptSecrets.RESTORE);
        verifyData(keepsTargetsWrites);
        add(EphemeralSnapshot.RESTORE, AllServers.ADMIT, Outage.END);
        addIf(facts.is(ROLLBACK), SingleServerData.RELEASE_OLD_JOB);
        add(EphemeralSnapshot.RESTORE_EDITS, AllServers.AWAIT_CLIENTS, Readiness.AWAIT_READY);
        add(ExpiryPause.RESUME);
        addIf(facts.has(CONFIGS) && !mayNeedRepair(), ConfigReads.READ);
        addIf(!goesBack(), Readiness.REQUIRE_FINGERPRINT);
        settle();
        addIf(facts.coming().isNacos2OrLater(), RecordComparison.UNDO_PROBES);
    }

    private void restartAllServers() {
        add(Restoration.CHECK_NODES);
        sampleConfigs();
        add(EphemeralSnapshot.SAVE, Outage.BEGIN);
        add(Restoration.STOP_MEMBERS, Restoration.COPY_RECORDS, Restoration.START_SERVERS);
        add(Readiness.AWAIT_SERVING, Restoration.AWAIT_RAFT);
        addIf(facts.has(CONFIGS), ConfigReads.READ);
        add(RecordComparison.TRY_RESTORE_HEALTH, EphemeralSnapshot.RESTORE);
        add(Restoration.ADMIT_CLIENTS, Outage.END, EphemeralSnapshot.RESTORE_EDITS);
    }

    private void backUp() {
        if (facts.is(UPGRADE) && step.kind() != Step.Kind.NACOS2) {
            add(Action.command(CommandName.BACKUP_RUNNING, Stage.SERVING));
            // an undone Nacos 3 has left copies of configs, which have fallen behind since
            boolean startsFirst3x =
                    step.crossesTo3x() && facts.cluster().running(Software.NACOS_3).isEmpty();
            addIf(
                    startsFirst3x && facts.has(Condition.MYSQL),
                    Action.command(CommandName.SCHEMA, Stage.SERVING));
            addIf(
                    startsFirst3x && facts.has(Condition.OTHER_DATABASE),
                    DefaultNamespace.REQUIRE_MERGE);
            // marks the copies, by which an undo then knows what Nacos 3.3 has deleted
            addIf(
                    step.kind() == Step.Kind.LAST_ROLL
                            && mayUseMysqlOn3x()
                            && !Trait.MIGRATES_DEFAULT_NAMESPACE.test(step.to()),
                    DefaultNamespace.CONVERT);
        }
    }

    private boolean goesBack() {
        return facts.goesBack();
    }

    private void add(Action... next) {
        actions.addAll(List.of(next));
    }

    private void addIf(boolean needed, Action... next) {
        if (needed) {
            add(next);
        }
    }
}
