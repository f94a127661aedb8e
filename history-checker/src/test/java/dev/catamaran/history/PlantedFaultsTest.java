package dev.catamaran.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * A registry of two stacks in memory, driven by a few hundred writes, with faults that exist only
 * here: one for each kind of bug that double write is known for. Each must be found as what it is,
 * and without a fault there must be no finding. Among them are the kinds that Kafka's double write
 * from ZooKeeper to KRaft had: defaults, encodings, deletes, updates against creates, failover,
 * stale reads, lost wake-ups.
 */
class PlantedFaultsTest {

    private static final int RECORDS = 20;
    private static final int WRITES = 600;

    private final List<Call> calls = new ArrayList<>();
    private final Map<InstanceKey, List<Value>> primary = new HashMap<>();
    private final Map<InstanceKey, List<Value>> mirror = new HashMap<>();
    private final Random random = new Random(7);
    private long nowNs;

    /** A copy of one write on its way into the mirror's stack. */
    private record Copy(int number, InstanceKey record, Value value) {}

    /** Runs all writes; {@code mirrored} says whether the mirror copies write number n. */
    private List<Finding.Kind> run(BiPredicate<Integer, Value> mirrored) {
        return run(
                copy -> {
                    if (mirrored.test(copy.number(), copy.value())) {
                        apply(mirror, copy.record(), copy.value());
                    }
                });
    }

    private List<Finding.Kind> run(Consumer<Copy> copier) {
        for (int n = 1; n <= WRITES; n++) {
            InstanceKey record = record(n % RECORDS);
            Value value = random.nextInt(4) == 0 ? Value.ABSENT : Value.version(n);
            acknowledge(record, n, value);
            apply(primary, record, value);
            copier.accept(new Copy(n, record, value));
        }
        return verdict();
    }

    private List<Finding.Kind> verdict() {
        List<FinalView> views =
                List.of(
                        new FinalView("legacy", Long.MAX_VALUE, primary),
                        new FinalView("jraft", Long.MAX_VALUE, mirror));
        return new HistoryChecker(1_000)
                .judge(calls, views).stream()
                        .map(Finding::kind)
                        .filter(Finding.Kind::fatal)
                        .toList();
    }

    private void acknowledge(InstanceKey record, int operation, Value value) {
        calls.add(
                new Call.Write(
                        record, operation, 1, value, "m1", nowNs, nowNs + 1, Outcome.ACKNOWLEDGED));
        nowNs += 2;
    }

    private static void apply(Map<InstanceKey, List<Value>> stack, InstanceKey key, Value value) {
        stack.put(key, value.equals(Value.ABSENT) ? List.of() : List.of(value));
    }

    private static InstanceKey record(int i) {
        return new InstanceKey(ServiceKey.of("", "", "svc-" + i % 4), "10.9.0." + i, 80, "");
    }

    @Test
    void isGreenWithoutAFault() {
        assertThat(run((n, value) -> true)).isEmpty();
    }

    @Test
    void findsALostWrite() {
        assertThat(run((n, value) -> n % 100 != 0)).contains(Finding.Kind.LOST);
    }

    @Test
    void findsAResurrectedDelete() {
        assertThat(run((n, value) -> !value.equals(Value.ABSENT)))
                .contains(Finding.Kind.RESURRECTED);
    }

    @Test
    void findsAStaleListThatOverwroteANewerOne() {
        run((n, value) -> true);
        Map<InstanceKey, List<Value>> stale = new HashMap<>(primary);
        writeAllOnceMore();
        primary.putAll(stale);

        assertThat(verdict()).contains(Finding.Kind.LOST).hasSize(RECORDS);
    }

    /** As KAFKA-16222. */
    @Test
    void findsNamesThatWereCopiedInTheirEncodedForm() {
        List<Finding.Kind> found =
                run(
                        copy -> {
                            InstanceKey key = copy.record();
                            String ip = key.ip().replace(".", "%2E");
                            apply(mirror, new InstanceKey(key.service(), ip, 80, ""), copy.value());
                        });

        assertThat(found).contains(Finding.Kind.LOST);
    }

    /** As KAFKA-15149, the other way round: what is there already is left as it is. */
    @Test
    void findsUpdatesThatWereTakenForCreates() {
        List<Finding.Kind> found =
                run(
                        copy -> {
                            boolean there =
                                    !mirror.getOrDefault(copy.record(), List.of()).isEmpty();
                            if (!there || copy.value().equals(Value.ABSENT)) {
                                apply(mirror, copy.record(), copy.value());
                            }
                        });

        assertThat(found).containsOnly(Finding.Kind.LOST);
    }

    /** As KAFKA-16563: the last changes wait for a wake-up that never comes. */
    @Test
    void findsAMirrorThatFellAsleep() {
        assertThat(run((n, value) -> n < WRITES - 5)).contains(Finding.Kind.LOST);
    }

    @Test
    void findsADuplicate() {
        run((n, value) -> true);
        primary.replaceAll(
                (key, seen) -> seen.isEmpty() ? seen : List.of(seen.get(0), seen.get(0)));

        assertThat(verdict()).isNotEmpty().containsOnly(Finding.Kind.DUPLICATED);
    }

