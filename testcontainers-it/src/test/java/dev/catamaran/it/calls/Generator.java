package dev.catamaran.it.calls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates sequences from the operations of {@code calls/operations.txt}. Pure. */
public final class Generator {
    private static final int MAX_WRITES = 4;
    private static final int READS = 2;
    private static final int MAX_VARIATIONS = 3;

    private final Map<String, Operation> operations = new LinkedHashMap<>();

    /** Operations that can affect each other. One that is listed twice is drawn twice as often. */
    private final List<List<Operation>> themes = new ArrayList<>();

    public Generator(List<String> lines) {
        Map<String, List<String>> sets = new HashMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.strip().split(" +", -1));
            switch (words.get(0)) {
                case "", "#" -> {}
                case "set" ->
                        sets.computeIfAbsent(words.get(1), name -> new ArrayList<>())
                                .addAll(words.subList(2, words.size()));
                case "theme" -> themes.add(words.stream().skip(1).map(this::operation).toList());
                default ->
                        operations.put(
                                words.get(1),
                                new Operation(
                                        words.get(1),
                                        Operation.Kind.valueOf(words.get(0)),
                                        words.get(2),
                                        words.get(3),
                                        words.get(4),
                                        words.stream()
                                                .skip(5)
                                                .flatMap(set -> sets.get(set).stream())
                                                .toList()));
            }
        }
    }

    private Operation operation(String name) {
        return Objects.requireNonNull(operations.get(name), name + " is no operation");
    }

    /** Reads what {@link Sequence#toString} wrote. */
    public Sequence parse(String text) {
        return new Sequence(
                Stream.of(text.split("; ", -1))
                        .map(call -> List.of(call.split(" ", -1)))
                        .map(w -> new Call(operation(w.get(0)), w.subList(1, w.size())))
                        .toList());
    }

    /**
     * Each operation with each single variation, after its theme's first write, and each write also
     * before that one is repeated. Random sequences would take long to reach them all.
     */
    public List<Sequence> simplest() {
        List<Sequence> sequences = new ArrayList<>();
        for (List<Operation> theme : themes) {
            Call first = new Call(theme.get(0), List.of());
            Call read = new Call(only(theme, one -> !isWrite(one)).get(0), List.of());
            for (Operation operation : theme) {
                List<Call> forms = new ArrayList<>(List.of(new Call(operation, List.of())));
                operation.variations().forEach(one -> forms.add(new Call(operation, List.of(one))));
                for (Call call : forms) {
                    boolean begins = operation.equals(first.operation());
                    sequences.add(
                            new Sequence(
                                    begins ? List.of(call, read) : List.of(first, call, read)));
                    if (isWrite(operation)) {
                        sequences.add(
                                new Sequence(
                                        begins
                                                ? List.of(call, first, read)
                                                : List.of(first, call, first, read)));
                    }
                }
            }
        }
        return sequences.stream().distinct().toList();
    }

    public List<Sequence> generate(long seed, int count) {
        Random random = new Random(seed);
        return Stream.generate(() -> sequence(random)).limit(count).toList();
    }

    /** The calls share a few variations, so that they often name the same service or instance. */
    private Sequence sequence(Random random) {
        List<Operation> theme = any(themes, random);
        List<Operation> chosen =
                new ArrayList<>(random.nextBoolean() ? theme.subList(0, 1) : List.of());
        for (int writes = 1 + random.nextInt(MAX_WRITES - chosen.size()); writes > 0; writes--) {
            chosen.add(any(only(theme, Generator::isWrite), random));
        }
        for (int i = 0; i < READS; i++) {
            chosen.add(any(only(theme, one -> !isWrite(one)), random));
        }
        List<String> possible = chosen.stream().flatMap(one -> one.variations().stream()).toList();
        List<String> shared =
                Stream.generate(() -> any(possible, random))
                        .limit(possible.isEmpty() ? 0 : 1 + random.nextInt(MAX_VARIATIONS))
                        .distinct()
                        .sorted()
                        .toList();
        List<Call> calls = new ArrayList<>();
        for (Operation operation : chosen) {
            Predicate<String> takes =
                    one -> operation.variations().contains(one) && random.nextInt(3) > 0;
            calls.add(new Call(operation, shared.stream().filter(takes).toList()));
        }
        return new Sequence(calls);
    }

    private static boolean isWrite(Operation operation) {
        return operation.kind() == Operation.Kind.WRITE;
    }

    private static List<Operation> only(List<Operation> theme, Predicate<Operation> wanted) {
        return theme.stream().filter(wanted).toList();
    }

    private static <T> T any(List<T> items, Random random) {
        return items.get(random.nextInt(items.size()));
    }
}
