package io.balsa.snapshot;

import io.balsa.disk.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends parts of snapshot files to the nodes that request them. Nodes are served in turn, and the total bandwidth is limited.
 *
 * <p>This class does not depend on a transport or a clock. A request names the first part and the number of parts. If a part is lost, the
 * receiver requests it again. A slow node requests fewer parts, so no queue can grow.
 *
 * <p>The sender does not have to be the leader. Any node that has the file can send it. A file that is deleted while it is being sent can
 * still be read to its end.
 *
 * <p>Threading: one thread, which does blocking disk I/O. Ownership: buffers are borrowed for the call. Errors: a {@link StorageException}
 * if the file is damaged or cannot be read; the request of that node is then removed.
 */
public final class SnapshotSender implements AutoCloseable {
    /** Sends parts to other nodes. */
    @FunctionalInterface
    public interface PartHandler {
        /**
         * Sends a part to a node.
         *
         * @param number zero-based number of the part
         * @param length length of the part in bytes
         * @return false if the part cannot be sent now; the sender then tries the same part again later
         */
        boolean onPart(int nodeId, SnapshotId id, int number, DirectBuffer buffer, int offset, int length);
    }

    /** A node's request for parts. The snapshot file stays open as long as the request exists. */
    private static final class Request {
        private final int nodeId;
        private final SnapshotId id;
        private final SnapshotReader reader;
        private int nextPart;
        private int untilPartExclusive;
        private long idleTicks;

        private Request(final int nodeId, final SnapshotReader reader) {
            this.nodeId = nodeId;
            this.reader = reader;
            this.id = reader.file().id();
        }

        private boolean isServed() {
            return nextPart >= Math.min(untilPartExclusive, reader.partCount());
        }
    }

    /**
     * Time without new requests after which a file is closed. The timeout is needed because receivers do not report that they have
     * finished. If a node asks again later and the file no longer exists, it gets a newer snapshot.
     */
    private static final long MOST_IDLE_NS = TimeUnit.MINUTES.toNanos(10);
    /** Replaces {@code MOST_IDLE_NS} if the open file is already deleted, and the next snapshot may need its disk space. */
    private static final long MOST_IDLE_ON_SMALL_DISK_NS = TimeUnit.SECONDS.toNanos(10);

    /** Replaces {@code MOST_IDLE_NS} for a snapshot with files. A receiver that comes later keeps the files that a newer snapshot shares. */
    private static final long MOST_IDLE_WITH_FILES_NS = TimeUnit.MINUTES.toNanos(1);

    /** A receiver requests this part to say that it needs no further part of a snapshot with files. */
    public static final int NO_MORE_PARTS = Integer.MAX_VALUE;

    private final SnapshotStore store;
    private final BandwidthBudget budget;
    private final boolean ownsBudget;
    private final long mostIdleTicks;
    private final long mostIdleTicksWithFiles;
    private final long mostIdleTicksOnSmallDisk;
    private final List<Request> requests = new ArrayList<>();
    private int turn;

    /** Creates a sender for the snapshots in the store, with the whole bandwidth of its settings. */
    public SnapshotSender(final SnapshotStore store, final long tickNs) {
        this(store, tickNs, null);
    }

    /** @param shared the bandwidth of several senders, whose ticks the caller counts; null if there is no other sender */
    public SnapshotSender(final SnapshotStore store, final long tickNs, final @Nullable BandwidthBudget shared) {
        this.store = store;
        ownsBudget = shared == null;
        budget = shared == null ? new BandwidthBudget(store.config().sendBytesPerSecond(), tickNs) : shared;
        mostIdleTicksWithFiles = MOST_IDLE_WITH_FILES_NS / tickNs;
        mostIdleTicks = MOST_IDLE_NS / tickNs;
        mostIdleTicksOnSmallDisk = MOST_IDLE_ON_SMALL_DISK_NS / tickNs;
    }

    /**
     * Counts ticks. Closes the files of nodes that have not requested anything for a long time. A deleted file uses disk space until it is
     * closed.
     */
    public void tick(final int ticks) {
        budget.tick(ownsBudget ? ticks : 0);
        for (int i = requests.size() - 1; i >= 0; i--) {
            final Request request = requests.get(i);
            request.idleTicks = request.isServed() ? request.idleTicks + ticks : 0;
            if (request.idleTicks > (request.reader.head().hasFiles() ? mostIdleTicksWithFiles : mostIdleTicks)
                    || (request.idleTicks > mostIdleTicksOnSmallDisk && usesNeededSpace(request))) {
                forget(request.nodeId);
            }
        }
    }

