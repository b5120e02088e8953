package io.balsa.node.groups;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The ticks at which sleeping replicas wake up. Each command moves an alarm, so that takes constant time and allocates nothing.
 *
 * <p>Each spoke has a list of the slots whose alarm falls on it, in this or a later revolution.
 *
 * <p>Threading: the loop.
 */
final class AlarmWheel {
    static final long NEVER = Long.MAX_VALUE;
    private static final int SPOKES = 2048;
    private static final int NONE = 0;

    private final int[] spokes = new int[SPOKES];
    // The lists link numbers, because each store of a reference would make work for the garbage collector.
    private final List<@Nullable Slot> slots = new ArrayList<>();
    private final IntArrayList freeNumbers = new IntArrayList();
    private int[] previous = new int[2];
    private int[] next = new int[2];
    /** All alarms before this tick were polled. */
    private long handTick;

    AlarmWheel() {
        slots.add(NONE, null);
    }

    /** Sets or moves the alarm of a slot. The tick must be after that of the last {@link #poll}. */
    void set(final Slot slot, final long tick) {
        final int number = slot.alarmNumber == NONE ? add(slot) : slot.alarmNumber;
        if (slot.alarmTick != NEVER) {
            join(previous[number], next[number], slot.alarmTick);
        }
        slot.alarmTick = tick;
        if (tick != NEVER) {
            join(number, spokes[spokeOf(tick)], tick);
            join(NONE, number, tick);
        }
    }

    private int add(final Slot slot) {
        if (freeNumbers.isEmpty()) {
            freeNumbers.pushInt(slots.size());
            slots.add(null);
        }
        if (slots.size() > next.length) {
            previous = Arrays.copyOf(previous, 2 * previous.length);
            next = Arrays.copyOf(next, previous.length);
        }
        slot.alarmNumber = freeNumbers.popInt();
        slots.set(slot.alarmNumber, slot);
        return slot.alarmNumber;
    }

    void remove(final Slot slot) {
        set(slot, NEVER);
        slots.set(slot.alarmNumber, null);
        freeNumbers.pushInt(slot.alarmNumber);
        slot.alarmNumber = NONE;
    }

    private void join(final int first, final int second, final long tick) {
        if (first == NONE) {
            spokes[spokeOf(tick)] = second;
        } else {
            next[first] = second;
        }
        previous[second] = first;
    }

    /** Returns a slot whose alarm is due, and clears that alarm; null if there is none. */
    @Nullable
    Slot poll(final long nowTick) {
        for (handTick = Math.max(handTick, nowTick - SPOKES + 1); handTick <= nowTick; handTick++) {
            for (int number = spokes[spokeOf(handTick)]; number != NONE; number = next[number]) {
                final Slot slot = Objects.requireNonNull(slots.get(number));
                if (slot.alarmTick <= nowTick) {
                    set(slot, NEVER);
                    return slot;
                }
            }
        }
        return null;
    }

    /** Returns a tick up to {@code lastTick} before which no alarm is due. */
    long quietUntil(final long lastTick) {
        long tick = handTick;
        while (tick < lastTick && spokes[spokeOf(tick)] == NONE) {
            tick++;
        }
        return tick;
    }

    private static int spokeOf(final long tick) {
        return (int) tick & (SPOKES - 1);
    }
}
