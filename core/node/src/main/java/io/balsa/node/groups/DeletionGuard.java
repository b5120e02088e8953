package io.balsa.node.groups;

import io.balsa.client.Impairment;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Presence;
import io.balsa.client.hosts.Standing;
import io.balsa.client.hosts.Standing.Kind;
import io.balsa.codec.TermStart;
import io.balsa.consensus.History;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.ReplicaLog;
import io.balsa.log.shared.SharedLog;
import io.balsa.log.state.CommitMark;
import io.balsa.node.lifecycle.GroupLife;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.peers.ReplacedByRestore;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Decides whether this host deletes a replica that no operator has named. The host asks the other hosts for their {@link Standing}, and
 * needs one of three proofs. The opinion of the caller does not count, and neither does a silence.
 *
 * <pre>
 *   ended       another host has the tombstone of an end, for the log of this replica
 *   replaced    a majority of the voters serves without this host, and is ahead of all that this replica could still commit
 *   left over   this replica has never had an entry, no host has one, and a host has deleted its replica
 * </pre>
 *
 * <p>A replica that has failed needs the same proofs, so they use only what its log has stored. A replica whose committed
 * entries the others contradict is never replaced: it may be the last copy.
 *
 * <p>Threading: the first loop. The checks run on the loop of the group.
 *
 * @param hostIds returns the hosts that may have replicas
 */
