package io.balsa.consensus.progress;

import org.jspecify.annotations.Nullable;

/**
 * What a leader knows about one member: the entries in its log, and the next entry to send.
 *
 * <p>Invariant: {@code 0 <= matchIndex < nextIndex}. Entries up to {@code matchIndex} are durable on the member and match the leader's log.
 * The only exception is a member that has lost entries after it acknowledged them. Such a member reports the loss, or rejects an append
 * that was sent after the acknowledgement. Entries from {@code nextIndex} on were not sent yet.
 *
 * <p>In {@link ProgressState#PROBE}, at most one append is unacknowledged. In {@link ProgressState#REPLICATE}, the configured limits apply.
 * In {@link ProgressState#SNAPSHOT}, the leader sends no appends.
 *
 * <p>There is no queue of messages. Each call of {@code Raft.drain} computes the next message from {@code nextIndex}. There are two
 * exceptions: a heartbeat, and an append without new entries. For each of them, a flag records that it must be sent.
 *
 * <p>Threading: the owner of the core. Source: paper, section 5.3. The three states implement the pipelining of section 10.2 in the
 * dissertation.
 */
public final class Progress {
    private static final long NO_REQUEST = -1;

    /** Values that most members never need. They are created at their first use, because a process can have many groups. */
    private static final class Extras {
        private long commitIndex;
        private long doubtRound;
    }

    private final Inflights inflights;
    private ProgressState state = ProgressState.PROBE;
    private long matchIndex;
    private long acknowledgedIndex;
    private long nextIndex;
    private long pendingSnapshotIndex;
    private long requestedSnapshotIndex = NO_REQUEST;
    private long sentCommitIndex;
    private long sentReadRound;
    private long ackedReadRound;
    private @Nullable Extras extras;
    /** Whether the member rejected the last offered snapshot, for example because its disk is full. */
    private boolean snapshotRefused;

    private boolean paused;
    private boolean active;
    private boolean receiving;
    private boolean appendOwed;
    private boolean heartbeatOwed;

    /**
     * Creates the progress of a member about which nothing is known.
     *
     * @param nextIndex first index to send, at least 1
     * @param maxInflightAppends maximum number of unacknowledged messages, at least 1
     * @param maxInflightBytes maximum number of unacknowledged bytes, at least 1
     */
    public Progress(final long nextIndex, final int maxInflightAppends, final long maxInflightBytes) {
        this.inflights = new Inflights(maxInflightAppends, maxInflightBytes);
        reset(nextIndex);
    }

    /** Resets everything, because a new leader knows nothing about the member. */
    public void reset(final long newNextIndex) {
        inflights.clear();
        state = ProgressState.PROBE;
        matchIndex = 0;
        acknowledgedIndex = 0;
        nextIndex = newNextIndex;
        pendingSnapshotIndex = 0;
        requestedSnapshotIndex = NO_REQUEST;
        snapshotRefused = false;
        sentCommitIndex = 0;
        sentReadRound = 0;
        ackedReadRound = 0;
        extras = null;
        paused = false;
        active = false;
        receiving = false;
        appendOwed = true;
        heartbeatOwed = false;
    }

    /** Returns how the leader sends entries to the member. */
    public ProgressState state() {
        return state;
    }

    /** Returns the highest index up to which the member's log is known to be durable and to match the leader's log; 0 for none. */
    public long matchIndex() {
        return matchIndex;
    }

    /**
     * Returns the highest index that the member has ever acknowledged to this leader. It is above {@link #matchIndex} if the member has
     * lost entries and does not have them again yet. Heartbeats contain this index or the commit index, whichever is lower. If the member's
     * log ends before the index in a heartbeat, the member knows that it has lost entries.
     */
    public long acknowledgedIndex() {
        return acknowledgedIndex;
    }

    /** Returns whether the member has lost entries that it had acknowledged, and does not have them again yet. */
    public boolean hasLostEntries() {
        return matchIndex < acknowledgedIndex;
    }

    /** Returns the highest commit index that the member has reported, 0 for none; see {@code Raft.onFollowerCommit}. */
    public long commitIndex() {
        return extras == null ? 0 : extras.commitIndex;
    }

    /** Records the commit index of the member. */
    public void onCommitReported(final long index) {
        if (index > commitIndex()) {
            extras().commitIndex = index;
        }
    }

    private Extras extras() {
        if (extras == null) {
            extras = new Extras();
        }
        return extras;
    }

