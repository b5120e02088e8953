package io.balsa.apply;

import io.balsa.access.Administrators;
import io.balsa.access.Administrators.Scope;
import io.balsa.access.Caller;
import io.balsa.access.Login;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ServiceCall;
import io.balsa.apply.call.ThrownExceptions;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.codec.CommandFrame;
import io.balsa.monitoring.Callbacks;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The duty cycle's view of the state of a replica, while no other thread has that state. Only {@link ApplyAgent#tryState} and its variants
 * hand it out, so a method that gets this view needs no further check.
 *
 * <p>Threading: the duty cycle. The view and its parts are <em>borrowed</em> until the current step of the turn ends, or until the caller
 * passes the state on with {@link StateSnapshots#awaitRestore}. Pass them as arguments, and never keep them in a field.
 */
public final class OwnedState {
    /** Why a quarantined replica refuses a request. */
    public static final String QUARANTINED =
            "this replica is quarantined, because its state differs from that of the others; ask another member";

    final ReplicatedState state;
    private final Applier applier;
    private @Nullable ApplyTurns turns;

    OwnedState(final ReplicatedState state, final Applier applier) {
        this.state = state;
        this.applier = applier;
    }

    void runOn(final @Nullable ApplyTurns newTurns) {
        turns = newTurns;
    }

    /** Returns the sessions of the clients. */
    public SessionTable sessions() {
        return state.sessions;
    }

    /** Returns the object that bounds the events of a leader. */
    public EventRoom events() {
        return state.events.room();
    }

    /** Returns the object that knows the user of each session and connection. */
    public SessionUsers users() {
        return state.users;
    }

    /** Returns the object that keeps the rights of the state machine in force. */
    public RightsGuard rights() {
        return state.rights;
    }

    /** Returns the recent hashes of the state, by log index. */
    public StateHashes hashes() {
        return state.hashes;
    }

    /** Returns the exceptions that the state machine has thrown for entries. */
    public ThrownExceptions exceptions() {
        return state.calls.exceptions();
    }

    /** Sets whether the state may be wrong, so that no client gets a reply, an answer, an event or a copy from it. */
    public void quarantine(final boolean isOn) {
        applier.quarantine(isOn);
    }

    /** Returns the splits of this replica. */
    public Splits splits() {
        return state.splits;
    }

    /** Returns a new object that takes and loads snapshots. */
    public StateSnapshots snapshots() {
        return new StateSnapshots(state, applier, turns);
    }

    /** Returns whether the state contains all that was acknowledged before a leader's term began, such as a recent login. */
    public boolean isCurrent(final long term) {
        return state.progress.appliedTerm() == term;
    }

    /** Returns the time of the cluster, see {@link Timers#timeMs}. */
    public long timeMs() {
        return state.progress.timeMs();
    }

    /** Returns a lower bound for the next expiry of a timer, or {@link Timers#NOT_SCHEDULED}. */
    public long nextTimerMs() {
        return state.clock.nextExpiryMs();
    }

    /** Returns whether the last applied command had the mark of a {@link io.balsa.codec.SplitVerdict}. */
    public boolean wasLastCommandMarked() {
        return applier.entries.wasLastCommandMarked();
    }

    /** See {@link io.balsa.statemachine.DiskStateMachine#isDiskFull}. */
    public boolean isDiskFull() {
        return state.progress.lacksRoom() || state.calls.isDiskFull();
    }

    /** Returns a hash of the whole state. It is equal on nodes with the same applied index. */
    public long stateHash() {
        return state.stateHash();
    }

    /**
     * Returns whether the state machine accepts a command for the log; see {@link StateMachine#canTake}.
     *
     * @param offset offset of the payload of the command's entry
     * @param length length of that payload, including the header before the command
     */
    public boolean canTake(final DirectBuffer buffer, final int offset, final int length, final long pendingBytes) {
        final ApplyProgress progress = state.progress;
        if (progress.hasFailed()) {
            return true;
        }
        final int headLength = CommandFrame.ENTRY_HEAD_LENGTH;
        return !progress.lacksRoom()
                && (!progress.has(OpenWork.TIMERS) || state.clock.hasRoom())
                && state.calls.canTake(buffer, offset + headLength, length - headLength, pendingBytes);
    }

    /** Returns whether {@link #canTake} rejects the payload of an entry, even if it is the only one. An exception is no lack of room. */
    public boolean lacksRoomFor(final DirectBuffer payload) {
        final long failedCount = state.calls.failedCount();
        return !canTake(payload, 0, payload.capacity(), 0) && state.calls.failedCount() == failedCount;
    }

    /**
     * Answers a query from the current state, even if other queries are waiting.
     *
     * @return false if the node must first do other work; the caller may try again after the next {@link ApplyAgent#doWork}
     */
    public boolean tryAnswer(
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return !state.progress.hasFailed()
                && !state.progress.has(OpenWork.SPLIT)
                && !applier.entries.isSplitUnwritten()
                && applier.queries()
                        .answer(applier.limit, connectionId, correlationId, deadlineNs, buffer, offset, length);
    }

    /**
     * Handles a request for events at once, if an earlier one of its connection has passed the {@link ReadQueue}. In that queue, an
     * acknowledgement would wait for the entry that is sending the events.
     *
     * @param buffer as for {@link ReadQueue#offerEventRequest}
     */
    public boolean tryContinueEvents(
            final long connectionId, final long correlationId, final DirectBuffer buffer, final int offset) {
        return applier.queries().tryContinueEvents(connectionId, correlationId, buffer, offset);
    }

    /** Returns whether the payload of a command's entry is only for administrators. */
    public boolean needsAdministrator(final DirectBuffer buffer, final int offset, final int length) {
        final int start = offset + CommandFrame.ENTRY_HEAD_LENGTH;
        final int rest = length - CommandFrame.ENTRY_HEAD_LENGTH;
        final StateGuard guard = state.rights.machine();
        return guard != null
                ? guard.needsAdministrator(buffer, start, rest)
                : state.machine.needsAdministrator(buffer, start, rest);
    }

    /** Returns why a client may not copy the snapshots, or null if it may. */
    public @Nullable String whyNoCopy(final long connectionId, final byte[] credentials) {
        final String refusal = whyNoAdministrator(connectionId, credentials);
        final String reason = applier.reply.isQuarantined() ? QUARANTINED : state.machine.whyNoBackup();
        return (refusal != null || reason.isEmpty()) ? refusal : reason;
    }

    /** Returns why a client may not administer the cluster, or null if it may. */
    public @Nullable String whyNoAdministrator(final long connectionId, final byte[] credentials) {
        final Caller caller = Objects.requireNonNullElse(users().callerOf(connectionId), Caller.ANONYMOUS);
        return whyNoAdministrator(users().administrators(), caller, credentials);
    }

    /** Asks the rule, and then {@link StateMachine#checkAdministrator}, which may refuse further callers. */
    public @Nullable String whyNoAdministrator(
            final Administrators rule, final Caller sender, final byte[] credentials) {
        final StateGuard guard = state.rights.machine();
        final Caller caller = guard != null && guard.isOfMember(credentials) ? Caller.MEMBER : sender;
        final Login login = guard == null ? Login.NO_USERS : guard.loginOf(caller.user(), credentials, timeMs());
        if (!rule.allows(Scope.GROUP, caller, login)) {
            return rule.refusal(caller, login);
        }
        // The store's own check knows only its root, and would refuse the named users and the members.
        return login.kind() == Login.Kind.OTHER ? null : whyMachineRefuses(caller.user(), credentials);
    }

    private @Nullable String whyMachineRefuses(final String user, final byte[] credentials) {
        state.calls.running().begin(ServiceCall.ADMISSION);
        try {
            state.machine.checkAdministrator(user, credentials);
            return null;
        } catch (final CommandRejectedException e) {
            return String.valueOf(e.getMessage());
        } catch (final Throwable e) {
            // Report the exception as a rejection: a client's request must not be able to stop the node.
            MachineCalls.throwUnlessHarmless(e);
            return "the state machine could not decide who may administer the cluster: cause=" + Callbacks.textOf(e);
        } finally {
            state.calls.running().end();
        }
    }
}
