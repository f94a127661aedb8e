package dev.catamaran.tool.upgrade.file;

import dev.catamaran.tool.release.Strategy;

/** The keys of a new upgrade file that all platforms share. */
public final class CommonKeys {

    private CommonKeys() {}

    public static String text(Strategy strategy, String companion, String contextPath) {
        String own =
                switch (strategy) {
                    case STAGED ->
                            """
                            # Serves configuration and logins while no Nacos server is left. The driver starts it.
                            companion: %s
                            soak: 10m          # in JRAFT, before FINALIZED
                            """
                                    .formatted(YamlText.quoted(companion));
                    case ROLLING, SINGLE -> "way: " + strategy.key() + "\n";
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
