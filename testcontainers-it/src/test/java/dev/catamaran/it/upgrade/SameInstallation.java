package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Judges that an upgrade in place leaves hardened hosts as their operator has set them up. */
final class SameInstallation {
    private static final String SET_UP =
            """
            cat /etc/cron.d/nacos 2>/dev/null || { systemctl cat nacos gateway; systemctl is-active nacos gateway; }
            ls /opt /etc/systemd/system /etc/systemd/system/multi-user.target.wants
            readlink /opt/nacos/logs "/proc/$(pgrep -ox java)/exe"
            pgrep -cx java
            findmnt -no TARGET /opt/nacos/data
            findmnt -no OPTIONS /tmp | grep -o noexec
            stat -c '%n %U %a' /opt/nacos/bin/* /opt/nacos/conf/application.properties
            grep '^###' /opt/nacos/conf/application.properties | sha256sum
            """;

    private static final String GATEWAY = "systemctl show -p MainPID gateway";

    /** Without a unit, the lock keeps the watchdog from starting a second server. */
    private static final String RESTART =
            """
            [ -e /etc/cron.d/nacos ] || exec systemctl restart nacos
            runuser -u nacos -- flock -o /opt/nacos sh -ec '/opt/nacos/bin/shutdown.sh
                while pgrep -x java; do sleep 1; done; /usr/local/bin/nacos-watchdog' >/dev/null 2>&1
            """;

    private final HostsSetup run;
    private final List<Integer> hosts;
    private final List<String> before;
    private List<String> gateways;

    /** Reads the hosts before the upgrade. */
    SameInstallation(HostsSetup run, List<Integer> hosts) throws IOException {
        this.run = run;
        this.hosts = hosts;
        this.before = onAll(SET_UP);
        this.gateways = onAll(GATEWAY);

        // in a file, since the test looks for secrets in the arguments of all processes
        Path login =
                Files.writeString(
                        run.folder.resolve("login"), "username=nacos&password=" + Logins.PASSWORD);
        for (int host : hosts) {
            run.hosts.on(host, "cat >/root/login", login);
        }
    }

    private List<String> onAll(String script) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int host : hosts) {
            run.hosts.on(host, script).lines().forEach(line -> lines.add(host + ": " + line));
        }
        return lines;
    }

    /**
     * Ends the applications, cleans up, reboots every host, and restarts one server as its operator
     * would.
     */
    void assertAfterCleanupAndReboot(String release) throws IOException {
        assertDependentsKeptRunning();
        run.stopApplications();
        List<String> content = content();
        run.driver.expect(5, "upgrade", "cleanup", FILE);
        run.cleanUp();
        run.note("rebooting");
        run.hosts.reboot();
        awaitContent(content);
        run.note("the operator's restart");
        run.hosts.on(1, RESTART);
        awaitContent(content);
        run.assertRelease(release);
        run.softly
                .assertThat(onAll(SET_UP))
                .as("the set-up")
                .containsExactlyElementsOf(expectedSetUp());
    }

    /** A file to which the driver has added a secret loses its access for others. */
    private List<String> expectedSetUp() throws IOException {
        String marked =
                String.join(
                        "\n",
                        onAll(
                                "grep -m1 '^# catamaran: a secret was added'"
                                        + " /opt/nacos/conf/application.properties || true"));
        return before.stream()
                .map(
                        line ->
                                marked.contains(line.substring(0, line.indexOf(':') + 1))
                                        ? line.replaceFirst(
                                                "(\\.properties \\w+ \\d\\d)\\d$", "$10")
                                        : line)
                .toList();
    }

    /** What each server serves of the configs and of one persistent service, and its users. */
    private List<String> content() throws IOException {
        return onAll(
                """
                get() { curl -A Catamaran-Test -fsSm 10 -H "Authorization: Bearer $token" -o /run/answer "localhost:8848/nacos/v1/$1"; }
                token=$(curl -fsSm 10 localhost:8848/nacos/v1/auth/users/login -d @/root/login | sed -E 's/.*"accessToken":"([^"]+)".*/\\1/')
                for path in 'cs/configs?dataId=application.yaml&group=DEFAULT_GROUP' 'cs/configs?search=blur&dataId=&group=&tenant=*&pageNo=1&pageSize=99' 'auth/users?search=accurate&pageNo=1&pageSize=99' console/namespaces; do
                    get "$path"; sha256sum /run/answer
                done
                get 'ns/instance/list?serviceName=store-1'; grep -q '"ip"' /run/answer; grep -o '"ip":"[^"]*"' /run/answer | sort | sha256sum
                """);
    }

    private void awaitContent(List<String> expected) {
        await("the same content")
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptions()
                .until(this::content, expected::equals);
    }

    void assertDependentsKeptRunning() throws IOException {
        run.softly
                .assertThat(onAll(GATEWAY))
                .as("the dependent units' processes")
                .isEqualTo(gateways);
    }

    /** Reboots a host, and waits until its member and the companion answer again. */
    void rebootMemberAndCompanion(int host) throws IOException {
        assertDependentsKeptRunning();
        run.note("rebooting host " + host);
        run.hosts.reboot(host);
        await("the member and the companion")
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                run.hosts.on(
                                        host,
                                        "curl -fsm 5 localhost:8848/catamaran/v1/healthz/ready;"
                                                + " curl -fsm 5"
                                                + " localhost:8858/nacos/v1/console/server/state"));
        run.softly
                .assertThat(run.hosts.on(host, "pgrep -af '[D]nacos.home=/opt/nacos ' || true"))
                .as("the old Nacos")
                .isEmpty();
        gateways = onAll(GATEWAY);
    }
}
