package io.balsa.node.groups;

import io.balsa.disk.StorageException;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.GroupEvents;
import io.balsa.node.host.PartSettings;
import io.balsa.node.host.Replicas;
import io.balsa.node.replica.Replica;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.agrona.LangUtil;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one loop of a {@code RaftHost}. Each step of the {@code DutyCycle} visits only those that are ready, so a cycle costs the same with any number
 * of idle groups.
 *
 * <p>Threading: the loop.
 */
final class GroupReplicas implements Replicas {
    /** All replicas together may apply entries for at least the length of a tick divided by this number, in one cycle. */
    private static final int APPLY_SHARES_PER_TICK = 2;

    private final Int2ObjectHashMap<Slot> slots = new Int2ObjectHashMap<>();
    private final GroupEvents events = new GroupEvents();
    private final NanoClock clock;
    private final ReadyList ready;
    private final TickList ticks;
    private final long applyLimitNs;
    private final int electionTicks;
    private final boolean isOnlyLoop;
    private BiConsumer<Replica, Throwable> onFailure = (replica, error) -> LangUtil.rethrowUnchecked(error);
    private @Nullable RequestQueues queues;
    /** The replica that had the last turn. */
    private @Nullable Slot last;

    private long cycleNs;
    private final AtomicLong turnCount = new AtomicLong();
    private final AtomicLong drainCount = new AtomicLong();
    private long aloneFromTick;
    /** Number of replicas that had open commands after their last turn. */
    private int openCount;

    // How many slots of the ready list have had each step in this cycle.
    private int begun;
    private int submittedWork;
    private int applied;

    GroupReplicas(final NodeConfig config, final NanoClock clock, final Runnable wakeLoop) {
        this.clock = clock;
        ready = new ReadyList(wakeLoop);
        electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        isOnlyLoop = config.get(NodeSetting.HOST_LOOPS) == 1;
        ticks = new TickList(electionTicks);
        applyLimitNs = PartSettings.timing(config).tickNs() / APPLY_SHARES_PER_TICK;
    }

    /** Sets the handler that gets each replica that has failed. It must {@link #remove} the replica. */
    void onFailure(final BiConsumer<Replica, Throwable> failureHandler) {
        onFailure = failureHandler;
    }

    void takeRequestsFrom(final RequestQueues requestQueues) {
        queues = requestQueues;
    }

    Slot newSlot() {
        return new Slot(this);
    }

    @Nullable
    Slot slot(final int groupId) {
        return slots.get(groupId);
    }

    GroupEvents events() {
        return events;
    }

    /** Returns whether only one replica has had turns for an election timeout. */
    boolean isAlone() {
        return ticks.count() >= aloneFromTick;
    }

    boolean isAlone(final Slot slot) {
        return slot == last && isAlone();
    }

    ReadyList ready() {
        return ready;
    }

    TickList ticks() {
        return ticks;
    }

    /** Returns the number of turns so far. Any thread may call this. */
    long turnCount() {
        return turnCount.getAcquire();
    }

    /** Returns the number of inputs that only a core has handled, without a turn. Any thread may call this. */
    long drainCount() {
        return drainCount.getAcquire();
    }

    int awakeCount() {
        return ticks.awakeCount();
    }

    void add(final Slot slot, final Replica replica) {
        slots.put(replica.groupId(), slot);
        slot.start(replica);
    }

    void remove(final int groupId) {
        final Slot slot = slots.remove(groupId);
        ticks.remove(slot);
        noteOpenCommands(slot, false);
        slot.stop();
    }

    @Override
    public @Nullable Replica get(final int groupId) {
        final Slot slot = slots.get(groupId);
        return slot == null ? null : slot.replica();
    }

    @Override
    public int size() {
        return slots.size();
    }

