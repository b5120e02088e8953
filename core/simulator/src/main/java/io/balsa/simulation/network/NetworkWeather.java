package io.balsa.simulation.network;

import io.balsa.simulation.SimRandom;

/**
 * The current state of the network: the delay of messages, and how many are lost, repeated or reordered. Faults change it.
 *
 * <p>Threading: one thread.
 */
public final class NetworkWeather {
    private static final long LEAST_LATENCY_NS = 100_000;
    private static final double AVERAGE_LATENCY_NS = 200_000;

    private final SimRandom random;
    private double dropProbability;
    private double repeatProbability;
    private double reorderProbability;
    private long delayNs;

    public NetworkWeather(final SimRandom random) {
        this.random = random;
    }

    boolean drops() {
        return random.happens(dropProbability);
    }

    boolean repeats() {
        return random.happens(repeatProbability);
    }

    boolean reorders() {
        return random.happens(reorderProbability);
    }

    long latencyNs() {
        final long extra = delayNs == 0 ? 0 : random.exponential((double) delayNs);
        return LEAST_LATENCY_NS + random.exponential(AVERAGE_LATENCY_NS) + extra;
    }

    /** Sets the fraction of messages that are lost, from 0 to 1. */
    public void drop(final double probability) {
        dropProbability = probability;
    }

    /** Sets the fraction of messages that arrive twice, from 0 to 1. */
    public void repeat(final double probability) {
        repeatProbability = probability;
    }

    /** Sets the fraction of messages that can overtake earlier ones, from 0 to 1. */
    public void reorder(final double probability) {
        reorderProbability = probability;
    }

    /** Sets the average additional delay of messages in nanoseconds. */
    public void delay(final long averageNs) {
        delayNs = averageNs;
    }
}
