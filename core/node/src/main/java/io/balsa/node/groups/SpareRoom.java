package io.balsa.node.groups;

import io.balsa.node.Environment;
import io.balsa.node.HeapUse;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.host.PartSettings;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.PublishedStatus.Figure;
import io.balsa.snapshot.SnapshotStore;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Estimates how many bytes of further groups fit on this host, so that it still has room to work.
 *
 * <p>The JVM cannot tell the heap of one state. So each state counts with the length of its snapshot and log, times a factor that the last
 * collection of old objects has shown for all states together. That collection may be long ago, so a state counts at least with its snapshot.
 *
 * <p>Threading: the first loop.
 */
final class SpareRoom {
    /** The share that stays free is one divided by this number. */
    private static final int DISK_RESERVE_DIVISOR = 5;

    private static final int HEAP_RESERVE_DIVISOR = 4;

    /** A replica soon has an older snapshot beside its newest one, or writes the next. */
    private static final int SNAPSHOTS_PER_REPLICA = 2;

    /** A host receives a snapshot only if that leaves room for the next snapshot of this group, and for that of the largest one. */
    private static final int SNAPSHOTS_TO_CATCH_UP = 3;

    /** With a higher factor, the heap holds mostly other objects, and says nothing about the states. */
    private static final int MOST_FACTOR = 8;

    /** Time for which a promise lasts without a leader, in election timeouts. */
    private static final int PATIENCE_ELECTIONS = 10;

    /** The room of a group that has joined, and has not loaded its state yet. */
    private record Promise(long diskBytes, long heapBytes, long madeNs) {}

    private final Map<Integer, Promise> promises = new HashMap<>();
    private final Environment environment;
    private final Groups groups;
    private final LongSupplier freeBytes;
    private final long nextSegmentsBytes;
    private final long patienceNs;

    private long seenLiveBytes;
    private double measuredFactor = 1;
    private long otherHeapBytes;
    private double factor = 1;
    private long diskBytes = Long.MAX_VALUE;
    private long heapBytes = Long.MAX_VALUE;

    SpareRoom(final NodeConfig config, final Environment environment, final Groups groups) {
        this.environment = environment;
        this.groups = groups;
        freeBytes = environment.disk().freeBytes(config.dataDirectory());
        patienceNs = PATIENCE_ELECTIONS * PartSettings.timing(config).electionTimeoutNs();
        nextSegmentsBytes =
                2 * config.get(NodeSetting.SEGMENT_BYTES) * groups.loops().size();
    }

    /** Takes time in proportion to the number of groups. */
    void measure() {
        promises.entrySet().removeIf(each -> !awaitsState(each.getKey(), each.getValue()));
        final LongSummaryStatistics sizes =
                groups.running().mapToLong(SpareRoom::sizeOf).summaryStatistics();
        final long free = freeBytes.getAsLong();
        final long reserve = Math.max(
                free / DISK_RESERVE_DIVISOR + sizes.getSum() / DISK_RESERVE_DIVISOR,
                SNAPSHOTS_TO_CATCH_UP * Math.max(0, sizes.getMax()) + nextSegmentsBytes);
        diskBytes = free == Long.MAX_VALUE ? free : Math.max(0, free - reserve) / SNAPSHOTS_PER_REPLICA;

        final HeapUse heap = environment.heap();
        final long states = Math.max(
                1,
                groups.running()
                        .filter(SpareRoom::isOnHeap)
                        .mapToLong(SpareRoom::sizeOf)
                        .sum());
        if (heap.liveBytes() != seenLiveBytes) {
            seenLiveBytes = heap.liveBytes();
            measuredFactor = seenLiveBytes / states >= MOST_FACTOR ? 1 : (double) seenLiveBytes / states;
            otherHeapBytes = Math.max(0, seenLiveBytes - (long) (measuredFactor * states));
        }
        // A long log may belong to a small state, also before the first collection.
        factor = Math.min(measuredFactor, (double) heap.usedBytes() / states);
        final long used = Math.min(
                heap.usedBytes(),
                otherHeapBytes + groups.running().mapToLong(this::heapBytesOf).sum());
        heapBytes = Math.max(0, heap.maxBytes() - heap.maxBytes() / HEAP_RESERVE_DIVISOR - used);
        promises.values().forEach(this::deduct);
    }

    /** Sets room aside for a joining group, or throws. A plan may be outdated, and several may run at once. */
    void promise(final int groupId, final long sizeBytes, final long stateHeapBytes) {
        if (sizeBytes > 0 && groups.find(groupId) == null && !promises.containsKey(groupId)) {
            if (sizeBytes > diskBytes / 2 || stateHeapBytes > heapBytes / 2) {
                throw new IllegalStateException("the host lacks " + (sizeBytes > diskBytes / 2 ? "disk space" : "heap")
                        + ": groupId=" + groupId + ", sizeBytes=" + sizeBytes + "; make room, or add a host");
            }
            final Promise promise =
                    new Promise(sizeBytes, stateHeapBytes, environment.clock().nanoTime());
            promises.put(groupId, promise);
            deduct(promise);
        }
    }

    private void deduct(final Promise promise) {
        diskBytes = Math.max(0, diskBytes - promise.diskBytes);
        heapBytes = Math.max(0, heapBytes - promise.heapBytes);
    }

    /** A move that has got stuck must not keep a repair from the room. */
    private boolean awaitsState(final int groupId, final Promise promise) {
        final HostedGroup group = groups.find(groupId);
        return group == null
                ? groups.isChanging(groupId)
                : group.isRunning()
                        && group.published.get(Figure.APPLIED_INDEX) == 0
                        && (group.published.get(Figure.LEADER_ID) != 0
                                || environment.clock().nanoTime() - promise.madeNs < patienceNs);
    }

    long diskBytes() {
        return diskBytes;
    }

    long heapBytes() {
        return heapBytes;
    }

    long heapBytesOf(final Replica replica) {
        return isOnHeap(replica)
                ? Math.max(
                        (long) (factor * sizeOf(replica)),
                        replica.local().store().newestBytes())
                : 0;
    }

    static long sizeOf(final Replica replica) {
        final SnapshotStore snapshots = replica.local().store();
        return snapshots.newestBytes() + replica.log().sharedBytesAfter(snapshots.newestIndex());
    }

    private static boolean isOnHeap(final Replica replica) {
        return replica.applier().diskState() == null;
    }
}
