package dev.catamaran.tool.upgrade.file;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy.Method;
import java.util.List;
import java.util.Locale;

/** How servers are replaced. {@code upgrade init} chooses it from what runs. */
public enum Way {
    /** A cluster of 1.x: Catamaran members stand in between 1.x and 2.x. */
    STAGED,
    /** A cluster of 2.x: each server is replaced by the next release. */
    ROLLING,
    /** A standalone server: it is stopped, and its successor starts on a new home. */
    SINGLE,
    /**
     * Any cluster, by the operator's choice: all servers stop, and the target starts everywhere.
     */
    OFFLINE;

    /** The way for these servers, if the operator may have asked for an offline upgrade. */
    public static Way of(int servers, String version, boolean offline) {
        return offline && servers > 1 ? OFFLINE : of(servers, version);
    }

    /** Whether no server answers for a while. */
    public boolean hasOutage() {
        return this == SINGLE || this == OFFLINE;
    }

    /** The way for this many servers of this version. */
    public static Way of(int servers, String version) {
        if (servers == 1) {
            return SINGLE;
        }
        return NacosReleases.is(version, release -> Method.of(false, release) == Method.ROLLING)
                ? ROLLING
                : STAGED;
    }

    /** Its value in the file. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The keys of a new file that all platforms share.
     *
     * @param via the archives or images of the releases on the way
     */
    public String settings(String companion, String contextPath, List<String> via) {

        String own =
                switch (this) {
                    case STAGED ->
                            """
                            # Serves configuration and logins while no Nacos server is left. The driver starts it.
                            companion: %s
                            soak: 10m          # in JRAFT, before FINALIZED
                            """
                                    .formatted(YamlText.quoted(companion));
                    case ROLLING ->
                            """
                            way: rolling
                            # Releases to pass on the way. None is needed, and each costs a restart of every server.
                            via: %s
                            """
                                    .formatted(YamlText.quoted(via));
                    case SINGLE -> "way: single\n";
                    case OFFLINE -> "way: offline       # all servers stop at once\n";
                };
        own += "packet-filter: true  # keeps clients away from a server while it is replaced\n";
        return """
        %s
        context-path: %s
        on-harm: undo      # or stop
        settle: 30s        # after each replacement
        timeouts:
          command: 15m
          start: 5m
          gate: 5m
        allow-missing:     # instances whose applications may end during one step
          ephemeral: 10%%
          persistent: 0%%
        """
                .formatted(own, contextPath.isEmpty() ? "/" : contextPath);
    }
}
