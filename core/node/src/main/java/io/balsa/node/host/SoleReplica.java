package io.balsa.node.host;

import io.balsa.gateway.ring.IngressHandler;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.turn.Schedule;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the one replica of a {@code RaftNode}. It gets a turn in each cycle and all ticks, and its errors stop the node.
 *
 * <p>Threading: the loop, except for {@link #wakeUp}.
 */
final class SoleReplica implements Replicas, Schedule {
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final Runnable wakeLoop;
    private @Nullable Replica replica;
    /** Whether the replica has got work since its last turn began. */
    private boolean isReady = true;

    private int submittedWork;
    private long ticks;
    private long elapsedTicks;

    SoleReplica(final Runnable wakeLoop) {
        this.wakeLoop = wakeLoop;
    }

    /** Called before the first cycle. The replica is built later than this object, because its parts need their {@link Schedule}. */
    void start(final Replica started) {
        replica = started;
    }

    private Replica replica() {
        return Objects.requireNonNull(replica);
    }

    @Override
    public @Nullable Replica get(final int groupId) {
        return groupId == Replica.GROUP_ID ? replica : null;
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public void forEach(final Consumer<Replica> action) {
        action.accept(replica());
    }

    @Override
    public void onPersisted(final int groupId, final long sequence) {
        replica().onPersisted(sequence);
    }

    @Override
    public void tick(final long nowNs, final long missedTicks) {
        ticks++;
        elapsedTicks += 1 + missedTicks;
        markReady();
        replica().tick(nowNs, missedTicks);
    }

    @Override
    public int drain(final ToIntFunction<IngressHandler> ring, final long nowNs) {
        if (isWoken.get() && isWoken.getAndSet(false)) {
            replica().onNews();
        }
        isReady = false;
        submittedWork = replica().submit(ring, nowNs);
        final int work = replica().drain(nowNs);
        if (replica().isIdle() && replica().endTurn(nowNs, false)) {
            markReady();
        }
        return submittedWork + work;
    }

    @Override
    public int submittedWork() {
        return submittedWork;
    }

    @Override
    public int apply(final long nowNs) {
        if (replica().isIdle()) {
            return 0;
        }
        final int work = replica().apply();
        if (replica().endTurn(nowNs, false)) {
            markReady();
        }
        return work;
    }

    @Override
    public void endCycle() {
        replica().onAnswersSent();
    }

    @Override
    public boolean isPending() {
        return isReady || isWoken();
    }

    @Override
    public boolean hasOpenCommands() {
        return replica().hasOpenCommands();
    }

    @Override
    public boolean mayPause() {
        return replica().mayPause();
    }

    @Override
    public long drainDueInNs() {
        return replica().drainDueInNs();
    }

    @Override
    public boolean isSettled() {
        return replica().isSettled();
    }

    @Override
    public long quietTicks() {
        return replica().sleepTicks();
    }

    // ---- The schedule of the replica

    @Override
    public void markReady() {
        isReady = true;
    }

    @Override
    public void onInput() {
        markReady();
    }

    @Override
    public void wakeUp() {
        isWoken.set(true);
        wakeLoop.run();
    }

    @Override
    public boolean isWoken() {
        return isWoken.get();
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public long ticks() {
        return ticks;
    }

    @Override
    public long elapsedTicks() {
        return elapsedTicks;
    }
}
