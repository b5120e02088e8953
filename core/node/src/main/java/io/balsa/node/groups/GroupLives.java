package io.balsa.node.groups;

import io.balsa.client.hosts.FoundingDesk;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.Standing;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.Origin;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.host.Host;
import io.balsa.node.lifecycle.Evidence;
import io.balsa.node.lifecycle.GroupLife;
import io.balsa.node.lifecycle.Holding;
import io.balsa.node.lifecycle.IdClaims;
import io.balsa.node.lifecycle.LifeRules;
import io.balsa.node.lifecycle.Request;
import io.balsa.node.lifecycle.Ruling;
import io.balsa.node.lifecycle.Sighting;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.ReplacedByRestore;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, joins and ends groups: it gathers the evidence, asks {@link LifeRules}, and lets {@link Groups} carry out the ruling.
 *
 * <p>Threading: any thread. The private steps run inside an operation of the group.
 */
public final class GroupLives implements IdClaims.Local {
    private final Host host;
    private final Groups groups;
    private final Holdings holdings;
    private final InventoryExchange inventory;
    private final Children children;
    private final PeerCalls calls;
    private final GroupLoop first;
    private final IdClaims claims;
    private final int nodeId;

    GroupLives(final Host host, final Groups groups, final Children children, final PeerCalls calls) {
        this.host = host;
        this.groups = groups;
        this.children = children;
        this.calls = calls;
        holdings = groups.holdings();
        inventory = holdings.inventory();
        first = groups.loops().getFirst();
        claims = new IdClaims(inventory, calls, first, this);
        nodeId = host.config().nodeId();
    }

    IdClaims claims() {
        return claims;
    }

    /** See {@code RaftHost.create}. */
    public CompletableFuture<Void> create(final int groupId, final int... memberIds) {
        final Membership members = membership(groupId, memberIds);
        requireMember(groupId, members);
        return create(groupId, members, 0, Integer.MAX_VALUE);
    }

    /** A creation that waits for silent hosts gives up its turn, so that an operator can still restore or remove the group. */
    CompletableFuture<Void> create(final int groupId, final Membership members, final int waits, final int maxWaits) {

        return groups.inTurn(groupId, () -> found(groupId, members, new Request.Create(members), Evidence.NONE))
                .thenCompose(ruling -> {
                    if (ruling != Ruling.WAIT) {
                        return Groups.done();
                    }
                    final FoundingDesk.Status cluster = host.founding().status();
                    if (waits == maxWaits
                            || (maxWaits < Integer.MAX_VALUE && cluster.stage() == FoundingDesk.Stage.AWAITS_ORDER)) {
                        final String reason = cluster.reason();
                        throw reason.isEmpty()
                                ? ruling.toException("groupId=" + groupId + ", nodeId=" + nodeId)
                                : new IllegalStateException(reason);
                    }
                    // The first answers may only have crossed the news of another member.
                    return (waits == 0 ? Groups.done() : claims.whenContactChanges())
                            .thenCompose(_ -> create(groupId, members, waits + 1, maxWaits));
                });
    }

    private CompletableFuture<Ruling> found(
            final int groupId, final Membership members, final Request request, final Evidence evidence) {
        final Ruling ruling = holdings.rulesOf(groupId).decide(request, evidence);
        if (ruling == Ruling.WAIT && evidence.proof() == null) {
            requireMember(groupId, members);
            return inventory
                    .whenInformed()
                    .thenCompose(_ -> claims.claim(groupId, members))
                    .thenComposeAsync(heard -> found(groupId, members, request, heard), groups.loopOf(groupId))
                    .exceptionallyCompose(
                            error -> claims.withdraw(groupId).thenCompose(_ -> CompletableFuture.failedFuture(error)));
        }
        if (ruling == Ruling.FOUND) {
            checkHosts(groupId, members, evidence.sighting() == Sighting.NONE);
        }
        // A single voter can commit before the next tick, and the other hosts must know of its group by then.
        return carryOut(ruling, groupId, members, 0).thenApply(_ -> {
            if (ruling == Ruling.FOUND) {
                inventory.onReplica(groupId, true);
                first.execute(inventory::exchange);
            }
            return ruling;
        });
    }

