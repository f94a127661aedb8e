package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsUpgradeIT.FORM_SIZE;
import static dev.catamaran.it.upgrade.HostsUpgradeIT.stock;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The single way on a systemd host; see {@code docs/how-to/test-the-whole-upgrade.md}. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class SingleServerIT {
    private static final String SERVER = Hosts.SERVERS.get(0);

    @Test
    @Upgrades(value = "single, 1.4.2 to 2.5", on = UpgradePlatform.HOSTS)
    void from142OnDerby() throws IOException {
        HostsRun.play(
                "single-1.4.2",
                stock("1.4.2", FORM_SIZE, "logins=file", "mode=standalone", "storage=derby"),
                run -> play(run, "1.4.2"));
    }

    @Test
    @Upgrades(value = "single, 2.0.4 to 2.5", on = UpgradePlatform.HOSTS)
    void from204OnMySql() throws IOException {
        HostsRun.play(
                "single-2.0.4",
                stock("2.0.4", FORM_SIZE, "logins=file", "mode=standalone", "start=script"),
                run -> {
                    run.addGrpcApplications();
                    play(run, "2.0.4");
                });
    }

    @Test
    @Upgrades(value = "single, 1.4.1 to 2.5", on = UpgradePlatform.HOSTS)
    void from141InPlaceWithAWatchdog() throws IOException {
        HostsRun.play(
                "single-1.4.1",
                stock(
                        "1.4.1",
                        HostsUpgradeIT.OLD_FORM_SIZE,
                        "logins=file",
                        "mode=standalone",
                        "storage=derby",
                        "start=script",
                        "hardened=yes"),
                run -> {
                    SameInstallation installation = new SameInstallation(run, List.of(1));
                    play(run, "1.4.1");
                    installation.assertAfterCleanupAndReboot("2.5.1");
                });
    }

    @Test
    @Upgrades(
            value = {"single, 1.4.1 to 3.0.3", "single, 3.0.3 to 3.1"},
            on = UpgradePlatform.HOSTS)
    void from141OnDerbyTo3AndBack() throws IOException {
        HostsRun.play(
                "single-1.4.1-to-3",
                stock(
                        "1.4.1",
                        HostsUpgradeIT.OLD_FORM_SIZE,
                        "logins=file",
                        "mode=standalone",
                        "storage=derby",
                        "hardened=yes"),
                run -> {
                    run.driver.keepLayout();
                    new SingleServerScenario(run, SERVER, "1.4.1", "3.0.3")
                            .play(run.initOptions("3.0.3"));
                    run.assertConsole(1);
                    Files.delete(run.driver.folder().resolve(HostsDriver.FILE));
                    run.driver.init(run.initOptions("3.1.0"));
                    // this file has replaced nothing yet, although the first upgrade has left a way
                    // back
                    run.driver.expect(3, "upgrade", "rollback", HostsDriver.FILE, "--yes");
                    run.upgradeDirectly();
                    run.assertAfterCleanupAndReboot("3.1.0", List.of(1));
                });
    }

    @Test
    @Upgrades(value = "single, 2.2.3 to 3.1", on = UpgradePlatform.HOSTS)
    void from223OnMySqlTo31() throws IOException {
        HostsRun.play(
                "single-2.2.3-to-3",
                stock("2.2.3", FORM_SIZE, "logins=file", "mode=standalone"),
                run -> {
                    run.driver.keepLayout();

                    run.addGrpcApplications();
                    new SingleServerScenario(run, SERVER, "2.2.3", "3.1.0")
                            .upgrade(run.initOptions("3.1.0"));
                    run.assertConsole(1);
                });
    }

    private static void play(HostsRun run, String version) throws IOException {
        new SingleServerScenario(run, SERVER, version).play(run.initOptions("2.5.1"));
    }
}
