package io.balsa.node.host;

import io.balsa.disk.StorageException;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.GroupEvents;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaTable;
import io.balsa.node.replica.Routine;
import io.balsa.node.replica.leadership.LeadershipNotice;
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
 * <p>The <em>sole</em> replica of a {@code RaftNode} is always ready and awake, and its errors stop the host.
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
    private int lastGroupId;
    private long aloneFromTick;

    // How many slots of the ready list have had each step in this cycle.
    private int begun;
    private int submitted;
    private int applied;

    Replicas(final NodeConfig config, final NanoClock clock, final Runnable wakeLoop) {
        this.clock = clock;
        ready = new ReadyList(wakeLoop);
        electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        ticks = new TickList(electionTicks);
        applyLimitNs = LeadershipNotice.tickNs(config) / APPLY_SHARES_PER_TICK;
    }

    /** Allows any number of replicas. The handler gets each replica that has failed, and must {@link #remove} it. */
    void allowGroups(final BiConsumer<Replica, Throwable> failureHandler) {
        onFailure = failureHandler;
    }

    Slot newSlot() {
        return new Slot(ready, ticks, events);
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

    int awakeCount() {
        return ticks.awakeCount();
    }

    void add(final Slot slot, final Replica replica) {
        slots.put(replica.parts().groupId(), slot);
        slot.start(replica);
        sole = onFailure == null ? slot : null;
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
        } else if (get(replica.parts().groupId()) == replica) {
            onFailure.accept(replica, error);
        }
    }

    private void fail(final Slot slot, final Throwable error) {
        if (slot.isRunning()) {
            fail(slot.replica(), error);
        }
    }

    /** Returns whether a replica has work, so that the loop must not wait. */
    boolean isPending() {
        return sole == null ? ready.isPending() : sole.replica().isPending();
    }

    /** See {@link Replica#drainDueInNs}. Only a sole replica holds entries back. */
    long drainDueInNs() {
        if (sole != null) {
            return sole.replica().drainDueInNs();
        }
        return ready.isPending() ? 0 : Long.MAX_VALUE;
    }

    /** Returns whether no replica has anything to do. */
    boolean isSettled(final long nowNs) {
        return sole == null ? ticks.awakeCount() == 0 : sole.replica().rest().isSettled(nowNs);
    }

    /** Returns through how many of the next ticks all settled replicas can sleep. */
    long quietTicks(final long nowNs) {
        return sole == null ? ticks.quietTicks() : sole.replica().rest().quietTicks(nowNs);
    }

    /** Begins the turns of the replicas that have become ready. */
    int takeInApplied() {
        ready.takeInWoken();
        int work = 0;
        for (; begun < ready.size(); begun++) {
            final Slot slot = ready.get(begun);
            slot.hasWorked = false;
            if (slot.groupId() != lastGroupId) {
                lastGroupId = slot.groupId();
                aloneFromTick = ticks.count() + electionTicks;
            }
            try {
                if (slot.isRunning()) {
                    work += slot.replica().takeInApplied();
                }
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
        return work;
    }

    /** Passes requests to the ready replicas that have not had this step in this cycle. */
    int submit(final ClientTraffic clients, final long nowNs) {
        int work = takeInApplied();
        for (; submitted < begun; submitted++) {
            final Slot slot = ready.get(submitted);
            try {
                work += slot.isRunning() ? note(slot, clients.submit(slot, nowNs)) : 0;
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
        return work;
    }

    /** Reports a completed sync to the replica of a group, if it still runs. */
    void onPersisted(final int groupId, final long sequence) {
        final Replica replica = get(groupId);
        if (replica != null) {
            replica.onPersisted(sequence);
        }
    }

    void tick(final long nowNs, final long missedTicks) {
        ticks.beginTick(missedTicks);
        for (Slot slot = ticks.nextDue(); slot != null; slot = ticks.nextDue()) {
            ready.add(slot);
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

    int drain(final long nowNs) {
        int work = 0;
        for (int i = 0; i < submitted; i++) {
            final Slot slot = ready.get(i);
            try {
                work += slot.isRunning() ? note(slot, slot.replica().drain(nowNs)) : 0;
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
        return work;
    }

    /**
     * Applies entries until the time is used up. The remaining replicas go first in the next cycle, and repeat all steps there. So a long
     * cycle gets more time, or it would be followed by many others.
     */
    int apply(final long cycleNs) {
        final long startNs = submitted > 1 ? clock.nanoTime() : cycleNs;
        final long limitNs = applyLimitNs + startNs - cycleNs;
        int work = 0;
        while (applied < submitted) {
            final Slot slot = ready.get(applied++);
            final int before = work;
            try {
                work += slot.isRunning() ? note(slot, slot.replica().apply()) : 0;
            } catch (final Throwable e) {
                fail(slot, e);
            }
            if (work > before && applied < submitted && clock.nanoTime() - startNs > limitNs) {
                break;
            }
        }
        return work;
    }

    void onAnswersSent() {
        if (sole != null) {
            sole.replica().onAnswersSent();
        }
    }

    /** Publishes the results of the turns, and decides when each replica gets its next one. */
    void endTurns(final long nowNs, final LogSyncAgent sync) {
        for (int i = 0; i < submitted; i++) {
            final Slot slot = ready.get(i);
            try {
                if (slot.isRunning()) {
                    slot.replica().publish();
                    slot.replica().parts().status().update(sync);
                    planNextTurn(slot, nowNs, i < applied);
                }
            } catch (final Throwable e) {
                fail(slot, e);
            }
        }
        ready.endCycle(applied);
        begun = 0;
        submitted = 0;
        applied = 0;
    }

    private void planNextTurn(final Slot slot, final long nowNs, final boolean hasApplied) {
        if (slot == sole) {
            slot.hasWorked = true;
            return;
        }
        final Routine routine = slot.replica().routine();
        final boolean hasSkippedParts = routine.isOn();
        final long sleepTicks = routine.endTurn(nowNs, slot.hasRequests());
        slot.hasWorked = hasSkippedParts ? !routine.isOn() : slot.hasWorked;
        ticks.schedule(slot, sleepTicks, routine.wakesByClock(), routine.isResting() || !routine.isOn());
        if (!hasSkippedParts && !hasApplied) {
            // The time ran out before the last step, so its parts have not seen the input yet.
            routine.interrupt();
        }
    }

    private static int note(final Slot slot, final int work) {
        slot.hasWorked |= work > 0;
        return work;
    }
}
