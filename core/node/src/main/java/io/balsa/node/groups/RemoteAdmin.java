package io.balsa.node.groups;

import io.balsa.access.Administrators;
import io.balsa.access.Administrators.Scope;
import io.balsa.access.Caller;
import io.balsa.access.Login;
import io.balsa.client.HostStatus;
import io.balsa.client.ReplicaReport;
import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk;
import io.balsa.client.hosts.HostPage;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.RestoreCall;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.host.AddressExchange;
import io.balsa.node.host.Host;
import io.balsa.node.host.PartSettings;
import io.balsa.node.lifecycle.Request;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.placement.Placement;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Answers the calls of {@link io.balsa.client.HostAdmin}. Every client may list the replicas. Only {@link Administrators} may change
 * them.
 *
 * <p>Threading: the first loop. A change runs on the loop of its group.
 */
final class RemoteAdmin implements HostDesk {
    private static final Answer DONE = Answer.of(ResponseStatus.OK, "");
    private static final Answer BUSY =
            Answer.of(ResponseStatus.CHANGE_DELAYED, "another change of the group is running");

    private static final Set<CallFrame.Operation> OPEN_TO_ALL =
            Set.of(CallFrame.Operation.LIST, CallFrame.Operation.INVENTORY, CallFrame.Operation.GONE);

    /** The caller has reached the members, but this host may still have to connect to one that has just started. */
    private static final int CREATE_WAITS = 3;

    private final NodeConfig config;
    private final AddressExchange addresses;
    private final InventoryExchange inventory;
    private final Groups groups;
    private final GroupLives lives;
    private final RestoreDesk restores;
    private final NodeStatus process;
    private final NanoClock clock;
    private final SpareRoom room;
    private final DeletionGuard guard;
    private final long startNs;
    private @Nullable Placement placement;

    /** @param process provides the figures that belong to no group */
    RemoteAdmin(
            final Groups groups,
            final RestoreDesk restores,
            final NodeStatus process,
            final Host host,
            final PeerCalls calls) {
        config = host.config();
        this.groups = groups;
        lives = groups.lives();
        this.restores = restores;
        this.process = process;
        clock = host.environment().clock();
        room = new SpareRoom(config, host.environment(), groups);
        addresses = host.addresses();
        inventory = groups.holdings().inventory();
        final Supplier<IntStream> hostIds =
                () -> IntStream.of(addresses.addressedIds()).filter(id -> !isDrained(id) && !addresses.isForgotten(id));
        guard = new DeletionGuard(config.nodeId(), groups, calls, hostIds);
        startNs = clock.nanoTime();
    }

    void use(final Placement ofHost) {
        placement = ofHost;
    }

    boolean isDrained(final int hostId) {
        return placement != null && placement.isDrained(hostId);
    }

    /** Answers the call of another host. Only placement and the life of a group make changes in that way. */
    CompletableFuture<Answer> answerHost(final int callerId, final HostCall call) {
        return switch (call) {
            case HostCall.AskStanding _, HostCall.ReadRows _ -> obey(call, PeerCalls.MAX_ANSWER_BYTES, () -> 0);
            case HostCall.ListLed(int firstId) -> ok(LedGroups.page(groups, config.nodeId(), callerId, firstId));
            case HostCall.MergeRows news -> ok(inventory.onNews(Inventory.of(news)));
            case HostCall.Claim claim -> lives.claims().answer(callerId, claim).thenCompose(RemoteAdmin::ok);
            case HostCall.Create(int groupId, int _, List<Integer> voterIds) -> {
                lives.follow(groupId, GroupLives.membership(groupId, toArray(voterIds)));
                yield CompletableFuture.completedFuture(DONE);
            }
            // A group without an origin may elect its first leader before this call arrives.
            case HostCall.Ended(int groupId, long origin) ->
                (origin == 0 ? lives.end(groupId, 0) : lives.onEnded(groupId, origin)).thenApply(_ -> DONE);
            default -> answerPlacement(callerId, call);
        };
    }

    private static CompletableFuture<Answer> ok(final byte[] body) {
        return CompletableFuture.completedFuture(new Answer(ResponseStatus.OK, body));
    }

    private CompletableFuture<Answer> answerPlacement(final int callerId, final HostCall call) {
        if (placement != null && call instanceof HostCall.ListReplicas && call.groupId() == 0) {
            groups.loops().forEach(GroupLoop::probeDisk);
        }
        return placement == null ? new CompletableFuture<>() : placement.answer(callerId, call);
    }

