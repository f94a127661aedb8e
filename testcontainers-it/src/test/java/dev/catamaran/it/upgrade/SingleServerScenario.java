package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;

import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The steps of a scenario with a single server, whose history, betas and users must stay too. */
record SingleServerScenario(ClusterRun run, Scenario row) {

    private static final String PARTS = "--include=naming,configs,namespaces";

    private static final String CALL =
            """
            call() { curl --noproxy '*' -fsSm 20 -H "Authorization: Bearer $token" -X "$1" "http://%1$s/nacos/v1/$2" "${@:3}"; }
            token=$(echo "username=nacos&password=$PASSWORD" | curl --noproxy '*' -fsSm 20 http://%1$s/nacos/v1/auth/users/login -d @- |
                sed -E 's/.*"accessToken":"([^"]+)".*/\\1/')
            config='tenant=shop&group=G&dataId=kept.yaml'
            """;

    /**
     * The user agent Catamaran-Test marks the one-time calls that the check would otherwise take
     * for an application's, and rightly refuse.
     */
    private static final String SEED =
            """
            call POST console/namespaces -A Catamaran-Test -d 'customNamespaceId=shop&namespaceName=Shop&namespaceDesc=kept'
            for value in first second third; do call POST cs/configs -d "$config&content=$value"; done
            call POST cs/configs -H 'betaIps: 127.9.9.9' -d "$config&content=beta-value"
            call POST ns/service -A Catamaran-Test -d 'namespaceId=shop&serviceName=db&protectThreshold=0.5&metadata=team=a'
            call POST ns/instance -d 'namespaceId=shop&serviceName=db&ip=127.22.0.1&port=3306&ephemeral=false&weight=7&metadata=role=main'
            sleep 1
            call POST ns/instance -d 'namespaceId=shop&serviceName=db&ip=127.22.0.2&port=3306&ephemeral=false&enabled=false'
            call PUT ns/operator/switches -d 'entry=clientBeatInterval&value=4000'
            """;

    /** What verify does not cover. The driver's gate compares the switches. */
    private static final String READ =
            """
            call GET "cs/history?search=accurate&$config" -A Catamaran-Test | grep -o '"opType":"[IU]' | wc -l
            call GET "cs/configs?beta=true&$config" -A Catamaran-Test | grep -o '"content":"[^"]*"'
            call GET 'auth/users?search=accurate&pageNo=1&pageSize=9' -A Catamaran-Test | grep -o '"username":"[^"]*"' | sort
            call GET 'auth/permissions?search=accurate&pageNo=1&pageSize=9&role=writers' -A Catamaran-Test | grep -o '"resource":"[^"]*"' | sort
            """;

    /** The same for a server that has only the v3 API. */
    private static final String CALL_3 =
            """
            call() { curl --noproxy '*' -fsSm 20 -A Catamaran-Test -H "Authorization: Bearer $token" -X "$1" "http://%1$s/nacos/v3/$2" "${@:3}"; }
            token=$(echo "username=nacos&password=$PASSWORD" | curl --noproxy '*' -fsSm 20 http://%1$s/nacos/v3/auth/user/login -d @- |
              sed -E 's/.*"accessToken":"([^"]+)".*/\\1/')
            config='namespaceId=shop&groupName=G&dataId=kept.yaml'
            """;

    private static final String SEED_3 =
            """
            call POST admin/core/namespace -d 'namespaceId=shop&namespaceName=Shop&namespaceDesc=kept'
            for value in first second third; do call POST admin/cs/config -d "$config&content=$value"; done
            call POST admin/cs/config -H 'betaIps: 127.9.9.9' -d "$config&content=beta-value"
            call POST admin/ns/instance -d 'namespaceId=shop&serviceName=db&ip=127.22.0.1&port=3306&ephemeral=false&weight=7&metadata=role=main'
            """;

    private static final String READ_3 =
            """
            call GET "admin/cs/history/list?pageNo=1&pageSize=9&$config" | grep -o '"opType":"[IU]' | wc -l
            call GET "admin/cs/config/beta?$config" | grep -o '"content":"[^"]*"'
            call GET 'auth/user/list?search=accurate&pageNo=1&pageSize=9' | grep -o '"username":"[^"]*"' | sort
            call GET 'auth/permission/list?search=accurate&pageNo=1&pageSize=9&role=writers' | grep -o '"resource":"[^"]*"' | sort
            """;

    /** The check would rightly refuse a script that uses routes which the target lacks. */
    private static final String AS_TEST = "curl() { command curl -A Catamaran-Test \"$@\"; }\n";

    private static final String SEED_DEFAULT_NAMESPACE =
            """
            for name in edited deleted; do
                call POST cs/configs -A Catamaran-Test -d "group=G&dataId=$name&content=before&config_tags=blue"
            done
            """;

    private static final String EDIT_AND_DELETE_3 =
            """
            call GET 'admin/cs/config?groupName=G&dataId=edited' | grep -q '"configTags":"blue"'
            call POST admin/cs/config -d 'groupName=G&dataId=edited&content=after&configTags=blue'
            call DELETE 'admin/cs/config?groupName=G&dataId=deleted'
            """;

    private static final String READ_EDITED =
            """
            call GET 'cs/configs?group=G&dataId=edited' -A Catamaran-Test; echo
            call GET 'cs/configs?show=all&group=G&dataId=edited' -A Catamaran-Test | grep -o '"configTags":"[^"]*"'
            call GET 'cs/history?search=accurate&group=G&dataId=edited' -A Catamaran-Test | grep -o '"opType":"[IU]' | wc -l
            call GET 'cs/configs?group=G&dataId=deleted' -A Catamaran-Test 2>/dev/null || echo deleted
            """;

