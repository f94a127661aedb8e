package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.UUID;

/** Follows {@code docs/runbooks/change-secrets.md} on hosts, with one restart in the middle. */
record SecretRotation(HostsSetup run) {

    static final String OPTION = "new-secrets";

    private static final String AUTH = "nacos.core.auth.";
    private static final String LIFETIME_KEY = "plugin.nacos.token.expire.seconds";
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    /** The servers start with the runbook's first step done, which would take five hours. */
    static final String SHORT_TOKENS = AUTH + LIFETIME_KEY + "=" + LIFETIME.toSeconds();

    void play() throws IOException {
        long from = System.currentTimeMillis();
        String oldIdentity = get("server.identity.key") + ": " + get("server.identity.value");
        String oldToken = tokenHeader(get("plugin.nacos.token.secret.key"));
        awaitStatus(oldToken, 200);
        awaitStatus(oldIdentity, 200);
        setLogins(false);

        set("plugin.nacos.token.secret.key", randomText());
        set("server.identity.value", randomText());
        long renewedAt = System.currentTimeMillis() + LIFETIME.toMillis();

        run.driver.expect(0, "upgrade", "restart", DriverCli.FILE, "--yes");
        new Recorder().idle(Duration.ofMillis(Math.max(1, renewedAt - System.currentTimeMillis())));
        set(LIFETIME_KEY, "18000");
        run.request(Workload.LOG_IN);
        setLogins(true);

        awaitStatus(oldToken, 403);
        awaitStatus(oldIdentity, 403);
        // the instances of a client whose heartbeats are refused would expire in this time
        new Recorder().idle(Duration.ofSeconds(35));
        run.judge("the change of the secrets", Judge.Period.ROLL, from);
    }

    private static String randomText() {
        return Base64.getEncoder().encodeToString(UUID.randomUUID().toString().getBytes(UTF_8));
    }

    /** A token that outlasts the run, so that only its signature can get it refused. */
    private static String tokenHeader(String secret) throws IOException {
        try {
            // Nacos ignores an incomplete last group
            byte[] key = Base64.getDecoder().decode(secret.substring(0, secret.length() / 4 * 4));
            return "Authorization: Bearer "
                    + Logins.sign(key, Hosts.ADMIN, Instant.now().plus(Duration.ofHours(5)));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private void setLogins(boolean on) throws IOException {
        set("enabled", Boolean.toString(on));
        awaitStatus("Accept: */*", on ? 403 : 200);
    }

    private String get(String key) throws IOException {
        return run.hosts.on(
                1,
                "sed -n 's/^%s=//p' /opt/nacos/conf/application.properties".formatted(AUTH + key));
    }

    private void set(String key, String value) throws IOException {
        for (int host : Hosts.NUMBERS) {
            run.hosts.on(
                    host,
                    "sed -i 's|^\\(%s\\)=.*|\\1=%s|' /opt/nacos/conf/application.properties"
                            .formatted(AUTH + key, value));
        }
    }

    private void awaitStatus(String header, int status) {
        for (String server : run.servers()) {
            await(server + " to answer " + status)
                    .atMost(Duration.ofSeconds(30))
                    .until(
                            () ->
                                    run.curl(
                                                    server,
                                                    "/nacos/v1/ns/service/list?pageNo=1&pageSize=1",
                                                    "-H",
                                                    header,
                                                    "-w",
                                                    "%{http_code}")
                                            .endsWith("" + status));
        }
    }
}
