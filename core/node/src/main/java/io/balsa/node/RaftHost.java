package io.balsa.node;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.LocalPort;
import io.balsa.client.hosts.HostDesk;
import io.balsa.monitoring.Metric;
import io.balsa.node.groups.GroupHost;
import io.balsa.node.groups.HostedGroup;
import io.balsa.node.host.Host;
import io.balsa.node.host.HostRunner;
import io.balsa.node.host.HostThreads;
import io.balsa.node.host.InvokedAgents;
import io.balsa.node.host.NodeMetrics;
import io.balsa.statemachine.StateMachine;
import io.balsa.tls.TlsConfig;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Runs replicas of many Raft groups in one process. The groups share the host's ports, connections, threads, log and syncs. Each has its own
 * members and its own state machine.
 *
 * <pre>{@code
 * try (RaftHost host = RaftHost.launch(config, groupId -> new MyStateMachine())) {
 *     host.create(7, 1, 2, 3).join();   // on each of the hosts 1, 2 and 3
 *     host.group(7).submit(command).join();
 * }
 * }</pre>
 *
 * <p>The {@linkplain NodeConfig#nodeId node id} of the host is its member id in each of its groups. {@link NodeConfig#members} are the hosts
 * that it knows at first.
 *
 * <p>Threading: any thread may call all methods except {@link #doWork}. Operations on one group run in the order of their calls. Their
 * futures complete on a loop of the host, so a callback must not block.
 *
 * <p>Errors: an error of a state machine stops only its replica, see {@link RaftGroup#failure}. An error of the log stops the host, and goes
 * to the {@link FatalErrorPolicy}.
 */
public final class RaftHost implements ClientConfig.LocalNode, AutoCloseable {
    private final NodeConfig config;
    private final OwnClient<GroupClient> ownClient = new OwnClient<>(() -> GroupClient.open(ClientConfig.of(this)));
    private final OpenAdditions additions = new OpenAdditions();
    private final GroupHost parts;
    private final HostRunner runner;

    private RaftHost(
            final Environment environment,
            final NodeConfig config,
            final IntFunction<? extends StateMachine> machines,
            final FatalErrorPolicy fatalErrors) {
        this.config = config;
        final HostThreads threads = new HostThreads(Thread::new, config.nodeId());
        parts = new GroupHost(
                environment,
                config,
                groupId -> newMachine(machines, groupId),
                (published, addresses) -> new NodeStatus(published, addresses, threads));
        runner = new HostRunner(config, parts.host(), fatalErrors, threads, ownClient::close, parts.groups()::leaders);
    }

    private static StateMachine newMachine(final IntFunction<? extends StateMachine> machines, final int groupId) {
        return UsedStateMachines.add(Objects.requireNonNull(
                machines.apply(groupId), () -> "the factory returned no state machine: groupId=" + groupId));
    }

    /** Starts a host. If a fatal error occurs, the host writes the error to the event log and stops. */
    public static RaftHost launch(final NodeConfig config, final IntFunction<? extends StateMachine> machines) {
        return launch(config, machines, FatalErrorPolicy.log());
    }

    /**
     * Reads the data directory, opens the ports, and starts all stored groups. Returns after the last one; the first ones serve clients
     * before that.
     *
     * @param machines returns a new, empty state machine for a group id. It is called whenever a replica starts, by one thread at a time, and
     *     may block. The host closes the state machines
     * @throws IllegalArgumentException if a setting is only for a {@link RaftNode}
     * @throws RuntimeException if the host cannot start; the message says what to do
     */
    public static RaftHost launch(
            final NodeConfig config,
            final IntFunction<? extends StateMachine> machines,
            final FatalErrorPolicy fatalErrors) {
        return launch(MachineEnvironment.open(config, null), config, machines, fatalErrors);
    }

    /**
     * Starts a host in a given environment. The host closes the environment, even if the start fails.
     *
     * @hidden for simulators, which use the class path
     */
    public static RaftHost launch(
            final Environment environment,
            final NodeConfig config,
            final IntFunction<? extends StateMachine> machines,
            final FatalErrorPolicy fatalErrors) {
        final RaftHost host = new RaftHost(environment, config, machines, fatalErrors);
        host.runner.start();
        try {
            host.parts.openGroups();
        } catch (final Throwable e) {
            CloseHelper.close(e::addSuppressed, host);
            throw e;
        }
        return host;
    }

    /**
     * Creates this host's replica of a new group. Each member gets the same call; {@link io.balsa.client.HostAdmin#create} makes all these calls.
     * A member without the call gets its replica a moment later.
     * The call may be repeated at every start. It has no effect if the replica exists, or if a move or a restore has put the group on other
     * hosts. If this host has lost the replica with its disk, the call acts like {@link #join}.
     *
     * <p>Without a replica, the host asks the others. After a start, it gives them up to 4.5 seconds to connect. For a new id, it waits until a
     * majority of the hosts answers, and later calls may pass this one meanwhile. A new cluster needs all its
     * {@linkplain NodeConfig#firstMembers first hosts}; see also {@link #initCluster}.
     *
     * @param groupId 0 or higher; never used for another group of this cluster
     * @param memberIds the node ids of the first voters, including this host
     * @return completes when the replica is durable and runs. Fails with an {@link IllegalStateException} if the group has ended,
     *     if another group has or had the id, if its replica has failed, if a member's address is unknown, or if the disk
     *     is full. See also {@link NodeSetting#CLUSTER_EXISTS}
     * @throws IllegalArgumentException if an id is invalid, or this host is not among the members
     */
    public CompletableFuture<Void> create(final int groupId, final int... memberIds) {
        return additions.add(() -> parts.groups().lives().create(groupId, memberIds));
    }

    /**
     * Founds a cluster whose only first host listens beyond loopback, like {@link RaftNode#initCluster}. Until then, {@link #create} waits.
     *
     * @return completes when the host may create groups
     */
    public CompletableFuture<Void> initCluster() {
        return host().founding().init();
    }

    /** @hidden the range store creates its first groups only when {@link #create} would not wait for the beginning of the cluster */
    public boolean awaitsFounding() {
        return !host().founding().status().reason().isEmpty();
    }

    /**
     * Creates an empty replica of a group that runs on other hosts. Unless this host is still a member, add it afterwards with
     * {@link RaftGroup#changeMembership} on the leader. The replica votes only after it has caught up. Only this method brings back a
     * removed replica. Repeating the call has no effect. Like {@link #create}, it first waits for the other hosts after a start.
     *
     * @param firstMemberIds the group's {@link RaftGroup#firstMembers}, not its current members
     * @return completes when the replica is durable and runs, before it has caught up. Fails with an {@link IllegalStateException} if
     *     {@link io.balsa.client.HostAdmin#remove} has removed the group from all hosts
     * @throws IllegalArgumentException if an id is invalid
     */
    public CompletableFuture<Void> join(final int groupId, final int... firstMemberIds) {
        return additions.add(() -> parts.groups().lives().join(groupId, firstMemberIds));
    }

    /**
     * Stops this host's replica of a group, and deletes its data. Neither a late message nor a restart brings it back. If the group goes on
     * elsewhere, first remove this host from its members. The call has no effect if the host does not have the group. For a
     * whole group, use {@link #end}.
     *
     * @return completes when the removal is durable, and the state machine is closed
     */
    public CompletableFuture<Void> remove(final int groupId) {
        return parts.groups().remove(groupId);
    }

    /**
     * Ends a group for good, and deletes its replicas on all hosts. Any host may get the call. A host that is down deletes its replica when it
     * returns. A repeated call spares a group that was restored since, unless this host has had a replica of it.
     *
     * @return completes like {@link #remove}, and when the other hosts that answer have deleted their replicas. Fails with an
     *     {@link IllegalStateException} if only silent hosts have the group
     */
    public CompletableFuture<Void> end(final int groupId) {
        return parts.groups().lives().end(groupId);
    }

    /** @hidden each host of the range store ends its own merged ranges, so this asks no other host, and also records the end of a lost one */
    public CompletableFuture<Void> endId(final int groupId) {
        return parts.groups().lives().endId(groupId);
    }

    /** @hidden the range store ends the merged ranges among the groups that any host has or had */
    public int[] recordedGroups() {
        return parts.groups().recordedIds();
    }

    /** Returns the ids of the groups on this host, sorted, including those whose replica has failed. */
    public int[] groups() {
        return parts.groups().groups();
    }

    /**
     * Returns this host's replica of a group.
     *
     * @throws NoSuchElementException if the group is not one of the {@link #groups}
     */
    public RaftGroup group(final int groupId) {
        final HostedGroup group = find(groupId);
        if (group == null) {
            throw new NoSuchElementException("the group is not on this host: groupId=" + groupId + ", nodeId="
                    + config.nodeId() + "; create or join it, and wait for that future");
        }
        return new RaftGroup(front(), groupId, group);
    }

    /** Adds a listener. It first learns of the replicas that the host already has, and then of each change. */
    public void addGroupListener(final GroupListener listener) {
        parts.groups().watch(new GroupWatch(front(), parts.groups(), Objects.requireNonNull(listener, "listener")));
    }

    /** Returns the settings of the host. */
    public NodeConfig config() {
        return config;
    }

    /** Returns the addresses of this host and of the hosts that it knows, sorted by id. */
    public List<Member> hosts() {
        return host().addresses().members();
    }

    /** Returns the metrics of this host. They are sums over the groups, so their number is fixed. */
    public List<Metric> metrics() {
        return List.copyOf(parts.metrics());
    }

    /**
     * Adds metrics of the service to {@link #metrics} and to the monitoring port.
     *
     * @throws IllegalArgumentException if a name is taken, or if a name or a help text does not suit Prometheus
     */
    public void addMetrics(final List<Metric> added) {
        NodeMetrics.addTo(parts.metrics(), added);
    }

    /** @hidden only clients in the same process use this port */
    @Override
    public LocalPort localPort() {
        return host().clientPort().localPort();
    }

    @Override
    public TlsConfig tls() {
        return config.tls();
    }

    /** Runs one cycle of each loop; see {@link RaftNode#doWork}. Only for {@link ThreadingMode#INVOKER}. */
    public int doWork() {
        return invokedAgents().invoke();
    }

    BalsaClient clientOf(final int groupId) {
        return ownClient.get().group(groupId);
    }

    /** Like {@link #clientOf}, for one request. Such a client is released after the removal of its group. */
    BalsaClient borrowClient(final int groupId) {
        return ownClient.get().groupWhile(groupId, id -> find(id) != null);
    }

    @Nullable
    HostedGroup find(final int groupId) {
        return parts.groups().find(groupId);
    }

    GroupHost parts() {
        return parts;
    }

    HostDesk desk() {
        return parts.desk();
    }

    InvokedAgents invokedAgents() {
        return runner.invokedAgents();
    }

    Host host() {
        return parts.host();
    }

    /** Waits until the host has stopped, because it was closed or because of a fatal error. */
    public void awaitStop() throws InterruptedException {
        runner.awaitStop();
    }

    /** Returns the fatal error that stopped the host, or null if there was none. */
    public @Nullable Throwable failure() {
        return runner.failure();
    }

    /** Hands over the groups that this host leads, and closes it with all its state machines; see {@link RaftNode#close}. */
    @Override
    public void close() {
        runner.close();
    }

    private RaftGroup.Front front() {
        return new RaftGroup.Front(config.nodeId(), this::borrowClient, this::clientOf);
    }
}
