package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * A fault in a drop-in of the operator's unit, which strikes when that unit starts a certain
 * server. It is planted on every host, because the driver chooses the order of the nodes.
 */
enum PlantedFault {
    WRONG_TOKEN_SECRET("Catamaran member", "(?i)token|login|\\b403\\b"),
    MEMBER_ENDS("Catamaran member", "(?i)\\b(ended|exited)\\b"),
    WRONG_DATABASE_PASSWORD("catamaran.env", "(?i)access denied|no datasource|database password");

    private static final String SETTINGS = "/opt/nacos-upgrade/settings.json";
    private static final String PROPERTIES = "/opt/nacos/conf/application.properties";

    private static final String DROP_IN = "/run/systemd/system/nacos.service.d";

    /** Each line is a time at which the fault took effect. */
    private static final String TIMES = "/run/fault-times";

    /** What the driver must say about it. */
    final Pattern cause;

    /** Words that only this server's start script has. */
    private final String marker;

    PlantedFault(String marker, String cause) {
        this.marker = marker;
        this.cause = Pattern.compile(cause);
    }

    void plant(Hosts hosts) throws IOException {
        String stamp = "date +%s%3N >>" + TIMES;
        String beforeStart =
                switch (this) {
                    case WRONG_TOKEN_SECRET ->
                            "sed -i s/SecretKey0/MistakeKy0/g %1$s; grep -q MistakeKy0 %1$s; %2$s"
                                    .formatted(SETTINGS, stamp);
                    case MEMBER_ENDS ->
                            "systemd-run sh -c 'sleep 20; pkill -f"
                                    + " [C]atamaranServer.--home./opt/nacos.--address'";
                    case WRONG_DATABASE_PASSWORD ->
                            "sed -Ei 's/^(db.password[.0]*=)(wrong-)?/\\1wrong-/' " + PROPERTIES;
                };
        String afterStop = this == WRONG_TOKEN_SECRET ? "true" : stamp;
        String limit = this == MEMBER_ENDS ? "Restart=no" : "";
        String guard = "grep -q '%s' /opt/nacos/bin/startup.sh || exit 0\n".formatted(marker);
        String script =
                """
                mkdir -p %1$s
                cat >%1$s/before-start <<'END'
                %2$s
                END
                cat >%1$s/after-stop <<'END'
                %3$s
                END
                cat >%1$s/fault.conf <<'END'
                [Service]
                ExecStartPre=+/bin/sh -e %1$s/before-start
                ExecStopPost=+/bin/sh -e %1$s/after-stop
                %4$s
                END
                : >%5$s
                systemctl daemon-reload
                """;
        for (int host : Hosts.NUMBERS) {
            hosts.on(
                    host,
                    script.formatted(
                            DROP_IN, guard + beforeStart, guard + afterStop, limit, TIMES));
        }
    }

    /**
     * When the server first ended or, with the wrong secret, first answered; {@link
     * Recording#NEVER} if the fault never took effect.
     */
    long harmBegan(Hosts hosts, Figures figures) throws IOException {
        long first = Recording.NEVER;
        for (int host : Hosts.NUMBERS) {
            for (String time : hosts.on(host, "cat " + TIMES).lines().toList()) {
                first = Math.min(first, Long.parseLong(time));
            }
        }
        long started = first;
        if (this != WRONG_TOKEN_SECRET) {
            return first;
        }
        return figures.where(one -> one.isListingOfMember() && one.to() >= started).stream()
                .mapToLong(Observation::from)
                .min()
                .orElse(started);
    }

    void remove(Hosts hosts) throws IOException {
        String script =
                """
                rm -r %1$s
                systemctl daemon-reload
                [ ! -f %2$s ] || sed -i s/MistakeKy0/SecretKey0/g %2$s
                [ ! -f %3$s ] || sed -i s/=wrong-/=/ %3$s
                """;
        for (int host : Hosts.NUMBERS) {
            hosts.on(host, script.formatted(DROP_IN, SETTINGS, PROPERTIES));
        }
    }
}
