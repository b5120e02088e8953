package io.balsa.node;

import io.balsa.consensus.RaftStatus;
import io.balsa.log.LogStore;
import io.balsa.statemachine.StateMachine;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * A node whose agents a simulator runs one by one. The simulator can also inspect the node. Syncs of the log and work on snapshots take
 * time in parallel to the duty cycle, as on separate threads.
 *
 * <p>Threading: one thread. Errors: if the node stops, its {@link FatalErrorPolicy} is called while an agent runs.
 */
public final class SteppedNode {
    private final RaftNode node;
    private final AgentInvoker consensus;
    private final AgentInvoker sync;
    private final AgentInvoker disk;

    private SteppedNode(final RaftNode node) {
        this.node = node;
        consensus = node.invokedAgents().consensus();
        sync = node.invokedAgents().sync();
        disk = node.invokedAgents().disk();
        // The simulator waits between two steps. So work for the node must always wake it.
        node.host().arrivals().prepareToWait();
    }

    /** Starts a node; see {@link RaftNode#launch}. */
    public static SteppedNode launch(
            final Environment environment,
            final NodeConfig config,
            final StateMachine stateMachine,
            final FatalErrorPolicy fatalErrors) {
        return new SteppedNode(RaftNode.launch(environment, config, stateMachine, fatalErrors));
    }

    /** Returns the node. */
    public RaftNode node() {
        return node;
    }

    /** Runs one duty cycle. */
    public int doConsensusWork() {
        return consensus.invoke();
    }

    /** Returns whether a sync was requested. */
    public boolean isSyncRequested() {
        return node.host().syncAgent().isRequested();
    }

    /** Does the requested syncs and a step of the other work on the log. */
    public int doSyncWork() {
        return sync.invoke();
    }

    /** Does a step of the work on snapshots and stage times. */
    public int doSnapshotWork() {
        return disk.invoke();
    }

    /** Returns the time until the next tick in nanoseconds, by the clock of the node. */
    public long untilNextTickNs() {
        return node.host().dutyCycle().untilNextTickNs();
    }

    /** Requests the id and the settings of a new node; see {@link AdminRequests#join}. */
    public CompletableFuture<String> join(final int wantedId) {
        return node.parts().adminRequests().join(wantedId);
    }

    /** Returns the address that this node has for itself or one of its peers, null for any other node. */
    public @Nullable Member addressOf(final int nodeId) {
        return node.host().addresses().members().stream()
                .filter(member -> member.nodeId() == nodeId)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a peer is connected and has sent its first message. */
    public boolean isConnected(final int peerId) {
        return node.parts().features().isConnected(peerId);
    }

    /** Appends an entry on a leader, without a client. Returns false if the core rejects it. */
    public boolean tryAppend(final int type, final DirectBuffer payload) {
        final long index = node.parts().raft().propose(1);
        if (index > 0) {
            log().append(index, raft().term(), type, payload, 0, payload.capacity());
        }
        return index > 0;
    }

    /** Returns the visible state of the core. */
    public RaftStatus raft() {
        return node.parts().raft().status();
    }

    /** Returns the log of the node, for reading entries with {@link LogStore#map}. This changes nothing. */
    public LogStore log() {
        return node.parts().recovery().log();
    }

    /** Returns the highest applied index. */
    public long appliedIndex() {
        return node.parts().apply().appliedIndex();
    }

    /** Returns whether the state machine is waiting for a received snapshot to be loaded. */
    public boolean isLoadingSnapshot() {
        return node.parts().apply().isAwaitingRestore();
    }

    /** Returns the number of open client sessions. */
    public int sessionCount() {
        return node.parts().apply().sessionCount();
    }

    /** Returns the memory used by stored replies, in bytes. */
    public long replyBytes() {
        return node.parts().apply().replyBytes();
    }

    /** Returns a hash of the replicated state: sessions and state machine. */
    public long stateHash() {
        return node.parts().apply().stateHash();
    }

    /** Returns the number of members whose state differs. */
    public long differentStates() {
        return node.parts().counters().differentStates();
    }

    /** Returns the index of the last comparison of states, 0 for none. */
    public long comparedIndex() {
        return node.parts().counters().comparedIndex();
    }
}