    private void requireMember(final int groupId, final Membership members) {
        if (!members.contains(nodeId)) {
            throw new IllegalArgumentException(
                    "a host can only create a group of which it is a member: groupId=" + groupId + ", nodeId=" + nodeId
                            + ", " + members + "; to add this host to a running group, use join");
        }
    }

    private void checkHosts(final int groupId, final Membership members, final boolean isFirst) {
        if (isFirst) {
            holdings.checkNotDrained(groupId, members.voters());
        }
        final int[] knownIds = host.addresses().addressedIds();
        if (IntStream.of(members.voters()).anyMatch(id -> Arrays.binarySearch(knownIds, id) < 0)) {
            throw new IllegalStateException("this host has no address for a member: groupId=" + groupId + ", " + members
                    + ", known hosts=" + Arrays.toString(knownIds) + "; start that host with advertise first");
        }
    }

    /** See {@code RaftHost.join}. */
    public CompletableFuture<Void> join(final int groupId, final int... firstMemberIds) {
        return join(groupId, new Request.Join(membership(groupId, firstMemberIds), 0), false);
    }

    /** @param isForMove whether the replica gets the mark of a move or loses it, even if it exists */
    CompletableFuture<Void> join(final int groupId, final Request.Join join, final boolean isForMove) {
        final GroupLoop loop = groups.loopOf(groupId);
        return groups.inTurn(
                groupId,
                () -> (join.origin() != 0 || groups.find(groupId) != null ? Groups.done() : refresh(groupId))
                        .thenComposeAsync(
                                _ -> {
                                    final Ruling ruling =
                                            holdings.rulesOf(groupId).decide(join, Evidence.NONE);
                                    if (ruling == Ruling.JOIN) {
                                        holdings.checkNotDrained(groupId, nodeId);
                                    }
                                    return carryOut(ruling, groupId, join.firstMembers(), join.origin());
                                },
                                loop)
                        .thenComposeAsync(
                                _ -> {
                                    final HostedGroup group = Objects.requireNonNull(groups.find(groupId));
                                    if (!isForMove) {
                                        group.move.clear();
                                        return Groups.done();
                                    }
                                    group.move.set();
                                    return loop.whenDurable();
                                },
                                loop));
    }

    /** A split or a restore on other hosts may just have used an ended id again. */
    private CompletableFuture<Void> refresh(final int groupId) {
        return inventory
                .whenInformed()
                .thenComposeAsync(
                        _ -> inventory.get().holdersOf(groupId).findAny().isEmpty()
                                ? inventory.refresh(groupId)
                                : Groups.done(),
                        first);
    }

    /** The leader repeats an invitation that has no effect. */
    void onInvitation(final int groupId, final Membership firstMembers, final long origin) {
        if (takesInvitation(groupId)) {
            final CompletableFuture<Void> unused = groups.inTurn(
                    groupId,
                    () -> carryOut(
                            holdings.rulesOf(groupId).decide(new Request.Invite(origin), Evidence.NONE),
                            groupId,
                            firstMembers,
                            origin));
        }
    }

    private boolean takesInvitation(final int groupId) {
        return !groups.isChanging(groupId) && groups.find(groupId) == null && groups.takesGroups();
    }

    /** Asks a first member to found its replica. This is no {@code Invitation} message, which an earlier release answers with a join. */
    void callFellow(final int hostId, final int groupId, final Membership firstMembers) {
        if (firstMembers.contains(hostId) && !inventory.get().hasRow(hostId, groupId)) {
            final HostCall call = new HostCall.Create(
                    groupId, 1, IntStream.of(firstMembers.voters()).boxed().toList());
            first.execute(() -> {
                final CompletableFuture<byte[]> unused = calls.call(hostId, call);
            });
        }
    }

