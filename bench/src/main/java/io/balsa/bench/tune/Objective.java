package io.balsa.bench.tune;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The figure that a search improves. The cost of a trial is the natural logarithm of this figure, negated for the throughput. So a lower
 * cost is always better. The difference of two costs is the logarithm of the ratio of the two figures.
 */
public enum Objective {
    /** Commands per second in a closed loop. */
    THROUGHPUT("throughput", "rate (as time)") {
        @Override
        double cost(final Figures figures) {
            return -Math.log(figures.commandsPerSecond());
        }
    },
    /** The 99th percentile of the response time at a fixed rate. It serves a {@link Goal}, so it may cost throughput and processor time. */
    P99("p99", "p99") {
        @Override
        double cost(final Figures figures) {
            return Math.log((double) figures.p99Ns());
        }
    },
    /** The 99.9th percentile of the response time at a fixed rate. */
    P999("p99.9", "p99.9") {
        @Override
        double cost(final Figures figures) {
            return Math.log((double) figures.p999Ns());
        }
    },
    /** Processor time per command at a fixed rate. */
    CPU("cpu", "CPU per command") {
        @Override
        double cost(final Figures figures) {
            return Math.log(figures.cpuMicrosPerCommand());
        }
    },
    /** Throughput, p99.9 and processor time with equal weight. The cost is the mean of their costs. */
    BALANCED("balanced", "mean of all three") {
        @Override
        double cost(final Figures figures) {
            return PARTS.stream()
                    .mapToDouble(part -> part.cost(figures))
                    .average()
                    .orElseThrow();
        }
    };

    /** The objectives that are measured directly. */
    public static final List<Objective> PARTS = List.of(THROUGHPUT, P999, CPU);

    private final String word;
    private final String figure;

    Objective(final String word, final String figure) {
        this.word = word;
        this.figure = figure;
    }

    /** Returns the cost: the logarithm of the value to minimise. */
    abstract double cost(Figures figures);

    /** Describes a difference of costs as the change of the figure, such as {@code throughput +25%}. */
    public String gain(final double cost) {
        return String.format(
                Locale.ROOT,
                "%s %+.0f%%",
                this == THROUGHPUT ? word : this == BALANCED ? "overall cost" : figure,
                100 * Math.expm1(this == THROUGHPUT ? -cost : cost));
    }

    /** Returns the name that the command line uses. */
    public String word() {
        return word;
    }

    /** Returns the name of the figure. */
    public String figure() {
        return figure;
    }

    /** Returns the objective with the given name. */
    public static Optional<Objective> of(final String word) {
        return Arrays.stream(values()).filter(o -> o.word.equals(word)).findFirst();
    }

    /** Returns all names. */
    public static String words() {
        return Arrays.stream(values()).map(Objective::word).collect(Collectors.joining(", "));
    }
}
