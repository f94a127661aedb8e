package dev.catamaran.tool.upgrade.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.release.BehaviorChange;
import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.impact.BehaviorImpact;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Registers a copy of each kind of live instance at a trial, and compares how the trial lists it.
 * The copies are ephemeral, so the trial stores nothing and probes no application.
 */
final class InstanceCopies {
    private static final int LIMIT = 300;
    private static final int MAX_URL = 8192;
    private static final long SETTLE_MS = 20_000;
    private static final String NAMESPACE = "catamaran-trial-";

    private final List<InstanceRecord> originals = new ArrayList<>();
    private final Ticker ticker;

    /** Chooses each instance that has a trait which no earlier one has. */
    InstanceCopies(List<InstanceRecord> live, Ticker ticker) {
        this.ticker = ticker;
        // the check has reported these already, and the operator has accepted them
        Set<InstanceRecord> reported = new HashSet<>();
        BehaviorChange.ALL.forEach(one -> reported.addAll(BehaviorImpact.hurtInstances(one, live)));
        Set<String> seen = new HashSet<>();
        for (InstanceRecord instance : live) {
            if (!reported.contains(instance)
                    && fitsHttp(instance)
                    && seen.addAll(traits(instance))) {
                originals.add(instance);
            }
        }
    }

    /** Only gRPC registers the others, so a refusal of their copies would prove nothing. */
    private static boolean fitsHttp(InstanceRecord instance) {
        return instance.weight() >= 0
                && instance.weight() <= 10_000
                && !instance.service().name().contains("@@")
                && URLEncoder.encode(instance.metadata().toString(), UTF_8).length() < MAX_URL / 2;
    }

    private static List<String> traits(InstanceRecord instance) {
        List<String> traits = new ArrayList<>();
        addForm(traits, "service", instance.service().name());
        addForm(traits, "group", instance.service().group());
        addForm(traits, "cluster", instance.key().cluster());
        addForm(traits, "ip", instance.key().ip());
        addForm(traits, "metadata", instance.metadata().toString());
        traits.add("port " + Integer.signum(instance.key().port()));
        traits.add("weight " + Math.getExponent(instance.weight()));
        instance.metadata()
                .forEach(
                        (key, value) ->
                                traits.add(
                                        "key "
                                                + key
                                                + (key.startsWith("preserved.") ? value : "")));
        return traits;
    }

    /** Nacos's rules for a text concern its length and its unusual characters. */
    private static void addForm(List<String> traits, String field, String text) {
        traits.add(field + " length " + Integer.highestOneBit(text.length()));
        text.chars()
                .filter(c -> c > 127 || !Character.isLetterOrDigit(c))
                .forEach(c -> traits.add(field + " " + Math.min(c, 128)));
    }

    /**
     * Says in a sentence what was compared.
     *
     * @throws Replay.AnswersDifferException if the trial refuses a copy or lists it differently
     */
    String compare(Instances trial) throws IOException, InterruptedException {
        if (originals.isEmpty()) {
            return "There is no instance to try.";
        }
        InstanceRecord plain =
                Instances.plain(
                        new ServiceKey(NAMESPACE, "DEFAULT_GROUP", "plain"),
                        "127.0.0.1",
                        9,
                        true,
                        Map.of());
        Map<InstanceKey, String> control = differences(trial, List.of(plain));
        if (!control.isEmpty()) {
            return TrialNotes.NOT_COMPARED
                    + "the instances, because the trial server refuses even a plain instance: %s."
                            .formatted(String.join("", control.values()));
        }
        List<InstanceRecord> tried = originals.stream().limit(LIMIT).toList();
        Map<InstanceKey, String> differences = differences(trial, tried);
        if (!differences.isEmpty()) {
            List<String> lines = new ArrayList<>();
            differences.forEach((key, how) -> lines.add("\n  " + key + ": " + how));
            throw new Replay.AnswersDifferException(
                    "the target does not register these instances as the running server does:%s\nChange what their applications register, and run again with --take-over. If they do not matter, add --accept %s"
                            .formatted(
                                    String.join("", lines.subList(0, Math.min(20, lines.size()))),
                                    Replay.ANSWERS_DIFFER));
        }
        return "The trial listed copies of %d of %d kinds of instance unchanged."
                .formatted(tried.size(), originals.size());
    }

    /** Nacos lists a new instance up to a second late, and a new server refuses the first calls. */
    private Map<InstanceKey, String> differences(Instances trial, List<InstanceRecord> instances)
            throws IOException, InterruptedException {
        long deadline = ticker.nowMs() + SETTLE_MS;
        Map<InstanceKey, String> differences = new LinkedHashMap<>();
        for (int round = 0;
                round == 0 || (!differences.isEmpty() && ticker.nowMs() < deadline);
                round++) {
            if (round > 0) {
                ticker.pause(Duration.ofSeconds(1));
            }
            for (int i = 0; i < instances.size(); i++) {
                InstanceRecord original = instances.get(i);
                if (round == 0 || differences.remove(original.key()) != null) {
                    difference(trial, copy(original, i))
                            .ifPresent(how -> differences.put(original.key(), how));
                }
            }
        }
        return differences;
    }

    private static Optional<String> difference(Instances trial, InstanceRecord copy)
            throws IOException {
        ServerReply reply = trial.transport().send(trial.registration(copy));
        if (!reply.isOk()) {
            return Optional.of(
                    "its registration gets %d (%s)".formatted(reply.status(), reply.shown()));
        }
        List<InstanceRecord> listed = trial.list(copy.service());
        if (listed.isEmpty()) {
            return Optional.of("consumers do not get it");
        }
        InstanceRecord shown = listed.get(0);
        if (!shown.key().equals(copy.key())) {
            return Optional.of("it is listed as " + shown.key());
        }
        if (shown.weight() != copy.weight()) {
            return Optional.of("it gets the weight " + shown.weight());
        }
        // the values may be secret
        return shown.metadata().equals(copy.metadata())
                ? Optional.empty()
                : Optional.of("its metadata changes");
    }

    /** Each copy has a namespace of its own, so that it meets no record and no other copy. */
    private static InstanceRecord copy(InstanceRecord original, int number) {
        InstanceKey key = original.key();
        ServiceKey service =
                new ServiceKey(NAMESPACE + number, key.service().group(), key.service().name());
        return new InstanceRecord(
                new InstanceKey(service, key.ip(), key.port(), key.cluster()),
                original.weight(),
                true,
                true,
                true,
                original.metadata(),
                "",
                LegacyExtras.NONE);
    }
}
