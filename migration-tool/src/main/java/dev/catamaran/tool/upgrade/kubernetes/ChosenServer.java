package dev.catamaran.tool.upgrade.kubernetes;

import java.util.Locale;

/** What a pod of the {@link PodTemplates#transitional transitional template} runs. */
enum ChosenServer {
    NONE(0),
    /** It closes its port and its raft at once, and then waits half a minute for idle threads. */
    NACOS1(3),
    CATAMARAN(60);

    /** How long it may take to end before it is killed. */
    final int stopSeconds;

    ChosenServer(int stopSeconds) {
        this.stopSeconds = stopSeconds;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
