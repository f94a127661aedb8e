package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Timer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Implements {@link TrafficControl#sendLater} with {@code timer.sh}, in a shell beside the server.
 */
public record RequestTimer(Bash shell, String address) {

    /** Returns false if the timer has not outlived the session that started it. */
    public boolean set(Timer timer) throws IOException, InterruptedException {
        call("set", timer);
        return timer.requests().isEmpty()
                || call("status", Timer.cancelling(timer.name())).equals("running");
    }

    private String call(String action, Timer timer) throws IOException, InterruptedException {
        Member server = Member.parse(address).orElseThrow();
        Map<String, String> variables =
                new HashMap<>(Map.of("action", action, "purpose", timer.name()));
        variables.put(
                "requests",
                timer.requests().stream()
                        .map(request -> request + "\f")
                        .collect(Collectors.joining()));
        variables.put("host", server.host().replaceAll("[\\[\\]]", ""));
        variables.put("port", Integer.toString(server.port()));
        variables.put("seconds", Long.toString(timer.delay().toSeconds()));
        return shell.call("timer.sh", variables);
    }
}
