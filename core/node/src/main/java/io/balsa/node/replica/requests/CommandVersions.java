package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.VersionEntryEncoder;
import io.balsa.consensus.Raft;
import io.balsa.log.LogStore;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.status.PublishedStatus;
import io.balsa.statemachine.StateMachine;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Activates a new command version when all members can apply it; see {@link StateMachine#commandVersion}.
 *
 * <p>The leader activates the version with a log entry. If a membership change is in progress, the leader waits for its end, because a new
 * member may run an older build.
 *
 * <p>A <em>new</em> group has applied no command and has no snapshot, or was just restored. It must work as soon as a majority runs. So it waits for the other
 * members only during the first election timeout of this replica. If such a member later starts with an older build, it stops at the entry.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class CommandVersions implements Part {
    private static final int PAYLOAD_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + VersionEntryEncoder.BLOCK_LENGTH;

    private final int ownVersion;
    /** Newest version of the state machine. It may be active although a setting keeps {@code ownVersion} lower. */
    private final int knownVersion;

    private final Raft raft;
    private final LogStore log;
    private final Features features;
    private final ApplyAgent apply;
    private final PublishedStatus status;
    private final NanoClock clock;
    private final long awaitsAllUntilNs;
    /** Index of the last entry that this node has appended to activate a command version. Another leader may have replaced that entry. */
    private long raisedIndex;

    private long raisedTerm;
    private boolean hasWarned;

    public CommandVersions(
            final ReplicaConfig config,
            final StateMachine stateMachine,
            final NanoClock clock,
            final Raft raft,
            final LogStore log,
            final Features features,
            final ApplyAgent apply,
            final PublishedStatus status) {
        ownVersion = config.newestCommandVersion(stateMachine);
        knownVersion = stateMachine.commandVersion();
        awaitsAllUntilNs = clock.nanoTime() + config.timing().electionTimeoutNs();
        this.clock = clock;
        this.status = status;
        this.raft = raft;
        this.log = log;
        this.features = features;
        this.apply = apply;
    }

    @Override
    public int beforeDrain(final long nowNs) {
        final OwnedState state = apply.tryState();
        return state != null && tryRaise(state) ? 1 : 0;
    }

    @Override
    public int afterApply() {
        if (!hasWarned && apply.commandVersion() > ownVersion) {
            hasWarned = true;
            NodeEvents.limitedTooLate(raft.status().config().nodeId(), ownVersion, apply.commandVersion());
        }
        return 0;
    }

    /** Activates a newer version if that is possible now. */
    private boolean tryRaise(final OwnedState state) {
        if (!raft.isLeader() || !isInForceKnown(state)) {
            return false;
        }
        final int version = possibleVersion(!isNew() || clock.nanoTime() - awaitsAllUntilNs < 0);
        return version > apply.commandVersion() && raise(version);
    }

    /**
     * Returns whether the next entry will be applied with the version that is active now, and no newer version is due. Otherwise the caller
     * must try again later: a command would be rejected only because it came too early.
     */
    boolean trySettle(final OwnedState state) {
        if (isSettled(state)) {
            return true;
        }
        tryRaise(state);
        return false;
    }

    private boolean isNew() {
        return apply.awaitsRenumbering()
                || (apply.commandVersion() == 0
                        && apply.commandCount() == 0
                        && raft.status().baseIndex() == 0
                        && status.get(PublishedStatus.Figure.SNAPSHOT_INDEX) == 0);
    }

    private int possibleVersion(final boolean awaitsAll) {
        return raft.status().unappliedMembershipIndex() == 0 ? features.commonCommandVersion(ownVersion, awaitsAll) : 0;
    }

    /**
     * Returns whether the active command version is known: no entry in the log can still activate another version. This leader must have
     * applied all entries of earlier leaders. If it has appended an entry that activates a version, it must have applied that entry, too.
     */
    private boolean isInForceKnown(final OwnedState state) {
        return state.isCurrent(raft.term()) && (raisedTerm != raft.term() || apply.appliedIndex() >= raisedIndex);
    }

    private boolean isSettled(final OwnedState state) {
        return apply.commandVersion() >= knownVersion
                || (isInForceKnown(state) && (possibleVersion(!isNew()) <= apply.commandVersion() || !hasRoom()));
    }

    private boolean hasRoom() {
        return log.canTake(EntryFrame.alignedLength(PAYLOAD_LENGTH));
    }

    private boolean raise(final int version) {
        final long index = hasRoom() ? raft.propose(1) : 0;
        if (index > 0) {
            final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_LENGTH]);
            new VersionEntryEncoder()
                    .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                    .commandVersion(version);
            log.append(index, raft.term(), EntryType.VERSION, payload, 0, PAYLOAD_LENGTH);
            raisedIndex = index;
            raisedTerm = raft.term();
            NodeEvents.versionRaised(raft.status().config().nodeId(), version, index);
        }
        return index > 0;
    }
}