    /** Returns whether the member has acknowledged the whole log on its current connection, and wants no snapshot. */
    public boolean hasAll(final long lastIndex) {
        return state == ProgressState.REPLICATE && matchIndex == lastIndex && requestedSnapshotIndex == NO_REQUEST;
    }

    /** Returns the next index to send. */
    public long nextIndex() {
        return nextIndex;
    }

    /** Returns the index of the snapshot that the member is receiving, 0 for none. */
    public long pendingSnapshotIndex() {
        return pendingSnapshotIndex;
    }

    /** Changes the limits for unacknowledged appends. */
    public void configure(final int maxInflightAppends, final long maxInflightBytes) {
        inflights.configure(maxInflightAppends, maxInflightBytes);
        if (state == ProgressState.REPLICATE) {
            paused = inflights.isFull();
        }
    }

    /** Returns whether the leader must wait for an answer from the member before it sends the next append. */
    public boolean isPaused() {
        return state == ProgressState.SNAPSHOT || paused || inflights.isClosed();
    }

    /** Returns the number of unacknowledged appends. */
    public int inflightCount() {
        return inflights.count();
    }

    /** Returns the number of unacknowledged bytes. */
    public long inflightBytes() {
        return inflights.bytes();
    }

    /** Returns whether a limit for unacknowledged appends is reached. */
    public boolean isInflightFull() {
        return inflights.isFull();
    }

    /** Returns whether the member has sent a message since {@link #beginActivityCheck}. */
    public boolean isActive() {
        return active;
    }

    /** Starts a new check period. The member counts as active only if it sends a message in this period. */
    public void beginActivityCheck() {
        active = false;
    }

    /** Records a message from the member. */
    public void onHeard() {
        active = true;
        receiving = false;
    }

    /** Records that the member is still receiving a long message. The member's next answer clears this flag. */
    public void onReceiving() {
        receiving = true;
    }

    /** Returns whether the member is still receiving a long message with entries. This happens on a slow network. */
    public boolean isReceiving() {
        return receiving && state != ProgressState.SNAPSHOT;
    }

    /**
     * Returns whether an append must be sent now.
     *
     * @param lastIndex last index of the leader's log
     * @param commitIndex commit index to send, or 0 if it can wait for the next append or heartbeat
     */
    public boolean needsAppend(final long lastIndex, final long commitIndex) {
        if (state == ProgressState.SNAPSHOT) {
            return false;
        }
        if (appendOwed) {
            return true;
        }
        return !paused && (nextIndex <= lastIndex || canBumpCommit(commitIndex)) && !inflights.isClosed();
    }

    /** Returns whether the next append may contain entries. If not, the append is sent without entries. */
    public boolean mayCarryEntries() {
        return !inflights.isFull();
    }

    /**
     * Returns whether an append is needed only to send the new commit index. Such an append may be lost without harm, because every later
     * append also contains the commit index. Returns false outside {@link ProgressState#REPLICATE}: in the other states, the leader will
     * send an append anyway.
     */
    private boolean canBumpCommit(final long commitIndex) {
        return state == ProgressState.REPLICATE && commitIndex > sentCommitIndex && sentCommitIndex < nextIndex - 1;
    }

    /**
     * Records that an append was passed to the network.
     *
     * @param entryCount number of entries in it, from {@code nextIndex} on
     * @param bytes length of those entries
     */
    public void onAppendSent(final int entryCount, final long bytes, final long commitIndex, final long readRound) {
        appendOwed = false;
        sentCommitIndex = Math.max(sentCommitIndex, commitIndex);
        sentReadRound = Math.max(sentReadRound, readRound);
        if (entryCount == 0) {
            return;
        }
        if (state == ProgressState.REPLICATE) {
            nextIndex += entryCount;
            inflights.add(nextIndex - 1, bytes);
            paused = inflights.isFull();
        } else {
            paused = true;
        }
    }

