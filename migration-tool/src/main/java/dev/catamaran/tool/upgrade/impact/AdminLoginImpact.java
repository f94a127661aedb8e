package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the callers that notice when the admin API of Nacos 3.x begins to need a login. Pure. */
public record AdminLoginImpact(List<LoggedCall> calls, Set<String> accepted) {
    static final String ROUTES_CLOSED = "admin-login-needed";

    /** The word by which the operator keeps the default password of the user nacos. */
    public static final String KEEPS_PASSWORD = "default-password";

    /**
     * The v1 and v2 routes for operators would stay open beside the admin API, so they are turned
     * off.
     */
    public Optional<Finding> scripts(String target) {
        List<LoggedCall> closed =
                recent().filter(call -> PublicRoutes.isOldAdminRoute(CallerImpact.route(call)))
                        .toList();
        String evidence =
                "on Nacos %s, the callers of %s will need the v3 admin API and a login: %s"
                        .formatted(
                                target,
                                Baseline.some(
                                        closed.stream()
                                                .map(CallerImpact::route)
                                                .collect(Collectors.toCollection(TreeSet::new))),
                                LoggedCall.describeCallers(closed));
        String remedy =
                "change these callers, or enable authentication first. To leave the admin API and"
                        + " the console open to everyone, add --accept "
                        + Nacos3Settings.OPEN_ADMIN_API;
        return CallerImpact.finding(ROUTES_CLOSED, evidence, remedy, closed)
                .when(!closed.isEmpty() && !accepted.contains(ROUTES_CLOSED));
    }

    /** An SDK whose login fails goes on working, but tries every server again every 5 s. */
    public Optional<Finding> logins() {
        List<LoggedCall> logins =
                recent().filter(call -> PublicRoutes.isLogin(call.path())).toList();
        String evidence =
                "the driver would replace the default password of the user nacos, and these callers"
                        + " may log in with it: "
                        + LoggedCall.describeCallers(logins);
        return new Finding(
                        "",
                        KEEPS_PASSWORD,
                        evidence,
                        "give them users of their own, change that password in the console, and"
                                + " give it to the driver. To keep it, which leaves anyone an"
                                + " administrator, add --accept "
                                + KEEPS_PASSWORD)
                .when(!logins.isEmpty() && !accepted.contains(KEEPS_PASSWORD));
    }

    private Stream<LoggedCall> recent() {
        return calls.stream()
                .filter(call -> call.wasServed() && !CallerImpact.isBeforeCutoff(call, accepted));
    }
}