    /** The queue keeps one entry for each record: here the first of two, not the last. */
    @Test
    void findsAnUpdateLostInAQueueThatCoalesces() {
        Map<InstanceKey, Copy> queue = new HashMap<>();
        List<Finding.Kind> found =
                run(
                        copy -> {
                            queue.putIfAbsent(copy.record(), copy);
                            if (copy.number() % (2 * RECORDS) == 0) {
                                queue.values().forEach(c -> apply(mirror, c.record(), c.value()));
                                queue.clear();
                            }
                        });

        assertThat(found).contains(Finding.Kind.LOST);
    }

    /** Two workers copy side by side, and writes of one record overtake each other. */
    @Test
    void findsWritesThatWereReordered() {
        Map<InstanceKey, Copy> overtaken = new HashMap<>();
        List<Finding.Kind> found =
                run(
                        copy -> {
                            Copy before = overtaken.remove(copy.record());
                            if (before == null) {
                                overtaken.put(copy.record(), copy);
                            } else {
                                apply(mirror, copy.record(), copy.value());
                                apply(mirror, before.record(), before.value());
                            }
                        });

        assertThat(found).contains(Finding.Kind.LOST);
    }

    /** A member goes on answering what it once looked up, long after the writes have ended. */
    @Test
    void findsStaleAnswersOfACacheThatNobodyEmpties() {
        run((n, value) -> true);
        Map<InstanceKey, List<Value>> cache = new HashMap<>(mirror);
        writeAllOnceMore();
        FinalView answers = new FinalView("answers of m2", Long.MAX_VALUE, cache);

        assertThat(kinds(new HistoryChecker(1_000).judge(calls, List.of(answers))))
                .containsOnly(Finding.Kind.LOST)
                .hasSize(RECORDS);
    }

    /** After a switch a member reads the other stack before its copy has come as far. */
    @Test
    void findsReadingsThatGoBack() {
        run((n, value) -> true);
        Map<InstanceKey, List<Value>> behind = new HashMap<>(mirror);
        writeAllOnceMore();
        for (Map<InstanceKey, List<Value>> stack : List.of(primary, behind)) {
            for (int i = 0; i < RECORDS; i++) {
                calls.add(
                        new Call.Read(record(i), "m1", 1, nowNs, nowNs + 1, stack.get(record(i))));
                nowNs += 2;
            }
        }

        assertThat(kinds(new HistoryChecker(1_000).judge(calls, List.of())))
                .containsOnly(Finding.Kind.BACKWARDS)
                .hasSize(RECORDS);
    }

    @Test
    void findsARecordThatNobodyWrote() {
        run((n, value) -> true);
        apply(mirror, record(RECORDS + 1), Value.version(1));

        assertThat(verdict()).containsExactly(Finding.Kind.PHANTOM);
    }

    /** The 1.x unit of write is the whole list of a service; here its end is cut off. */
    @Test
    void findsAListThatWasWrittenInPart() {
        run((n, value) -> true);
        writeAllOnceMore();
        for (int i = RECORDS / 2; i < RECORDS; i++) {
            apply(mirror, record(i), Value.ABSENT);
        }

        assertThat(verdict()).containsOnly(Finding.Kind.LOST).hasSize(RECORDS / 2);
    }

    @Test
    void findsAFieldThatBecameADefaultOnCopy() {
        assertThat(
                        run(
                                copy ->
                                        apply(
                                                mirror,
                                                copy.record(),
                                                copy.number() % 7 == 0
                                                        ? new Value.Foreign("weight 1.0 for 3.0")
                                                        : copy.value())))
                .contains(Finding.Kind.PHANTOM);
    }

    @Test
    void findsWritesThatTheWrongStackAcknowledged() {
        for (int n = 1; n <= WRITES; n++) {
            InstanceKey record = record(n % RECORDS);
            Value value = Value.version(n);
            acknowledge(record, n, value);
            apply(random.nextBoolean() ? primary : mirror, record, value);
        }

        assertThat(verdict()).hasSizeGreaterThanOrEqualTo(RECORDS);
    }

    /** A client is told "no", goes elsewhere, and the write arrives all the same. */
    @Test
    void findsARefusedWriteThatTookEffect() {
        run((n, value) -> true);
        Value refused = Value.version(WRITES + 1L);
        calls.add(
                new Call.Write(
                        record(0), WRITES + 1L, 1, refused, "m1", nowNs, nowNs, Outcome.REFUSED));
        apply(primary, record(0), refused);

        assertThat(verdict()).containsExactly(Finding.Kind.PHANTOM);
    }

    private void writeAllOnceMore() {
        for (int n = 0; n < RECORDS; n++) {
            Value value = Value.version(WRITES + n + 1L);
            acknowledge(record(n), WRITES + n, value);
            apply(primary, record(n), value);
            apply(mirror, record(n), value);
        }
    }

    private static List<Finding.Kind> kinds(List<Finding> findings) {
        return findings.stream().map(Finding::kind).toList();
    }
}
