package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.VersionEntryEncoder;
import io.balsa.consensus.Raft;
import io.balsa.log.LogStore;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.Features;
import io.balsa.statemachine.StateMachine;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Activates a new command version when all members can apply it; see {@link StateMachine#commandVersion}.
 *
 * <p>The leader activates the version with a log entry. If a membership change is in progress, the leader waits for its end, because a new
 * member may run an older build.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class CommandVersions {
    private static final int PAYLOAD_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + VersionEntryEncoder.BLOCK_LENGTH;

    private final int nodeId;
    private final int ownVersion;
    private final Raft raft;
    private final LogStore log;
    private final Features features;
    private final ApplyAgent apply;
    /** Index of the last entry that this node has appended to activate a command version. Another leader may have replaced that entry. */
    private long raisedIndex;

    private long raisedTerm;

    /** @param ownVersion newest version that this node can apply */
    public CommandVersions(
            final int nodeId,
            final int ownVersion,
            final Raft raft,
            final LogStore log,
            final Features features,
            final ApplyAgent apply) {
        this.nodeId = nodeId;
        this.ownVersion = ownVersion;
        this.raft = raft;
        this.log = log;
        this.features = features;
        this.apply = apply;
    }

    /** Activates a newer version if that is possible now. Called once per tick. */
    public void tick() {
        if (raft.isLeader() && isInForceKnown() && raft.status().unappliedMembershipIndex() == 0) {
            final int version = features.commonCommandVersion(ownVersion);
            if (version > apply.commandVersion()) {
                raise(version);
            }
        }
    }

    /**
     * Returns whether the active command version is known: no entry in the log can still activate another version. This leader must have
     * applied all entries of earlier leaders. If it has appended an entry that activates a version, it must have applied that entry, too.
     */
    boolean isInForceKnown() {
        return !apply.isAwaitingRestore()
                && apply.appliedTerm() == raft.term()
                && (raisedTerm != raft.term() || apply.appliedIndex() >= raisedIndex);
    }

    /**
     * Returns whether the active command version is known, and no newer one can be activated now. The result can change when a member
     * connects or is upgraded, or when a full disk has space again.
     */
    boolean isSettled() {
        return isInForceKnown() && (features.commonCommandVersion(ownVersion) <= apply.commandVersion() || !hasRoom());
    }

    private boolean hasRoom() {
        return log.canTake(EntryFrame.alignedLength(PAYLOAD_LENGTH));
    }

    private void raise(final int version) {
        final long index = hasRoom() ? raft.propose(1) : 0;
        if (index > 0) {
            final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_LENGTH]);
            new VersionEntryEncoder()
                    .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                    .commandVersion(version);
            log.append(index, raft.term(), EntryType.VERSION, payload, 0, PAYLOAD_LENGTH);
            raisedIndex = index;
            raisedTerm = raft.term();
            NodeEvents.versionRaised(nodeId, version, index);
        }
    }
}
