package io.balsa.node.replica.requests;

import io.balsa.access.Administrators;
import io.balsa.access.Administrators.Scope;
import io.balsa.access.Caller;
import io.balsa.access.Login;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.ReplyRoom;
import io.balsa.apply.share.CommandShares;
import io.balsa.apply.share.Decision;
import io.balsa.client.ConnectedSessions;
import io.balsa.client.Deadlines;
import io.balsa.client.ResponseStatus;
import io.balsa.client.request.WaitReason;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.SplitVerdict;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.consensus.Raft;
import io.balsa.gateway.CommandOrder;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.log.LogStore;
import io.balsa.node.replica.members.ChangeRequests;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Topic;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.statemachine.StateGuard.Denial;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Admits writes to the log, at the index that {@link Raft#propose} gives them. Passes the other requests of clients to
 * {@link ReadRequests} and {@link ChangeRequests}.
 *
 * <p>A request that must wait stays in the ingress ring, together with all later requests, until the {@link CommandGate} defers or
 * refuses it. A request that this node cannot handle is rejected, and removed from the ring.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ClientRequests implements IngressHandler {
    /** Leaves a request in the ring. */
    private static final boolean WAIT = false;

    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);

    private static final int ACKED_SEQUENCE_OFFSET =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandEntryDecoder.ackedSequenceEncodingOffset();

    private final Raft raft;
    private final LogStore log;
    private final ReadRequests reads;
    private final WriteRoom room;
    private final Agenda agenda;
    private final ChangeRequests changes;
    private final EgressRing egress;
    private final ApplyAgent apply;
    private final LeaderClock clock;
    private final CommandGate gate;
    private final SessionKeeper keeper;
    private final CommandOrder order;

    private boolean closing;

    private boolean othersFull;

    /** Whether commands get the mark of a {@link SplitVerdict}. */
    private boolean marksCommands;

    /** The deadline of the current command or query. */
    private long deadlineNs = Deadlines.NONE;

    public ClientRequests(
            final ReplicaConfig config,
            final Raft raft,
            final LogStore log,
            final WaitingReads reads,
            final ChangeRequests changes,
            final EgressRing egress,
            final ApplyAgent apply,
            final LeaderClock clock,
            final CommandGate gate,
            final SessionKeeper keeper) {
        this.raft = raft;
        this.log = log;
        this.reads = new ReadRequests(config.isWitness(), raft, reads, egress, apply, gate);
        agenda = reads.agenda();
        room = new WriteRoom(config.nodeId(), raft, log, apply, agenda);
        this.changes = changes;
        this.egress = egress;
        this.apply = apply;
        this.clock = clock;
        this.gate = gate;
        this.keeper = keeper;
        order = new CommandOrder(apply.memory()::isOpen);
    }

    /** Called at the start of a duty cycle. Returns the number of entries that were appended because timers have expired. */
    public int startCycle(final long nowNs) {
        gate.beginTurn(nowNs);
        room.beginTurn();
        final int count = clock.startCycle(gate.holdsTimers());
        if (clock.isBlocked()) {
            // A timer is due, but the log has no room for its time entry. Mark the disk as full, as for a rejected
            // write. This makes the leader hand over its leadership, even if no client writes.
            room.tryFitLog(clock.entryBytes());
        }
        return count;
    }

    public WriteRoom room() {
        return room;
    }

    public CommandGate gate() {
        return gate;
    }

    public ConnectedSessions connectedSessions() {
        return keeper.connected();
    }

    /** Rejects all further requests, because the node will be closed. */
    public void close() {
        closing = true;
        reads.close();
    }

    @Override
    public void onDeadline(final long requestDeadlineNs) {
        deadlineNs = requestDeadlineNs;
    }

    @Override
    public boolean onCommand(
            final long connectionId,
            final long sessionId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final OwnedState state = apply.tryState();
        if (state == null || !takesWrites()) {
            return take(state, connectionId, sessionId, sequence, buffer, offset, length);
        }
        keeper.beforeCommand(state);
        appendKeepAlives();
        // A new leader may not have applied the client's login yet.
        final boolean isCurrent = state.isCurrent(raft.term());
        Denial denial = isCurrent ? state.rights().screen(sessionId, buffer, offset, length) : null;
        if (denial == null && state.needsAdministrator(buffer, offset, length)) {
            final Administrators rule = state.users().administrators();
            final Caller caller = state.users().callerOf(connectionId);
            // If the store has users, it demands its root when it applies the command.
            if (!rule.allows(Scope.STORE, caller == null ? Caller.ANONYMOUS : caller, Login.NO_USERS)) {
                if (caller == null || !isCurrent) {
                    // Nothing is proven yet. The client repeats the command on a new connection.
                    return refuseCommand(connectionId, sessionId, sequence, ResponseStatus.NOT_LEADER);
                }
                if (state.rights().machine() == null) {
                    final String text = rule.refusal(caller, Login.NO_USERS);
                    final UnsafeBuffer reply = new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
                    return answer(connectionId, sessionId, sequence, ResponseStatus.QUERY_FAILED, reply);
                }
                denial = state.rights().screen(rule, caller, buffer, offset);
            }
        }
        return denial == null
                ? take(state, connectionId, sessionId, sequence, buffer, offset, length)
                : deny(state, connectionId, sessionId, sequence, buffer, offset, denial);
    }

    /**
     * Refuses the command of a client that is unknown or no administrator, and keeps it out of the log.
     *
     * <p>The client may have sent the command before, on another connection, while it still had the right. That copy may be applied, even
     * by a newer leader. A refusal would then be wrong, and the client could repeat the command after a new login. So a short substitute
     * goes through the log, where the session finds the copy. That is no longer needed once this leader has committed an entry that is
     * newer than the connection.
     */
    private boolean deny(
            final OwnedState state,
            final long connectionId,
            final long sessionId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final Denial denial) {
        if (apply.appliedIndex() >= order.startIndex(connectionId, sessionId, raft.term(), log.lastIndex() + 1)
                && state.rights().isNew(sessionId, sequence)) {
            return answer(connectionId, sessionId, sequence, ResponseStatus.OK, denial.response());
        }
        final int length = denial.substitute().capacity();
        final UnsafeBuffer substitute = apply.memory().shortEntry();
        substitute.putBytes(0, buffer, offset, CommandFrame.ENTRY_HEAD_LENGTH);
        substitute.putBytes(CommandFrame.ENTRY_HEAD_LENGTH, denial.substitute(), 0, length);
        return take(state, connectionId, sessionId, sequence, substitute, 0, CommandFrame.ENTRY_HEAD_LENGTH + length);
    }

    /** Gives the final answer to a command that stays out of the log. */
    private boolean answer(
            final long connectionId,
            final long sessionId,
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer response) {
        if (!egress.offerCommandReply(sessionId, sequence, status.code(), response, 0, response.capacity())) {
            return false;
        }
        order.onRefused(connectionId, sessionId, sequence);
        clock.onRefused();
        return true;
    }

    /** Stops where the log takes no more. The request that follows is longer, so it then waits or is refused in the usual way. */
    private void appendKeepAlives() {
        final int length = CommandFrame.ENTRY_HEAD_LENGTH;
        while (keeper.hasNext()) {
            final WaitReason busy = whyBusy(length);
            if (busy != null) {
                gate.onWait(busy);
                return;
            }
            if (!tryFitLog(length) || !tryAppend(EntryType.COMMAND, keeper.next(), 0, length)) {
                return;
            }
            keeper.onNextAppended();
        }
    }

    /** Appends a command, unless one of the checks holds it back. Returns whether the command leaves the ring. */
    private boolean take(
            final @Nullable OwnedState state,
            final long connectionId,
            final long sessionId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final long ackedSequence = buffer.getLong(offset + ACKED_SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
        final boolean isSurplus = sequence > ackedSequence + 1;

        final WaitReason busy = whyBusy(length);
        if (busy != null) {
            return throttleAll(busy, isSurplus, connectionId, sessionId, sequence);
        }
        if (!tryFitLog(length)) {
            return refuseCommand(connectionId, sessionId, sequence, refusal());
        }
        if (state == null) {
            gate.onWait(WaitReason.SERVICE);
            return WAIT;
        }
        if (!room.tryFitState(state, buffer, offset, length)) {
            return refuseCommand(connectionId, sessionId, sequence, refusal());
        }
        if (!order.tryFollow(connectionId, sessionId, sequence, ackedSequence, raft.term())) {
            return refuseCommand(connectionId, sessionId, sequence, ResponseStatus.NOT_LEADER);
        }
        final WaitReason ofClient = whyDefer(state, connectionId, sessionId, sequence);
        if (ofClient != null) {
            gate.onWait(ofClient);
            return carryOut(Decision.DEFER, connectionId, sessionId, sequence);
        }
        gate.updateSubscribers(state);
        final CommandShares shares = apply.openShares(raft.term(), raft.lastIndex(), deadlineNs != Deadlines.NONE);
        final WaitReason limit = gate.whyWait(state, shares, sessionId);
        final boolean isLate = gate.isLate(shares, sessionId, deadlineNs);
        if (limit != null || isLate) {
            return throttleSession(limit, isLate, isSurplus, connectionId, sessionId, sequence);
        }
        if (!tryAppendCommand(state, buffer, offset, length)) {
            gate.onWait(WaitReason.LOG);
            return WAIT;
        }

        if (shares != null) {
            shares.onAppended(sessionId, raft.lastIndex(), gate.nowNs());
        }
        order.onTaken(connectionId, sessionId, sequence);
        room.onAppended(length);
        return true;
    }

    /** Applies back-pressure for a wait that ends for all sessions at once. Only a client that is being deferred gains from another deferral. */
    private boolean throttleAll(
            final WaitReason reason,
            final boolean isSurplus,
            final long connectionId,
            final long sessionId,
            final long sequence) {
        gate.onWait(reason);
        final boolean followsDeferred = isSurplus && order.followsDeferred(connectionId, sessionId, sequence);
        final boolean isLate = !followsDeferred && gate.isLate(null, sessionId, deadlineNs);
        return carryOut(gate.decide(isLate, followsDeferred, deadlineNs), connectionId, sessionId, sequence);
    }

    /** Applies back-pressure to a session that has reached a limit, or whose command would miss its deadline. */
    private boolean throttleSession(
            final @Nullable WaitReason limit,
            final boolean isLate,
            final boolean isSurplus,
            final long connectionId,
            final long sessionId,
            final long sequence) {
        // The room for future replies belongs to no session, and returns with the next batch.
        final Decision decision = gate.decide(isLate, isSurplus && limit != WaitReason.REPLIES, deadlineNs);
        if (decision != Decision.REFUSE) {
            gate.onLimit(sessionId, limit == null ? WaitReason.SERVICE : limit);
        }
        return carryOut(decision, connectionId, sessionId, sequence);
    }

    private boolean tryAppendCommand(
            final OwnedState state, final DirectBuffer buffer, final int offset, final int length) {
        if (keeper.hasNext() || !clock.beforeCommand()) {
            return false;
        }
        state.rights().mark(buffer, offset, length);
        final DirectBuffer concealed = state.rights().conceal(buffer, offset, length);
        return concealed == null
                ? tryAppend(EntryType.COMMAND, buffer, offset, length)
                : tryAppend(EntryType.COMMAND, concealed, 0, length);
    }

    /** Returns a reason that only the client can end, or null. */
    private @Nullable WaitReason whyDefer(
            final OwnedState state, final long connectionId, final long sessionId, final long sequence) {
        if (order.followsDeferred(connectionId, sessionId, sequence)) {
            return WaitReason.SHARE;
        }
        final long ackedSequence = order.ackedSequence(connectionId, sessionId);
        return ReplyRoom.isExceeded(state.sessions(), sessionId, sequence, ackedSequence) ? WaitReason.REPLIES : null;
    }

    /** Returns whether the command leaves the ring. */
    private boolean carryOut(
            final Decision decision, final long connectionId, final long sessionId, final long sequence) {
        final ResponseStatus status = decision == Decision.DEFER ? ResponseStatus.WINDOW_EXCEEDED : Deadlines.LATE;
        if (decision == Decision.HOLD
                || !egress.offerCommandRefusal(connectionId, sessionId, sequence, status.code())) {
            return false;
        }
        // If a refusal is lost, the client sends the command again. So no later one may pass it before the client
        // knows.
        order.onDeferred(connectionId, sessionId, sequence);
        return true;
    }

    private boolean refuseCommand(
            final long connectionId, final long sessionId, final long sequence, final ResponseStatus status) {
        if (!egress.offerCommandRefusal(connectionId, sessionId, sequence, status.code())) {
            return false;
        }
        if (status == ResponseStatus.DISK_FULL) {
            // The client can stay. On a new connection, it would repeat the commands that this leader has accepted. If
            // the leader then rejected such a copy, the outcome of the command would be unknown.
            order.onDeferred(connectionId, sessionId, sequence);
        } else {
            order.onRefused(connectionId, sessionId, sequence);
        }
        clock.onRefused();
        return true;
    }

    @Override
    public boolean onSessionOpen(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final OwnedState state = apply.tryState();
        if (state != null && takesWrites()) {
            final SessionOpenEntryDecoder entry =
                    new SessionOpenEntryDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (!keeper.beforeOpen(state, entry.maxSessions(), entry.maxReplyBytes()) && tryFitLog(length)) {
                return egress.offerReply(
                        connectionId, correlationId, ResponseStatus.CHANGE_DELAYED.code(), EMPTY, 0, 0);
            }
            appendKeepAlives();
        }
        final WaitReason busy = whyBusy(length);
        if (busy != null) {
            gate.onWait(busy);
            return WAIT;
        }
        if (!tryFitLog(length)) {
            return refuse(connectionId, correlationId);
        }
        if (state == null
                || keeper.hasNext()
                || !clock.beforeCommand()
                || !tryAppend(EntryType.SESSION_OPEN, buffer, offset, length)) {
            return false;
        }
        keeper.onOpenAppended();
        return true;
    }

    @Override
    public boolean onSessionClose(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final WaitReason busy = whyBusy(length);
        if (busy != null) {
            gate.onWait(busy);
            return WAIT;
        }
        if (!tryFitLog(length)) {
            return refuse(connectionId, correlationId);
        }
        return clock.beforeCommand() && tryAppend(EntryType.SESSION_CLOSE, buffer, offset, length);
    }

    @Override
    public boolean onQuery(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return reads.onQuery(connectionId, correlationId, deadlineNs, buffer, offset, length);
    }

    @Override
    public boolean onRelaxedQuery(
            final long connectionId,
            final long correlationId,
            final long maxAgeNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return reads.onRelaxedQuery(connectionId, correlationId, deadlineNs, maxAgeNs, buffer, offset, length);
    }

    @Override
    public boolean onReceiveEvents(
            final long connectionId, final long correlationId, final DirectBuffer buffer, final int offset) {
        return reads.onReceiveEvents(connectionId, correlationId, buffer, offset);
    }

    @Override
    public boolean onTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
        return reads.onTakeSnapshot(connectionId, correlationId, credentials);
    }

    @Override
    public boolean onReadSnapshot(
            final long connectionId,
            final long correlationId,
            final long index,
            final long offset,
            final byte[] credentials) {
        return reads.onReadSnapshot(connectionId, correlationId, index, offset, credentials);
    }

    @Override
    public boolean onChangeCluster(
            final long connectionId,
            final long correlationId,
            final int operation,
            final int targetId,
            final byte[] credentials) {
        if (closing) {
            return refuse(connectionId, correlationId);
        }
        final OwnedState state = apply.tryState();
        if (state == null && raft.isLeader() && !apply.isLoading()) {
            return false;
        }
        agenda.mark(Topic.ADMIN);
        changes.add(state, connectionId, correlationId, operation, targetId, credentials);
        return true;
    }

    /** A quarantined replica leads only until another one can take over. */
    private boolean takesWrites() {
        return raft.isLeader() && !apply.isQuarantined();
    }

    /**
     * Appends an entry.
     *
     * @return false if the request must wait. That happens if too many entries are uncommitted, or if leadership is changing
     */
    private boolean tryAppend(final int type, final DirectBuffer buffer, final int offset, final int length) {
        final long index = raft.propose(1);
        if (index < 0) {
            gate.onWait(WaitReason.LOG);
            return false;
        }
        if (marksCommands && type == EntryType.COMMAND) {
            // The request ends here, so its bytes may change.
            SplitVerdict.mark((MutableDirectBuffer) buffer, offset);
        }
        log.append(index, raft.term(), type, buffer, offset, length);
        return true;
    }

    /** Sets whether the splits of later commands wait for a {@link SplitVerdict}. Only a host can split. */
    public void markCommands(final boolean marks) {
        marksCommands = marks;
    }

    /**
     * Sets whether writes are rejected because the other members do not store this leader's entries. Clients get the same status as for a
     * full disk.
     */
    public void refuseWrites(final boolean isRefusing) {
        othersFull = isRefusing;
    }

    /** Returns why all writes must wait, or null: the apply thread is busy, or the log knows only after a sync whether it has room. */
    private @Nullable WaitReason whyBusy(final int payloadLength) {
        if (closing || !takesWrites()) {
            return null;
        }
        final WaitReason ofService = apply.whyNoCommands();
        return ofService == null && log.isBusy(frameBytes(payloadLength)) ? WaitReason.LOG : ofService;
    }

    /** Returns false if a write must be refused: this node takes none, or its log is full. */
    private boolean tryFitLog(final int payloadLength) {
        return !closing && takesWrites() && !othersFull && room.tryFitLog(frameBytes(payloadLength));
    }

    /** A write needs room for an entry that sets the clock, too. */
    private int frameBytes(final int payloadLength) {
        return EntryFrame.alignedLength(payloadLength + clock.entryBytes());
    }

    private boolean refuse(final long connectionId, final long correlationId) {
        clock.onRefused();
        return egress.offerReply(connectionId, correlationId, refusal().code(), EMPTY, 0, 0);
    }

    private ResponseStatus refusal() {
        if (closing) {
            return ResponseStatus.SHUTTING_DOWN;
        }
        return takesWrites() ? ResponseStatus.DISK_FULL : ResponseStatus.NOT_LEADER;
    }
}
