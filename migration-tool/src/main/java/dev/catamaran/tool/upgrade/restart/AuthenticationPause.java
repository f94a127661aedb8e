package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import java.time.Duration;
import java.util.List;

/**
 * Disables the authentication of clients in running servers, each of which has a timer to end that.
 */
public final class AuthenticationPause {
    /** Covers one restart, and is renewed before each. */
    public static final Duration LEASE_OF_RESTARTS = Duration.ofMinutes(10);

    /** A new process starts with authentication, and would refuse the applications' old tokens. */
    static final Action INCLUDE_SERVER =
            Action.always(
                    "pause-authentication",
                    restart ->
                            begin(restart.context(), List.of(restart.node()), LEASE_OF_RESTARTS));

    private AuthenticationPause() {}

    /** Begins or renews the pause, and repeats that until the servers show it. */
    public static void begin(RunContext context, List<String> addresses, Duration lease)
            throws StepFailedException, InterruptedException {
        SettingsControl control = context.job().inspector().settingsControl();
        for (String address : addresses) {
            context.observer()
                    .await(
                            address + " to serve without a token",
                            () -> {
                                SettingsControl.Result result =
                                        control.pauseAuthentication(address, lease);
                                return context.observer()
                                                .cluster()
                                                .security(address)
                                                .has(Exposure.NO_AUTHENTICATION)
                                        ? List.of()
                                        : List.of("it has not taken the change. " + result.reason);
                            });
        }
    }
}
