package io.balsa.node.groups;

import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.Standing;
import io.balsa.client.hosts.Standing.Kind;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.shared.SharedLog;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.lifecycle.Evidence;
import io.balsa.node.lifecycle.Request;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.MoveMark;
import io.balsa.node.replica.NewGroup;
import io.balsa.node.replica.SplitHost;
import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.Invitation;
import io.balsa.node.replica.peers.PeerGroups;
import io.balsa.node.replica.peers.SplitHandler.Stage;
import io.balsa.node.status.PublishedStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates the replicas of groups that come from a split: with the state that the parent hands over, or empty after an {@link Invitation}.
 * Before that, it checks the id of the child.
 *
 * <p>Threading: any loop. Each creation is an operation of {@link Groups}.
 */
final class Children implements SplitHost {
    /** What this host knows about the parent of a child, or about an earlier ancestor. */
    private enum Parent {
        /** It has been on this disk since before the split, perhaps as a tombstone. So this host has not forgotten the child. */
        INTACT,
        /** It is on its way to the split, so it will hand over the state without a second transfer. */
        APPROACHING,
        UNKNOWN
    }

    private final Groups groups;
    private final GroupFolders folders;
    private final int nodeId;
    /** The split for which each id is kept free. A claim lasts while the parent waits at that split. */
    private final Map<Integer, Descent> claims = new ConcurrentHashMap<>();

    private final PeerCalls calls;

    Children(final Groups groups, final GroupFolders folders, final PeerCalls calls, final int nodeId) {
        this.calls = calls;
        this.groups = groups;
        this.folders = folders;
        this.nodeId = nodeId;
    }

    @Override
    public CompletableFuture<Stage> claim(final NewGroup child) {
        final int groupId = child.groupId();
        return groups.inTurn(groupId, () -> CompletableFuture.completedFuture(claimHere(child)))
                .thenComposeAsync(
                        stage -> stage == Stage.CLAIMED
                                ? checkOtherHosts(child)
                                : CompletableFuture.completedFuture(stage),
                        groups.loops().getFirst())
                .thenCombine(
                        isUsedElsewhere(groupId, child.firstMembers()), (stage, isUsed) -> isUsed ? Stage.TAKEN : stage)
                .exceptionally(error -> Stage.BARRED);
    }

    /** Of two splits that each claim first and ask then, one sees the other. The hosts of the parent check the id themselves. */
    private CompletableFuture<Stage> checkOtherHosts(final NewGroup child) {
        final int parentId = child.descent().parentId();
        final Membership members =
                Objects.requireNonNull(groups.find(parentId)).published.membership();
        final Inventory known = groups.holdings().inventory().get();
        return groups.lives()
                .claims()
                .hasRival(child.groupId(), id -> id != nodeId && !members.contains(id) && !known.holds(id, parentId))
                .thenApply(hasRival -> hasRival ? Stage.TAKEN : Stage.CLAIMED);
    }

    private Stage claimHere(final NewGroup child) {
        claims.values().removeIf(split -> !isWaiting(split));
        final boolean isClaimed =
                !claims.getOrDefault(child.groupId(), child.descent()).equals(child.descent())
                        || groups.lives().claims().isClaimed(child.groupId());
        final Request request = new Request.CheckSplit(child.firstMembers(), child.descent());
        return switch (groups.holdings().rulesOf(child.groupId()).decide(request, Evidence.ofClaim(isClaimed))) {
            case FOUND -> {
                renewClaim(child.groupId(), child.descent());
                yield Stage.CLAIMED;
            }
            case REFUSE_TAKEN -> Stage.TAKEN;
            default -> Stage.BARRED;
        };
    }

    @Override
    public void renewClaim(final int childId, final Descent descent) {
        claims.values().removeIf(split -> !isWaiting(split));
        claims.putIfAbsent(childId, descent);
    }

    boolean isClaimed(final int groupId) {
        final Descent split = claims.get(groupId);
        return split != null && isWaiting(split);
    }

    private boolean isWaiting(final Descent split) {
        final HostedGroup parent = groups.find(split.parentId());
        return parent != null
                && parent.isRunning()
                && parent.published.get(PublishedStatus.Figure.APPLIED_INDEX) <= split.index();
    }

