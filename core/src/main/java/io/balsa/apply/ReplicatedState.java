package io.balsa.apply;

import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.RunningCall;
import io.balsa.apply.disk.DiskState;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.Timers;
import org.jspecify.annotations.Nullable;

/**
 * All that the log determines on one replica: the state machine, sessions, timers, events, the command version and the splits.
 *
 * <p>Threading: the owner of the state, see {@link ApplyProgress}, unless a method says otherwise.
 */
public final class ReplicatedState {
    final ApplyProgress progress = new ApplyProgress();
    final StateMachine machine;
    final MachineCalls calls;
    final SessionTable sessions;
    final CommandVersion version;
    final ReplicatedClock clock;
    final SessionEvents events;
    final SessionCalls sessionCalls;
    final Splits splits;
    final RightsGuard rights;
    private final SessionUsers users;
    private final StateHashes hashes;

    /** Null for a state machine in memory. Set before the first entry or snapshot. */
    @Nullable
    DiskState disk;

    ReplicatedState(final StateMachine machine, final SessionTable sessions, final CallScratch scratch) {
        this.machine = machine;
        this.sessions = sessions;
        calls = new MachineCalls(machine, scratch, progress);
        // First, because the command version may depend on it.
        final StateGuard guard = machine.stateGuard();
        hashes = new StateHashes(machine, calls);
        version = new CommandVersion(machine.commandVersion(), progress);
        clock = new ReplicatedClock(machine, calls);
        events = new SessionEvents(sessions, calls);
        sessionCalls = new SessionCalls(machine, calls, version, events);
        sessions.report(sessionCalls);
        splits = new Splits(calls, sessions, clock);
        users = new SessionUsers(machine.usersSince(), version, sessions);
        rights = RightsGuard.of(guard, sessions, progress);
    }

    /** Returns the sessions of the clients. */
    public SessionTable sessions() {
        return sessions;
    }

    /** Returns the object that knows the user of each session and connection. */
    public SessionUsers users() {
        return users;
    }

    /** Returns the recent hashes of the state, by log index. */
    public StateHashes hashes() {
        return hashes;
    }

    /** Returns the mark that shows which call to the service is running. */
    public RunningCall runningCall() {
        return calls.running();
    }

    /** Returns the object that checks whether a client may administer the cluster. */
    public AdministratorCheck administrators() {
        return new AdministratorCheck(this);
    }

    /** Returns the time of the cluster, see {@link Timers#timeMs}. */
    public long timeMs() {
        return progress.timeMs();
    }

    /** Returns a lower bound for the next expiry of a timer, or {@link Timers#NOT_SCHEDULED}. Threading: the duty cycle. */
    public long nextTimerMs() {
        progress.requireNotLent();
        return clock.nextExpiryMs();
    }

    /** See {@link io.balsa.statemachine.DiskStateMachine#isDiskFull}. Threading: the duty cycle. */
    public boolean isDiskFull() {
        progress.requireNotLent();
        return progress.lacksRoom() || calls.isDiskFull();
    }

    /** Returns a hash of the whole state. It is equal on nodes with the same applied index. */
    public long stateHash() {
        final long hash =
                StateHash.mix(sessions.stateHash() + clock.stateHash() + events.stateHash(), machine.stateHash());
        return StateHash.mix(hash, progress.appliedIndex() + ((long) version.inForce() << Integer.SIZE));
    }

    /** Frees the memory of the timers. The replica must not run any more. */
    public void closeTimers() {
        clock.close();
    }
}
