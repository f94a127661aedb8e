package dev.catamaran.tool.upgrade.node;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares the content of a trial server with that of the running one. The running server is read
 * before and after, and only what stayed the same is compared.
 */
public final class TrialContentCheck {
    /** Reads one server. */
    interface Source {
        Content read() throws IOException;
    }

    private final Source running;
    private final Optional<Content> before;

    TrialContentCheck(Source running) {
        this.running = running;
        this.before = readIfPossible(running);
    }

    /** Takes the first reading, which must precede any copy of the server's store. */
    public static TrialContentCheck begin(Member node, String contextPath, Credentials login) {
        return new TrialContentCheck(source(node.toString(), contextPath, login));
    }

    private static Source source(String address, String contextPath, Credentials login) {
        return () -> {
            try (HttpCluster server = new HttpCluster(contextPath, login, "")) {
                return server.content().read(address, config -> false);
            }
        };
    }

    /**
     * A trial can be run by hand beside a stopped server. In a job, the gate insists on a reading.
     */
    private static Optional<Content> readIfPossible(Source server) {
        try {
            return Optional.of(server.read());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** For a caller that shows no result, and so must not skip the comparison. */
    public TrialContentCheck requireReadable() throws IOException {
        if (before.isEmpty()) {
            throw new IOException(
                    "the running server's content cannot be read for the comparison. Run catamaran"
                            + " upgrade check, and go on");
        }
        return this;
    }

    /**
     * Says in a sentence what was compared.
     *
     * @throws IOException if the trial server lacks anything, or cannot be read
     */
    public String requireIn(ServerAddress trial, Credentials login) throws IOException {
        Source shown = source(trial.root().replaceFirst("^http://", ""), trial.context(), login);
        boolean nacos3 = TrialStart.isNacos3(trial);
        return requireIn(
                nacos3 ? () -> withUnmovedConfigs(shown.read(), trial, login) : shown, nacos3);
    }

    /** Adds the configs of the default namespace that Nacos 3.x lists, but has not moved yet. */
    private static Content withUnmovedConfigs(Content shown, ServerAddress trial, Credentials login)
            throws IOException {
        Map<ContentKey, String> items = new HashMap<>(shown.items());
        try (LiveServer server = new LiveServer(trial, login)) {
            ConfigPages pages =
                    new ConfigClient(server, ServerKind.ANY_WITH_V3).pagesOfAllNamespaces();
            while (pages.hasNext()) {
                for (ConfigPages.Row row : pages.next()) {
                    ContentKey key = new ContentKey(ContentKey.Type.CONFIG, row.key().indexKey());
                    items.putIfAbsent(key, row.md5());
                }
            }
        }
        return new Content(items, shown.unavailable(), shown.historyId());
    }

    /** The running server's configs; none if it cannot be read. */
    List<ConfigKey> configs() {
        return before.stream()
                .flatMap(content -> content.items().keySet().stream())
                .flatMap(key -> key.config().stream())
                .toList();
    }

    String requireIn(Source trial, boolean nacos3) throws IOException {
        if (before.isEmpty()) {
            return "The content was not compared, because the running server cannot be read.";
        }
        Content shown = trial.read();
        Set<ContentKey> differing = before.get().differingIn(shown, false);
        // a trial on the real database has its AI registry turned off
        differing.removeIf(key -> shown.unavailable().contains(key.type()));
        // Nacos 3.x lists a column md5 that can be stale. Replay compares encrypted configs.
        Predicate<ContentKey> mayBeStale =
                key -> nacos3 || key.config().filter(ContentKey::isEncrypted).isPresent();
        differing.removeIf(key -> shown.md5(key, nacos3).isPresent() && mayBeStale.test(key));
        if (!differing.isEmpty()) {
            // a deletion between two pages hides another config, so a difference must show twice
            differing.retainAll(before.get().differingIn(trial.read(), false));
            differing.removeAll(before.get().differingIn(running.read(), false));
        }
        if (!differing.isEmpty()) {
            throw new IOException(
                    "it does not serve what the running server does: %s. Make the settings name the store that the server really uses, or add --accept %s (for upgrade prove itself, --no-compare)"
                            .formatted(Baseline.some(differing), Content.STORE_DIFFERS));
        }
        if (nacos3) {
            return "It has the running server's content by name.";
        }
        return "It has the running server's %s."
                .formatted(before.get().counts(shown, Content.WITHOUT_BETAS));
    }
}
