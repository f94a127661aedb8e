package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;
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
            systemctl cat nacos gateway
            systemctl is-active nacos gateway
            ls /opt /etc/systemd/system /etc/systemd/system/multi-user.target.wants
            readlink /opt/nacos/logs "/proc/$(pgrep -ox java)/exe"
            pgrep -cx java
            findmnt -no TARGET /opt/nacos/data
            findmnt -no OPTIONS /tmp | grep -o noexec
            stat -c '%n %U %a' /opt/nacos/bin/* /opt/nacos/conf/application.properties
            grep '^###' /opt/nacos/conf/application.properties | sha256sum
            """;

    private static final String GATEWAY = "systemctl show -p MainPID gateway";

    private final HostsRun run;
    private final List<Integer> hosts;
    private final List<String> before;
    private final List<String> gateways;

    /** Reads the hosts before the upgrade. */
    SameInstallation(HostsRun run, List<Integer> hosts) throws IOException {
        this.run = run;
        this.hosts = hosts;
        this.before = onAll(SET_UP);
        this.gateways = onAll(GATEWAY);
        run.driver.keepLayout();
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
     * Ends the applications, cleans up, reboots every host, and restarts one server by its unit.
     */
    void assertAfterCleanupAndReboot(String release) throws IOException {
        run.softly
                .assertThat(onAll(GATEWAY))
                .as("the dependent units' processes")
                .isEqualTo(gateways);
        run.stopApplications();
        List<String> content = content();
        run.driver.expect(5, "upgrade", "cleanup", FILE);
        run.driver.expect(0, "upgrade", "cleanup", FILE, "--backups", "--old-release", "--yes");
        run.note("rebooting");
        run.hosts.reboot();
        awaitContent(content);
        run.note("systemctl restart nacos");
        run.hosts.on(1, "systemctl restart nacos");
        awaitContent(content);
        run.assertRelease(release);
        run.softly.assertThat(onAll(SET_UP)).as("the set-up").containsExactlyElementsOf(before);
    }

    /** What each server serves of the configs and of one persistent service, and its users. */
    private List<String> content() throws IOException {
        return onAll(
                """
                get() { curl -fsSm 10 -H "Authorization: Bearer $token" -o /run/answer "localhost:8848/nacos/v1/$1"; }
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
}
