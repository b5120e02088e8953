package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;

/** An open file of a {@link SimDisk}. */
final class SimFile implements DiskFile {
    private final SimDisk disk;
    private final Path path;
    private final SimContent content;
    private boolean open = true;
    /**
     * Number of failed syncs that this descriptor does not report any more: it has reported them, or they happened before it was opened.
     */
    private int toldFailures;

    SimFile(final SimDisk disk, final Path path, final SimContent content) {
        this.disk = disk;
        this.path = path;
        this.content = content;
        toldFailures = content.failureCount();
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() throws IOException {
        checkOpen();
        return content.length();
    }

    @Override
    public void read(final long position, final ByteBuffer destination) throws IOException {
        checkOpen();
        disk.read(path, content, (int) position, destination);
    }

    @Override
    public void write(final long position, final ByteBuffer source) throws IOException {
        checkOpen();
        final byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        disk.write(path, content, (int) position, bytes);
    }

    @Override
    public void writeZeroes(final long position, final long length) throws IOException {
        checkOpen();
        disk.writeZeroes(path, content, (int) position, (int) length);
    }

    @Override
    public void force() throws IOException {
        checkOpen();
        try {
            disk.force(path, content);
            if (content.failureCount() != toldFailures) {
                throw new SimDisk.Refused(IoFault.FORCE, "force", path);
            }
        } finally {
            toldFailures = content.failureCount();
        }
    }

    @Override
    public DiskMapping map(final int length) throws IOException {
        checkOpen();
        final ByteBuffer view = disk.map(path, content, length);
        return new DiskMapping() {
            @Override
            public ByteBuffer buffer() {
                return view;
            }

            @Override
            public void close() {
                content.unmap();
            }
        };
    }

    private void checkOpen() throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
    }

    @Override
    public void close() {
        open = false;
    }
}
