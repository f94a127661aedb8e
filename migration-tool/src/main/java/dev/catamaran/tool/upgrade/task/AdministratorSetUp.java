package dev.catamaran.tool.upgrade.task;

import dev.catamaran.tool.live.nacos.Login.Accounts;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.upgrade.impact.AdminLoginImpact;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.LoginClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes sure that an administrator exists whose password is not the default, and that the driver
 * can log in. It runs while the earlier release still serves anyone.
 */
final class AdministratorSetUp {
    /** Nacos reads its users every 15 s. */
    private static final Duration RELOAD_LIMIT = Duration.ofSeconds(40);

    private AdministratorSetUp() {}

    static String run(Run run) throws IOException, StepFailedException, InterruptedException {
        Observer observer = run.observer();
        LoginClient logins = run.job().cluster().logins();
        String first = observer.addresses().get(0);
        boolean hasDefault =
                observer.retry("the servers' security", observer::security)
                        .has(Exposure.DEFAULT_PASSWORD);
        boolean generates =
                logins.hasPendingPassword()
                        || (hasDefault
                                && !run.job()
                                        .spec()
                                        .accepted()
                                        .contains(AdminLoginImpact.KEEPS_PASSWORD))
                        || observer.retry("the administrators", () -> logins.administrators(first))
                                .isEmpty();
        if (!generates && logins.hasLogin()) {
            return "the driver has an administrator's login";
        }
        String password = generates ? logins.preparePassword() : Accounts.STOCK.password();
        if (generates) {
            run.job()
                    .perform(
                            "the administrator's new password",
                            () -> logins.setPassword(first, password));
        }
        observer.await(
                "every server to take the password of the user nacos",
                RELOAD_LIMIT,
                () -> {
                    List<String> refusing = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        if (!logins.takesPassword(address, password)) {
                            refusing.add(address + " refuses it");
                        }
                    }
                    return refusing;
                });
        Path file = logins.adoptPassword(password);
        if (!generates) {
            return "the user nacos keeps the default password";
        }
        run.timeline()
                .record(
                        Event.Kind.TO_DO,
                        "The administrator nacos has a new password, which is in %s. Keep it safe; the driver reads it there in later runs."
                                .formatted(file));
        return "the new password of the user nacos is in " + file;
    }
}
