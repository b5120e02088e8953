package io.balsa.testkit;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out whether a run fails because of a {@link Misuse}: such a run passes as soon as that mistake is no longer provoked. */
final class MisuseSearch {
    /** A service that is not deterministic passes and fails by chance. It is blamed in at most one of 4 to the power of this many searches. */
    private static final int REPETITIONS = 6;

    private MisuseSearch() {}

    /**
     * Returns the problem to report.
     *
     * @param problem what the run has found while it provoked all mistakes
     * @param run repeats the run with some mistakes provoked, and returns its problem or null
     */
    static AssertionError explain(
            final AssertionError problem, final Function<Set<Misuse>, @Nullable AssertionError> run) {
        if (problem.getCause() instanceof Loan.LateUse) {
            return problem;
        }
        final AssertionError unprovoked = run.apply(Set.of());
        if (unprovoked != null) {
            return unprovoked;
        }
        AssertionError symptom = problem;
        final Set<Misuse> provoked = EnumSet.allOf(Misuse.class);
        for (final Misuse suspect : Misuse.values()) {
            final Set<Misuse> with = Set.copyOf(provoked);
            provoked.remove(suspect);
            final AssertionError without = run.apply(Set.copyOf(provoked));
            if (without == null) {
                final boolean isProven = IntStream.range(0, REPETITIONS).allMatch(i -> run.apply(with) != null)
                        && IntStream.range(0, REPETITIONS).allMatch(i -> run.apply(Set.copyOf(provoked)) == null);
                return isProven ? named(suspect, symptom) : problem;
            }
            symptom = without;
        }
        return problem;
    }

    private static AssertionError named(final Misuse misuse, final AssertionError symptom) {
        // The guesses at the end of the symptom would mislead.
        final String effect = String.valueOf(symptom.getMessage()).replaceAll("\n(?!  ).*", "");
        return new AssertionError(misuse + "\nfirst effect: " + effect, symptom);
    }
}