    private static final String READ_DEFAULT_NAMESPACE =
            """
            for name in application.yaml large.txt %E8%AE%A2%E5%8D%95.yaml; do
              content=$(call GET "cs/configs?group=DEFAULT_GROUP&dataId=$name"); echo "$content" | md5sum
            done
            """;

    String shell(String script) throws IOException {
        return shell(row.from(), script);
    }

    private String shell(String release, String script) throws IOException {
        ProcessBuilder bash =
                run.asOperator(
                        List.of(
                                "bash",
                                "-ec",
                                (convertsConfigs() ? AS_TEST : "")
                                        + (hasOnlyV3(release) ? CALL_3 : CALL)
                                                .formatted(run.servers().get(0))
                                        + script));
        bash.environment().put("PASSWORD", Logins.PASSWORD);
        return Hosts.execute(bash);
    }

    /** Writes history, a beta and more, and returns what {@link #read} must show from then on. */
    String seed() throws IOException {
        shell(hasOnlyV3(row.from()) ? SEED_3 : SEED);
        String kept = read();
        run.softly
                .assertThat(kept)
                .contains("beta-value", Logins.APPLICATION)
                .doesNotStartWith("0");
        return kept;
    }

    String read() throws IOException {
        return read(row.from());
    }

    private String read(String release) throws IOException {
        return shell(release, hasOnlyV3(release) ? READ_3 : READ);
    }

    private boolean hasOnlyV3(String release) {
        return row.isGrpcOnly() && Trait.LACKS_V1_API.test(release);
    }

    /** Whether the driver converts the default namespace by SQL, and back. */
    private boolean convertsConfigs() {
        return hasOnlyV3(row.to()) && !hasOnlyV3(row.from());
    }

    void play() throws IOException {
        String kept = seed();
        if (convertsConfigs()) {
            shell(SEED_DEFAULT_NAMESPACE);
        }
        if (row.isBegunByRelease()) {

            run.pauseReleasedJob("backup");
        }
        if (row.direction().equals("undo")) {
            run.undo();
        }
        run.softly.assertThat(run.upgrade(row.to())).contains("no server answered for");
        run.softly.assertThat(read(row.to())).as("history, beta and users").isEqualTo(kept);
        if (row.direction().equals("rollback") && row.has("small")) {
            rollBackUnderWrites(kept);
        } else if (row.direction().equals("rollback")) {
            rollBackAndUpgradeAgain(kept);
        }
        if (!row.then().isEmpty()) {
            run.init(row.then());
            // this file has replaced nothing yet, although the first upgrade has left a way back
            run.driver.expect(3, "upgrade", "rollback", FILE, "--yes");
            run.upgrade(row.then());
        }
    }

    private void rollBackUnderWrites(String kept) throws IOException {
        if (convertsConfigs()) {
            shell(row.to(), EDIT_AND_DELETE_3);
        }
        long from = System.currentTimeMillis();
        run.attempt(() -> run.driver.expect(0, "upgrade", "rollback", FILE, "--yes"));
        run.assertRelease(row.from());
        run.judge("the rollback", Judge.Period.SINGLE, from);
        if (convertsConfigs()) {
            run.softly
                    .assertThat(shell(READ_EDITED).lines())
                    .as("the edited and the deleted config")
                    .containsExactly("after", "\"configTags\":\"blue\"", "2", "deleted");
        }
        run.softly.assertThat(read()).as("history, beta and users").isEqualTo(kept);
    }

    /** The writes end first, so that the records can be compared. */
    private void rollBackAndUpgradeAgain(String kept) throws IOException {
        String server = run.servers().get(0);

        run.endWrites();
        run.driver
                .expect(0, "upgrade", "rollback", FILE, "--yes")
                .text()
                .lines()
                .filter(line -> line.startsWith("  done in"))
                .forEach(run::note);
        run.assertRelease(row.from());
        run.probe("after the rollback");
        run.softly.assertThat(read()).as("history, beta and users of the old home").isEqualTo(kept);
        run.audit();

        run.driver.expect(0, "export", "--from-live=http://" + server, PARTS, "--out=export.jsonl");
        String served = shell(READ_DEFAULT_NAMESPACE);
        run.driver.expect(0, "upgrade", FILE, "--yes");
        run.softly
                .assertThat(shell(READ_DEFAULT_NAMESPACE))
                .as("the default namespace")
                .isEqualTo(served);
        Map<String, String> login =
                Map.of("CATAMARAN_TO_USER", Hosts.ADMIN, "CATAMARAN_TO_PASSWORD", Logins.PASSWORD);
        Tool verify =
                run.driver.run(
                        login, running -> {}, "verify", "export.jsonl", "http://" + server, PARTS);
        verify.text().lines().forEach(run::note);
        if (row.to().startsWith("3.")) {
            // the export also has the copies that the first Nacos 3 left under the ID public
            run.softly
                    .assertThat(verify.text().lines().filter(line -> line.matches("[-+~] .*")))
                    .isNotEmpty()
                    .allMatch(line -> line.startsWith("- config public/"));
        } else {
            run.softly.assertThat(verify.awaitExit()).as("verify").isZero();
        }
    }
}
