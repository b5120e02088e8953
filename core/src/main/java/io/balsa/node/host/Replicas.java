package io.balsa.node.host;

import io.balsa.disk.StorageException;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.GroupEvents;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaTable;
import io.balsa.node.settings.PartSettings;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.LangUtil;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one loop. Each step of the {@link DutyCycle} visits only those that are ready, so a cycle costs the same with any number
 * of idle groups.
 *
 * <p>The <em>sole</em> replica of a {@code RaftNode} gets a turn in each cycle and all ticks, and its errors stop the host.
 *
 * <p>Threading: the loop.
 */
final class Replicas implements ReplicaTable {
    /** All replicas together may apply entries for at least the length of a tick divided by this number, in one cycle. */
    private static final int APPLY_SHARES_PER_TICK = 2;

    private final Int2ObjectHashMap<Slot> slots = new Int2ObjectHashMap<>();
    private final GroupEvents events = new GroupEvents();
    private final NanoClock clock;
    private final ReadyList ready;
    private final TickList ticks;
    private final long applyLimitNs;
    private final int electionTicks;
    private @Nullable BiConsumer<Replica, Throwable> onFailure;
    private @Nullable Slot sole;
    /** The replica that had the last turn. */
    private @Nullable Slot last;

    private long cycleNs;
    private final AtomicLong turnCount = new AtomicLong();
    private final AtomicLong drainCount = new AtomicLong();
    private long aloneFromTick;

    // How many slots of the ready list have had each step in this cycle.
    private int begun;
    private int submittedWork;
    private int applied;

    Replicas(final NodeConfig config, final NanoClock clock, final Runnable wakeLoop) {
        this.clock = clock;
        ready = new ReadyList(wakeLoop);
        electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        ticks = new TickList(electionTicks);
        applyLimitNs = PartSettings.tickNs(config) / APPLY_SHARES_PER_TICK;
    }

    /** Allows any number of replicas. The handler gets each replica that has failed, and must {@link #remove} it. */
    void allowGroups(final BiConsumer<Replica, Throwable> failureHandler) {
        onFailure = failureHandler;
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
        sole = onFailure == null ? slot : null;
        last = sole == null ? last : sole;
    }