    /**
     * Handles the acknowledgement of entries.
     *
     * @return true if the member has more entries than the leader knew before
     */
    public boolean onAppendAccepted(final long index, final long firstIndexInLog) {
        final boolean advanced = index > matchIndex;
        if (advanced) {
            matchIndex = index;
            acknowledgedIndex = Math.max(acknowledgedIndex, index);
            nextIndex = Math.max(nextIndex, index + 1);
            snapshotRefused = false;
            paused = false;
        }
        switch (state) {
            case PROBE -> {
                // A member that has ignored a snapshot repeats its old index. That must not end the pause.
                if (index == matchIndex && matchIndex + 1 >= firstIndexInLog) {
                    becomeReplicate();
                }
            }
            case SNAPSHOT -> {
                // The member may have received a different snapshot than the one offered. Any snapshot is sufficient if
                // the leader's log contains all entries after it.
                if ((advanced || index >= pendingSnapshotIndex) && matchIndex + 1 >= firstIndexInLog) {
                    becomeReplicate();
                }
            }
            case REPLICATE -> {
                inflights.freeUpTo(index);
                paused = inflights.isFull();
            }
        }
        return advanced;
    }

    /** Returns whether a rejection concerns the current probe, although the member has acknowledged the rejected entry. */
    public boolean contradictsMatch(final long rejectedPrevIndex) {
        return state == ProgressState.PROBE
                && matchIndex > 0
                && rejectedPrevIndex == matchIndex
                && nextIndex - 1 == matchIndex;
    }

    /**
     * Repeats the probe after a rejection that {@link #contradictsMatch}. The rejection may be older than the acknowledgement, so only an
     * answer to a new round proves a loss.
     *
     * @param readRound a round that no sent message contains
     */
    public void doubt(final long readRound) {
        extras().doubtRound = readRound;
        paused = false;
        appendOwed = true;
    }

    /** Returns the argument of {@link #doubt}, or 0 if the member has accepted an append since then. */
    public long doubtRound() {
        return extras == null ? 0 : extras.doubtRound;
    }

    /**
     * Handles a rejected append: the member does not have the entry that precedes the append's entries. If the rejection
     * {@link #contradictsMatch}, the caller must know that it is newer than the acknowledgement.
     *
     * @param rejectedPrevIndex index of that entry. A rejection with the value 0 is ignored, because all logs match at index 0
     * @param highestMatchIndex highest index at which the logs might match
     * @return false if the answer is outdated and has no effect
     */
    public boolean onAppendRejected(final long rejectedPrevIndex, final long highestMatchIndex) {
        if (state == ProgressState.REPLICATE) {
            if (rejectedPrevIndex <= matchIndex) {
                return false;
            }
            becomeProbe();
            return true;
        }
        if (state == ProgressState.SNAPSHOT || rejectedPrevIndex == 0 || nextIndex - 1 != rejectedPrevIndex) {
            return false;
        }
        if (rejectedPrevIndex == matchIndex && matchIndex > 0) {
            // The member has acknowledged this entry earlier but no longer has it, so a part of its disk was lost.
            // Committed entries stay committed. The member may not know about the loss, and must not vote until it has
            // the entries again. A heartbeat reports the loss to the member.
            matchIndex = Math.min(rejectedPrevIndex - 1, highestMatchIndex);
            heartbeatOwed = true;
        }
        nextIndex = Math.max(Math.min(rejectedPrevIndex, highestMatchIndex + 1), matchIndex + 1);
        paused = false;
        appendOwed = true;
        return true;
    }

    /**
     * Handles a member that has lost an unknown number of entries. Its earlier acknowledgements no longer count. The leader does not send
     * the whole log again, because the member may have lost only a few entries.
     */
    public void onForgotten() {
        matchIndex = 0;
        if (state == ProgressState.REPLICATE) {
            state = ProgressState.PROBE;
            inflights.clear();
            paused = false;
            appendOwed = true;
        }
    }

    /**
     * Handles the answer to a heartbeat. The leader may then send one more append. The answer to that append shows whether earlier appends
     * were lost.
     */
    public void onHeartbeatAnswered(final long lastIndex) {
        if (state == ProgressState.PROBE || matchIndex < lastIndex) {
            appendOwed = true;
        }
        paused = state == ProgressState.REPLICATE && inflights.isFull();
    }

    /** Handles the request for a snapshot that includes at least {@code minIndex}. */
    public void onSnapshotRequested(final long minIndex) {
        requestedSnapshotIndex = minIndex;
    }

    /**
     * Returns whether a snapshot should be offered now. The member must be active. After a failed snapshot, the leader first waits for the
     * answer to the next heartbeat. Without this wait, a member that cannot store the snapshot would get one offer after another.
     *
     * @param baseIndex index just before the first entry of the leader's log
     */
    public boolean needsSnapshot(final long baseIndex) {
        return state != ProgressState.SNAPSHOT
                && active
                && !inflights.isClosed()
                && !(state == ProgressState.PROBE && paused)
                && (nextIndex <= baseIndex || requestedSnapshotIndex != NO_REQUEST);
    }

