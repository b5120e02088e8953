package io.balsa.bench.compare;

import io.balsa.compare.verdict.Percent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.apache.commons.statistics.descriptive.Median;

/** Prints provisional estimates while the first pair of clusters runs. Each line covers the later half of a load's turns so far. */
final class FirstTurns {
    private static final int FIRST_LINE_TURNS = 4;

    private record Figures(double rate, double medianNs) {}

    private final Map<List<String>, List<Figures>> turns = new HashMap<>();
    private final String armA;
    private final String armB;
    private final Consumer<String> out;

    FirstTurns(final String armA, final String armB, final Consumer<String> out) {
        this.armA = armA;
        this.armB = armB;
        this.out = out;
    }

    /** Adds a turn. A line follows each time that the turns of both arms have doubled. */
    void add(final String arm, final String load, final double commandsPerSecond, final long medianNs) {
        turns.computeIfAbsent(List.of(arm, load), none -> new ArrayList<>())
                .add(new Figures(Math.max(1, commandsPerSecond), (double) Math.max(1, medianNs)));
        final List<Figures> old = turns.getOrDefault(List.of(armA, load), List.of());
        final List<Figures> young = turns.getOrDefault(List.of(armB, load), List.of());
        if (old.size() == young.size() && old.size() >= FIRST_LINE_TURNS && Integer.bitCount(old.size()) == 1) {
            out.accept("provisional, perhaps not warm: " + load + ": "
                    + Percent.ofScore(level(old, Figures::rate) - level(young, Figures::rate), true) + ", p50 "
                    + Percent.signed(level(young, Figures::medianNs) - level(old, Figures::medianNs)));
        }
    }

    private static double level(final List<Figures> all, final ToDoubleFunction<Figures> figure) {
        return Math.log(Median.withDefaults()
                .evaluate(all.stream().skip(all.size() / 2).mapToDouble(figure).toArray()));
    }
}
