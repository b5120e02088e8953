package io.balsa.node.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that get a turn in this cycle, in their order. Each is in the list at most once.
 *
 * <p>Threading: the loop, except for {@link #wakeUp}.
 */
final class ReadyList {
    /** Top of a stack of the slots that other threads have woken. The slots are its links, so a push allocates nothing. */
    private final AtomicReference<@Nullable Slot> woken = new AtomicReference<>();

    private final Runnable wakeLoop;
    private List<Slot> slots = new ArrayList<>();
    private List<Slot> spare = new ArrayList<>();

    ReadyList(final Runnable wakeLoop) {
        this.wakeLoop = wakeLoop;
    }

    int size() {
        return slots.size();
    }

    Slot get(final int position) {
        return slots.get(position);
    }

    /** Returns a slot whose turn begins now. That turn covers all work that has come so far. */
    Slot beginTurn(final int position) {
        final Slot slot = slots.get(position);
        slot.staysReady = false;
        return slot;
    }

    /** Adds a slot. If it is in the list, its turn may be partly over, so it gets another one. */
    void add(final Slot slot) {
        slot.staysReady |= slot.isReady;
        if (!slot.isReady) {
            slot.isReady = true;
            slots.add(slot);
        }
    }

    void wakeUp(final Slot slot) {
        if (Slot.WOKEN.getAndSet(slot, 1) == 0) {
            Slot top;
            do {
                top = woken.get();
                slot.nextWoken = top;
            } while (!woken.compareAndSet(top, slot));
        }
        wakeLoop.run();
    }

    boolean isPending() {
        return !slots.isEmpty() || woken.get() != null;
    }

    /** Adds the slots that other threads have woken. */
    void takeInWoken() {
        Slot slot = woken.get() == null ? null : woken.getAndSet(null);
        while (slot != null) {
            // Read the link first: once the flag is cleared, another thread may push the slot again.
            final Slot next = slot.nextWoken;
            slot.nextWoken = null;
            Slot.WOKEN.getAndSet(slot, 0);
            slot.onWoken();
            slot = next;
        }
    }

    /**
     * Keeps the slots that may have more work.
     *
     * @param served number of slots that had their whole turn; the others go first in the next cycle
     */
    void endCycle(final int served) {
        final List<Slot> ended = slots;
        slots = spare;
        spare = ended;
        for (int i = served; i < ended.size(); i++) {
            slots.add(ended.get(i));
        }
        for (int i = 0; i < served; i++) {
            final Slot slot = ended.get(i);
            slot.isReady = slot.staysReady && slot.isRunning();
            if (slot.isReady) {
                slots.add(slot);
            }
        }
        ended.clear();
    }
}
