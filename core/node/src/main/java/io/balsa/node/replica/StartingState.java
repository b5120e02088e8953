package io.balsa.node.replica;

import io.balsa.access.Administrators;
import io.balsa.access.Caller;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.apply.WitnessMachine;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.statemachine.StateMachine;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a replica that does not run yet. Loading its snapshot may take long, so that is a step of its own. A
 * {@link ReplicaBuilder} then builds the replica around the state.
 *
 * <p>Threading: the loop, or the thread that starts it. Any thread may call {@link #load}.
 */
public final class StartingState {
    final NodeRecovery recovery;
    final HostServices host;
    final StateMachine machine;
    final ReadQueue reads;
    final MembershipApplier memberships = new MembershipApplier();
    final ApplyAgent apply;

    public StartingState(
            final ReplicaConfig config,
            final NodeRecovery recovery,
            final StateMachine service,
            final HostServices host) {
        this.recovery = recovery;
        this.host = host;
        machine = config.isWitness() ? new WitnessMachine() : service;
        reads = host.applyMemory().newReadQueue(config.readQueueBytes(), config.maxCommandBytes());
        apply = new ApplyAgent(
                recovery.log().newCursor(),
                machine,
                new SessionTable(host.applyMemory().replyPages(), host.replyBytes()),
                memberships,
                reads,
                host.replies(),
                host.gatewayId(),
                host.applyMemory());
        recovery.attach(apply);
    }

    /** Loads the newest snapshot, if there is one. */
    public void load() {
        recovery.loadSnapshot(apply);
    }

    /** Sets what knows the caller of each connection, and who may administer. Called before the replica's first turn. */
    public void useCallers(final LongFunction<@Nullable Caller> callers, final Administrators rule) {
        apply.state().users().useConnections(callers, rule);
    }

    public NodeRecovery recovery() {
        return recovery;
    }

    public HostServices services() {
        return host;
    }

    /** Returns the state machine that the replica runs. On a witness, that is not the service. */
    public StateMachine machine() {
        return machine;
    }

    /** Frees the memory of the timers and the replies. The replica must have stopped, or never have started. */
    public void closeTimers() {
        apply.freeState();
    }
}
