package dev.catamaran.tool.upgrade.node;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What a running server held and answered before its trial started, for comparison with that. */
public record TrialComparison(
        ServerAddress running,
        Credentials login,
        Optional<TrialContentCheck> content,
        Optional<Replay> replay,
        List<InstanceRecord> instances) {

    /** Must precede the trial's start, and any copy of the server's store. */
    public static TrialComparison begin(
            Member node,
            String contextPath,
            Credentials login,
            boolean comparesContent,
            Optional<ReadSample> sample)
            throws IOException {
        ServerAddress running = new ServerAddress("http://" + node, contextPath);
        Optional<TrialContentCheck> content =
                comparesContent
                        ? Optional.of(TrialContentCheck.begin(node, contextPath, login))
                        : Optional.empty();
        if (sample.isEmpty()) {
            return new TrialComparison(running, login, content, Optional.empty(), List.of());
        }
        List<ConfigKey> configs = content.map(TrialContentCheck::configs).orElse(List.of());
        try (LiveServer server = new LiveServer(running, login);
                HttpCluster cluster = new HttpCluster(contextPath, login, "")) {
            Replay replay = new Replay(server, sample.get(), configs, Ticker.SYSTEM);
            List<InstanceRecord> instances =
                    cluster.inventory(node.toString()).instances().toList();
            return new TrialComparison(running, login, content, Optional.of(replay), instances);
        } catch (IOException e) {
            throw new IOException(
                    "the running server did not answer the reads to replay: %s. Run again, or add --accept %s"
                            .formatted(e.getMessage(), Replay.ANSWERS_DIFFER),
                    e);
        }
    }

    /**
     * Fails on a difference, and returns what was compared, in lines.
     *
     * @param ownStore whether the trial runs on a copy. In the real database, Nacos 3.x must not
     *     move the default namespace yet, and so cannot serve it
     */
    public List<String> requireIn(ServerAddress trial, Credentials trialLogin, boolean ownStore)
            throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        if (content.isPresent()) {
            lines.add(content.get().requireIn(trial, trialLogin));
        }
        if (replay.isPresent()) {
            try (LiveServer server = new LiveServer(running, login);
                    LiveServer target = new LiveServer(trial, trialLogin)) {
                ServerKind from = TrialStart.kind(server);
                ServerKind to = TrialStart.kind(target);
                boolean servesDefault = ownStore || from.isV3() || !to.isV3();
                Predicate<ConfigKey> inTrial =
                        key ->
                                content.isPresent()
                                        && (servesDefault || !Content.isInMergedNamespace(key));
                String reads =
                        replay.get().compare(new ConfigClient(server, from), target, to, inTrial);
                InstanceCopies copies = new InstanceCopies(instances, Ticker.SYSTEM);
                lines.add(reads + " " + copies.compare(new Instances(target::probe, to)));
            }
        }
        return lines;
    }
}
