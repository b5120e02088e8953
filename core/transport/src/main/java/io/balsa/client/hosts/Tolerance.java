package io.balsa.client.hosts;

/** By how much two hosts may differ before a plan moves anything between them. */
public enum Tolerance {
    /** The aim of a plan. It absorbs the noise of the measurements, and does not apply to a move that evens the numbers of groups. */
    NARROW(0.04),
    /** The reason for placement to begin. It is far from the aim, so that a steady cluster stays as it is. */
    WIDE(0.15);

    final double ofMean;

    Tolerance(final double ofMean) {
        this.ofMean = ofMean;
    }
}
