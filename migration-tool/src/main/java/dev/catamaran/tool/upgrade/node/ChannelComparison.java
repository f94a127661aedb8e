package dev.catamaran.tool.upgrade.node;

import static dev.catamaran.tool.upgrade.callers.TrialNotes.DIFFERS;
import static dev.catamaran.tool.upgrade.callers.TrialNotes.NOT_COMPARED;

import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.replay.MetricNames;
import dev.catamaran.tool.live.nacos.replay.PushProbe;
import dev.catamaran.tool.live.nacos.replay.ServiceSettingsProbe;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the pushes, the effect of service settings and the metrics of a trial with those of the
 * running server. Each method returns lines for the operator, and fails on evidence of harm.
 *
 * @param known the differences that the check has reported already
 */
record ChannelComparison(Side running, Side trial, GeneratedDifferences known, Ticker ticker) {
    private static final int MAX_SETTINGS = 12;
    private static final int MAX_ROUNDS = 5;

    /** Nacos lists a change up to a second late. */
    private static final Duration SETTLE = Duration.ofMillis(1500);

    /** One of the two servers. */
    record Side(LiveServer server, ServerKind kind) {
        boolean pushes(String channel) throws IOException {
            return new PushProbe(server, kind, Canary.GROUP).arrive(channel);
        }

        ServiceSettingsProbe copy(ServiceRecord settings) {
            return new ServiceSettingsProbe(server, kind, Canary.GROUP, settings);
        }
    }

    /** The running server is asked only if the trial fails, so it usually gets no write. */
    List<String> pushes(Collection<String> channels) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String channel : channels) {
            if (known.change("push", channel.replaceFirst(":.*", "")).isPresent()) {
                continue;
            }
            boolean isLost;
            try {
                // a server that has just started can miss the first one
                isLost =
                        !trial.pushes(channel) && running.pushes(channel) && !trial.pushes(channel);
            } catch (IOException refused) {
                lines.add(
                        NOT_COMPARED
                                + "pushes by %s, because no subscription could be made."
                                        .formatted(channel));
                continue;
            }
            String loss = "a change does not reach a subscriber by %s".formatted(channel);
            if (isLost && PushProbe.isUdp(channel)) {
                lines.add(DIFFERS + loss + ", which then learns of it at its next poll.");
            } else if (isLost) {
                throw new Replay.AnswersDifferException(
                        "%s. Correct the target's settings or plugins, and run again with --take-over. If no client depends on that, add --accept %s"
                                .formatted(loss, Replay.ANSWERS_DIFFER));
            }
        }
        return lines;
    }

    List<String> settings(Collection<ServiceRecord> services)
            throws IOException, InterruptedException {
        Map<List<Object>, List<ServiceRecord>> alike = new LinkedHashMap<>();
        for (ServiceRecord one : services) {
            boolean isDefault =
                    one.protectThreshold() == 0
                            && one.selector() instanceof Selector.None
                            && one.metadata().isEmpty();
            if (!isDefault && known.change("setting", ServiceSettingsProbe.rowOf(one)).isEmpty()) {
                List<Object> form =
                        List.of(one.protectThreshold(), one.selector(), one.metadata().keySet());
                alike.computeIfAbsent(form, first -> new ArrayList<>()).add(one);
            }
        }
        List<String> differences = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        int tried = 0;
        for (List<ServiceRecord> same : alike.values()) {
            List<String> names = same.stream().map(one -> one.key().text()).toList();
            try {
                if (tried++ < MAX_SETTINGS) {
                    difference(same.get(0))
                            .ifPresent(how -> differences.add(Baseline.some(names) + ": " + how));
                    continue;
                }
            } catch (IOException refused) {
                // named below
            }
            skipped.addAll(names);
        }
        if (!differences.isEmpty()) {
            throw new Replay.AnswersDifferException(
                    "the settings of these services have another effect:\n  %s\nChange their protection threshold, selector or metadata, and run again with --take-over. If that does not matter, add --accept %s"
                            .formatted(String.join("\n  ", differences), Replay.ANSWERS_DIFFER));
        }
        return skipped.isEmpty()
                ? List.of()
                : List.of(
                        NOT_COMPARED
                                + "the effect of the settings of %s."
                                        .formatted(Baseline.some(skipped)));
    }

    private Optional<String> difference(ServiceRecord settings)
            throws IOException, InterruptedException {
        try (ServiceSettingsProbe old = running.copy(settings);
                ServiceSettingsProbe next = trial.copy(settings)) {
            for (int round = 1; ; round++) {
                old.write();
                next.write();
                ticker.pause(SETTLE);
                String before = old.served();
                String after = next.served();
                if (before.equals(after)) {
                    return Optional.empty();
                } else if (round == MAX_ROUNDS) {
                    return Optional.of(ServiceSettingsProbe.describe(before, after));
                }
            }
        }
    }

    /**
     * A server registers many metrics only when it first counts something, so a metric that the
     * trial lacks altogether counts only if it is one of Nacos's gauges.
     */
    List<String> metrics() throws IOException {
        ServerReply before = new ServerApi(running.server::probe).prometheus();
        if (!before.isOk()) {
            return List.of();
        }
        ServerReply after = new ServerApi(trial.server::probe).prometheus();
        if (!after.isOk()) {
            return List.of(NOT_COMPARED + "the metrics, which the trial does not serve.");
        }
        Set<String> shown = MetricNames.of(after.text());
        List<String> families = shown.stream().map(MetricNames::family).toList();
        List<String> gone = new ArrayList<>(MetricNames.of(before.text()));
        gone.removeAll(known.metrics(true));
        // the maximum of a timer is a gauge too
        gone.removeIf(one -> MetricNames.family(one).endsWith("_max"));
        gone.removeIf(one -> shown.stream().anyMatch(other -> MetricNames.selects(one, other)));
        gone.removeIf(
                one ->
                        MetricNames.isOfNacos(one)
                                ? !before.text()
                                        .contains("# TYPE " + MetricNames.family(one) + " gauge")
                                : !families.contains(MetricNames.family(one)));
        return gone.isEmpty() ? List.of() : List.of(TrialNotes.ofMetrics(gone));
    }
}
