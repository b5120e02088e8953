package io.balsa.apply;

import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.disk.DiskState;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.statemachine.Renumbering;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * All that the log determines on one replica: the state machine, sessions, timers, events, the command version and the splits.
 *
 * <p>Threading: the owner of the state, see {@link ApplyProgress}. Other packages reach it through {@link OwnedState}.
 */
final class ReplicatedState {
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
    final Renumbering renumbering;
    final SessionUsers users;
    final StateHashes hashes;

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
        renumbering = guard == null ? Renumbering.NONE : guard.renumbering();
        clock = new ReplicatedClock(machine, calls);
        clock.beforeTimers(renumbering);
        events = new SessionEvents(sessions, calls);
        sessionCalls = new SessionCalls(machine, calls, version, events);
        sessions.report(sessionCalls);
        splits = new Splits(calls, sessions, clock);
        users = new SessionUsers(machine.usersSince(), version, sessions);
        rights = RightsGuard.of(guard, sessions, progress);
    }

    long stateHash() {
        final long hash =
                StateHash.mix(sessions.stateHash() + clock.stateHash() + events.stateHash(), machine.stateHash());
        return StateHash.mix(hash, progress.appliedIndex() + ((long) version.inForce() << Integer.SIZE));
    }
}
