package io.balsa.node;

import io.balsa.codec.sbe.storage.StageSampleDecoder;

/**
 * The times at which a command reached each {@link CommandStage} on the leader, in nanoseconds of the leader's monotonic clock. On Linux,
 * all processes of a machine use the same clock.
 *
 * @param index log index of the command
 * @param sentNs time of {@link CommandStage#SENT}; {@link #NEVER} in a cluster with one node
 */
public record StageSample(
        long index,
        long receivedNs,
        long appendedNs,
        long sentNs,
        long durableNs,
        long committedNs,
        long appliedNs,
        long answeredNs) {
    /** Value for a stage that was not reached. */
    public static final long NEVER = StageSampleDecoder.sentNsNullValue();

    /** Returns the nanoseconds from the stage {@code RECEIVED} until the answer was written to the client's socket. */
    public long totalNs() {
        return answeredNs - receivedNs;
    }

    /** Returns whether the command has reached all stages in the right order. */
    boolean isWhole() {
        return index > 0
                && durableNs != NEVER
                && receivedNs <= appendedNs
                && appendedNs <= committedNs
                && committedNs <= appliedNs
                && appliedNs <= answeredNs;
    }
}