    /**
     * Returns whether the open file is already deleted, and the next snapshot may need its space. Only closing the file frees the space.
     */
    private boolean usesNeededSpace(final Request request) {
        return store.find(request.id) == null && store.spareBytes() < request.reader.packedLength();
    }

    /**
     * Handles a request for parts. If the request starts where the same node's previous request ended, it extends that request. Otherwise
     * it replaces that request. A request with numbers out of range has no effect.
     *
     * @param fromPart zero-based number of the first part
     * @param count maximum number of parts; the file may have fewer
     * @return false if this node does not have the file; the receiver must then ask another node or request another file
     */
    public boolean onRequest(final int nodeId, final SnapshotId id, final int fromPart, final int count) {
        if (fromPart == NO_MORE_PARTS && count == 1) {
            forget(nodeId);
            return true;
        }
        Request request = requestOf(nodeId);
        if (request == null || !request.id.equals(id)) {
            final SnapshotFile file = store.find(id);
            if (file == null) {
                return false;
            }
            forget(nodeId);
            final SnapshotReader reader = open(file);
            if (reader == null) {
                return false;
            }
            request = new Request(nodeId, reader);
            requests.add(request);
        }
        request.idleTicks = 0;
        if (fromPart < 0 || count < 0 || fromPart + count < 0) {
            return true;
        }
        if (fromPart != request.untilPartExclusive) {
            request.nextPart = fromPart;
        }
        request.untilPartExclusive = fromPart + count;
        return true;
    }

    /** Opens a file. Returns null if it was deleted in the meantime or cannot be read now. The receiver can then ask another member. */
    private @Nullable SnapshotReader open(final SnapshotFile file) {
        SnapshotReader reader = null;
        try {
            reader = store.newReader(file);
            reader.openFiles();
            return reader;
        } catch (final StorageException e) {
            CloseHelper.quietClose(reader);
            if (!e.isDamage() || store.find(file.id()) == null) {
                return null;
            }
            store.withdraw(file);
            throw e;
        }
    }

    /**
     * Sends the requested parts, as long as there is bandwidth and the handler accepts them.
     *
     * @return number of sent parts
     */
    public int send(final PartHandler handler) {
        int sent = 0;
        int passed = 0;
        while (passed < requests.size() && !budget.isSpent()) {
            turn = (turn + 1) % requests.size();
            if (trySend(requests.get(turn), handler)) {
                sent++;
                passed = 0;
            } else {
                passed++;
            }
        }
        return sent;
    }

    private boolean trySend(final Request request, final PartHandler handler) {
        if (request.isServed()) {
            return false;
        }
        final int number = request.nextPart;
        final DirectBuffer part;
        try {
            part = request.reader.part(number);
        } catch (final StorageException e) {
            forget(request.nodeId);
            if (e.isDamage()) {
                store.withdraw(request.reader.file());
            }
            throw e;
        }
        final int length = request.reader.partLength(number);
        if (!handler.onPart(request.nodeId, request.id, number, part, 0, length)) {
            return false;
        }
        request.nextPart++;
        budget.spend(length);
        return true;
    }

    /** Stops sending to a node. A snapshot with files stays open, so that the node can resume it even after newer snapshots. */
    public void onDisconnected(final int nodeId) {
        final Request request = requestOf(nodeId);
        if (request != null && request.reader.head().hasFiles()) {
            request.untilPartExclusive = request.nextPart;
        } else {
            forget(nodeId);
        }
    }

    /** Removes the request of a node and closes its file. */
    public void forget(final int nodeId) {
        final Request request = requestOf(nodeId);
        if (request != null) {
            requests.remove(request);
            request.reader.close();
        }
    }

    /** Returns whether a file is open for a node. */
    public boolean hasReaders() {
        return !requests.isEmpty();
    }

    /** Returns whether all requested parts were sent. */
    public boolean isIdle() {
        for (final Request request : requests) {
            if (!request.isServed()) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Request requestOf(final int nodeId) {
        for (final Request request : requests) {
            if (request.nodeId == nodeId) {
                return request;
            }
        }
        return null;
    }

    @Override
    public void close() {
        while (!requests.isEmpty()) {
            forget(requests.get(0).nodeId);
        }
    }
}
