package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.Secrets;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds what would stop {@code upgrade secure}. It changes no server. */
record SecureCheck(Observer observer, PlatformInspector platform, Set<String> accepted) {

    private static final String CALLERS = "callers-without-token";

    private static final String BY_HAND =
            "follow \"Fixed settings\" in docs/runbooks/change-secrets.md";

    void run(SecurePlan plan) throws IOException, StepFailedException, InterruptedException {
        SecurityState state = plan.state();
        List<Finding> findings = new ArrayList<>();
        if (!Trait.RELOADS_SECURITY_SETTINGS.test(state.release())) {
            findings.add(
                    new Finding(
                            "",
                            "no-way",
                            "secure needs Nacos 2.3 or later, and " + state.release() + " runs",
                            "upgrade first"));
        } else {
            findings.addAll(fixedSettings(plan, platform.storedVariables()));
            findings.addAll(callers(state));
        }
        if (plan.replacesTokens() && !observer.cluster().logins().hasLogin()) {
            findings.add(
                    new Finding(
                            "",
                            "login-missing",
                            "authentication is enabled, and the driver has no credentials",
                            "set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an"
                                    + " administrator's"));
        } else if (plan.usesCache()
                && findings.stream().allMatch(one -> one.check().equals(CALLERS))) {
            obstacleToCache(plan)
                    .ifPresent(
                            why ->
                                    findings.add(
                                            new Finding(
                                                    "",
                                                    SecurePlan.PAUSE,
                                                    why
                                                            + ", so applications would be refused"
                                                            + " unless authentication is disabled"
                                                            + " for some minutes",
                                                    "let only your applications reach the servers meanwhile, and add --accept %s. On 3.x, the admin API and the console stay protected"
                                                            .formatted(SecurePlan.PAUSE))));
        }
        if (!findings.isEmpty()) {
            throw StepFailedException.of("the servers cannot be secured yet", findings);
        }
    }

    /** Why the token cache cannot admit the old tokens after the change. */
    private Optional<String> obstacleToCache(SecurePlan plan)
            throws IOException, InterruptedException {
        String release = plan.state().release();
        if (plan.needsStartForSecret()) {
            return Optional.of(
                    "Nacos %s takes a new token secret only at a start, which empties its token cache"
                            .formatted(release));
        }
        if (plan.servers() == 2) {
            return Optional.of(
                    "the token cache needs restarts, which cost two servers their raft majority");
        }
        for (String address : observer.addresses()) {
            if (!observer.cluster()
                    .logins()
                    .canComputeTokens(
                            address,
                            Secrets.read(platform.settingsControl(), address, release).token())) {
                return Optional.of(
                        "the tokens of %s do not follow from the secret in its settings"
                                .formatted(address));
            }
        }
        return Optional.empty();
    }

    private List<Finding> fixedSettings(SecurePlan plan, Optional<StoredVariables> stored)
            throws IOException, InterruptedException {
        SecurityState state = plan.state();
        List<Finding> findings = new ArrayList<>();
        List<String> keys = new ArrayList<>(SecureSteps.liveKeys(state, plan.pauses()));
        if (stored.isPresent()) {
            try {
                stored.get()
                        .edit(
                                variables -> {
                                    SecuritySettings.makeLive(variables, keys);
                                    return Map.of();
                                });
            } catch (IOException e) {
                findings.add(Finding.of("", "settings-fixed", e, BY_HAND));
            }
            keys.clear();
        } else {
            keys.addAll(SecureSteps.plainSettings(state).keySet());
            keys.add(SecuritySettings.TOKEN_LIFETIME);
            if (plan.usesCache()) {
                keys.add(SecuritySettings.TOKEN_CACHE);
            }
        }
        for (String address :
                plan.changesSecrets() || stored.isEmpty()
                        ? observer.addresses()
                        : List.<String>of()) {
            SettingsControl.Result result = platform.settingsControl().probeEdit(address, keys);
            if (result != SettingsControl.Result.POSSIBLE) {
                String remedy =
                        result == SettingsControl.Result.OVERRIDDEN
                                ? "move %s into that file, and run catamaran upgrade restart. Or "
                                        .formatted(String.join(", ", keys))
                                : "";
                findings.add(
                        new Finding(address, "settings-fixed", result.reason, remedy + BY_HAND));
            }
        }
        return findings;
    }

    /**
     * A log shows neither the identity nor a token in a header, so some of these may have a token.
     */
    private List<Finding> callers(SecurityState state) throws InterruptedException {
        if (accepted.contains(CALLERS)
                || state.has(Exposure.NO_AUTHENTICATION)
                || state.closable().equals(List.of(Exposure.ACTUATOR))) {
            return List.of();
        }
        Set<String> peers = new TreeSet<>();
        Set<String> callers = new TreeSet<>();
        for (String address : observer.addresses()) {
            try {
                peers.add(
                        HostNames.resolve(Member.parse(address).orElseThrow().host())
                                .getHostAddress());
                String log = platform.accessLog(address);
                callers.addAll(AccessLog.callersWithoutToken(log));
                if (log.lines().noneMatch(line -> line.startsWith("end"))) {
                    observer.warn(
                            address
                                    + " has no access log, so scripts that use the server identity"
                                    + " or the user agent cannot be named");
                }
            } catch (IOException e) {
                observer.warn(
                        "the callers of %s are unknown: %s".formatted(address, e.getMessage()));
            }
        }
        // a script on a server's own machine has that address too, but not a server's user agent
        callers.removeIf(
                caller ->
                        peers.contains(caller.split(" ", 2)[0])
                                && caller.contains("(Nacos-Server:"));
        String evidence =
                "these callers were served without a token in the URL, so they may rely on the"
                        + " server identity or the user agent Nacos-Server: ";
        String remedy =
                "give each a user of its own. If they send a token in a header, or may be locked"
                        + " out, add --accept "
                        + CALLERS;
        return new Finding("", CALLERS, evidence + Baseline.some(callers), remedy)
                .when(!callers.isEmpty()).stream().toList();
    }
}