    /** A replica on another host counts unless that host shows that it is empty, as after a join that has overtaken the split. */
    private CompletableFuture<Boolean> isUsedElsewhere(final int groupId, final Membership members) {
        final PeerGroups peers = groups.loopOf(groupId).router().peerGroups();
        // The replica of a silent member may be such an empty one. That host checks the id when it returns.
        final IntStream holderIds = groups.holdings()
                .inventory()
                .get()
                .holdersOf(groupId)
                .filter(hostId -> hostId != nodeId && !members.contains(hostId));
        return IntStream.concat(IntStream.of(peers.hostsWith(groupId)), holderIds)
                .distinct()
                .mapToObj(hostId -> Standing.ask(CompletableFuture.completedFuture(new HostCall.AskStanding(groupId))
                                .thenComposeAsync(
                                        call -> calls.call(hostId, call),
                                        groups.loops().get(0)))
                        .thenApply(answer -> answer.kind() == Kind.SERVING || answer.kind() == Kind.UNSURE))
                .reduce(
                        CompletableFuture.completedFuture(false),
                        (one, other) -> one.thenCombine(other, Boolean::logicalOr));
    }

    @Override
    public void restart(final int groupId, final Set<Long> refusedIndexes) {
        final HostedGroup group = Objects.requireNonNull(groups.find(groupId));
        final int replicaKey = group.replicaKey();
        group.refusedSplits = Stream.concat(group.refusedSplits.stream(), refusedIndexes.stream())
                .collect(Collectors.toUnmodifiableSet());
        groups.restartIf(group, () -> group.isRunning() && group.replicaKey() == replicaKey);
    }

    @Override
    public Set<Long> refusalsOf(final int groupId) {
        final HostedGroup group = groups.find(groupId);
        return group == null ? Set.of() : group.refusedSplits;
    }

    @Override
    public CompletableFuture<Void> store(final NewGroup child) {
        return groups.inTurn(child.groupId(), () -> place(child));
    }

    @Override
    public boolean has(final int groupId) {
        return groups.find(groupId) != null;
    }

    @Override
    public boolean hasCommitted(final int childId, final Descent descent) {
        final HostedGroup child = groups.find(childId);
        return child != null
                && child.published.get(PublishedStatus.Figure.LOG_ORIGIN)
                        == descent.origin().number()
                && child.published.get(PublishedStatus.Figure.COMMIT_INDEX) > descent.index();
    }

    /** The sender repeats an invitation that has no effect. */
    @Override
    public void onInvitation(final Invitation invitation) {
        final int groupId = invitation.groupId();
        final GroupLoop loop = groups.loopOf(groupId);
        if (groups.isChanging(groupId)) {
            return;
        }
        final CompletableFuture<Void> unused = groups.inTurn(
                groupId,
                () -> nearestKnown(invitation.lineage())
                        .thenComposeAsync(parent -> accept(invitation, parent), loop)
                        .exceptionallyAsync(
                                error -> {
                                    loop.events().enter(groupId);
                                    NodeEvents.childLeftOut(
                                            nodeId,
                                            String.valueOf(GroupOperations.causeOf(error)
                                                    .getMessage()));
                                    return null;
                                },
                                loop));
    }

    /** Adds the splits of the ancestors that this host has or had. It skips an ancestor whose loop is blocked, so that no tasks pile up. */
    CompletableFuture<Invitation> withLineage(final Invitation invitation) {
        final int oldestId =
                invitation.lineage().get(invitation.lineage().size() - 1).parentId();
        final GroupLoop loop = groups.loopOf(oldestId);
        if (invitation.lineage().size() == Invitation.MAX_LINEAGE
                || loop.fitness().isBlocked()) {
            return CompletableFuture.completedFuture(invitation);
        }
        return CompletableFuture.supplyAsync(
                        () -> loop.log().originMarkOf(oldestId).origin(), loop)
                .thenComposeAsync(
                        origin -> {
                            final Descent earlier = Descent.of(origin);
                            return earlier == null
                                    ? CompletableFuture.completedFuture(invitation)
                                    : withLineage(invitation.withEarlier(earlier));
                        },
                        groups.loopOf(invitation.groupId()));
    }

    private CompletableFuture<Parent> nearestKnown(final List<Descent> lineage) {
        final Descent nearest = lineage.get(0);
        return CompletableFuture.supplyAsync(() -> parentOf(nearest), groups.loopOf(nearest.parentId()))
                .thenCompose(parent -> parent == Parent.UNKNOWN && lineage.size() > 1
                        ? nearestKnown(lineage.subList(1, lineage.size()))
                        : CompletableFuture.completedFuture(parent));
    }

    private Parent parentOf(final Descent descent) {
        if (groups.loopOf(descent.parentId()).log().forgottenIndexOf(descent.parentId()) >= descent.index()) {
            return Parent.UNKNOWN;
        }
        final HostedGroup parent = groups.find(descent.parentId());
        return parent != null && parent.approaches(descent.index()) ? Parent.APPROACHING : Parent.INTACT;
    }

