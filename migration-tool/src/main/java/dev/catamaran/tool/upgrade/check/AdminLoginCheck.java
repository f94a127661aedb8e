package dev.catamaran.tool.upgrade.check;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.live.nacos.Login.Accounts;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.impact.AdminLoginImpact;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.ClusterReader.LoginReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that servers without authentication can end as a stock Nacos 3.x, whose admin API and
 * console need a login. It changes no server.
 */
public record AdminLoginCheck(Observer observer, Set<String> accepted) {
    /** Whether the way from these servers to this release makes the admin API need a login. */
    public boolean applies(ClusterState cluster, String target, SecurityState now) {
        return cluster.awaitsFirstNacos3(target)
                && now.has(Exposure.NO_AUTHENTICATION)
                && !accepted.contains(Nacos3Settings.OPEN_ADMIN_API);
    }

    /** Takes the targets of the route's jobs, and whether the last serves any v1 route. */
    CheckResult run(
            ClusterState cluster, List<String> releases, AccessLog log, boolean servesOldRoutes) {
        Optional<String> target = releases.stream().filter(Trait.NACOS_3::test).findFirst();
        try {
            if (target.isEmpty() || !applies(cluster, target.get(), observer.security())) {
                return CheckResult.NOTHING;
            }
            AdminLoginImpact impact = new AdminLoginImpact(log.calls(), accepted);
            List<Finding> findings =
                    new ArrayList<>(
                            impact.scripts(target.get()).filter(any -> servesOldRoutes).stream()
                                    .toList());
            String note =
                    "On Nacos %s, the console and the admin API need a login, as in a new installation. Clients need none."
                            .formatted(target.get());
            return administrator(cluster, releases, impact)
                    .and(new CheckResult(findings, List.of(CheckResult.CALLERS + note)));
        } catch (IOException e) {
            return CheckResult.of(
                    Finding.of(
                            "",
                            "cluster-unreadable",
                            e,
                            "repair that, since the target needs an administrator"));
        }
    }

    private CheckResult administrator(
            ClusterState cluster, List<String> releases, AdminLoginImpact impact)
            throws IOException {
        LoginReader logins = observer.cluster().logins();
        Set<String> administrators = logins.administrators(observer.addresses().get(0));
        boolean hasDefault = observer.security().has(Exposure.DEFAULT_PASSWORD);
        String orOpen =
                ". To leave the admin API and the console open to everyone, add --accept "
                        + Nacos3Settings.OPEN_ADMIN_API;
        String generates =
                SecurityNotes.PREFIX + "the driver will %s, and hand it to you in a private file.";
        if (administrators.isEmpty()) {
            // the job to 3.x begins on the last release before it
            String source =
                    releases.stream()
                            .filter(one -> !Trait.NACOS_3.test(one))
                            .reduce((first, last) -> last)
                            .orElse(cluster.nodes().get(0).version());
            return Trait.CREATES_FIRST_ADMINISTRATOR.test(source)
                    ? CheckResult.ofNotes(
                            List.of(
                                    generates.formatted(
                                            "create the administrator nacos with a random"
                                                    + " password")))
                    : CheckResult.of(
                            new Finding(
                                    "",
                                    "administrator-missing",
                                    "no user has the role ROLE_ADMIN, and Nacos %s cannot grant it"
                                            .formatted(source),
                                    "give a user that role in the table roles, or upgrade to 2.5"
                                            + " first"
                                            + orOpen));
        }
        if (!logins.hasLogin() && !(hasDefault && administrators.contains(Accounts.STOCK.user()))) {
            return CheckResult.of(
                    new Finding(
                            "",
                            "login-missing",
                            "the admin API of Nacos 3.x will need a login, and the driver has no"
                                    + " credentials",
                            "set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to those of "
                                    + String.join(" or ", new TreeSet<>(administrators))
                                    + orOpen));
        }
        return hasDefault && !accepted.contains(AdminLoginImpact.KEEPS_PASSWORD)
                ? new CheckResult(
                        impact.logins().stream().toList(),
                        List.of(
                                generates.formatted(
                                        "replace the default password of the user nacos with a"
                                                + " random one")))
                : CheckResult.NOTHING;
    }
}