    @Override
    public @Nullable String whyNotServed(final int groupId) {
        final HostedGroup group = groups.find(groupId);
        return group == null ? null : problemOf(group);
    }

    @Override
    public Presence presence(final int hostId, final int groupId) {
        final GroupLoop loop = groups.loopOf(groupId);
        return loop.fitness().isBlocked()
                ? Presence.UNKNOWN
                : loop.router().peerGroups().presence(hostId, groupId);
    }

    /** Every client may read this text. So it omits the message of the exception, which may contain the data of a service. */
    private static String problemOf(final HostedGroup group) {
        final Throwable failure = group.failure();
        return failure == null
                ? "starting or stopping"
                : "stopped by " + failure.getClass().getSimpleName() + ", see the host's log";
    }

    @Override
    public CompletableFuture<Answer> answer(final Caller caller, final byte[] call, final int maxBytes) {
        return CompletableFuture.completedFuture(call)
                .thenCompose(bytes -> begin(caller, bytes, maxBytes))
                .exceptionally(error -> Answer.of(
                        ResponseStatus.QUERY_FAILED,
                        String.valueOf(GroupOperations.causeOf(error).getMessage())));
    }

    private CompletableFuture<Answer> begin(final Caller caller, final byte[] bytes, final int maxBytes) {
        final Administrators rule = PartSettings.administrators(config);

        final RestoreCall restore = RestoreCall.decode(bytes);
        if (restore != null && rule.allows(Scope.HOST, caller, Login.NO_USERS)) {
            return restores.answer(caller, restore, maxBytes);
        }
        final CallFrame call = restore == null ? CallFrame.decode(bytes) : null;
        // A creation takes nothing away, so it needs only the right to change the members of a group.
        final Scope scope = call != null && call.operation() == CallFrame.Operation.CREATE ? Scope.GROUP : Scope.HOST;
        if (call == null || !(OPEN_TO_ALL.contains(call.operation()) || rule.allows(scope, caller, Login.NO_USERS))) {
            return CompletableFuture.completedFuture(Answer.of(
                    ResponseStatus.CHANGE_REFUSED,
                    "the groups of host " + config.nodeId() + " are not changed, because "
                            + rule.refusal(caller, Login.NO_USERS)));
        }
        return obey(HostCall.of(call), maxBytes, process::cpuNs);
    }

    /** Carries out a call without checking the caller. */
    CompletableFuture<Answer> obey(final HostCall call, final int maxBytes, final LongSupplier cpuNs) {
        return switch (call) {
            case HostCall.ListReplicas list ->
                CompletableFuture.completedFuture(list(list, maxBytes, cpuNs.getAsLong()));

            case HostCall.Create(int firstId, int count, List<Integer> voterIds) ->
                forEach(
                        firstId,
                        count,
                        id -> lives.create(id, GroupLives.membership(id, toArray(voterIds)), 0, CREATE_WAITS));
            case HostCall.Join join -> {
                room.promise(join.groupId(), join.moveBytes(), (long) join.moveHeapKib() << 10);
                final Request.Join request = new Request.Join(
                        GroupLives.membership(join.groupId(), toArray(join.firstMemberIds())), join.origin());
                yield forEach(join.groupId(), join.count(), id -> lives.join(id, request, join.isForMove()));
            }
            case HostCall.Remove(int firstId, int count) -> forEach(firstId, count, groups::remove);
            case HostCall.End(int firstId, List<Long> origins) ->
                forEach(firstId, origins.size(), id -> lives.end(id, origins.get(id - firstId)));
            case HostCall.Discard(int groupId, List<Integer> voterIds) ->
                guard.discard(groupId, voterIds).thenApply(_ -> DONE);
            case HostCall.AskStanding(int groupId) ->
                guard.standingIn(groupId).thenCompose(standing -> ok(standing.encode()));
            case HostCall.ReadRows read -> ok(inventory.current().answer(read, maxBytes));
            case HostCall.MergeRows news -> {
                inventory.merge(Inventory.of(news));
                yield inventory.whenDurable().thenApply(_ -> DONE);
            }
            case HostCall.ListGone _ ->
                CompletableFuture.completedFuture(Answer.of(
                        ResponseStatus.OK,
                        addresses.forgottenHosts().map(Member::clientAddress).collect(Collectors.joining("\n"))));
            case HostCall.ListLed _, HostCall.Claim _, HostCall.Ended _ ->
                throw new IllegalArgumentException("only a host may ask this: operation=" + call.operation());
            case HostCall.Init _ ->
                throw new IllegalArgumentException("only the client port answers this: operation=INIT");
            case HostCall.Lead lead -> onReplica(call, replica -> lead(replica, lead.toId()));
            case HostCall.Replace replace -> onReplica(call, replica -> replace(replica, replace));
            case HostCall.Mark mark ->
                Objects.requireNonNull(placement, "placement is off on this host")
                        .mark(mark.marks());
        };
    }

