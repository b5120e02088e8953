package io.balsa.node;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.LocalPort;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.monitoring.Metric;
import io.balsa.node.host.AddressExchange;
import io.balsa.node.host.Host;
import io.balsa.node.host.HostRunner;
import io.balsa.node.host.HostThreads;
import io.balsa.node.host.InvokedAgents;
import io.balsa.node.host.NodeMetrics;
import io.balsa.node.host.SoleGroup;
import io.balsa.node.replica.Replica;
import io.balsa.statemachine.StateMachine;
import io.balsa.tls.TlsConfig;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A running member of a cluster. It contains log, consensus, transport, client gateway and state machine, which run in a duty cycle.
 *
 * <pre>{@code
 * try (RaftNode node = RaftNode.launch(NodeConfig.fromProperties(properties), new MyStateMachine())) {
 *     node.awaitStop();
 * }
 * }</pre>
 *
 * <p>Threading: any thread may call all methods except {@link #doWork}, which is only for the thread that runs the node in
 * {@link ThreadingMode#INVOKER}. Ownership: the node closes the state machine.
 *
 * <p>Errors: if the node cannot start, {@link #launch} throws an exception whose message is one line and says what to do. If the node stops
 * later because of an error, the {@link FatalErrorPolicy} gets that error.
 */
public final class RaftNode implements ClientConfig.LocalNode, AutoCloseable {
    private final NodeConfig config;
    private final OwnClient<BalsaClient> ownClient = new OwnClient<>(() -> BalsaClient.of(this));
    private final SoleGroup group;
    private final Host host;
    private final HostRunner runner;

    private RaftNode(
            final Environment environment,
            final NodeConfig config,
            final StateMachine stateMachine,
            final FatalErrorPolicy fatalErrors,
            final HostThreads threads) {
        this.config = config;
        group = new SoleGroup(
                environment,
                config,
                stateMachine,
                (published, addresses) -> new NodeStatus(published, addresses, threads));
        host = group.host();
        runner = new HostRunner(config, host, fatalErrors, threads, ownClient::close, () -> List.of(replica()));
    }

    /** Starts a node. If a fatal error occurs, the node writes the error to the event log and stops. */
    public static RaftNode launch(final NodeConfig config, final StateMachine stateMachine) {
        return launch(config, stateMachine, FatalErrorPolicy.log());
    }

    /**
     * Reads the data directory, opens the ports and starts the agents.
     *
     * @param stateMachine a new, empty state machine; the node applies all committed entries to it. The node closes it, even if the start
     *     fails
     * @throws IllegalArgumentException if another node uses the state machine, or has used it before
     * @throws RuntimeException if the node cannot start; the message says what to do. For example, a port is in use, or the directory is
     *     locked, is damaged or belongs to another node
     */
    public static RaftNode launch(
            final NodeConfig config, final StateMachine stateMachine, final FatalErrorPolicy fatalErrors) {
        return UsedStateMachines.add(
                stateMachine,
                () -> launch(MachineEnvironment.open(config, stateMachine), config, stateMachine, fatalErrors));
    }

    /**
     * Starts a node in a given environment. The node closes the environment, even if the start fails.
     *
     * @hidden for simulators, which use the class path
     */
    public static RaftNode launch(
            final Environment environment,
            final NodeConfig config,
            final StateMachine stateMachine,
            final FatalErrorPolicy fatalErrors) {
        return launch(environment, config, stateMachine, fatalErrors, Thread::new);
    }

    /** Starts a node whose threads come from a factory. */
    static RaftNode launch(
            final Environment environment,
            final NodeConfig config,
            final StateMachine stateMachine,
            final FatalErrorPolicy fatalErrors,
            final ThreadFactory threads) {
        final RaftNode node =
                new RaftNode(environment, config, stateMachine, fatalErrors, new HostThreads(threads, config.nodeId()));
        node.runner.start();
        return node;
    }

    /** Returns the settings of the node. */
    public NodeConfig config() {
        return config;
    }

    /** Returns the current state of the node. */
    public NodeStatus status() {
        return group.status();
    }

    /**
     * Returns the metrics of this node, for the monitoring system of the application. The port {@link NodeSetting#MONITORING_PORT} offers the
     * same metrics to Prometheus.
     */
    public List<Metric> metrics() {
        return List.copyOf(group.metrics());
    }

    /**
     * Adds metrics of the service to {@link #metrics} and to the monitoring port.
     *
     * @throws IllegalArgumentException if a name is taken, or if a name or a help text does not suit Prometheus
     */
    public void addMetrics(final List<Metric> added) {
        NodeMetrics.addTo(group.metrics(), added);
    }

    /**
     * Returns the labels of learners that have not started yet, among the addresses of the nodes.
     *
     * @hidden only gateways use it
     */
    public AddressExchange addresses() {
        return host.addresses();
    }

    /** Returns the highest index applied to the state machine. */
    public long appliedIndex() {
        return replica().applier().appliedIndex();
    }

    /**
     * Sends a command to the cluster, which commits and applies it exactly once. This node need not be the leader. The command passes the
     * same checks as a command from any other client, but reaches this node through memory.
     *
     * <p>The future behaves as in {@link io.balsa.client.BalsaClient#commandAsync}. All commands and queries of this object complete on one
     * shared thread. A {@linkplain io.balsa.client.BalsaClient#of separate client} has its own thread and also offers blocking calls.
     *
     * <p>Do not call this method from the state machine. The state machine runs on every node and replays commands after a restart, so it
     * would submit the new command many times.
     *
     * @param command the command; copied before the call returns
     * @return completes with the response of the state machine
     */
    public CompletableFuture<byte[]> submit(final byte[] command) {
        return ownClient.get().commandAsync(command);
    }

    /** Sends a query to the state machine, like {@link io.balsa.client.BalsaClient#queryAsync}; see {@link #submit}. */
    public CompletableFuture<byte[]> query(final byte[] query) {
        return ownClient.get().queryAsync(query);
    }

    /**
     * Like {@link #query(byte[])}, but the caller chooses how fresh the answer must be. This node itself answers local queries, even if it
     * is not the leader or there is no leader. Local queries see all entries up to {@link #appliedIndex}.
     */
    public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
        return ownClient.get().queryAsync(query, mode);
    }

    /** Same as {@link #submit}, without allocation and without blocking; see {@link io.balsa.client.BalsaClient#offerCommand}. */
    public boolean offerCommand(
            final DirectBuffer buffer, final int offset, final int length, final long id, final ReplyHandler handler) {
        return ownClient.get().offerCommand(buffer, offset, length, id, handler);
    }

    /** Same as {@link #query}, without allocation and without blocking; see {@link io.balsa.client.BalsaClient#offerQuery}. */
    public boolean offerQuery(
            final DirectBuffer buffer, final int offset, final int length, final long id, final ReplyHandler handler) {
        return ownClient.get().offerQuery(buffer, offset, length, id, handler);
    }

    /** Same as {@link #query(byte[], ReadMode)}, without allocation and without blocking. */
    public boolean offerQuery(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReadMode mode,
            final long id,
            final ReplyHandler handler) {
        return ownClient.get().offerQuery(buffer, offset, length, mode, id, handler);
    }

    /** @hidden only {@link io.balsa.client.BalsaClient#of} and other clients in the same process use this port */
    @Override
    public LocalPort localPort() {
        return host.clientPort().localPort();
    }

    @Override
    public TlsConfig tls() {
        return config.tls();
    }

    /**
     * Runs one duty cycle without waiting. Only for {@link ThreadingMode#INVOKER}. An error that stops the node is reported to its
     * {@link FatalErrorPolicy}, as in the other modes. This method throws the error only if it is an {@link Error} that occurred during
     * disk work.
     *
     * @return amount of work done; 0 if there was none, or if the node has stopped
     */
    public int doWork() {
        return invokedAgents().invoke();
    }

    /** Returns the node's agents, so that the caller can run each of them itself. Only for the threading mode INVOKER. */
    InvokedAgents invokedAgents() {
        return runner.invokedAgents();
    }

    Host host() {
        return host;
    }

    Replica replica() {
        return group.replica();
    }

    /**
     * Adds a listener that is notified about the leadership of this node, from now on until the node is closed.
     *
     * @throws IllegalStateException if {@link NodeSetting#ELECTION_TICKS} is too close to {@link NodeSetting#HEARTBEAT_TICKS}, because a
     *     leader could then never be sure of its leadership
     */
    public void addLeadershipListener(final LeadershipListener listener) {
        group.replica().leadership().add(listener::onLeading, listener::onFollowing);
    }

    /**
     * Changes the members of the cluster. First start each new node with an {@linkplain NodeConfig.Builder#advertise advertised} address
     * and the same {@link NodeConfig#firstMembers} as the others. {@link io.balsa.client.ClusterChange#join} provides an id and settings.
     *
     * <p>When the future is complete, a majority of the resulting voters knows that the change is committed. Nodes that are no longer
     * voters may then be closed, including this one. The remaining voters will have a leader as long as a majority of them runs. New voters
     * that are needed for this majority already have the whole log when the future completes.
     *
     * <p>A new voter is a learner until it has the whole log. The change is rejected if the new voter is disconnected for an election
     * timeout, or stores nothing for several election timeouts. That node may then stay a learner.
     *
     * <p>The removal of a voter is rejected if the remaining connected voters would not be a majority. A node that lost its disk does not
     * count until it has the log again. The request waits some seconds for that node to catch up.
     *
     * @return completes on the thread of the duty cycle, with the new membership, after the change has taken effect. If the leader ends a
     *     joint membership by itself, the future completes after that. On failure, completes with a {@link ChangeException}
     * @throws IllegalArgumentException if this node has no address for a new node. An unreachable voter could block all commits,
     *     including the commit of its own removal
     */
    public CompletableFuture<Membership> changeMembership(final MembershipChange change) {
        return ChangeException.reportedBy(replica().adminRequests().changeMembership(change));
    }

    /**
     * Transfers leadership to another voter.
     *
     * @return completes on the thread of the duty cycle when the other node is leader, or with a {@link ChangeException}
     */
    public CompletableFuture<Void> transferLeadership(final int targetId) {
        return ChangeException.reportedBy(replica().adminRequests().transferLeadership(targetId));
    }

    /**
     * Founds a cluster whose only first member listens beyond loopback. Such a node cannot tell its first start from a lost disk, so it waits
     * for this call or for {@code balsa cluster init}. Call it once, when the cluster is installed. At every start, it would found a second
     * cluster after the loss of a disk. The call changes nothing in a cluster that exists, or that founds itself.
     *
     * @return completes on the thread of the duty cycle when the cluster exists. A new one begins 4.5 seconds after the start at the earliest,
     *     so that the members of an existing one can connect. Fails with an {@link IllegalStateException} if this node has no data and no
     *     leader, but knows that its cluster exists
     */
    public CompletableFuture<Void> initCluster() {
        return host.founding().init();
    }

    /** Waits until the node has stopped, because it was closed or because of a fatal error. */
    public void awaitStop() throws InterruptedException {
        runner.awaitStop();
    }

    /** Returns the fatal error that stopped the node, or null if there was none. */
    public @Nullable Throwable failure() {
        return runner.failure();
    }

    /**
     * Closes the node. Open requests of {@link #submit} and {@link #query} fail. If the node is the leader, it first transfers leadership.
     * It then stops the agents, makes the log durable, and closes ports and files. Further calls have no effect.
     *
     * <p>The method returns after all this is done. But it returns at once if one of the node's own threads calls it, because a thread
     * cannot wait for its own end. This can happen in the state machine, or in a callback of a future. Another thread can then wait with
     * {@link #awaitStop}. A call from inside {@link #doWork} also returns at once; the node closes when {@code doWork} returns.
     *
     * <p>The method waits for the current call of the state machine and the current sync, even if they take long. An interrupt does not end
     * the wait, and the caller's thread stays interrupted. But if the state machine has called {@link System#exit}, the method returns and leaves
     * the node open, so that a shutdown hook can end. After that call on any other thread, the method waits at most 30 seconds.
     */
    @Override
    public void close() {
        runner.close();
    }
}
