package io.balsa.backup;

import io.balsa.client.ClientException;
import io.balsa.client.HostCalls;
import io.balsa.client.SnapshotPiece;
import io.balsa.client.StatusProbe;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.disk.ReadOnlyFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot file of a node on another machine, read through the node's client port.
 *
 * <p>The node sends one piece at a time. This class keeps only the last piece, because callers read the file from start to end.
 *
 * <p>Threading: one owner; blocks.
 */
final class RemoteFile implements ReadOnlyFile {
    static final long POLL_MS = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path path;
    private final LongFunction<SnapshotPiece> pieces;
    private final Runnable onClose;

    private @Nullable SnapshotPiece piece;
    private long pieceOffset;

    /** @param pieces fetches the piece at an offset */
    RemoteFile(final Path path, final LongFunction<SnapshotPiece> pieces, final Runnable onClose) {
        this.path = path;
        this.pieces = pieces;
        this.onClose = onClose;
    }

    /**
     * Opens the node's newest snapshot. The node keeps it open from the first read on. Until then, a newer one may replace it.
     *
     * @param address client address of the node
     * @param node a probe with the credentials to read snapshots; it is closed with the file, or if this method throws
     * @param patience for how long to try newer snapshots
     */
    static RemoteFile openNewest(final String address, final StatusProbe node, final Duration patience) {
        final long startNs = ToolEnvironment.current().nanoTime();
        try {
            long failedIndex = -1;
            while (true) {
                final long index = node.ask(TIMEOUT).snapshotIndex();
                final RemoteFile file = new RemoteFile(
                        Path.of("snapshot-" + index + "-of-" + address),
                        offset -> read(node, index, offset),
                        node::close);
                try {
                    file.pieceAt(0);
                    return file;
                } catch (final ClientException e) {
                    if (index == failedIndex || ToolEnvironment.current().nanoTime() - startNs >= patience.toNanos()) {
                        throw e;
                    }
                    failedIndex = index;
                    HostCalls.pause(POLL_MS);
                }
            }
        } catch (final RuntimeException e) {
            node.close();
            throw e;
        }
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() {
        return pieceAt(0).fileLength();
    }

    @Override
    public void read(final long position, final ByteBuffer destination) throws IOException {
        long next = position;
        while (destination.hasRemaining()) {
            final ByteBuffer bytes = pieceAt(next).bytes();
            final int from = (int) (next - pieceOffset);
            final int length = Math.min(bytes.limit() - from, destination.remaining());
            if (length <= 0) {
                throw new IOException("the file ends too early: file=" + path() + ", offset=" + next);
            }
            destination.put(bytes.slice(from, length));
            next += length;
        }
    }

    private SnapshotPiece pieceAt(final long position) {
        final SnapshotPiece present = piece;
        if (present != null
                && position >= pieceOffset
                && position < pieceOffset + present.bytes().limit()) {
            return present;
        }
        final SnapshotPiece found = pieces.apply(position);
        piece = found;
        pieceOffset = position;
        return found;
    }

    private static SnapshotPiece read(final StatusProbe node, final long index, final long position) {
        try {
            return node.readSnapshot(index, position, TIMEOUT);
        } catch (final ClientException e) {
            // Do not throw an IOException: the caller would wrongly report that the file is damaged.
            throw new ClientException("the node's snapshot cannot be copied over the network: " + e.getMessage()
                    + "; try again, or run this command on the node's machine");
        }
    }

    @Override
    public void close() {
        onClose.run();
    }
}