    private static int[] toArray(final List<Integer> ids) {
        return ids.stream().mapToInt(id -> id).toArray();
    }

    private Answer list(final HostCall.ListReplicas call, final int maxBytes, final long cpuNs) {
        if (call.groupId() == 0 && call.count() == CallFrame.MAX_COUNT) {
            room.measure();
        }
        final List<ReplicaReport> replicas = groups.from(call.groupId())
                .limit(call.count())
                .map(this::report)
                .toList();
        final HostStatus host = new HostStatus(
                config.nodeId(),
                "",
                config.getInt(NodeSetting.ZONE),
                TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNs),
                cpuNs,
                replicas,
                groups.takesGroups()
                        && !isDrained(config.nodeId())
                        && !inventory.get().isDrained(config.nodeId()),
                placement == null ? null : placement.report(),
                room.diskBytes(),
                room.heapBytes());
        return new Answer(ResponseStatus.OK, HostPage.encode(host, maxBytes));
    }

    private ReplicaReport report(final HostedGroup group) {
        final PublishedStatus status = group.published;
        // Read the index before the members, so that the members are at least as new.
        final long appliedIndex = status.get(Figure.APPLIED_INDEX);
        final Membership members = status.membership();
        final Replica replica = group.isRunning() ? group.replica() : null;
        return new ReplicaReport(
                group.id,
                config.nodeId(),
                (int) status.get(Figure.LEADER_ID),
                status.get(Figure.TERM),
                status.get(Figure.COMMIT_INDEX),
                appliedIndex,
                group.origin(),
                IntStream.of(members.members()).filter(members::isVoter).boxed().toList(),
                IntStream.of(members.learners()).boxed().toList(),
                members.isJoint(),
                IntStream.of(group.firstMembers().voters()).boxed().toList(),
                group.isRunning() ? "" : problemOf(group),
                status.reportedImpairment(),
                replica == null ? 0 : SpareRoom.sizeOf(replica),
                replica == null ? 0 : replica.applier().queryCount(),
                replica == null ? -1 : (int) status.get(Figure.COMMAND_VERSION),
                replica == null ? -1 : replica.features().ownCommandVersion(),
                replica == null ? 0 : room.heapBytesOf(replica),
                group.move.isSet());
    }

    private static CompletableFuture<Answer> forEach(
            final int firstId, final int count, final IntFunction<CompletableFuture<Void>> change) {
        return CompletableFuture.allOf(IntStream.range(0, count)
                        .mapToObj(i -> change.apply(firstId + i))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(none -> DONE);
    }

    private CompletableFuture<Answer> onReplica(
            final HostCall call, final Function<Replica, CompletableFuture<Answer>> change) {
        final HostedGroup group = groups.find(call.groupId());
        if (group == null) {
            throw new IllegalStateException("the host has no replica of the group: groupId=" + call.groupId());
        }
        return CompletableFuture.completedFuture(group)
                .thenComposeAsync(
                        found -> {
                            if (!found.isRunning()) {
                                throw new IllegalStateException("the replica does not run: " + problemOf(found));
                            }
                            final Replica replica = Objects.requireNonNull(found.replica());
                            return change.apply(replica);
                        },
                        group.loop);
    }

    private static CompletableFuture<Answer> lead(final Replica replica, final int toId) {
        return replica.raft().leaderId() == toId
                ? CompletableFuture.completedFuture(DONE)
                : replica.adminRequests().transferLeadership(toId).thenApply(none -> DONE);
    }

    private static CompletableFuture<Answer> replace(final Replica replica, final HostCall.Replace call) {
        final Raft raft = replica.raft();
        if (!raft.membership().contains(call.fromId())
                && (call.toId() == 0 || raft.membership().isVoter(call.toId()))) {
            return CompletableFuture.completedFuture(DONE);
        }
        final MembershipChange.Builder change = MembershipChange.builder();
        if (call.toId() != 0) {
            change.addVoter(call.toId());
        }
        final CompletableFuture<Membership> done = replica.adminRequests()
                .tryChange(
                        toArray(call.voterIds()), change.remove(call.fromId()).build());
        return done == null ? CompletableFuture.completedFuture(BUSY) : done.thenApply(members -> DONE);
    }
}
