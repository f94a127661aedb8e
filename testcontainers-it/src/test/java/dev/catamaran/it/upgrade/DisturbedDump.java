package dev.catamaran.it.upgrade;

import java.io.IOException;

/**
 * Slows a new server down while it writes thousands of configs from Derby to its files, so that the
 * driver moves the leader meanwhile. A second announcement of a leader makes Nacos erase those
 * files, and never write them again.
 */
final class DisturbedDump {

    static final String OPTION = "disturbed-dump";

    private static final int CONFIGS = 4_000;
    private static final String ALL =
            "cs/configs?tenant=shop&group=MANY&dataId=c[1-%d]".formatted(CONFIGS);

    /**
     * Slows the host's next server from the middle of its dump until it begins another. No pause is
     * as long as a raft call may take, since the start would then fail.
     */
    private static final String PAUSE =
            """
            servers() { pgrep -f 'java .*nacos[.]home=/opt/nacos '; }
            old=$(servers)
            until pid=$(servers) && [ "$pid" != "$old" ]; do sleep 0.5; done
            until files=$(ls -f /opt/nacos/data/tenant-config-data/shop/MANY | wc -l); [ $files -gt 300 ] && [ $files -lt %d ]; do sleep 0.02; done
            dumps() { grep -c 'start clear all config-info' /opt/nacos/logs/config-server.log; }
            first=$(dumps)
            for second in $(seq 200); do
                [ $(dumps) = $first ] || break
                kill -STOP $pid; sleep 1; kill -CONT $pid; sleep 0.03
            done
            """
                    .formatted(CONFIGS);

    private final HostsSetup run;
    private final SingleServerScenario content;

    DisturbedDump(HostsSetup run) {
        this.run = run;
        this.content = new SingleServerScenario(run, run.row);
    }

    void play() throws IOException {
        content.seed();
        content.shell("call POST '%s&content=kept' -Z --parallel-max 8 >/dev/null".formatted(ALL));
        run.hosts.on(
                3,
                "cat >/root/pause.sh <<'END'\n%sEND\nsystemd-run sh /root/pause.sh"
                        .formatted(PAUSE));
        run.softly
                .assertThat(run.upgrade(run.row.to()))
                .as("the driver's repair")
                .contains("A restart writes the files again");
        for (String server : run.servers()) {
            String read =
                    "curl --noproxy '*' -sm 20 -H \"Authorization: Bearer $token\""
                            + " 'http://%s/nacos/v1/%s' | grep -o kept | wc -l";
            run.softly
                    .assertThat(content.shell(read.formatted(server, ALL)))
                    .as("the configs that %s serves", server)
                    .isEqualTo("" + CONFIGS);
        }
    }
}
