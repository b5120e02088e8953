package io.balsa.bench.tune;

/**
 * Divides the available time between the phases of a search.
 *
 * @param trialSeconds duration of one trial
 * @param screenBlocks number of blocks in the screening phase, each with {@link ScreenDesign#TRIALS} trials; a failed trial is repeated
 *     once, and the plan does not count repetitions
 * @param raceTrials number of trials in the race phase, including the trials with the unchanged settings
 * @param challengers number of candidates (combinations of changes) at the start of the race
 * @param confirmBlocks lowest number of blocks in the confirmation, each with three trials; the confirmation also gets the trials that the
 *     race does not need
 */
public record TunePlan(double trialSeconds, int screenBlocks, int raceTrials, int challengers, int confirmBlocks) {
    /** Maximum number of blocks in the screening phase. A pair of blocks tries both alternative values of each factor. */
    private static final int MOST_SCREEN_BLOCKS = 4;

    private static final int TRIALS_PER_PAIR = 55;
    private static final int MOST_CHALLENGERS = 5;
    private static final int FEWEST_CHALLENGERS = 2;
    private static final double CONFIRM_SHARE = 0.3;

    /** Number of trials in each block of the {@code Confirmation} phase. */
    static final int CONFIRM_TRIALS = 3;

    /**
     * Creates the plan.
     *
     * @param seconds available time; if it is too short for a decision, the plan exceeds this time
     */
    public static TunePlan of(final double seconds, final double trialSeconds) {
        final int trials = (int) (seconds / trialSeconds);
        final int screenBlocks = Math.max(1, Math.min(MOST_SCREEN_BLOCKS, trials / TRIALS_PER_PAIR * 2));
        final int confirmBlocks =
                Math.max(Confirmation.fewestBlocks(), (int) (CONFIRM_SHARE * trials / CONFIRM_TRIALS));
        final int left = trials - screenBlocks * ScreenDesign.TRIALS - confirmBlocks * CONFIRM_TRIALS;
        if (left < Race.fewestRounds() * (FEWEST_CHALLENGERS + 1)) {
            // Without time for a race, the screen alone chooses the candidate to confirm.
            return new TunePlan(trialSeconds, screenBlocks, 0, 1, confirmBlocks + Math.max(0, left) / CONFIRM_TRIALS);
        }
        final int runners = left / Race.fewestRounds();
        final int challengers = Math.min(MOST_CHALLENGERS, runners - 1);
        return new TunePlan(trialSeconds, screenBlocks, left, challengers, confirmBlocks);
    }

    /** Returns the total number of trials. */
    public int trials() {
        return screenBlocks * ScreenDesign.TRIALS + raceTrials + confirmBlocks * CONFIRM_TRIALS;
    }

    /** Returns the approximate duration of the search. */
    public double seconds() {
        return trials() * trialSeconds;
    }
}
