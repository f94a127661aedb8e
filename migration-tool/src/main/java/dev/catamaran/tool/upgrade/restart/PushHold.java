package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the pushes of Nacos 2.x and 3.x servers. That also freezes the lists that they serve, so
 * every consumer keeps its last list. A hold that stayed would stop service discovery, so it is
 * recorded first, and each node is told to end it by itself.
 */
public record PushHold(Observer observer, RunningJob job, TrafficControl traffic) {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    public static final Hold HOLD =
            new Hold() {
                @Override
                public String name() {
                    return "pushes";
                }

                @Override
                public String description() {
                    return "Pushes are off at";
                }

                @Override
                public boolean isSwitch() {
                    return true;
                }

                @Override
                public boolean isInForce(
                        Observer observer, PlatformInspector platform, NodeState node)
                        throws IOException {
                    return node.runsNacos2OrLater()
                            && !observer.cluster().restarts().pushesAreOn(node.address());
                }

                @Override
                public List<Held> adopt(
                        ClusterState cluster, List<String> found, List<String> possible) {
                    return found.stream().<Held>map(Held.Pushes::new).toList();
                }

                /** A hold must last only seconds, so every occasion ends it. */
                @Override
                public void release(RunContext context, Occasion occasion)
                        throws IOException, StepFailedException, InterruptedException {
                    context.drain().finish();
                }
            };

    RestartClient client() {
        return job.cluster().restarts();
    }

    /** The servers whose pushes this job may be holding. */
    List<String> servers() {
        return job.holds(Held.Pushes.class).stream().map(Held.Pushes::server).toList();
    }

    /** Returns false, and holds nothing, if a node cannot end the hold by itself. */
    boolean begin(List<String> servers)
            throws IOException, StepFailedException, InterruptedException {
        for (String server : servers) {
            // pushes that the operator has turned off stay off
            if (observer.retry(
                    "the switches of " + server, LIMIT, () -> client().pushesAreOn(server))) {
                if (!setTimer(server)) {
                    end();
                    return false;
                }
                job.setHeld(new Held.Pushes(server), true);
            }
        }
        for (String server : servers()) {
            observer.await(server + " to hold its pushes", LIMIT, () -> set(server, false));
        }
        return true;
    }

    /** Gives the hold another {@link TrafficControl#TIMEOUT}. */
    void extend() throws StepFailedException, InterruptedException {
        for (String server : servers()) {
            if (runs(server)) {
                setTimer(server);
            }
        }
    }

    private boolean setTimer(String server) throws StepFailedException, InterruptedException {
        return observer.retry(
                "a timer on " + server,
                LIMIT,
                () -> traffic.sendLater(server, client().timerToResumePushes(server)));
    }

    private List<String> set(String server, boolean on) throws IOException {
        client().setPushes(server, on);
        return List.of();
    }

    private boolean runs(String server) {
        return !observer.cluster().node(server).runs(Software.NONE);
    }

    /** Resumes the pushes at every server before it reports one that has failed. */
    void end() throws IOException, StepFailedException, InterruptedException {
        List<String> resumed = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String server : servers()) {
            // the switch is in memory, so it ends with the server
            if (!problems.addAll(
                    observer.poll(
                            server + " to resume its pushes",
                            LIMIT,
                            () -> runs(server) ? set(server, true) : List.of()))) {
                resumed.add(server);
            }
        }
        for (String server : resumed) {
            try {
                traffic.sendLater(
                        server, TrafficControl.Timer.cancelling(TrafficControl.Timer.PUSHES));
            } catch (IOException e) {
                // the timer then sets a switch that is already on
            }
            job.setHeld(new Held.Pushes(server), false);
        }
        if (!problems.isEmpty()) {
            throw new StepFailedException(
                    "the pushes of %s may still be held. Their nodes resume them within a minute; check the switch pushEnabled then"
                            .formatted(String.join(", ", servers())),
                    problems);
        }
    }
}