    /** Answers {@link #callFellow}. The caller repeats a call that has no effect. */
    void follow(final int groupId, final Membership members) {
        if (members.contains(nodeId) && takesInvitation(groupId)) {
            final Request request = new Request.Follow(members, inventory.isComplete());
            final CompletableFuture<Ruling> unused =
                    groups.inTurn(groupId, () -> found(groupId, members, request, Evidence.NONE));
        }
    }

    static Membership membership(final int groupId, final int[] memberIds) {
        if (memberIds.length == 0) {
            throw new IllegalArgumentException(
                    "a group needs members: groupId=" + groupId + "; name the hosts that create it");
        }
        return Membership.ofVoters(memberIds);
    }

    private CompletableFuture<Void> carryOut(
            final Ruling ruling, final int groupId, final Membership members, final long origin) {
        final HostedGroup known = groups.find(groupId);
        return switch (ruling) {
            case FOUND, JOIN -> groups.addEmpty(groupId, members, ruling == Ruling.JOIN, origin);
            case NOTHING, WAIT -> known == null ? Groups.done() : whenRunning(known);
            default ->
                throw ruling.toException("groupId=" + groupId + ", nodeId=" + nodeId + ", first members="
                        + Arrays.toString(members.voters())
                        + (known == null
                                ? ""
                                : ", found="
                                        + Arrays.toString(known.firstMembers().voters())));
        };
    }

    /** A replica that a restore has replaced is no failure of the call, because its group goes on elsewhere. */
    private static CompletableFuture<Void> whenRunning(final HostedGroup group) {
        return switch (group.failure()) {
            case null -> Groups.done();
            case ReplacedByRestore _ -> Groups.done();
            case HistoryConflict conflict -> throw conflict;
            case Throwable failure ->
                throw new IllegalStateException(
                        "the group exists, but its replica has failed: groupId=" + group.id
                                + "; restart the host, or remove the group and join it",
                        failure);
        };
    }

    /** Returns whether a creation or a split is about to take an id. */
    Evidence claimsOf(final int groupId) {
        return Evidence.ofClaim(claims.isClaimed(groupId) || children.isClaimed(groupId));
    }

    @Override
    public CompletableFuture<Sighting> sight(final int claimantId, final HostCall.Claim.Id id) {
        final HostedGroup group = groups.find(id.groupId());
        if (group == null) {
            return CompletableFuture.completedFuture(
                    children.isClaimed(id.groupId()) ? Sighting.CLAIMED : Sighting.NONE);
        }
        return group.loop.fitness().hangs()
                ? CompletableFuture.completedFuture(Sighting.RECORDED)
                : CompletableFuture.supplyAsync(
                        () -> {
                            final LifeRules rules = holdings.rulesOf(group.id);
                            final Membership members =
                                    group.isRunning() ? group.published.membership() : group.firstMembers();
                            return rules.own().life().hasReplica()
                                    ? rules.sight(claimantId, id.digest(), members)
                                    : Sighting.RECORDED;
                        },
                        group.loop);
    }

    @Override
    public boolean isChanging(final int groupId) {
        return groups.isChanging(groupId);
    }

    @Override
    public Verdict clusterVerdict() {
        return holdings.checkFounding();
    }

