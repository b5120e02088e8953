package io.balsa.bench.stages;

import io.balsa.node.StageSample;

/**
 * A stage of a command on the leader. The stages follow each other and add up to the total time. The exception is {@link #SYNC}, which runs
 * in parallel with the others.
 */
public enum StagePart {
    /**
     * The leader takes the command from the ingress ring, assigns an index, and copies the command into the log's append
     * buffer. The time of this stage includes the work for the other commands of the same batch.
     */
    APPEND("append"),
    /** The leader passes the entry to the transport. */
    SEND("send"),
    /**
     * All members write the entry. This stage ends when the entry is on the leader's own disk or on the disks of a quorum, whichever
     * happens first.
     */
    DISKS("disks"),
    /** The leader's own disk has the entry, and the leader waits for a follower. */
    FOLLOWERS("followers"),
    /**
     * The state machine applies the command and creates the answer. The time of this stage includes the work for the other
     * commands of the same batch.
     */
    APPLY("apply"),
    /** The answers are written to the sockets. */
    ANSWER("answer"),
    /** The leader's own sync. It runs in parallel with {@link #SEND} and the later stages. */
    SYNC("sync");

    private final String word;

    StagePart(final String word) {
        this.word = word;
    }

    /** Returns the name that files and reports use. */
    public String word() {
        return word;
    }

    /** Returns whether this stage runs in parallel with the others. */
    public boolean isParallel() {
        return this == SYNC;
    }

    /** Returns the time of a command in this stage, in nanoseconds. */
    public long ns(final StageSample sample) {
        return switch (this) {
            case APPEND -> sample.appendedNs() - sample.receivedNs();
            case SEND -> sentNs(sample) - sample.appendedNs();
            case DISKS -> ownNs(sample) - sentNs(sample);
            case FOLLOWERS -> sample.committedNs() - ownNs(sample);
            case APPLY -> sample.appliedNs() - sample.committedNs();
            case ANSWER -> sample.answeredNs() - sample.appliedNs();
            case SYNC -> sample.durableNs() - sample.appendedNs();
        };
    }

    /**
     * Returns the time that divides the wait for a quorum into the stages DISKS and FOLLOWERS. This time is the end of the leader's own
     * sync. If that sync ended before the wait began, the result is the start of the wait. If it ended after the wait, the result is the
     * end of the wait.
     */
    private static long ownNs(final StageSample sample) {
        return Math.min(Math.max(sample.durableNs(), sentNs(sample)), sample.committedNs());
    }

    /**
     * Returns the time at which the entry was sent. If the leader alone is a quorum, an entry may be sent after its commit, or never. If it
     * was sent after the commit, the result is the time of the commit. If it was never sent, the result is the time of the append.
     */
    private static long sentNs(final StageSample sample) {
        return sample.sentNs() == StageSample.NEVER
                ? sample.appendedNs()
                : Math.min(sample.sentNs(), sample.committedNs());
    }
}
