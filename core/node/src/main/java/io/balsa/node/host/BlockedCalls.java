package io.balsa.node.host;

import io.balsa.apply.call.RunningCall;
import io.balsa.apply.call.ServiceCall;
import io.balsa.log.segment.ParkUntil;
import io.balsa.node.events.NodeEvents;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reports calls to the service that block the duty cycle. It looks at the {@link RunningCall} every {@link #LOOK_MS}, which is
 * also the precision of its times.
 *
 * <p>A client cannot tell a blocked node from a dead one. It would repeat its slow query on the next leader, and block that node too. So
 * this agent tells the client of a slow query that the node is busy with it. The other clients hear nothing, and move to another node.
 *
 * <p>Threading: the watch thread. Any thread may call the accessors.
 */
public final class BlockedCalls implements Agent {
    /** Time between two looks. */
    public static final long LOOK_MS = 20;
    /** A call blocks the node if it takes this long: a quarter of the shortest default election timeout. */
    private static final long BLOCKED_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A call that still runs is logged after this time, and again whenever its time has grown tenfold. */
    private static final long STILL_BLOCKED_NS = TimeUnit.SECONDS.toNanos(1);
    /** Time after a logged call in which a call of the same kind is logged only if it takes twice as long, or more than a second. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(10);
    /** Longest time for which a client is kept waiting. A client of an older release would never leave a node whose query hangs. */
    private static final long MOST_BUSY_NS = TimeUnit.MINUTES.toNanos(5);

    private static final int KINDS = ServiceCall.values().length;

    private final int nodeId;
    private final NanoClock clock;
    private final RunningCall call;
    private final @Nullable LongConsumer tellBusy;
    private final AtomicLongArray totalNs = new AtomicLongArray(KINDS);
    private final long[] loggedAtNs = new long[KINDS];
    private final long[] loggedLengthNs = new long[KINDS];

    private final ParkUntil idleStrategy = new ParkUntil(() -> false, () -> TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
    private long seenId = RunningCall.NONE;
    private long seenSinceNs;
    private long logAfterNs;
    private volatile ServiceCall kind = ServiceCall.APPLY;
    private volatile long blockedNs;

    /**
     * @param tellBusy tells the client of a connection that its query is still running; null with an apply thread, because the duty cycle
     *     then keeps the client port and answers pings
     */
    public BlockedCalls(
            final int nodeId, final NanoClock clock, final RunningCall call, final @Nullable LongConsumer tellBusy) {
        this.nodeId = nodeId;
        this.clock = clock;
        this.call = call;
        this.tellBusy = tellBusy;
    }

    @Override
    public String roleName() {
        return "watch";
    }

    @Override
    public int doWork() {
        final long id = call.id();
        final long nowNs = clock.nanoTime();
        if (id != seenId) {
            if (blockedNs > 0) {
                onEnded(nowNs);
            }
            seenId = id;
            seenSinceNs = nowNs;
            logAfterNs = STILL_BLOCKED_NS;
        } else if (id != RunningCall.NONE && nowNs - seenSinceNs >= BLOCKED_NS) {
            onBlocked(nowNs - seenSinceNs);
        }
        return 0;
    }

    ParkUntil idleStrategy() {
        return idleStrategy;
    }

    private void onBlocked(final long lengthNs) {
        kind = RunningCall.kindOf(seenId);
        totalNs.addAndGet(kind.ordinal(), lengthNs - blockedNs);
        blockedNs = lengthNs;
        if (tellBusy != null && lengthNs < MOST_BUSY_NS) {
            call.tryBorrowPort(tellBusy);
        }
        if (lengthNs >= logAfterNs) {
            logAfterNs *= 10;
            log("is", lengthNs);
        }
    }

    private void onEnded(final long nowNs) {
        final long lengthNs = nowNs - seenSinceNs;
        final int slot = kind.ordinal();
        totalNs.addAndGet(slot, lengthNs - blockedNs);
        blockedNs = 0;
        if (lengthNs >= Math.min(STILL_BLOCKED_NS, 2 * loggedLengthNs[slot]) || nowNs - loggedAtNs[slot] >= QUIET_NS) {
            loggedAtNs[slot] = nowNs;
            loggedLengthNs[slot] = lengthNs;
            log("was", lengthNs);
        }
    }

    private void log(final String verb, final long lengthNs) {
        try {
            NodeEvents.blocked(nodeId, verb, kind.methods(), TimeUnit.NANOSECONDS.toMillis(lengthNs), effect());
        } catch (final OutOfMemoryError e) {
            // The slow call may have filled the heap. That does not stop a node, and the metrics still show the call.
        }
    }

    private String effect() {
        if (kind == ServiceCall.GROUP_LISTENER) {
            return "a host cannot split, add or remove a replica during such a call, so keep it below 100 ms";
        }
        return hasApplyThread() && kind != ServiceCall.ADMISSION && kind != ServiceCall.LISTENER
                ? "its clients wait during such a call"
                : "a node does nothing else during such a call, so keep it below 100 ms";
    }

    public boolean hasApplyThread() {
        return tellBusy == null;
    }

    /** Returns for how long the running call has blocked the node, 0 if the node is not blocked. */
    public long blockedNs() {
        return blockedNs;
    }

    /** Returns the kind of the last call that has blocked the node. */
    ServiceCall kind() {
        return kind;
    }

    /** Returns for how long calls of a kind have blocked the node since its start. */
    public long totalNs(final ServiceCall ofKind) {
        return totalNs.get(ofKind.ordinal());
    }
}