    /** See {@code RaftHost.end}. The calls to the other hosts come after the turn, because these may be ending the group, too. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public CompletableFuture<Void> end(final int groupId) {
        final GroupLoop loop = groups.loopOf(groupId);
        return groups.inTurn(
                        groupId,
                        () -> findLog(groupId)
                                .thenComposeAsync(
                                        log -> log == null
                                                ? CompletableFuture.completedFuture(Groups.done())
                                                : endEverywhere(groupId, log),
                                        loop))
                .thenCompose(told -> told);
    }

    /** The outer future ends the turn, and the inner one the calls. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private CompletableFuture<CompletableFuture<Void>> endEverywhere(final int groupId, final long origin) {
        final int[] hostIds = otherHolders(groupId);
        return holdings.end(groupId, () -> groups.bury(groupId, origin))
                .thenApplyAsync(
                        _ -> CompletableFuture.allOf(IntStream.of(hostIds)
                                // A silent host learns of the end from the tombstones.
                                .mapToObj(id -> calls.call(id, new HostCall.Ended(groupId, origin))
                                        .exceptionally(_ -> null))
                                .toArray(CompletableFuture<?>[]::new)),
                        first);
    }

    private int[] otherHolders(final int groupId) {
        final int[] linkedIds = groups.loopOf(groupId).router().peerGroups().hostsWith(groupId);
        return IntStream.concat(inventory.get().holdersOf(groupId), IntStream.of(linkedIds))
                .filter(id -> id != nodeId)
                .distinct()
                .toArray();
    }

    /** Returns the origin of the log to end, 0 if it has none yet, or null if the call only repeats an earlier end. */
    private CompletableFuture<@Nullable Long> findLog(final int groupId) {
        final HostedGroup group = groups.find(groupId);
        if (group != null && group.origin() != 0 && !(group.failure() instanceof ReplacedByRestore)) {
            return CompletableFuture.completedFuture(group.origin());
        }
        return refresh(groupId)
                .thenComposeAsync(
                        _ -> {
                            final Holding own = holdings.rulesOf(groupId).own();
                            final Inventory known = inventory.get();
                            if (known.endOf(groupId) > 0
                                    && group == null
                                    && (own.life() == GroupLife.ENDED || !known.hasRow(nodeId, groupId))) {
                                return CompletableFuture.completedFuture(null);
                            }
                            return CompletableFuture.completedFuture(otherHolders(groupId))
                                    .thenComposeAsync(ids -> askForOrigin(groupId, ids, own.origin()), first);
                        },
                        groups.loopOf(groupId));
    }

    /** Only the origin of its log proves to a silent host that its replica has ended. */
    private CompletableFuture<@Nullable Long> askForOrigin(
            final int groupId, final int[] hostIds, final long ownOrigin) {
        final List<CompletableFuture<Standing>> answers = IntStream.of(hostIds)
                .mapToObj(id -> Standing.ask(calls.call(id, new HostCall.AskStanding(groupId))))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                    final long origin = answers.stream()
                            .map(CompletableFuture::join)
                            .filter(each -> each.origin() != 0)
                            .max(Comparator.comparing(Standing::kind))
                            .map(Standing::origin)
                            .orElse(ownOrigin);
                    if (origin == 0
                            && answers.stream().anyMatch(each -> each.join().kind() == Standing.Kind.UNSURE)) {
                        throw new IllegalStateException(
                                "the group is on hosts that do not show it, so it has not ended: groupId=" + groupId
                                        + ", hosts=" + Arrays.toString(hostIds)
                                        + "; start them, or call end on one of them");
                    }
                    return origin;
                });
    }

    /** Ends a group on this host, by order. Without a replica or a tombstone, it only records the end. */
    public CompletableFuture<Void> endId(final int groupId) {
        return groups.inTurn(
                groupId,
                () -> holdings.end(
                        groupId,
                        () -> groups.find(groupId) == null
                                        && groups.loopOf(groupId).log().originOf(groupId) == 0
                                ? Groups.done()
                                : groups.bury(groupId, 0)));
    }

    /** Ends a group on this host, by the order of a caller that has seen this origin. A split may have taken the id since then. */
    CompletableFuture<Void> end(final int groupId, final long origin) {
        return groups.inTurn(groupId, () -> {
            final Origin own =
                    groups.loopOf(groupId).log().originMarkOf(groupId).origin();
            return own.number() != origin && Descent.of(own) != null
                    ? Groups.done()
                    : holdings.end(groupId, () -> groups.bury(groupId, origin));
        });
    }

    /** Deletes the replica of a log that has ended on another host. */
    CompletableFuture<Void> onEnded(final int groupId, final long origin) {
        return groups.inTurn(groupId, () -> {
            final HostedGroup group = groups.find(groupId);
            if (group == null || !DeletionGuard.isOfLog(group, origin)) {
                return Groups.done();
            }
            group.loop.events().enter(groupId);
            NodeEvents.dissolved(nodeId);
            return groups.bury(groupId, origin);
        });
    }
}
