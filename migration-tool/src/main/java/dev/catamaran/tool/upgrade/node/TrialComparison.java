package dev.catamaran.tool.upgrade.node;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.SettingEffects;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Namespaces;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.replay.PushProbe;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.node.ChannelComparison.Side;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What a running server held and answered before its trial started, for comparison with that. */
public record TrialComparison(
        ServerAddress running,
        Credentials login,
        Optional<TrialContentCheck> content,
        Optional<Replay> replay,
        List<String> subscribers,
        Parallel.Reading<Inventory> inventory) {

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
        Parallel.Reading<Inventory> inventory =
                () -> {
                    try (HttpCluster cluster = new HttpCluster(contextPath, login, "")) {
                        return cluster.inventory(node.toString());
                    } catch (IOException e) {
                        throw unanswered(e);
                    }
                };
        if (sample.isEmpty()) {
            return new TrialComparison(
                    running, login, content, Optional.empty(), List.of(), inventory);
        }
        List<ConfigKey> configs = content.map(TrialContentCheck::configs).orElse(List.of());
        try (LiveServer server = new LiveServer(running, login)) {
            Replay replay = new Replay(server, sample.get(), configs, Ticker.SYSTEM);
            // the instances are read while the trial starts
            return new TrialComparison(
                    running,
                    login,
                    content,
                    Optional.of(replay),
                    sample.get().subscribers(),
                    Parallel.begin(inventory));
        } catch (IOException e) {
            throw unanswered(e);
        }
    }

    private static IOException unanswered(IOException e) {
        return new IOException(
                "the running server did not answer the reads to replay: %s. Run again, or add --accept %s"
                        .formatted(e.getMessage(), Replay.ANSWERS_DIFFER),
                e);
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
        if (content.isEmpty() && replay.isEmpty()) {
            return lines;
        }
        try (LiveServer server = new LiveServer(running, login);
                LiveServer target = new LiveServer(trial, trialLogin)) {
            if (replay.isPresent()) {
                requireSameEffects(
                        side(server), side(target), trialLogin.isNone() && !login.isNone());
                // first, because the content's comparison would offer to accept its symptom
                requireDefaultNamespace(side(server), side(target));
            }
            if (content.isPresent()) {
                lines.add(content.get().requireIn(trial, trialLogin));
            }
            if (replay.isPresent()) {
                lines.addAll(compareAnswers(side(server), side(target), ownStore));
            }
        }
        return lines;
    }

    private static Side side(LiveServer server) throws IOException {
        return new Side(server, TrialStart.kind(server));
    }

    static void requireSameEffects(Side from, Side to, boolean isTrialOpen)
            throws IOException, InterruptedException {
        List<Map<String, String>> effects =
                Parallel.map(
                        List.of(from, to),
                        2,
                        side -> SettingEffects.read(side.server(), side.kind()));
        Map<String, String> before = effects.get(0);
        if (isTrialOpen) {
            before.keySet().removeAll(SettingEffects.OF_LOGINS);
        }
        List<String> changes = SettingEffects.changes(before, effects.get(1));
        if (!changes.isEmpty()) {
            throw new Replay.AnswersDifferException(
                    "a setting has lost its effect: %s. Look for a variable, an option or a file of the target that overrides it. If you want the change, add --accept %s"
                            .formatted(String.join("; ", changes), Replay.ANSWERS_DIFFER));
        }
    }

    /** A database plugin can store the default namespace under an ID of its own. */
    static void requireDefaultNamespace(Side from, Side to) throws IOException {
        List<Optional<String>> ids =
                Parallel.map(
                        List.of(from, to),
                        2,
                        side -> new Namespaces(side.server(), side.kind()).defaultId());
        Optional<String> before = ids.get(0);
        Optional<String> after = ids.get(1);
        boolean isMigrated = before.equals(Optional.of("")) && to.kind().isV3();
        if (before.isPresent() && after.isPresent() && !before.equals(after) && !isMigrated) {
            throw new Replay.AnswersDifferException(
                    "its default namespace has the ID '%s', and the running server's has '%s'. Clients without a namespace would find no config. Give the target a database plugin with the same ID, or have your DBA copy those rows to the tenant_id '%1$s' and then add --accept %s"
                            .formatted(after.get(), before.get(), Replay.ANSWERS_DIFFER));
        }
    }

    private List<String> compareAnswers(Side from, Side to, boolean ownStore)
            throws IOException, InterruptedException {
        boolean servesDefault = ownStore || from.kind().isV3() || !to.kind().isV3();
        Predicate<ConfigKey> inTrial =
                key -> content.isPresent() && (servesDefault || !Content.isInMergedNamespace(key));
        ConfigClient configs = new ConfigClient(from.server(), from.kind());
        List<String> lines = new ArrayList<>();
        lines.add(
                new InstanceCopies(inventory.get().instances().toList(), Ticker.SYSTEM)
                        .compare(new Instances(to.server()::probe, to.kind())));
        lines.addAll(
                replay.orElseThrow()
                        .skipAiRoutesIf(!ownStore)
                        .compare(configs, to.server(), to.kind(), inTrial)
                        .lines()
                        .toList());
        String release = release(from);
        List<String> channels = new ArrayList<>();
        if (ReadRequest.isV1Served(to.server(), to.kind())) {
            channels.add(PushProbe.LONG_POLL);
            subscribers.forEach(agent -> channels.add(PushProbe.udp(agent)));
        }
        if (!Trait.NACOS_1.test(release)) {
            channels.add(PushProbe.GRPC);
        }
        ChannelComparison comparison =
                new ChannelComparison(
                        from,
                        to,
                        new GeneratedDifferences(release, release(to), true),
                        Ticker.SYSTEM);
        lines.addAll(comparison.pushes(channels));
        lines.addAll(comparison.settings(inventory.get().services()));
        lines.addAll(comparison.metrics());
        return lines;
    }

    private static String release(Side side) throws IOException {
        String version = new ServerApi(side.server()::probe, side.kind()).state().version();
        return MemberVersion.parse(version)
                .orElseThrow(() -> new IOException(side.server().address() + " names no release"))
                .toString();
    }
}
