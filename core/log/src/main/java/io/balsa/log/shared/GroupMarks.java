package io.balsa.log.shared;

import io.balsa.log.state.CommitMark;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.ReplicaState;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** The term, vote and marks of one group in a shared log. */
final class GroupMarks implements ReplicaState {
    private final StoredGroup group;
    private final LogParts parts;
    private volatile long originTicket;

    GroupMarks(final StoredGroup group, final LogParts parts) {
        this.group = group;
        this.parts = parts;
    }

    @Override
    public long term() {
        return group.term;
    }

    @Override
    public int votedFor() {
        return group.votedFor;
    }

    @Override
    public void store(final long term, final int votedFor) {
        requireLater(term, votedFor);
        group.term = term;
        group.votedFor = votedFor;
        parts.writer().onChanged(group);
    }

    @Override
    public long mustCatchUpTo() {
        return group.lostIndex;
    }

    @Override
    public void writeLoss(final long index) {
        group.lostIndex = index;
        parts.writer().onChanged(group);
    }

    @Override
    public long membershipIndex() {
        return group.membershipIndex;
    }

    @Override
    public long membershipTerm() {
        return group.membershipTerm;
    }

    @Override
    public void writeMembership(final long index, final long term) {
        group.membershipIndex = index;
        group.membershipTerm = term;
        parts.writer().onChanged(group);
    }

    @Override
    public CommitMark readCommit() {
        return new CommitMark(group.commitIndex, group.commitTerm, group.termStarts);
    }

    @Override
    public void storeCommit(final long index, final long term, final byte[] termStarts) {
        if (index != group.commitIndex) {
            group.commitIndex = index;
            group.commitTerm = term;
            group.termStarts = termStarts;
            parts.writer().onPeerIndex(group);
        }
    }

    @Override
    public OriginMark readOrigin() {
        return group.origin;
    }

    @Override
    public void writeOrigin(final OriginMark mark) {
        group.origin = mark;
        parts.writer().onChanged(group);
        originTicket = group.changeTicket;
    }

    @Override
    public boolean isOriginPending() {
        return !parts.syncs().isDone(originTicket);
    }

    @Override
    public Map<Integer, Long> readPeers(final Consumer<Path> onDamage) {
        return group.peerIndexes();
    }

    @Override
    public void writePeer(final int peerId, final long index, final boolean isSynced) {
        group.setPeer(peerId, index);
        if (isSynced && parts.writer().canTake(Records.STATE_BYTES)) {
            parts.writer().onChanged(group);
        } else {
            parts.writer().onPeerIndex(group);
        }
    }
}
