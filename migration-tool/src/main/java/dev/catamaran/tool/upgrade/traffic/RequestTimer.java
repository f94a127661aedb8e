package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.TrafficControl;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Implements {@link TrafficControl#sendLater} with {@code timer.sh}, in a shell beside the server.
 */
public record RequestTimer(Bash shell, String address, Duration delay) {

    public RequestTimer(Bash shell, String address) {
        this(shell, address, TrafficControl.TIMEOUT);
    }

    /** Returns false if the timer has not outlived the session that started it. */
    public boolean set(String request) throws IOException, InterruptedException {
        call("set", request);
        return request.isEmpty() || call("status", "").equals("running");
    }

    private String call(String action, String request) throws IOException, InterruptedException {
        Member server = Member.parse(address).orElseThrow();
        Map<String, String> variables = new HashMap<>(Map.of("action", action, "request", request));
        variables.put("host", server.host().replaceAll("[\\[\\]]", ""));
        variables.put("port", Integer.toString(server.port()));
        variables.put("seconds", Long.toString(delay.toSeconds()));
        return shell.call("timer.sh", variables);
    }
}
