package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Timer;
import java.io.IOException;
import java.time.Duration;

/**
 * Has a server of 1.x or 2.x answer HTTP writes of instances with 503, by Nacos's switch {@code
 * limitedUrlMap}. The refusal ends with the server's process, or else by a timer.
 */
record WriteRefusal(Restart restart, String node) {

    static final Duration LIMIT = TrafficControl.TIMEOUT.minusSeconds(5);

    /** Returns false, and refuses nothing, if no timer could end the refusal. */
    boolean begin() throws StepFailedException, InterruptedException {
        return restart.observer().retry(node + " to refuse writes", LIMIT, this::refuse);
    }

    private boolean refuse() throws IOException, InterruptedException {
        Timer timer = restart.client().timerToAcceptWrites(node);
        boolean endsByItself = restart.context().timers().set(node, timer);
        if (endsByItself) {
            restart.client().refuseWrites(node, true);
        }
        return endsByItself;
    }

    void end() throws StepFailedException, InterruptedException {
        restart.observer().retry(node + " to take writes", LIMIT, this::accept);
    }

    private boolean accept() throws IOException, InterruptedException {
        restart.client().refuseWrites(node, false);
        return restart.context().timers().set(node, Timer.cancelling(Timer.WRITES));
    }
}
