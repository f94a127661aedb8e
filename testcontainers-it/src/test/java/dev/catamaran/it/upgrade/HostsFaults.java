package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** The faults that only hosts can have: in their units, firewalls, database and ssh sessions. */
final class HostsFaults {
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

    private HostsFaults() {}

    /**
     * Takes a staged upgrade in place through one fault after the other, and returns the last
     * output.
     */
    static String upgradeThroughFaults(HostsSetup run, SameInstallation installation)
            throws IOException {
        checkNamesABlockedPort(run);
        gateNamesLostContent(run);
        isUndone(run, PlantedFault.WRONG_TOKEN_SECRET);
        isUndone(run, PlantedFault.MEMBER_ENDS);
        rebootInTheSoak(run, installation);
        isUndone(run, PlantedFault.WRONG_DATABASE_PASSWORD);
        String output = finishDespiteADroppedConnection(run);
        run.assertRelease(run.row.to());
        run.judge("all faults", Judge.Period.OUTAGE, 0);
        return output;
    }

    /** The driver may stop at the outage. The next run must then go on without any repair. */
    private static void rebootInTheSoak(HostsSetup run, SameInstallation installation)
            throws IOException {
        long from = System.currentTimeMillis();
        AtomicBoolean rebooted = new AtomicBoolean();
        Tool ended =
                run.driver.run(
                        Map.of(),
                        running -> {
                            if (running.text().contains("of the soak are left")
                                    && !rebooted.getAndSet(true)) {
                                Judge.violations(
                                                Judge.Period.STAGED_UNDO, run.figures().since(from))
                                        .forEach(run.softly::fail);
                                installation.rebootMemberAndCompanion(1);
                            }
                        },
                        "upgrade",
                        FILE,
                        "--until",
                        "soak");
        run.softly.assertThat(rebooted).as("a reboot in the soak").isTrue();
        run.softly.assertThat(ended.text()).doesNotContain("undoing");
        run.audit();
    }

    /** Nacos 1.x does not use this port, so the cluster looks healthy. */
    private static void checkNamesABlockedPort(HostsSetup run) throws IOException {
        run.note("fault: port 9849 of host 2 is blocked for host 1");
        run.hosts.nft(
                2,
                "add table ip fault; add chain ip fault input { type filter hook input priority 0;"
                        + " };"
                        + " add rule ip fault input ip saddr %s tcp dport 9849 drop"
                                .formatted(Hosts.ip(1)));
        run.hosts.nft(
                1,
                "add table ip fault; add chain ip fault input { type filter hook input priority 0; }; add rule ip fault input ip saddr %s tcp dport 8858 drop"
                        .formatted(Hosts.OPERATOR_IP));
        Tool check = run.driver.run(Map.of(), running -> {}, "upgrade", "check", FILE, "--json");
        run.hosts.nft(1, "delete table ip fault");
        run.hosts.nft(2, "delete table ip fault");
        run.softly.assertThat(check.awaitExit()).as("blocked port: exit code").isEqualTo(3);
        run.softly
                .assertThat(Files.readString(check.out()))
                .as("blocked port: findings")
                .contains(Hosts.ip(2) + ":9849", Hosts.ip(1) + ":8858");
    }

    private static void gateNamesLostContent(HostsSetup run) throws IOException {
        String rows =
                """
                INSERT INTO tenant_info (kp, tenant_id, tenant_name, gmt_create, gmt_modified) VALUES (1, 'shop', 'Shop', 0, 0);
                INSERT INTO config_info (data_id, group_id, tenant_id, content, md5) VALUES ('quiet', 'G', 'shop', 'a', MD5('a'));
                INSERT INTO users VALUES ('auditor', 'none', TRUE);
                """;
        run.hosts.sql(
                rows
                        + "INSERT INTO config_info_beta (data_id, group_id, tenant_id, content,"
                        + " md5, beta_ips) VALUES ('quiet', 'G', 'shop', 'b', MD5('b'),"
                        + " '127.0.0.9')");
        run.driver.expect(0, "upgrade", FILE, "--until", "backup");
        run.note("fault: a config, a user and a namespace are lost");
        run.hosts.sql(
                "DELETE FROM tenant_info; DELETE FROM config_info WHERE tenant_id = 'shop'; DELETE"
                        + " FROM users WHERE username = 'auditor'");
        run.softly
                .assertThat(run.driver.expect(1, "upgrade", FILE, "--until", "schema").text())
                .contains(
                        "config shop/G/quiet is missing",
                        "user auditor is missing",
                        "namespace shop is missing")
                .doesNotContain("application.yaml");
        run.hosts.sql(rows);
    }