record DeletionGuard(int nodeId, Groups groups, PeerCalls calls, Supplier<IntStream> hostIds) {
    /** Deletes a replica on proof, and fails otherwise. The caller's list only adds to the hosts that are asked. */
    CompletableFuture<Void> discard(final int groupId, final List<Integer> voterIds) {
        final HostedGroup group = groups.find(groupId);
        if (group == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (group.loop.fitness().hangs()) {
            throw new IllegalStateException(
                    "the replica is kept, because its loop or its disk hangs: groupId=" + groupId);
        }
        final boolean asksAll = group.published.get(Figure.LAST_INDEX) == 0;
        final Map<Integer, Standing> answers = new TreeMap<>();
        return CompletableFuture.allOf(IntStream.concat(
                                hostIds.get(), voterIds.stream().mapToInt(id -> id))
                        .distinct()
                        .filter(id -> id != nodeId)
                        .filter(id -> asksAll
                                || voterIds.contains(id)
                                || group.loop.router().peerGroups().presence(id, groupId) == Presence.PRESENT)
                        .mapToObj(id -> Standing.ask(calls.call(id, new HostCall.AskStanding(groupId)))
                                .thenAccept(answer -> answers.put(id, answer)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(none -> groups.remove(groupId, found -> {
                    requireSame(group, found);
                    check(found, answers, asksAll);
                }));
    }

    /** While a silent host delays the answers, another request may delete the replica, and an operator may join the group again. */
    private static void requireSame(final HostedGroup asked, final HostedGroup found) {
        if (found != asked) {
            throw new IllegalStateException(
                    "the replica is kept, because it was created after this request: groupId=" + found.id);
        }
    }

    /** Runs right before the replica stops. To become a voter after the answers, it would have needed later entries. */
    private void check(final HostedGroup group, final Map<Integer, Standing> answers, final boolean hasAskedAll) {
        final Replica running = group.isRunning() && group.published.impairment() == null ? group.replica() : null;
        if (running != null
                && group.published.get(Figure.APPLIED_INDEX) < running.raft().commitIndex()) {
            // One of these entries may hand this host the state of a child, which saves a transfer. A full disk must
            // not wait for that.
            throw new IllegalStateException(
                    "the replica is kept until it has applied its entries: groupId=" + group.id);
        }
        if (group.failure() instanceof HistoryConflict || isContradicted(group, answers)) {
            throw new IllegalStateException(
                    "the replica is kept, because the other hosts have another history: groupId=" + group.id
                            + "; follow docs/operate/failures.md#an-old-copy-of-a-disk");
        }
        if (!isReplaced(group, answers) && !(hasAskedAll && isLeftOver(group, answers))) {
            final Map<Integer, Kind> kinds = new TreeMap<>();
            answers.forEach((id, answer) -> kinds.put(id, answer.kind()));
            throw new IllegalStateException(
                    "the replica may be in use, because no majority of the voters serves without it: groupId="
                            + group.id + ", other hosts=" + kinds
                            + "; start these hosts with this release, or remove the replica explicitly");
        }
    }

    private static boolean isContradicted(final HostedGroup group, final Map<Integer, Standing> answers) {
        final CommitMark own = group.loop.log().open(group.id).state().readCommit();
        return answers.values().stream()
                .filter(other -> other.kind() == Kind.SERVING && hasOrigin(group, other.origin()))
                .anyMatch(other -> History.differ(
                        own.index(),
                        own.term(),
                        own.termStarts(),
                        other.appliedIndex(),
                        other.appliedTerm(),
                        other.termStarts()));
    }

    private boolean isReplaced(final HostedGroup group, final Map<Integer, Standing> answers) {
        final ReplicaLog log = entriesOf(group.loop.log(), group.id);
        final long lastTerm = StoppedReplica.termAt(log, log.lastIndex());
        final List<Standing> witnesses = answers.values().stream()
                .filter(other ->
                        other.kind() == Kind.SERVING && (log.lastIndex() == 0 || hasOrigin(group, other.origin())))
                .filter(other ->
                        !other.voters().contains(nodeId) && !other.learners().contains(nodeId))
                // Entries of an older term after the applied index can never be committed.
                .filter(other -> other.appliedIndex() >= log.lastIndex() || other.appliedTerm() > lastTerm)
                .toList();
        return witnesses.stream()
                .anyMatch(one -> one.voters().size()
                        < 2
                                * witnesses.stream()
                                        .filter(other -> other.origin() == one.origin()
                                                && other.voters().equals(one.voters()))
                                        .count());
    }

    /** A move leaves such a replica if each host removes its own one meanwhile. Without the loss mark, it could still found its group. */
    private static boolean isLeftOver(final HostedGroup group, final Map<Integer, Standing> answers) {
        final SharedLog log = group.loop.log();
        final List<Kind> kinds = answers.values().stream()
                .map(Standing::kind)
                .filter(kind -> kind != Kind.EMPTY)
                .toList();
        return isEmpty(log, group.id)
                && log.lostIndexOf(group.id) != 0
                && !kinds.isEmpty()
                && kinds.stream().allMatch(kind -> kind == Kind.DELETED || kind == Kind.DISSOLVED);
    }

    /** Returns whether the end of a log concerns a replica: it has that origin, or neither an origin nor entries. On its loop. */
    static boolean isOfLog(final HostedGroup group, final long origin) {
        return originOf(group) != 0 ? hasOrigin(group, origin) : isEmpty(group.loop.log(), group.id);
    }

    private static boolean isEmpty(final SharedLog log, final int groupId) {
        return GroupLife.onDisk(log, groupId) != GroupLife.STORED;
    }

    private static ReplicaLog entriesOf(final SharedLog log, final int groupId) {
        return log.open(groupId).log();
    }

    /** A restored replica that has met no leader knows only its backup. */
    private static boolean hasOrigin(final HostedGroup group, final long origin) {
        final boolean isPending =
                group.loop.log().originMarkOf(group.id).origin().isPending();
        return isPending ? TermStart.fit(originOf(group), origin) : originOf(group) == origin;
    }

    private static long originOf(final HostedGroup group) {
        final long marked = group.loop.log().originOf(group.id);
        return marked != 0 ? marked : group.published.get(Figure.LOG_ORIGIN);
    }

    /** Returns what this host has of a group. */
    CompletableFuture<Standing> standingIn(final int groupId) {
        final GroupLoop loop = groups.loopOf(groupId);
        return loop.fitness().hangs()
                ? CompletableFuture.completedFuture(Standing.of(Kind.UNSURE))
                : CompletableFuture.supplyAsync(() -> standingIn(groupId, loop.log()), loop);
    }

    private Standing standingIn(final int groupId, final SharedLog log) {
        final HostedGroup group = groups.find(groupId);
        final GroupLife life = GroupLife.onDisk(log, groupId);
        if (life != GroupLife.STORED) {
            return Standing.of(
                    life == GroupLife.ENDED ? Kind.DISSOLVED : life == GroupLife.REMOVED ? Kind.DELETED : Kind.EMPTY);
        }
        if (group == null || !group.isRunning() || !serves(Objects.requireNonNull(group.replica()))) {
            return Standing.of(
                    Kind.UNSURE, group == null || group.failure() instanceof ReplacedByRestore ? 0 : originOf(group));
        }
        final Replica replica = Objects.requireNonNull(group.replica());
        final Membership members = replica.raft().membership();
        final long index = replica.applier().appliedIndex();
        return new Standing(
                Kind.SERVING,
                originOf(group),
                index,
                replica.raft().status().termAt(index),
                IntStream.of(members.voters()).boxed().toList(),
                IntStream.of(members.learners()).boxed().toList(),
                replica.raft().history().starts());
    }

    /** The core applies a membership only when a restart would keep it. Full disks do not count, because a deletion may mend them. */
    private boolean serves(final Replica replica) {
        final RaftStatus raft = replica.raft().status();
        final Impairment impairment = replica.status().impairment();
        return raft.membership().isVoter(nodeId)
                && !raft.membership().isJoint()
                && raft.unappliedMembershipIndex() == 0
                && raft.mayVote()
                && raft.leaderId() != 0
                && !replica.applier().isLoading()
                && replica.applier().appliedIndex() >= raft.baseIndex()
                && (impairment == null
                        || impairment.cause() == Impairment.Cause.FULL_DISK
                        || impairment.cause() == Impairment.Cause.STUCK_COMMITS);
    }
}
