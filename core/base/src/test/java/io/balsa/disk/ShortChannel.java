package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Random;

/** A file channel that reads and writes only some of the requested bytes, as the operating system may do. */
final class ShortChannel extends FileChannel {
    private final FileChannel channel;
    private final Random random;

    ShortChannel(final FileChannel channel, final Random random) {
        this.channel = channel;
        this.random = random;
    }

    @Override
    public int read(final ByteBuffer destination, final long position) throws IOException {
        final int limit = destination.limit();
        try {
            return channel.read(shortened(destination), position);
        } finally {
            destination.limit(limit);
        }
    }

    @Override
    public int write(final ByteBuffer source, final long position) throws IOException {
        final int limit = source.limit();
        try {
            return channel.write(shortened(source), position);
        } finally {
            source.limit(limit);
        }
    }

    private ByteBuffer shortened(final ByteBuffer buffer) {
        return buffer.limit(buffer.position() + 1 + random.nextInt(buffer.remaining()));
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void force(final boolean metadata) throws IOException {
        channel.force(metadata);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        channel.close();
    }

    @Override
    public int read(final ByteBuffer destination) {
        throw unexpected();
    }

    @Override
    public long read(final ByteBuffer[] destinations, final int offset, final int length) {
        throw unexpected();
    }

    @Override
    public int write(final ByteBuffer source) {
        throw unexpected();
    }

    @Override
    public long write(final ByteBuffer[] sources, final int offset, final int length) {
        throw unexpected();
    }

    @Override
    public long position() {
        throw unexpected();
    }

    @Override
    public FileChannel position(final long newPosition) {
        throw unexpected();
    }

    @Override
    public FileChannel truncate(final long size) {
        throw unexpected();
    }

    @Override
    public long transferTo(final long position, final long count, final WritableByteChannel target) {
        throw unexpected();
    }

    @Override
    public long transferFrom(final ReadableByteChannel source, final long position, final long count) {
        throw unexpected();
    }

    @Override
    public MappedByteBuffer map(final MapMode mode, final long position, final long size) {
        throw unexpected();
    }

    @Override
    public FileLock lock(final long position, final long size, final boolean shared) {
        throw unexpected();
    }

    @Override
    public FileLock tryLock(final long position, final long size, final boolean shared) {
        throw unexpected();
    }

    private static UnsupportedOperationException unexpected() {
        return new UnsupportedOperationException("files are read and written at positions");
    }
}