    private CompletableFuture<Void> accept(final Invitation invitation, final Parent parent) {
        // A replica with a loss mark is of no use without a leader.
        return parent == Parent.INTACT || (parent == Parent.UNKNOWN && invitation.isFromLeader())
                ? place(new NewGroup(
                        invitation.groupId(),
                        invitation.descent(),
                        invitation.firstMembers(),
                        parent == Parent.UNKNOWN,
                        null))
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> place(final NewGroup child) {
        final GroupLoop loop = groups.loopOf(child.groupId());
        final Request request = new Request.Split(child.firstMembers(), child.descent(), child.start() != null);
        return switch (groups.holdings().rulesOf(child.groupId()).decide(request, Evidence.NONE)) {
            case FOUND, JOIN -> {
                if (!has(child.groupId())) {
                    yield create(child, loop);
                }
                yield child.start() != null || child.clearsMarkIn(loop.log()) ? adopt(child, loop) : Groups.done();
            }
            case NOTHING -> child.start() == null ? Groups.done() : loop.whenDurable();
            case REFUSE_REMOVED -> refuse(child, "a replica with this id was removed from this host", "join it");
            default ->
                refuse(
                        child,
                        "another group has this id",
                        "move that group's data to an unused id, and only then remove it from this host");
        };
    }

    private static CompletableFuture<Void> refuse(final NewGroup child, final String reason, final String advice) {
        return CompletableFuture.failedFuture(new IllegalStateException(reason + ": groupId=" + child.groupId()
                + ", parent=" + child.descent().parentId() + ", index="
                + child.descent().index() + "; " + advice));
    }

    private CompletableFuture<Void> create(final NewGroup child, final GroupLoop loop) {
        final int groupId = child.groupId();
        final SharedLog log = loop.log();
        groups.checkRoom(loop, groupId);
        // Unless the host has lost the replica, a folder holds only the remains of an interrupted split.
        return (child.mayHaveExisted() ? folders.setAside(groupId) : folders.delete(groupId))
                .thenCompose(none -> write(child, log))
                .thenCompose(none -> groups.add(
                        groups.newGroup(groupId, child.firstMembers()),
                        child.start() == null ? null : child,
                        () -> store(child, log)))
                // If the group is stored and only fails to start, its state is safe.
                .exceptionallyComposeAsync(
                        error -> log.contains(groupId) ? loop.whenDurable() : CompletableFuture.failedFuture(error),
                        loop);
    }

    /** The learner of a move is a learner of the child, too. */
    private ReplicaStorage store(final NewGroup child, final SharedLog log) {
        final ReplicaStorage storage = child.storeIn(log);
        final HostedGroup parent = groups.find(child.descent().parentId());
        if (parent != null && parent.move.covers(child.descent().index())) {
            MoveMark.setIn(storage.state());
        }
        return storage;
    }

    /** Writes the first snapshot, if there is one. A failure leaves no files. */
    private CompletableFuture<Void> write(final NewGroup child, final SharedLog log) {
        final NewGroup.Start start = child.start();
        return start == null
                ? CompletableFuture.completedFuture(null)
                : start.write()
                        .apply(log.directoryOf(child.groupId()))
                        .exceptionallyCompose(error -> folders.delete(child.groupId())
                                .thenCompose(none -> CompletableFuture.failedFuture(error)));
    }

    /** Starts an empty replica again as the child. It keeps its term and its vote. */
    private CompletableFuture<Void> adopt(final NewGroup child, final GroupLoop loop) {
        final HostedGroup group = Objects.requireNonNull(groups.find(child.groupId()));
        if (!group.isRunning()) {
            return refuse(child, "the empty replica has failed", "restart the host");
        }
        final SharedLog log = loop.log();
        final NewGroup.Start start = child.start();
        groups.checkRoom(loop, group.id);
        final CompletableFuture<Void> cleared = groups.suspend(group)
                .thenCompose(none -> folders.delete(group.id))
                .thenComposeAsync(
                        none -> {
                            child.adoptIn(log);
                            return loop.whenDurable();
                        },
                        loop);
        final CompletableFuture<Void> written = cleared.thenCompose(none -> write(child, log));
        return written.handle((none, error) -> error == null ? start : null)
                .thenComposeAsync(
                        first -> {
                            if (first != null) {
                                log.open(group.id)
                                        .log()
                                        .tryReset(child.descent().index(), first.term());
                            }
                            return groups.resume(group, first == null ? null : child);
                        },
                        loop)
                .thenCompose(none -> written);
    }
}
