package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The waits and checks that stand between a server's first answer and the end of its restart. */
final class Readiness {

    /** Nacos reads its users and roles every 15 s. */
    private static final Duration TOKEN_LIMIT = Duration.ofSeconds(20);

    /** Moving the clients has taken time, and a second stop could cost the majority. */
    static final Action AWAIT_PEERS = Action.whileServing("await-peers", Readiness::awaitPeers);

    static final Action AWAIT_SERVING =
            Action.always("await-serving", restart -> restart.gate().awaitReady(restart.step()));

    static final Action AWAIT_READY =
            Action.always("await-ready", restart -> awaitReady(restart, () -> {}))
                    .writing(Mark.READY_SINCE);

    /** The reload matters to clients that no barrier keeps away. */
    static final Action RELOAD_UNTIL_READY =
            Action.always(
                            "reload-until-ready",
                            restart -> awaitReady(restart, () -> reload(restart)))
                    .writing(Mark.READY_SINCE);

    static final Action REQUIRE_TOKENS = Action.always("require-tokens", Readiness::requireTokens);

    static final Action REQUIRE_FINGERPRINT =
            Action.always(
                            "require-fingerprint",
                            restart -> restart.gate().fingerprint().require(readySinceMs(restart)))
                    .reading(Mark.READY_SINCE);

    static final Action AWAIT_PROBES = Action.always("await-probes", Readiness::awaitProbes);

    static final Action TRY_AWAIT_PROBES =
            AWAIT_PROBES.orWarn(restart -> "clients may not reach " + restart.node());

    static final Action SETTLE =
            Action.always(
                            "settle",
                            restart -> restart.gate().settle(restart.step(), readySinceMs(restart)))
                    .reading(Mark.READY_SINCE);

    private Readiness() {}

    /** From then on, the server's absence is a symptom again, and the settle time runs. */
    private static void awaitReady(Restart restart, Runnable meanwhile)
            throws IOException, StepFailedException, InterruptedException {
        Observer.Check ready =
                () -> {
                    meanwhile.run();
                    return restart.gate().unready(restart.step(), restart.observer().state());
                };
        restart.await("every node to be ready", ready);
        restart.job().set(Mark.READY_SINCE, restart.nowMs());
        restart.watcher().expect(Expectation.CALM);
    }

    private static void reload(Restart restart) {
        try {
            if (restart.observer().file().hasConfigs()) {
                restart.cluster().swaps().reloadConfigs(restart.node());
            }
            restart.pause().include(restart.node());
        } catch (IOException stillStarting) {
            // both are repeated and read back once it is ready
        }
    }

    private static void requireTokens(Restart restart)
            throws StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        Observer.Check accepted =
                () -> {
                    List<String> problems = new ArrayList<>();
                    for (String other : observer.file().peersOf(restart.node())) {
                        if (!restart.cluster().swaps().takesTokenOf(restart.node(), other)) {
                            problems.add(
                                    "%s refuses the tokens of %s. Compare their token secrets"
                                            .formatted(restart.node(), other));
                        }
                    }
                    if (!problems.isEmpty() && restart.job().spec().keepsRelease()) {
                        problems.add(
                                "Put the old secret back, or disable authentication. To lock"
                                        + " applications out until they log in again, add --accept "
                                        + SecurityNotes.SECRET_CHANGED);
                    }
                    return problems;
                };
        observer.await("the servers to accept the applications' tokens", TOKEN_LIMIT, accepted);
    }

    private static void awaitProbes(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        PlatformInspector platform = restart.job().inspector();
        String node = restart.node();
        Duration limit = restart.observer().file().times().start().plus(platform.probeDelay(node));
        restart.observer()
                .await(node + " to pass its probes", limit, () -> platform.probeProblems(node));
    }

    private static void awaitPeers(Restart restart)
            throws StepFailedException, InterruptedException {
        restart.await(
                "the other nodes to be ready",
                () -> restart.observer().state().unreadyBesides(restart.node()));
    }

    private static long readySinceMs(Restart restart) {
        return restart.job().number(Mark.READY_SINCE);
    }
}
