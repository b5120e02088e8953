package io.balsa.apply.timer;

import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.Timers;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one replica. A few timers stay in a sorted array, because a {@link TimerQueue} takes several hundred kilobytes even for one.
 * The methods are those of that class.
 *
 * <p>Threading: one owner, which must {@link #clear} the set at the end.
 */
public final class TimerSet {
    static final int FEW = 128;
    /** A queue never frees its memory. So it is rebuilt when it had this many timers, and at most {@link #REBUILT} are left. */
    private static final int CROWD = 1 << 17;

    private static final int REBUILT = 1 << 14;
    private static final long[] EMPTY = {};

    /** The id and the expiry of each timer. The next timer to expire is the last one. */
    private long[] few = EMPTY;

    private int count;
    private boolean wasCrowded;
    private @Nullable TimerQueue many;
    private long now;
    private long expiredId;
    private long expiredAt;

    public int size() {
        return many == null ? count : many.size();
    }

    public long nextExpiry() {
        return many == null ? expiryAt(count - 1) : many.nextExpiry();
    }

    public long expiryOf(final long id) {
        return many == null ? expiryAt(slotOf(id)) : many.expiryOf(id);
    }

    /** See {@link TimerQueue#put}. */
    public void put(final long id, final long expiry) {
        if (count == FEW) {
            rebuild(now);
        }
        if (many != null) {
            many.put(id, expiry);
            return;
        }
        remove(id);
        if (2 * count == few.length) {
            few = Arrays.copyOf(few, Math.max(4, 2 * few.length));
        }
        int slot = count;
        while (slot > 0 && (expiryAt(slot - 1) < expiry || (expiryAt(slot - 1) == expiry && idAt(slot - 1) < id))) {
            slot--;
        }
        System.arraycopy(few, 2 * slot, few, 2 * slot + 2, 2 * (count++ - slot));
        few[2 * slot] = id;
        few[2 * slot + 1] = expiry;
    }

    /** See {@link TimerQueue#remove}. */
    public boolean remove(final long id) {
        if (many != null) {
            return many.remove(id);
        }
        final int slot = slotOf(id);
        if (slot >= 0) {
            System.arraycopy(few, 2 * slot + 2, few, 2 * slot, 2 * (--count - slot));
        }
        return slot >= 0;
    }

    /** See {@link TimerQueue#advance}. */
    public TimerQueue.Step advance(final long time) {
        if (many != null) {
            wasCrowded |= many.size() >= CROWD;
            final TimerQueue.Step step = many.advance(time);
            if (wasCrowded && step == TimerQueue.Step.DONE && many.size() <= REBUILT) {
                rebuild(time);
            }
            return step;
        }
        now = time;
        if (count == 0 || nextExpiry() > time) {
            return TimerQueue.Step.DONE;
        }
        expiredId = idAt(--count);
        expiredAt = expiryAt(count);
        return TimerQueue.Step.EXPIRED;
    }

    public long expiredId() {
        return many == null ? expiredId : many.expiredId();
    }

    public long expiredAt() {
        return many == null ? expiredAt : many.expiredAt();
    }

    /** See {@link TimerQueue#load}. */
    public void load(final long time, final PagedArray timers, final int timerCount) {
        clear();
        now = time;
        if (timerCount >= FEW) {
            many = new TimerQueue();
            many.load(time, timers, timerCount);
            return;
        }
        for (long i = 0; i < timerCount; i++) {
            put(timers.getLong(2 * i), timers.getLong(2 * i + 1));
        }
    }

    /** Removes all timers, and frees the memory. */
    public void clear() {
        if (many != null) {
            many.clear();
        }
        many = null;
        wasCrowded = false;
        few = EMPTY;
        count = 0;
    }

    /** See {@link TimerQueue#copyOfTimers}. */
    public TimerBuckets copyOfTimers() {
        if (many != null) {
            return many.copyOfTimers();
        }
        final TimerBuckets copy = new TimerBuckets(1);
        for (int slot = 0; slot < count; slot++) {
            copy.add(0, idAt(slot), expiryAt(slot));
        }
        return copy;
    }

    /** Returns the ids in ascending order. Their places differ between replicas. */
    public long[] ids() {
        return (many == null ? IntStream.range(0, count).mapToLong(this::idAt) : many.ids())
                .sorted()
                .toArray();
    }

    /** Returns the same hash in both forms. */
    public long hash() {
        long sum = many == null ? 0 : many.hash();
        for (int slot = 0; slot < count; slot++) {
            sum += StateHash.mix(idAt(slot), expiryAt(slot));
        }
        return sum;
    }

    /** Loads the timers again, in the form that suits their number. */
    private void rebuild(final long time) {
        final long[] ids = ids();
        final PagedArray timers = new PagedArray();
        timers.ensureLongs(2L * ids.length);
        for (int i = 0; i < ids.length; i++) {
            timers.putLong(2L * i, ids[i]);
            timers.putLong(2L * i + 1, expiryOf(ids[i]));
        }
        load(time, timers, ids.length);
        timers.clear();
    }

    private int slotOf(final long id) {
        int slot = count - 1;
        while (slot >= 0 && idAt(slot) != id) {
            slot--;
        }
        return slot;
    }

    private long idAt(final int slot) {
        return few[2 * slot];
    }

    private long expiryAt(final int slot) {
        return slot < 0 ? Timers.NOT_SCHEDULED : few[2 * slot + 1];
    }
}
