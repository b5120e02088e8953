package io.balsa.simulation.scale;

import io.balsa.client.Impairment;
import io.balsa.disk.SimDisk;
import io.balsa.node.HeapUse;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.statemachine.StateMachine;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The faults of one host in a {@link TroubleRun}. Threading: one thread. */
final class TroubledHost implements HostFaults {
    /** A load takes up to this number of ticks, in which the replica stores and acknowledges entries. */
    private static final int MOST_LOAD_TICKS = 12;

    private static final long UNLIMITED = 1L << 40;

    /** Whether each load of a snapshot fails. */
    boolean cannotLoad;

    /** Whether the other threads stop for good when the host has got its first replica. */
    boolean hangsInTransfer;

    boolean stallsSyncs;
    boolean stallsOtherThreads;

    private final SimRandom random;
    private final Consumer<SteppedHost> onCycle;
    private SimDisk disk = new SimDisk();
    private long diskBytes = UNLIMITED;
    private long heapBytes = UNLIMITED;
    private long usedHeapBytes;
    private int loadTicksLeft;
    private int[] ownGroupIds = {};
    private boolean hasGained;

    TroubledHost(final SimRandom random, final Consumer<SteppedHost> onCycle) {
        this.random = random;
        this.onCycle = onCycle;
    }

    /** Leaves this much room beyond what the host uses now. */
    void leaveDisk(final long bytes) {
        diskBytes = disk.usedBytes() + bytes;
        disk.limitTo(diskBytes);
    }

    void leaveHeap(final long bytes) {
        heapBytes = usedHeapBytes + bytes;
    }

    /** Returns whether a state would leave half of the heap free, and room for seven of the largest snapshots. Placement must not refuse that. */
    boolean hasAmpleRoom(final long stateBytes) {
        return disk.usedBytes() + stateBytes + 7L * Ballast.MAX_BYTES < diskBytes
                && 2 * (usedHeapBytes + 2 * Ballast.HEAP_FACTOR * stateBytes) < heapBytes;
    }

    void allocate(final long bytes) {
        if (bytes > 0 && usedHeapBytes + bytes > heapBytes) {
            throw new OutOfMemoryError("the simulated heap is full");
        }
        usedHeapBytes += bytes;
    }

    void beforeLoad() {
        if (cannotLoad) {
            throw new IllegalStateException("this host cannot load snapshots");
        }
    }

    @Override
    public void onStart(final SimDisk newDisk) {
        disk = newDisk;
        disk.limitTo(diskBytes);
        usedHeapBytes = 0;
    }

    @Override
    public StateMachine newMachine(final int groupId) {
        return new Ballast(this);
    }

    @Override
    public HeapUse heap() {
        return new HeapUse(heapBytes, usedHeapBytes, usedHeapBytes);
    }

    @Override
    public boolean holdsSyncs() {
        return stallsSyncs;
    }

    @Override
    public boolean holdsOtherThreads(final SteppedHost host) {
        final boolean isLoading = IntStream.of(host.host().groups()).anyMatch(id -> {
            final ReplicaView replica = host.replica(id);
            return replica != null && replica.isLoadingSnapshot();
        });
        loadTicksLeft = isLoading ? loadTicksLeft - 1 : random.below(MOST_LOAD_TICKS);
        return stallsOtherThreads
                || (hangsInTransfer && host.host().groups().length > 0)
                || (isLoading && loadTicksLeft > 0);
    }

    @Override
    public void afterCycle(final SteppedHost host) {
        onCycle.accept(host);
        final int[] groupIds = host.host().groups();
        if (diskBytes == UNLIMITED) {
            ownGroupIds = groupIds;
            return;
        }
        // A disk that its own groups fill is not the fault of placement.
        hasGained |= IntStream.of(groupIds).anyMatch(id -> Arrays.binarySearch(ownGroupIds, id) < 0);
        for (final int id : groupIds) {
            final Impairment impairment = host.host().group(id).status().impairment();
            SimViolation.require(
                    !hasGained || impairment == null || impairment.cause() != Impairment.Cause.FULL_DISK,
                    WorkingCopies.PROPERTY,
                    "placement has filled a disk: group=%d, host=%d",
                    id,
                    host.host().config().nodeId());
        }
    }
}