    /**
     * Returns whether the member is receiving a snapshot, which may take long. The result is false if the member rejected the previous
     * snapshot, because it will probably reject the current one, too.
     */
    public boolean isLoading() {
        return state == ProgressState.SNAPSHOT && !snapshotRefused;
    }

    /** Returns the index that a snapshot for this member must include, or 0 if any snapshot is enough. */
    public long minSnapshotIndex() {
        return Math.max(requestedSnapshotIndex, 0);
    }

    /**
     * Records that a snapshot up to {@code index} was offered. The leader sends no appends until the snapshot has arrived or failed. The
     * next append then starts after the snapshot, so late answers to earlier appends are ignored.
     */
    public void onSnapshotOffered(final long index) {
        state = ProgressState.SNAPSHOT;
        inflights.clear();
        pendingSnapshotIndex = index;
        nextIndex = Math.max(index, matchIndex) + 1;
        sentCommitIndex = Math.max(sentCommitIndex, index);
        requestedSnapshotIndex = NO_REQUEST;
        paused = false;
        appendOwed = false;
    }

    /**
     * Handles the report that a snapshot transfer has ended. The answer to the next append shows whether the member really has the
     * snapshot.
     */
    public void onSnapshotReport(final boolean succeeded) {
        if (state == ProgressState.SNAPSHOT) {
            snapshotRefused = !succeeded;
            endSnapshot(succeeded);
        }
    }

    /** Handles a connection that broke during a snapshot transfer. The member may have stopped receiving the snapshot. */
    public void onSnapshotLost() {
        if (state == ProgressState.SNAPSHOT) {
            endSnapshot(false);
        }
    }

    /** Ends the snapshot transfer. The next append is sent after the answer to the next heartbeat. */
    private void endSnapshot(final boolean succeeded) {
        final long heldIndex = succeeded ? Math.max(matchIndex, pendingSnapshotIndex) : matchIndex;
        becomeProbe();
        nextIndex = heldIndex + 1;
        paused = true;
        appendOwed = false;
    }

    /** Handles a broken connection. Sent appends may be lost. */
    public void onUnreachable() {
        if (state == ProgressState.REPLICATE) {
            becomeProbe();
        }
    }

    /** Returns the newest read round that the member has confirmed. */
    public long ackedReadRound() {
        return ackedReadRound;
    }

    /** Records that the member has answered a read round. The answer shows that the member still follows this leader. */
    public void onReadRoundAcked(final long readRound) {
        ackedReadRound = Math.max(ackedReadRound, readRound);
    }

    /** Requests a heartbeat. */
    public void oweHeartbeat() {
        heartbeatOwed = true;
    }

    /** Returns whether a heartbeat must be sent, because it is due or because the given read round was not sent to the member yet. */
    public boolean needsHeartbeat(final long readRound) {
        return heartbeatOwed || sentReadRound < readRound;
    }

    /** Records that a heartbeat was passed to the network. */
    public void onHeartbeatSent(final long commitIndex, final long readRound) {
        heartbeatOwed = false;
        sentCommitIndex = Math.max(sentCommitIndex, commitIndex);
        sentReadRound = Math.max(sentReadRound, readRound);
    }

    /** Sets the progress of this node itself. Its log is durable up to {@code persistedIndex}, and there is nothing to send. */
    public void onOwnLogPersisted(final long persistedIndex) {
        state = ProgressState.REPLICATE;
        matchIndex = persistedIndex;
        nextIndex = persistedIndex + 1;
        active = true;
        appendOwed = false;
    }

    @Override
    public String toString() {
        return state + " matchIndex=" + matchIndex + " nextIndex=" + nextIndex + " commitIndex=" + commitIndex();
    }

    private void becomeProbe() {
        state = ProgressState.PROBE;
        inflights.clear();
        nextIndex = matchIndex + 1;
        pendingSnapshotIndex = 0;
        paused = false;
        appendOwed = true;
    }

    private void becomeReplicate() {
        state = ProgressState.REPLICATE;
        if (extras != null) {
            extras.doubtRound = 0;
        }
        inflights.clear();
        nextIndex = matchIndex + 1;
        pendingSnapshotIndex = 0;
        paused = false;
        appendOwed = false;
    }
}
