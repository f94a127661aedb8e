package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.port.ContentClient.StoredConfig;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads configs from a started server as a client does. A server lists its configs from the
 * database, but serves them from files, which it can lack.
 */
final class ConfigReads {

    /** A server hears of a new config within seconds, and may refuse logins in its first five. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Leaves out what the old server does not serve either, such as a name that Nacos refuses. */
    static final Action SAMPLE = Action.unlessStopped("sample-configs", ConfigReads::sample);

    static final Action READ =
            Action.always("read-configs", restart -> read(restart, Integer.MAX_VALUE));

    /** Keeps an outage short. The sample begins with the oldest configs, which go missing first. */
    static final Action READ_OLDEST =
            Action.always("read-oldest-configs", restart -> read(restart, 20));

    private ConfigReads() {}

    private static void sample(Restart restart) throws IOException {
        ContentClient client = restart.cluster().content();
        for (String node : restart.facts().cluster().where(one -> !one.runs(Software.NONE))) {
            // a server that is restarted because it serves nothing must not empty the sample
            if (!node.equals(restart.node())
                    || restart.observer().file().replacement().hasOutage()) {
                try {
                    List<StoredConfig> served = new ArrayList<>(client.sample(node));
                    served.removeAll(client.unserved(node, served));
                    restart.job().store().save(Saved.SERVED, served.toArray(StoredConfig[]::new));
                    return;
                } catch (IOException e) {
                    String line =
                            "no sample of configs from %s: %s".formatted(node, e.getMessage());
                    restart.job().store().log(line);
                }
            }
        }
    }

    private static void read(Restart restart, int most)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        ContentClient client = restart.cluster().content();
        Optional<List<StoredConfig>> saved = restart.job().store().read(Saved.SERVED).map(List::of);
        List<StoredConfig> whole =
                saved.isPresent()
                        ? saved.get()
                        : observer.retry(
                                "the configs of " + restart.node(),
                                () -> client.sample(restart.node()));
        List<StoredConfig> sample = whole.stream().limit(most).toList();
        List<String> nodes =
                restart.facts().stopsAllServers() ? observer.addresses() : List.of(restart.node());
        Map<String, List<StoredConfig>> unserved = new TreeMap<>();
        nodes.forEach(node -> unserved.put(node, sample));
        Parallel.Request<String, Map.Entry<String, List<StoredConfig>>> ask =
                node -> Map.entry(node, client.unserved(node, unserved.getOrDefault(node, sample)));
        Observer.Check served =
                () -> {
                    Parallel.map(List.copyOf(unserved.keySet()), nodes.size(), ask)
                            .forEach(node -> unserved.put(node.getKey(), node.getValue()));
                    unserved.values().removeIf(List::isEmpty);
                    return unserved.entrySet().stream()
                            .map(node -> describe(node.getKey(), node.getValue(), sample.size()))
                            .toList();
                };
        List<String> problems = observer.poll("the configs to be served", LIMIT, served);
        if (problems.isEmpty()) {
            return;
        }
        if (DerbyStart.mayRepeat(restart, observer.state())) {
            // a server erases its files if a leader is announced while it writes them
            throw new StepFailedException.RestartNeeded(
                    String.join("\n", problems) + ". A restart writes the files again",
                    List.copyOf(unserved.keySet()));
        }
        if (restart.facts().goesBack()) {
            restart.recordDifferences(problems);
            return;
        }
        throw new StepFailedException(
                "clients would not get their configs. Read logs/config-dump.log of these servers",
                problems);
    }

    private static String describe(String node, List<StoredConfig> unserved, int sampled) {
        String some = Baseline.some(unserved.stream().map(StoredConfig::key).toList());
        return "%s does not serve %d of %d configs that clients could read before: %s"
                .formatted(node, unserved.size(), sampled, some);
    }
}