    /** From now on, the unit of host 2 ends the operator's ssh sessions whenever it is stopped. */
    static void dropConnectionAtEachStop(HostsSetup run) throws IOException {
        run.hosts.on(
                2,
                """
                mkdir -p /run/systemd/system/nacos.service.d
                printf '[Service]\\nExecStopPost=-+pkill -KILL -u operator sshd\\n' >/run/systemd/system/nacos.service.d/drop.conf
                systemctl daemon-reload
                """);
    }

    private static String finishDespiteADroppedConnection(HostsSetup run) throws IOException {
        dropConnectionAtEachStop(run);
        String output = run.driver.expect(0, "upgrade", FILE, "--yes", "--json").text();
        run.softly
                .assertThat(output)
                .contains(
                        "the ssh connection failed; trying again", "1 beta, 1 namespace, 3 users");
        return output;
    }

    static void isUndone(HostsSetup run, PlantedFault fault) throws IOException {
        run.note("fault: " + fault);
        fault.plant(run.hosts);
        run.expectUndo(
                fault.name(),
                fault.cause,
                () -> {
                    long harmBegan = fault.harmBegan(run.hosts, run.figures());
                    fault.remove(run.hosts);
                    return harmBegan;
                },
                running -> {});
    }

    /** The first new server starts, and then ends. No check can see the fault. */
    static void undoABadNode(HostsSetup run) throws IOException {
        String dropIn = "/etc/systemd/system/nacos.service.d";
        for (int host : Hosts.NUMBERS) {
            run.hosts.on(
                    host,
                    """
                    mkdir -p %1$s
                    : >/run/fault-times
                    cat >%1$s/fault.conf <<'END'
                    [Service]
                    ExecStartPost=+systemd-run sh -c 'grep -q catamaran.env /opt/nacos/bin/startup.sh || exit 0; until curl -fs %2$s:8848/nacos/v1/ns/operator/metrics || curl -fs %2$s:8848/nacos/v3/admin/core/state; do sleep 1; done; sleep 5; date +%%%%s000 >/run/fault-times; systemctl kill --kill-who=main -s KILL nacos'
                    Restart=no
                    END
                    systemctl daemon-reload
                    """
                            .formatted(dropIn, Hosts.ip(host)));
        }
        run.expectUndo(
                "SERVER_ENDS",
                PlantedFault.MEMBER_ENDS.cause,
                () -> {
                    long ended = PlantedFault.MEMBER_ENDS.harmBegan(run.hosts, run.figures());
                    for (int host : Hosts.NUMBERS) {
                        run.hosts.on(host, "rm -r " + dropIn + "; systemctl daemon-reload");
                    }
                    return ended;
                },
                running -> {});
    }

    /** What a killed driver held must end by itself. */
    static void assertPushesAndPortsReturn(HostsSetup run) throws IOException {
        Recorder clock = new Recorder();
        long killed = clock.now();
        List<String> held = heldPushesAndClosedPorts(run);
        run.note("at the kill: " + held);
        run.softly.assertThat(held).as("what the killed driver held").isNotEmpty();
        while (!held.isEmpty() && clock.now() + 1_000 <= killed + RECOVERY_LIMIT.toMillis()) {
            clock.idle(Duration.ofSeconds(1));
            held = heldPushesAndClosedPorts(run);
        }
        run.note("%d ms after the kill: %s".formatted(clock.now() - killed, held));
        run.softly.assertThat(held).as("still held a minute after the kill").isEmpty();
    }

    private static List<String> heldPushesAndClosedPorts(HostsSetup run) throws IOException {
        String script =
                """
                for ip; do
                    curl -A Catamaran-Test --noproxy '*' -sm 2 "http://$ip:8848/nacos/v1/ns/operator/switches" |
                        grep -q '"pushEnabled":true' || echo "pushes of $ip"
                    for port in 8848 9848; do
                        timeout 1 bash -c ": </dev/tcp/$ip/$port" 2>/dev/null || echo "$ip:$port"
                    done
                done
                """;
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        Hosts.NUMBERS.forEach(host -> command.add(Hosts.ip(host)));
        return Hosts.execute(run.asApplication(command)).lines().toList();
    }
}
