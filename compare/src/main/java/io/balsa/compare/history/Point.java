package io.balsa.compare.history;

/**
 * A figure, with the measurement that it belongs to.
 *
 * @param isJoined whether this point is comparable with the previous point. It is false if that commit is no known ancestor, or if no
 *     chain of comparisons connects the two. The speed of the machine may then have changed between the measurements
 */
public record Point(HistoryRecord record, Figure figure, boolean isJoined) {}
