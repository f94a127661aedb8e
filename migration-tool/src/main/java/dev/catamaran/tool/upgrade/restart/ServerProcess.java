package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.List;

/** Stops and starts the server's process. */
final class ServerProcess {

    static final Action AWAIT_ANSWER =
            Action.unlessStarted("await-answer", ServerProcess::awaitAnswer);

    /** From now on, the server may have taken its home over and acknowledged writes. */
    static final Action NOTE_ANSWER =
            Action.always(
                            "note-answer",
                            restart -> {
                                restart.job().set(Mark.ANSWERED);
                                restart.job().share();
                            })
                    .writing(Mark.ANSWERED);

    static final Action FOLLOW =
            Action.always(
                    "follow-process",
                    restart -> {
                        CommandName start = restart.facts().coming().start();
                        restart.job().finishStart(start, restart.node());
                        restart.watcher().alarm().follow(start, restart.node());
                    });

    private ServerProcess() {}

    /** The stop and the start have the names of their commands. */
    static Action stopOf(ManagedServer server) {
        return Action.unlessStarted(
                server.stop().key(),
                restart -> {
                    stop(restart, server, restart.node());
                    restart.settings().serverStopped(restart.node());
                });
    }

    static Action startOf(ManagedServer server) {
        return Action.unlessStarted(server.start().key(), ServerProcess::start);
    }

    /** Stops a server, and waits until it no longer answers. */
    static void stop(Restart restart, ManagedServer server, String address)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        Observer.Check silent =
                () -> {
                    NodeState node = observer.cluster().node(address);
                    return server.runs().test(node) || node.runs(Software.UNKNOWN)
                            ? List.of("it still answers. Does a supervisor restart it?")
                            : List.of();
                };
        RunningJob.Work stop =
                () -> {
                    boolean answers = !observer.cluster().node(address).runs(Software.NONE);
                    restart.job().stopIfRunning(server.stop(), address, answers);
                    String what = "%s to stop at %s".formatted(server.title(), address);
                    observer.await(what, observer.file().times().command(), silent);
                };
        restart.job().once(server.stop(), address, stop);
    }

    static void start(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        if (restart.facts().stopsAllServers()) {
            restart.barrier().watchForLapses();
        }
        ManagedServer server = restart.facts().coming();
        restart.job().start(server.start(), server.stop(), restart.node(), answers(restart));
        // a new container or pod has no rules yet
        restart.barrier().renew();
        restart.watcher().alarm().follow(server.start(), restart.node());
    }

    static void awaitAnswer(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        awaitStart(restart, answers(restart));
    }

    /** Waits for a sign of the started server. */
    static void awaitStart(Restart restart, Observer.Check sign)
            throws IOException, StepFailedException, InterruptedException {
        CommandName start = restart.facts().coming().start();
        Observer.Check check = new DerbyStart(restart).whileUnmet(sign);
        DerbyStart.repeatIfEnded(
                restart, () -> restart.job().awaitStart(start, restart.node(), check));
    }

    static Observer.Check answers(Restart restart) {
        return restart.facts().coming().answersAt(restart.observer(), restart.node());
    }
}
