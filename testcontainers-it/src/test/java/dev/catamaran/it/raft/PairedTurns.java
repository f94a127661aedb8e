package dev.catamaran.it.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * One load in turns on two clusters, and how far the difference between them can be trusted: the
 * pairs of turns are drawn again with replacement (percentile bootstrap, Efron 1979). It covers
 * what changes from turn to turn, not what lasts for a whole run.
 */
final class PairedTurns {

    private static final int DRAWS = 200;

    private final List<WriteRate.Result> without = new ArrayList<>();
    private final List<WriteRate.Result> with = new ArrayList<>();

    /** One more pair: the cluster without a mirror, and the one with it. */
    void add(WriteRate.Result single, WriteRate.Result both) {
        without.add(single);
        with.add(both);
    }

    /** By how many percent a figure is higher with the mirror, and where nine of ten draws lie. */
    String change(ToDoubleFunction<WriteRate.Result> figure) {
        Random random = new Random(1);
        double[] drawn = new double[DRAWS];
        for (int draw = 0; draw < DRAWS; draw++) {
            drawn[draw] = percent(figure, random.ints(with.size(), 0, with.size()).toArray());
        }
        Arrays.sort(drawn);
        return "%+.0f %% (%+.0f to %+.0f)"
                .formatted(
                        percent(figure, all()), drawn[DRAWS / 20], drawn[DRAWS - 1 - DRAWS / 20]);
    }

    private double percent(ToDoubleFunction<WriteRate.Result> figure, int[] turns) {
        double single = figure.applyAsDouble(pooled(without, turns));
        return 100 * (figure.applyAsDouble(pooled(with, turns)) / single - 1);
    }

    private int[] all() {
        return IntStream.range(0, with.size()).toArray();
    }

    private static WriteRate.Result pooled(List<WriteRate.Result> results, int[] turns) {
        return Arrays.stream(turns)
                .mapToObj(results::get)
                .reduce(WriteRate.Result.NONE, WriteRate.Result::and);
    }

    /** Cells of a row. */
    @Override
    public String toString() {
        return "%s | %s | throughput %s, p99 %s"
                .formatted(
                        pooled(without, all()),
                        pooled(with, all()),
                        change(WriteRate.Result::perSecond),
                        change(result -> result.ms(99)));
    }
}
