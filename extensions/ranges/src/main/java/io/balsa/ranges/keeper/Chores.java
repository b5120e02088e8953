package io.balsa.ranges.keeper;

import io.balsa.client.RequestRejectedException;
import io.balsa.ranges.client.Alarms;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.client.Router;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.RangeSize;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Does each {@link Chore} from its first request to its last. A chore may fail at any step, and another keeper may do the same one at the same
 * time: each step can be repeated, and none is undone.
 *
 * <p>Threading: any thread.
 */
final class Chores {
    private final Groups groups;
    private final RegisterClient register;
    private final Router router;
    private final Consumer<Chore> onDone;

    Chores(final Groups groups, final Consumer<Chore> onDone) {
        this.groups = groups;
        this.onDone = onDone;
        register = new RegisterClient(groups);
        router = new Router(groups, register, new Alarms(groups));
    }

    RegisterClient register() {
        return register;
    }

    CompletableFuture<Void> splitInHalf(final int groupId) {
        return groups.query(groupId, Out.of(RangeOperation.MIDDLE).toBytes())
                .thenApply(Router.Reply::of)
                .thenCompose(reply -> reply.status() == Status.OK
                        ? split(groupId, reply.body().key())
                        : Futures.done());
    }

    CompletableFuture<Void> split(final int groupId, final Key key) {
        return begin(Out.of(RegisterOperation.BEGIN_SPLIT).number(groupId).key(key));
    }

    /** Merges a range unless its left neighbour has more than {@code maxLeftBytes}. */
    CompletableFuture<Void> merge(final int groupId, final Key start, final long maxLeftBytes) {
        return router.findAfresh(start, true)
                .thenCompose(left -> router.query(left, Out.of(RangeOperation.SIZE)))
                .thenCompose(size -> size.status() == Status.OK
                                && RangeSize.read(size.body()).liveBytes() <= maxLeftBytes
                        ? begin(Out.of(RegisterOperation.BEGIN_MERGE)
                                .number(groupId)
                                .key(start))
                        : Futures.done());
    }

    private CompletableFuture<Void> begin(final Out request) {
        return register.command(request)
                .thenCompose(in -> Futures.all(
                        in.list(Change::read).stream().map(this::complete).toList()));
    }

    CompletableFuture<Void> complete(final Change change) {
        if (change.isSplit()) {
            return send(change.leftGroupId(), change.writeTo(Out.of(RangeOperation.SPLIT)))
                    .thenCompose(reply -> end(change, true));
        }
        return identify(change.leftGroupId())
                .thenCompose(format -> send(
                        change.rightGroupId(),
                        change.writeTo(Out.of(RangeOperation.FREEZE))
                                .flag(format > 1)
                                .flag(format > 2)))
                .thenCompose(frozen -> frozen.status() != Status.OK
                        ? end(change, false)
                        : send(
                                        change.leftGroupId(),
                                        change.writeTo(Out.of(RangeOperation.ABSORB))
                                                .bytes(frozen.body().bytes()))
                                .thenCompose(reply -> end(change, true)));
    }

    private CompletableFuture<Void> end(final Change change, final boolean hasHappened) {
        return register.command(
                        Out.of(RegisterOperation.END_CHANGE).number(change.id()).flag(hasHappened))
                .thenRun(() -> {
                    if (hasHappened) {
                        onDone.accept(change.isSplit() ? Chore.SPLIT : Chore.MERGE);
                    }
                    if (hasHappened && !change.isSplit()) {
                        groups.forget(change.rightGroupId());
                    }
                });
    }

    /** Changes a range to format 2, unless it or the register still lacks the command version. Returns its format. */
    CompletableFuture<Long> identify(final int groupId) {
        return (register.storeId() == Format.NO_STORE ? register.horizon() : Futures.done())
                .thenCompose(none -> register.storeId() == Format.NO_STORE
                        ? CompletableFuture.completedFuture(1L)
                        : Futures.then(
                                send(groupId, Out.of(RangeOperation.IDENTIFY).number(register.storeId())),
                                reply -> CompletableFuture.completedFuture(
                                        reply.body().numberOr(2)),
                                error -> error instanceof RequestRejectedException
                                        ? CompletableFuture.completedFuture(1L)
                                        : CompletableFuture.failedFuture(error)));
    }

    /** Deletes the rows of cleared keys, if the horizon is high enough. Without room on the disk, this fails until it has passed the clear. */
    CompletableFuture<Void> deleteCleared(final int groupId, final long leastHorizon) {
        return register.horizon()
                .thenCompose(horizon -> horizon < leastHorizon
                        ? Futures.done()
                        : inSteps(groupId, Out.of(RangeOperation.CLEAR_STEP).number(horizon)));
    }

    private CompletableFuture<Void> inSteps(final int groupId, final Out command) {
        return Futures.repeat(() -> send(groupId, command)
                .thenApply(reply -> reply.status() == Status.OK && reply.body().flag()));
    }

    /** Deletes old versions, unless the horizon is still at {@code sweptHorizon}. Returns the horizon. */
    CompletableFuture<Long> sweep(final int groupId, final long sweptHorizon) {
        return register.horizon()
                .thenCompose(horizon -> horizon <= sweptHorizon
                        ? CompletableFuture.completedFuture(horizon)
                        : inSteps(groupId, Out.of(RangeOperation.SWEEP).number(horizon))
                                .thenApply(none -> {
                                    onDone.accept(Chore.SWEEP);
                                    return horizon;
                                }));
    }

    /** Moves the old rows of an earlier format out of the way of scans. Unlike a plain sweep, this fails without room on the disk. */
    CompletableFuture<Void> separate(final int groupId) {
        return inSteps(groupId, Out.of(RangeOperation.SWEEP).number(0).flag(true));
    }

    /** A record outlives its locks, so a lock whose attempt is forgotten was not committed. */
    CompletableFuture<Void> settle(final Lock lock) {
        return register.settle(lock.id())
                .thenCompose(decision -> router.finish(
                        lock.id(),
                        decision.version() == Commit.FORGOTTEN ? Decision.ABORT : decision,
                        lock.footprint().hull()))
                .thenRun(() -> onDone.accept(Chore.SETTLE));
    }

    CompletableFuture<?> dropClaim(final int groupId, final Lock claim) {
        return router.dropClaim(groupId, claim.call(), claim.id());
    }

    /** Settling only asks which values the pins need. A commit that is released meanwhile has no lock left. */
    CompletableFuture<Void> finish(final Commit commit) {
        return register.settle(commit.id())
                .thenApply(now -> new Decision(commit.version(), now.keepBelow()))
                .thenCompose(decision -> Futures.all(commit.spans().stream()
                        .map(span -> router.finish(commit.id(), decision, span))
                        .toList()))
                .thenCompose(none ->
                        register.command(Out.of(RegisterOperation.FINISHED).id(commit.id())))
                .thenRun(() -> onDone.accept(Chore.FINISH));
    }

    private CompletableFuture<Router.Reply> send(final int groupId, final Out command) {
        return groups.command(groupId, command.toBytes()).thenApply(Router.Reply::of);
    }
}
