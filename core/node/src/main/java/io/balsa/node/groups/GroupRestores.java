package io.balsa.node.groups;

import io.balsa.client.hosts.RestoreCall;
import io.balsa.client.hosts.RestoreMark;
import io.balsa.client.hosts.RestoreMembers;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.shared.SharedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.node.lifecycle.Request;
import io.balsa.node.lifecycle.Ruling;
import io.balsa.node.replica.Replica;
import io.balsa.node.restore.ReplicaReplay;
import io.balsa.node.status.PublishedStatus.Figure;
import io.balsa.snapshot.SnapshotHead;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a restore or a recovery that use a group. Each is an operation of {@link Groups}, so it never overlaps a move or a split.
 *
 * <p>Threading: any thread.
 */
record GroupRestores(Groups groups, GroupStarts starts, GroupFolders folders) {
    /** The loop serves other groups, so it does not search a long log. */
    private static final int MOST_READ_ENTRIES = 10_000;

    StorageIdentity identity() {
        return groups.loops().get(0).log().identity();
    }

    CompletableFuture<RestoreMark> markOf(final int groupId, final int pieceBytes) {
        return groups.inTurn(groupId, () -> {
            final SharedLog log = groups.loopOf(groupId).log();
            final Origin origin = log.originMarkOf(groupId).origin();
            final ReplicaLog entries = log.contains(groupId) ? log.open(groupId).log() : null;
            return CompletableFuture.completedFuture(new RestoreMark(
                    origin.number(),
                    entries == null ? origin.startIndex() : entries.lastIndex(),
                    entries == null ? 0 : StoppedReplica.termAt(entries, entries.lastIndex()),
                    entries != null && log.lostIndexOf(groupId) != 0,
                    pieceBytes,
                    origin.term(),
                    log.isDissolved(groupId),
                    membersOf(groups.find(groupId)),
                    newestChildIds(groups.find(groupId), pieceBytes / (2 * Integer.BYTES))));
        });
    }

    /** Returns whether a replica still has all entries since its restore, and none is a command. */
    CompletableFuture<Boolean> lacksCommands(final int groupId) {
        return groups.inTurn(groupId, () -> {
            final SharedLog log = groups.loopOf(groupId).log();
            return CompletableFuture.completedFuture(
                    log.contains(groupId) && lacksCommands(log.open(groupId).log()));
        });
    }

    private static boolean lacksCommands(final ReplicaLog log) {
        if (log.baseIndex() % Origin.RESTORE_STEP != 0 || log.lastIndex() - log.baseIndex() > MOST_READ_ENTRIES) {
            return false;
        }
        final LogRange range = new LogRange();
        return LongStream.rangeClosed(log.firstIndex(), log.lastIndex()).noneMatch(index -> {
            log.map(index, 1, 1, range);
            return EntryFrame.type(range.buffer(), range.offset()) == EntryType.COMMAND;
        });
    }

    private static List<Integer> newestChildIds(final @Nullable HostedGroup group, final int mostIds) {
        final Replica replica = group == null ? null : group.replica();
        return replica == null
                ? List.of()
                : replica.applier().childIds().reversed().stream()
                        .limit(mostIds)
                        .toList();
    }

    private static RestoreMembers membersOf(final @Nullable HostedGroup group) {
        final Membership members = group == null ? Membership.NONE : group.published.membership();
        return new RestoreMembers(
                IntStream.of(members.voters()).boxed().toList(),
                IntStream.concat(IntStream.of(members.learners()), IntStream.of(members.learnersNext()))
                        .boxed()
                        .toList(),
                members.needsTwoZones());
    }

