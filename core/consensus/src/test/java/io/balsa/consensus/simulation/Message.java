package io.balsa.consensus.simulation;

import io.balsa.consensus.OriginReport;
import java.util.Arrays;

/** A message in flight from one core to another. */
public sealed interface Message {
    /** Returns the sender. */
    int from();

    /** Returns the receiver. */
    int to();

    /** Delivers the message to its receiver. */
    void deliver(Receiver receiver);

    /** A vote request of a candidate. */
    record VoteRequest(
            int from,
            int to,
            long term,
            boolean preVote,
            boolean transfer,
            int priority,
            long lastIndex,
            long lastTerm,
            long commitIndex,
            long commitTerm)
            implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onVoteRequest(from, term, preVote, transfer, priority, lastIndex, lastTerm);
            receiver.raft().onCommitTold(commitIndex, commitTerm);
        }
    }

    /** The answer of a voter. */
    record VoteReply(int from, int to, long term, boolean preVote, boolean granted, long commitIndex, long commitTerm)
            implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onVoteReply(from, term, preVote, granted);
            receiver.raft().onCommitTold(commitIndex, commitTerm);
        }
    }

    /**
     * An append of a leader.
     *
     * @param values the values of the entries, instead of payloads
     */
    record Append(
            int from,
            int to,
            long term,
            long prevIndex,
            long prevTerm,
            long entriesTerm,
            long[] values,
            long commitIndex,
            long readRound)
            implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            final int taken = receiver.room(prevIndex, entriesTerm, values.length);
            if (taken == 0 && values.length > 0) {
                receiver.raft().onAppendWithoutRoom(from, term, prevIndex, prevTerm, commitIndex, readRound);
                return;
            }
            final long firstToWrite = receiver.raft()
                    .onAppendRequest(from, term, prevIndex, prevTerm, entriesTerm, taken, commitIndex, readRound);
            if (firstToWrite != 0) {
                receiver.write(firstToWrite, prevIndex, entriesTerm, Arrays.copyOf(values, taken));
            }
        }

        @Override
        public String toString() {
            return "Append[from=" + from + ", to=" + to + ", term=" + term + ", prev=" + prevIndex + "/" + prevTerm
                    + ", entries=" + values.length + "@" + entriesTerm + ", commit=" + commitIndex + ", round="
                    + readRound + "]";
        }
    }

    /** The answer of a follower to an append. */
    record AppendReply(
            int from, int to, long term, boolean rejected, long index, long hintIndex, long hintTerm, long readRound)
            implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onAppendReply(from, term, rejected, index, hintIndex, hintTerm, readRound);
        }
    }

    /** A heartbeat of a leader. */
    record Heartbeat(int from, int to, long term, long commitIndex, long readRound) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onHeartbeat(from, term, commitIndex, readRound);
        }
    }

    /** The answer of a follower to a heartbeat. */
    record HeartbeatReply(int from, int to, long term, long readRound) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onHeartbeatReply(from, term, readRound);
        }
    }

    /** A request to campaign, for a leadership transfer. */
    record TimeoutNow(int from, int to, long term) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onTimeoutNow(from, term);
        }
    }

    /** A request of a follower to confirm its reads. */
    record ReadRequest(int from, int to, long term, long readId, boolean unanimous) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onReadRequest(from, term, readId, unanimous);
        }
    }

    /** The confirmation of the leader. */
    record ReadReply(int from, int to, long term, long readId, long index) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onReadReply(from, term, readId, index);
        }
    }

    /** An offer of a snapshot by the leader. In this simulation, it already contains the snapshot. */
    record SnapshotOffer(int from, int to, long term, Snapshot snapshot) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.onSnapshotOffer(
                    this, receiver.raft().onSnapshotOffer(from, term, snapshot.index(), snapshot.term()));
        }

        @Override
        public String toString() {
            return "SnapshotOffer[from=" + from + ", to=" + to + ", term=" + term + ", " + snapshot + "]";
        }
    }

    /** The result of an offer, reported to the leader by the transport. */
    record SnapshotReport(int from, int to, boolean succeeded) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onSnapshotReport(from, succeeded);
        }
    }

    /** A request of a follower for a snapshot. */
    record SnapshotRequest(int from, int to, long term, long minIndex) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().onSnapshotRequest(from, term, minIndex);
        }
    }

    /** A message that is preceded by the origin of its sender. */
    record WithOrigin(int from, int to, OriginReport origin, Message message) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            if (!origin.isKnown() || !origin.equals(receiver.raft().origins().of(from))) {
                receiver.raft().origins().onReport(from, origin);
            }
            message.deliver(receiver);
        }
    }

    /** An append that starts with the first entry of a term, and has the stamps of that entry. */
    record Stamped(int from, int to, int prevStamp, int stamp, Append append) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            final long fromIndex = receiver.raft()
                    .onTermStamps(
                            from,
                            append.term,
                            append.prevIndex,
                            append.prevTerm,
                            append.entriesTerm,
                            append.values.length,
                            prevStamp,
                            stamp,
                            receiver.log()::stampAt);
            if (fromIndex == 0) {
                append.deliver(receiver);
            } else {
                receiver.log().truncate(fromIndex);
            }
        }
    }

    /** A request of the leader to rest. */
    record Rest(int from, int to, long term, long index) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().rest().onRest(from, term, index);
        }
    }

    /** The end of a rest. */
    record Wake(int from, int to) implements Message {
        @Override
        public void deliver(final Receiver receiver) {
            receiver.raft().rest().onWake(from);
        }
    }
}
