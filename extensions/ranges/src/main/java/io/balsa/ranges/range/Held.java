package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import java.util.Comparator;

/** A lock or a claim in a range. Threading: any thread. */
public final class Held {
    /** A committed lock may become rows when it is the first on each of its keys. An open one follows all commits that it has seen. */
    static final Comparator<Held> IN_TURN = Comparator.<Held>comparingLong(
                    held -> held.isCommitted() ? 2 * held.decision.version() : 2 * held.floor() + 1)
            .thenComparing(held -> held.lock.id());

    // The objects of a lock, of each key that it changes, and of each of its spans.
    private static final long LOCK_BYTES = 600;
    private static final long CHANGE_BYTES = 250;
    private static final long SPAN_BYTES = 140;

    private final Lock lock;

    /** Its commit, if there is one, has a higher version. */
    private final long floor;

    private final Decision decision;
    private final byte[] encoded;

    /** Whether it has kept another attempt waiting. That is a hint for the keeper, and no replicated state. */
    private volatile boolean isInTheWay;

    private Held(final Lock lock, final long floor, final Decision decision, final byte[] encoded) {
        this.lock = lock;
        this.floor = floor;
        this.decision = decision;
        this.encoded = encoded;
    }

    /** Returns the lock of a prepare. Each commit that the range has seen comes before it. */
    static Held of(final Lock lock, final Head head) {
        return of(lock, head.hasFormatTwo() ? head.newestVersion() : 0, Decision.ABORT, head);
    }

    private static Held of(final Lock lock, final long floor, final Decision decision, final Head head) {
        final Out out = lock.writeTo(new Out());
        if (head.hasFormatTwo()) {
            lock.footprint()
                    .writeMoreTo(out)
                    .number(floor)
                    .number(decision.version())
                    .number(decision.keepBelow());
        }
        return new Held(lock, floor, decision, out.toBytes());
    }

    static Held decode(final byte[] encoded) {
        final In in = new In(encoded);
        final Lock lock = Lock.read(in);
        if (!in.hasMore()) {
            return new Held(lock, 0, Decision.ABORT, encoded);
        }
        lock.footprint().readMore(in);
        return new Held(lock, in.number(), new Decision(in.number(), in.number()), encoded);
    }

    Held with(final Footprint footprint, final Head head) {
        return of(lock.with(footprint), floor, decision, head);
    }

    Held committed(final Decision commit, final Head head) {
        return of(lock, floor, commit, head);
    }

    byte[] encoded() {
        return encoded;
    }

    /** Returns about how much heap a lock takes, with its entries in the {@link Locks}. */
    static long heapBytes(final int encodedLength, final int changeCount, final int spanCount) {
        return LOCK_BYTES + 2L * encodedLength + CHANGE_BYTES * changeCount + SPAN_BYTES * spanCount;
    }

    long heapBytes() {
        final Footprint footprint = lock.footprint();
        return heapBytes(
                encoded.length,
                footprint.writes().size() + footprint.adds().size(),
                footprint.reads().size() + footprint.clears().size());
    }

    public Lock lock() {
        return lock;
    }

    /** Returns whether its finish has arrived, and it only waits for other locks on its keys. */
    public boolean isCommitted() {
        return decision.isCommit();
    }

    Decision decision() {
        return decision;
    }

    /** Returns whether its outcome is open, and it may get a version at or below the given one. */
    boolean mayCommitUntil(final long version) {
        return !isCommitted() && floor() < version;
    }

    private long floor() {
        return Math.max(floor, lock.id().version());
    }

    /** Returns whether its commit is, or may be, before the given one. */
    boolean mayPrecede(final long version) {
        return isCommitted() ? decision.version() < version : floor() < version;
    }

    public boolean isInTheWay() {
        return isInTheWay;
    }

    void markInTheWay() {
        isInTheWay = true;
    }

    Key blocks(final Key key) {
        markInTheWay();
        return key;
    }
}