    /** Starts the replica of a restored group, from a folder with its first snapshot. */
    CompletableFuture<Void> start(
            final RestoreCall call, final Path staged, final SnapshotHead head, final Executor loader) {
        final int groupId = call.groupId();
        final GroupLoop loop = groups.loopOf(groupId);
        final Supplier<ReplicaStorage> store = () -> {
            final ReplicaStorage storage =
                    loop.log().create(groupId, head.membership().voters(), head.index(), head.term());
            storage.state().writeOrigin(OriginMark.restored(call.number(), head.index(), call.originTerm(head.term())));
            // The mark of a tombstone is about the entries of another log.
            storage.state().writeLoss(0);
            return storage;
        };
        return replace(
                call,
                () -> folders.setAside(groupId)
                        .thenRunAsync(
                                () -> starts.moveFolder(staged, loop.log().directoryOf(groupId)), folders.worker())
                        .thenCompose(none -> groups.add(
                                groups.newGroup(groupId, Membership.ofVoters(call.members())), null, store, loader)));
    }

    CompletableFuture<Void> join(final RestoreCall call) {
        return replace(
                call, () -> groups.addEmpty(call.groupId(), Membership.ofVoters(call.members()), true, call.number()));
    }

    /** Leaves a tombstone with the new origin. So this host can stop an old replica, even if that one reaches no replica of the new log. */
    CompletableFuture<Void> retire(final RestoreCall call) {
        final GroupLoop loop = groups.loopOf(call.groupId());
        return replace(call, () -> {
            if (loop.log().originOf(call.groupId()) != call.number()) {
                loop.log()
                        .noteElsewhere(call.groupId(), new Origin(call.number(), call.position(), call.originTerm(1)));
                loop.router().onAbsent(call.groupId());
            }
            return loop.whenDurable();
        });
    }

    /** Deletes a replica of another log, and then takes the next step. Does nothing if the host has a replica of the new log. */
    private CompletableFuture<Void> replace(final RestoreCall call, final Supplier<CompletableFuture<Void>> next) {
        final GroupLoop loop = groups.loopOf(call.groupId());
        return groups.inTurn(call.groupId(), () -> {
            final Request request =
                    new Request.Restore(call.number(), call.replaces(), call.step() == RestoreCall.Step.START);
            final Ruling ruling = groups.holdings()
                    .rulesOf(call.groupId())
                    .decide(request, groups.lives().claimsOf(call.groupId()));
            if (ruling == Ruling.NOTHING) {
                return Groups.done();
            }
            if (ruling == Ruling.REFUSE_TAKEN) {
                throw new IllegalStateException(
                        "a group has taken the id meanwhile: groupId=" + call.groupId() + "; choose another id");
            }
            final HostedGroup old = groups.find(call.groupId());
            if (old == null) {
                return next.get();
            }
            if (call.step() != RestoreCall.Step.RETIRE) {
                groups.checkRoom(loop, old.id);
            }
            return groups.delete(old).thenComposeAsync(none -> next.get(), loop);
        });
    }

    /** Stops a replica that knows no leader, and lets a task read it. The replica stays stopped, so it acknowledges nothing that the task misses. */
    <T> CompletableFuture<T> whileStopped(
            final int groupId, final Function<ReplicaReplay.Source, CompletableFuture<T>> task) {
        return groups.inTurn(groupId, () -> {
            final HostedGroup group = groups.find(groupId);
            if (group == null || (group.isRunning() && group.published.get(Figure.LEADER_ID) != 0)) {
                throw new IllegalStateException((group == null ? "the replica is gone" : "the replica knows a leader")
                        + ": groupId=" + groupId + "; look at the group again");
            }
            final CompletableFuture<Void> released = groups.withdraw(group, group.loop.stop(group));
            // A replica that has lacked room would start again by itself.
            if (group.failure() == null || GroupStarts.isLackOfRoom(group.failure())) {
                starts.report(group, new StoppedForRecovery(groupId));
            }
            return released.thenComposeAsync(
                    none -> task.apply(new StoppedReplica(group, groups, starts, folders.worker())), group.loop);
        });
    }

    /** The status of a replica shows the name of this class. */
    private static final class StoppedForRecovery extends IllegalStateException {
        StoppedForRecovery(final int groupId) {
            super("an administrator recovers the group from this replica: groupId=" + groupId
                    + "; replace the group with that backup, or restart this host to run the replica again");
        }
    }
}
