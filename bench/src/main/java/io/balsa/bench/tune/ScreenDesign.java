package io.balsa.bench.tune;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Decides which changes of settings are combined in each trial of the screening (Plackett and Burman 1946, "The design of optimum
 * multifactorial experiments"). A block has twelve trials, and each factor is changed in six of them. Take any two factors, A and B. B is
 * changed in three of the six trials that change A, and in three of the six that do not. The effect of a factor is the mean of the six
 * trials with the change, minus the mean of the six without it. In this difference, the effects of all other factors cancel out.
 *
 * <p>The joint effects of pairs of factors do not cancel out. If A and B have a joint effect, it causes an error in the estimated effects
 * of all factors except A and B. The size of the error is one third of the joint effect. Each block assigns the factors to random columns
 * of the design, so that this error differs from block to block.
 */
final class ScreenDesign {
    /** Number of trials in a block. */
    static final int TRIALS = 12;

    /** Highest number of factors (settings to vary) that one block of trials can test. */
    static final int COLUMNS = TRIALS - 1;

    private static final String GENERATOR = "++-+++---+-";

    private ScreenDesign() {}

    /** Returns whether a trial changes the factor that is assigned to the given column of the design. Both numbers are zero-based. */
    static boolean isChanged(final int trial, final int column) {
        return trial < COLUMNS && GENERATOR.charAt((column + trial) % COLUMNS) == '+';
    }

    /**
     * Creates a random block. If a factor has several values to try, consecutive blocks use them in turn.
     *
     * @param factors the factors, at most {@link #COLUMNS}
     * @param block zero-based number of the block
     * @return the trials, in the order in which to run them
     */
    static List<Candidate> block(final List<Factor> factors, final int block, final Random random) {
        if (factors.size() > COLUMNS) {
            throw new IllegalArgumentException(
                    "too many factors for the design: factors=" + factors.size() + ", most=" + COLUMNS);
        }
        final List<Integer> columns =
                new ArrayList<>(IntStream.range(0, COLUMNS).boxed().toList());
        Collections.shuffle(columns, random);
        final List<Candidate> trials = new ArrayList<>();
        for (int trial = 0; trial < TRIALS; trial++) {
            final Map<String, Level> changes = new LinkedHashMap<>();
            for (int i = 0; i < factors.size(); i++) {
                if (isChanged(trial, columns.get(i))) {
                    final List<Level> alternatives = factors.get(i).alternatives();
                    changes.put(factors.get(i).name(), alternatives.get(block % alternatives.size()));
                }
            }
            trials.add(new Candidate("S" + (block * TRIALS + trial + 1), changes));
        }
        Collections.shuffle(trials, random);
        return trials;
    }
}
