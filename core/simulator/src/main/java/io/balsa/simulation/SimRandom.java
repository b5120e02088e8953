package io.balsa.simulation;

import java.util.SplittableRandom;

/**
 * The random generator for one purpose within a run. Each purpose has its own generator. So if a fault or a client is removed, the other
 * random choices stay the same.
 *
 * <p>Threading: one thread.
 */
public final class SimRandom {
    /** Much larger than the effect of an error in the last bits, for times below {@link #EXACT_NS}. */
    private static final double MARGIN = 0.01;

    private static final double EXACT_NS = 1e12;
    /**
     * An odd number, different from the increment of {@link SplittableRandom}. Otherwise, a seed would draw the numbers of the previous
     * one, shifted by one.
     */
    private static final long SEED_MULTIPLIER = 0xD134_2543_DE82_EF95L;

    private final SplittableRandom random;

    private SimRandom(final SplittableRandom random) {
        this.random = random;
    }

    /** Returns the generator for a purpose, which {@code concern} and {@code number} identify. */
    public static SimRandom of(final long seed, final String concern, final int number) {
        return new SimRandom(
                new SplittableRandom((seed * SEED_MULTIPLIER) ^ ((31L * concern.hashCode() + number) << 20)));
    }

    public long nextLong() {
        return random.nextLong();
    }

    /** Returns a number from 0 up to {@code bound}, exclusive. */
    public int below(final int bound) {
        return random.nextInt(bound);
    }

    /** Returns a number from {@code least} to {@code most}, both inclusive. */
    public long between(final long least, final long most) {
        return least >= most ? least : random.nextLong(least, most + 1);
    }

    /** Returns true with the given probability. */
    public boolean happens(final double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** Returns a random waiting time with the given average, at most ten times as long. */
    public long exponential(final double average) {
        return exponential(1 - random.nextDouble(), average);
    }

    /**
     * Converts a number above 0 and up to 1 to a waiting time. A seed must give the same run on every machine. The exact logarithm
     * guarantees this, but is slow. The fast one may differ in the last bits, so it is only used if they do not affect the whole
     * nanoseconds.
     */
    static long exponential(final double uniform, final double average) {
        final double mostNs = 10 * average;
        final double aboutNs = Math.min(mostNs, -Math.log(uniform) * average);
        final double fraction = aboutNs - (long) aboutNs;
        return fraction > MARGIN && fraction < 1 - MARGIN && mostNs < EXACT_NS
                ? (long) aboutNs
                : (long) Math.min(mostNs, -StrictMath.log(uniform) * average);
    }
}