    void remove(final int groupId) {
        final Slot slot = slots.remove(groupId);
        ticks.remove(slot);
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

    @Override
    public void fail(final Replica replica, final Throwable error) {
        // After an error of the disk or of the JVM, the parts that all groups share may be half updated.
        if (onFailure == null || error instanceof StorageException || error instanceof VirtualMachineError) {
            LangUtil.rethrowUnchecked(error);
        } else if (get(replica.groupId()) == replica) {
            onFailure.accept(replica, error);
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
        if (slot.isRunning()) {
            fail(slot.replica(), error);
        }
    }

    /** Returns whether a replica has work, so that the loop must not wait. */
    boolean isPending() {
        return ready.isPending();
    }

    /** See {@link Replica#drainDueInNs}. Only a replica that is alone holds entries back. */
    long drainDueInNs() {
        return ready.isPending()
                ? 0
                : last != null && last.isRunning() ? last.replica().drainDueInNs() : Long.MAX_VALUE;
    }

    /** Returns whether no replica has anything to do. */
    boolean isSettled() {
        return sole == null ? ticks.awakeCount() == 0 : sole.replica().isSettled();
    }

    /** Returns through how many of the next ticks all settled replicas can sleep. The sole one gets these ticks afterwards. */
    long quietTicks() {
        return sole == null ? ticks.quietTicks() : sole.replica().sleepTicks();
    }

    /**
     * Finishes an input of a core at once, unless the replica gets a turn anyway. A replica that is alone always gets one: it stays in the
     * processor's cache, and one drain then serves all its inputs of a cycle.
     */
    void onInput(final Slot slot) {
        if (slot.isReady
                || slot == sole
                || slot.hasRequests()
                || slot.isWoken()
                || isAlone(slot)
                || !slot.isRunning()) {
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

    /** Reports a completed sync to the replica of a group, if it still runs. */
    void onPersisted(final int groupId, final long sequence) {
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

    void tick(final long nowNs, final long missedTicks) {
        ticks.beginTick(missedTicks);
        for (Slot slot = ticks.nextDue(); slot != null; slot = ticks.nextDue()) {
            slot.markReady();
            if (slot == sole) {
                ticks.wake(slot);
            }
            try {
                slot.replica().tick(nowNs, missedTicks);
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
    }

    /** Begins the turns: passes on the requests, and drains the cores. A turn with nothing to apply ends here. */
    int drain(final ClientTraffic clients, final long nowNs) {
        cycleNs = nowNs;
        ready.takeInWoken();
        if (last != null && (last == sole || drainDueInNs(last) != Long.MAX_VALUE)) {
            last.markReady();
        }
        submittedWork = 0;
        int work = 0;
        for (; begun < ready.size(); begun++) {
            final Slot slot = ready.get(begun);
            slot.hasWorked = false;
            slot.isFinished = !slot.isRunning();
            try {
                work += slot.isFinished ? 0 : begin(slot, clients, nowNs);
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
        turnCount.setRelease(turnCount.getPlain() + begun);
        return submittedWork + work;
    }

    private static long drainDueInNs(final Slot slot) {
        return slot.isRunning() ? slot.replica().drainDueInNs() : Long.MAX_VALUE;
    }

    private int begin(final Slot slot, final ClientTraffic clients, final long nowNs) {
        if (slot != last) {
            onOtherReplica(slot);
        }
        if (slot.isDrained) {
            return 0;
        }
        submittedWork += clients.submit(slot, nowNs);
        // A callback may have stopped the replica.
        final int work = slot.isRunning() ? slot.replica().drain(nowNs) : 0;
        if (slot.isRunning() && slot.replica().isIdle()) {
            finish(slot, nowNs);
        }
        return work;
    }

    private void onOtherReplica(final Slot slot) {
        final Slot before = last;
        final boolean wasAlone = isAlone();
        last = slot;
        if (before != null) {
            aloneFromTick = ticks.count() + electionTicks;
            // It must send the entries that it has held back.
            before.hasWorked |= wasAlone && drainDueInNs(before) != Long.MAX_VALUE;
        }
    }

    /** Returns the part of the last {@link #drain}'s work that came from clients, operators or timers. */
    int submittedWork() {
        return submittedWork;
    }

    /**
     * Applies entries and ends the turns, until the time is used up. The remaining replicas go first in the next cycle, and repeat all steps
     * there. So a long cycle gets more time, or it would be followed by many others.
     */
    int apply(final long nowNs) {
        final long startNs = begun > 1 ? clock.nanoTime() : nowNs;
        final long limitNs = applyLimitNs + startNs - nowNs;
        int work = 0;
        while (applied < begun) {
            final Slot slot = ready.get(applied++);
            final int before = work;
            try {
                if (!slot.isFinished && slot.isRunning()) {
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
        slot.isFinished = true;
        slot.isDrained = false;
        if (slot.isRunning()) {
            final Replica replica = slot.replica();
            slot.hasWorked |= replica.endTurn(nowNs, slot.hasRequests());
            planTick(slot, replica);
        }
    }

    private void planTick(final Slot slot, final Replica replica) {
        final long sleepTicks = slot == sole || slot.hasRequests() ? 0 : replica.sleepTicks();
        ticks.schedule(slot, sleepTicks, replica.wakesByClock(), replica.mayPostponeTick());
    }

    /** Ends the cycle, after the answers have left. */
    void endCycle() {
        if (sole != null) {
            sole.replica().onAnswersSent();
        }
        for (int i = applied; i < begun; i++) {
            ready.get(i).isDrained = false;
        }
        ready.endCycle(applied);
        begun = 0;
        applied = 0;
    }
}