    @Override
    public void forEach(final Consumer<Replica> action) {
        for (final Slot slot : slots.values().toArray(new Slot[0])) {
            try {
                if (slot.isRunning()) {
                    action.accept(slot.replica());
                }
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
    }

    /** Stops the replica of a group, if it still runs. */
    void fail(final Throwable error, final int groupId) {
        final Slot slot = slots.get(groupId);
        if (slot != null) {
            fail(slot, error);
        }
    }

    private void fail(final Slot slot, final Throwable error) {
        if (!slot.isRunning()) {
            return;
        }
        // After an error of the disk or of the JVM, the parts that all groups share may be half updated.
        if (error instanceof StorageException || error instanceof VirtualMachineError) {
            LangUtil.rethrowUnchecked(error);
        }
        onFailure.accept(slot.replica(), error);
    }

    @Override
    public boolean isPending() {
        return ready.isPending();
    }

    @Override
    public boolean hasOpenCommands() {
        return openCount > 0;
    }

    /** With several loops, a sleeping one would delay the messages of the others. */
    @Override
    public boolean mayPause() {
        return isOnlyLoop && last != null && last.isRunning() && last.replica().mayPause();
    }

    /** Only a replica that is alone holds entries back. */
    @Override
    public long drainDueInNs() {
        return last != null && last.isRunning() ? last.replica().drainDueInNs() : Long.MAX_VALUE;
    }

    @Override
    public boolean isSettled() {
        return ticks.awakeCount() == 0;
    }

    @Override
    public long quietTicks() {
        return ticks.quietTicks();
    }

    /**
     * Finishes an input of a core at once, unless the replica gets a turn anyway. A replica that is alone always gets one: it stays in the
     * processor's cache, and one drain then serves all its inputs of a cycle.
     */
    void onInput(final Slot slot) {
        if (slot.isReady || slot.hasRequests() || slot.isWoken() || isAlone(slot) || !slot.isRunning()) {
            slot.markReady();
            return;
        }
        final Replica replica = slot.replica();
        if (replica.tryFinishInput(cycleNs)) {
            drainCount.setRelease(drainCount.getPlain() + 1);
            planTick(slot, replica);
        } else {
            slot.markReady();
            slot.isDrained = replica.isDrained();
        }
    }

    @Override
    public void onPersisted(final int groupId, final long sequence) {
        final Slot slot = slots.get(groupId);
        if (slot != null) {
            try {
                if (slot.isReady || slot.hasRequests() || !slot.replica().tryDeferPersisted(sequence)) {
                    slot.replica().onPersisted(sequence);
                }
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
    }

    @Override
    public void tick(final long nowNs, final long missedTicks) {
        ticks.beginTick(missedTicks);
        for (Slot slot = ticks.nextDue(); slot != null; slot = ticks.nextDue()) {
            slot.markReady();
            try {
                slot.replica().tick(nowNs, missedTicks);
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
    }

    @Override
    public int drain(final ToIntFunction<IngressHandler> ring, final long nowNs) {
        cycleNs = nowNs;
        ready.takeInWoken();
        if (last != null && drainDueInNs() != Long.MAX_VALUE) {
            last.markReady();
        }
        submittedWork = 0;
        int work = 0;
        for (; begun < ready.size(); begun++) {
            final Slot slot = ready.beginTurn(begun);
            try {
                work += slot.isRunning() ? begin(slot, nowNs) : 0;
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
        turnCount.setRelease(turnCount.getPlain() + begun);
        return submittedWork + work;
    }

    private int begin(final Slot slot, final long nowNs) {
        if (last != null && last != slot) {
            if (isAlone() && drainDueInNs() != Long.MAX_VALUE) {
                // It is no longer alone, so it must send the entries that it has held back.
                ready.add(last);
            }
            aloneFromTick = ticks.count() + electionTicks;
        }
        last = slot;
        int work = 0;
        if (!slot.isDrained) {
            submittedWork += Objects.requireNonNull(queues).submit(slot, nowNs);
            // A callback may have stopped the replica.
            work = slot.isRunning() ? slot.replica().drain(nowNs) : 0;
        }
        slot.isDrained = false;
        if (slot.isRunning() && slot.replica().isIdle()) {
            finish(slot, nowNs);
        }
        return work;
    }

    @Override
    public int submittedWork() {
        return submittedWork;
    }

    /**
     * Applies entries and ends the turns, until the time is used up. The remaining replicas go first in the next cycle, and repeat all steps
     * there. So a long cycle gets more time, or it would be followed by many others.
     */
    @Override
    public int apply(final long nowNs) {
        final long startNs = begun > 1 ? clock.nanoTime() : nowNs;
        final long limitNs = applyLimitNs + startNs - nowNs;
        int work = 0;
        while (applied < begun) {
            final Slot slot = ready.get(applied++);
            final int before = work;
            try {
                if (slot.isRunning() && !slot.replica().isIdle()) {
                    work += slot.replica().apply();
                    finish(slot, nowNs);
                }
            } catch (final Throwable e) {
                fail(slot, e);
            }
            if (work > before && applied < begun && clock.nanoTime() - startNs > limitNs) {
                break;
            }
        }
        return work;
    }

    private void finish(final Slot slot, final long nowNs) {
        if (slot.isRunning()) {
            final Replica replica = slot.replica();
            if (replica.endTurn(nowNs, slot.hasRequests())) {
                ready.add(slot);
            }
            noteOpenCommands(slot, replica.hasOpenCommands());
            planTick(slot, replica);
        }
    }

    private void noteOpenCommands(final Slot slot, final boolean hasOpen) {
        if (slot.hasOpenCommands != hasOpen) {
            slot.hasOpenCommands = hasOpen;
            openCount += hasOpen ? 1 : -1;
        }
    }

    private void planTick(final Slot slot, final Replica replica) {
        final long sleepTicks = slot.hasRequests() ? 0 : replica.sleepTicks();
        ticks.schedule(slot, sleepTicks, replica.wakesByClock(), replica.mayPostponeTick());
    }

    @Override
    public void endCycle() {
        ready.endCycle(applied);
        begun = 0;
        applied = 0;
    }
}
