package dev.catamaran.it.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Calls that are sent one after another, in a namespace that nothing else uses. */
public record Sequence(List<Call> calls) {
    static final Comparator<Sequence> SHORTEST_FIRST =
            Comparator.<Sequence>comparingInt(sequence -> sequence.calls.size())
                    .thenComparingInt(Sequence::variationCount)
                    .thenComparing(Sequence::toString);

    public Call last() {
        return calls.get(calls.size() - 1);
    }

    Sequence upTo(int index) {
        return new Sequence(List.copyOf(calls.subList(0, index + 1)));
    }

    private int variationCount() {
        return calls.stream().mapToInt(call -> call.variations().size()).sum();
    }

    /** Whether both end with the same call, and this one has the other's calls in their order. */
    boolean includes(Sequence other) {
        int matched = 0;
        int wanted = other.calls.size() - 1;
        for (Call call : calls.subList(0, calls.size() - 1)) {
            if (matched < wanted && call.includes(other.calls.get(matched))) {
                matched++;
            }
        }
        return matched == wanted && last().includes(other.last());
    }

    /** The sequences with fewer calls or fewer variations that end with the same operation. */
    List<Sequence> simpler() {
        List<Sequence> simpler = new ArrayList<>();
        int last = calls.size() - 1;
        for (int subset = 0; subset < (1 << last) - 1; subset++) {
            int kept = subset | 1 << last;
            simpler.add(
                    new Sequence(
                            IntStream.rangeClosed(0, last)
                                    .filter(index -> (kept >> index & 1) == 1)
                                    .mapToObj(calls::get)
                                    .toList()));
        }
        for (int index = 0; index <= last; index++) {
            for (String variation : calls.get(index).variations()) {
                List<Call> changed = new ArrayList<>(calls);
                changed.set(index, calls.get(index).without(variation));
                simpler.add(new Sequence(changed));
                simpler.add(new Sequence(calls.stream().map(c -> c.without(variation)).toList()));
            }
        }
        return simpler.stream().distinct().sorted(SHORTEST_FIRST).toList();
    }

    @Override
    public String toString() {
        return calls.stream().map(Call::toString).collect(Collectors.joining("; "));
    }
}
