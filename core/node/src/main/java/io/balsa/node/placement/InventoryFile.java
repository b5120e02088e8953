package io.balsa.node.placement;

import io.balsa.client.hosts.Inventory;
import io.balsa.disk.Disk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * This host's copy of the {@link Inventory}, and the {@link CopiedFile} {@code inventory} in its data directory.
 *
 * <pre>
 *   | version 1 | rows | 1 byte while the copy is not complete |
 * </pre>
 *
 * <p>Threading: the first loop. The worker writes the file, and any thread may call {@link #get}.
 */
public final class InventoryFile implements AutoCloseable {
    private static final byte VERSION = 1;
    /** The worker also starts replicas, so a row of changes must not keep it busy. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final CopiedFile file;
    private final Executor worker;
    private volatile Inventory current;
    private volatile Inventory stored;
    private volatile boolean isComplete;
    private volatile boolean isStoredComplete;
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
    private long busyAtNs;

    public InventoryFile(final Disk disk, final Path directory, final Executor worker) {
        this.worker = worker;
        file = new CopiedFile(disk, directory.resolve("inventory"));
        final byte[] bytes = file.read();
        // An earlier release stores ends as plain rows. The merge joins and applies them.
        stored = bytes.length > 0 && bytes[0] == VERSION
                ? Inventory.EMPTY.merge(Inventory.decode(Arrays.copyOfRange(bytes, 1, bytes.length)))
                : Inventory.EMPTY;
        current = stored;
        isStoredComplete = bytes.length % Inventory.ROW_BYTES == 1 && bytes[0] == VERSION;
        isComplete = isStoredComplete;
    }

    Inventory get() {
        return current;
    }

    boolean isComplete() {
        return isComplete;
    }

    void onComplete() {
        isComplete = true;
    }

    void set(final Inventory next) {
        current = next;
    }

    /** Writes the changes, also after a failure. */
    void tick(final long nowNs) {
        if (!written.isDone()) {
            busyAtNs = nowNs;
        } else if ((current != stored || isComplete != isStoredComplete) && Math.abs(nowNs - busyAtNs) >= PAUSE_NS) {
            busyAtNs = nowNs;
            written = whenDurable();
        }
    }

    CompletableFuture<Void> whenDurable() {
        return CompletableFuture.runAsync(this::write, worker);
    }

    private void write() {
        // The flag is read first, so that it never covers older rows.
        final boolean isWhole = isComplete;
        final Inventory next = current;
        if (next != stored || isWhole != isStoredComplete) {
            final byte[] rows = next.encode();
            file.write(ByteBuffer.allocate(1 + rows.length + (isWhole ? 0 : 1))
                    .put(VERSION)
                    .put(rows)
                    .array());
            stored = next;
            isStoredComplete = isWhole;
        }
    }

    /** Writes the last changes if the disk allows. The worker must have ended. */
    @Override
    public void close() {
        CloseHelper.quietClose(this::write);
    }
}
