package io.balsa.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.jspecify.annotations.Nullable;

/** A file that uses a {@link FileChannel}. */
final class ChannelFile implements DiskFile {
    /**
     * Length of one write call, in bytes, when a file is filled with zeroes. Linux manages the bytes of one write in the page cache as one
     * unit, and later small writes into a large unit are slower. But with very small writes, filling the file is slow. This size is a good
     * compromise.
     */
    private static final int ZEROES_PER_WRITE = 16 * 1024;

    /**
     * A disk with less free space than this counts as full. File systems reserve some space for themselves and allocate space in blocks.
     */
    private static final long FULL_BYTES = 1 << 20;

    private static final ByteBuffer ZEROES = ByteBuffer.allocateDirect(ZEROES_PER_WRITE);

    private final Path path;
    private final FileChannel channel;

    /**
     * This file's own view of the shared buffer {@code ZEROES}. It is created only once, because filling the next log segment with zeroes
     * must not allocate memory while commands are processed.
     */
    private final ByteBuffer zeroes = ZEROES.duplicate();

    ChannelFile(final Path path, final FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() throws IOException {
        try {
            return channel.size();
        } catch (final IOException e) {
            throw failed(e, "read the length", path);
        }
    }

    @Override
    public void read(final long position, final ByteBuffer destination) throws IOException {
        long from = position;
        while (destination.hasRemaining()) {
            final int count = read(destination, from);
            if (count < 0) {
                throw new IOException("file ends too early: file=" + path + ", offset=" + from + ", missing="
                        + destination.remaining());
            }
            from += count;
        }
    }

    private int read(final ByteBuffer destination, final long from) throws IOException {
        try {
            return channel.read(destination, from);
        } catch (final IOException e) {
            throw new IOException("read failed: file=" + path + ", offset=" + from + ", reason=" + describe(e), e);
        }
    }

    @Override
    public void write(final long position, final ByteBuffer source) throws IOException {
        try {
            long to = position;
            while (source.hasRemaining()) {
                to += channel.write(source, to);
            }
        } catch (final IOException e) {
            throw failedOrFull(e, "write", path);
        }
    }

    /** Java has no {@code pwritev}, so several buffers need the position of the channel. */
    @Override
    public void write(final long position, final ByteBuffer[] sources, final int count) throws IOException {
        if (count == 1) {
            write(position, sources[0]);
            return;
        }
        try {
            channel.position(position);
            while (sources[count - 1].hasRemaining()) {
                channel.write(sources, 0, count);
            }
        } catch (final IOException e) {
            throw failedOrFull(e, "write", path);
        }
    }

    @Override
    public void writeZeroes(final long position, final long length) throws IOException {
        final long end = position + length;
        synchronized (zeroes) {
            for (long to = position; to < end; to += zeroes.limit()) {
                // Write whole pages, except at the two ends of the range. To write part of a page, the kernel first
                // reads that page from the disk, which fails if the disk is damaged there.
                zeroes.position(0).limit((int) Math.min(ZEROES_PER_WRITE - to % ZEROES_PER_WRITE, end - to));
                write(to, zeroes);
            }
        }
    }

    @Override
    public void force() throws IOException {
        try {
            channel.force(false);
        } catch (final IOException e) {
            throw failedOrFull(e, "force", path);
        }
    }

    @Override
    public DiskMapping map(final int length) throws IOException {
        if (length > size()) {
            throw new IOException(
                    "file is too short to map: file=" + path + ", expected=" + length + ", found=" + size());
        }
        try {
            return new Mapping(channel.map(FileChannel.MapMode.READ_ONLY, 0, length));
        } catch (final IOException e) {
            final IOException failed = failed(e, "map", path);
            final boolean hasOtherCause =
                    e instanceof ClosedChannelException || e.getCause() instanceof OutOfMemoryError;
            throw hasOtherCause ? failed : new MappingRefusedException(failed);
        }
    }

    @Override
    public DiskWord word(final long position) throws IOException {
        if (position % Long.BYTES != 0 || position + Long.BYTES > channel.size()) {
            throw new IOException("the 8-byte word is not aligned, or is outside the file: file=" + path + ", offset="
                    + position + ", size=" + channel.size());
        }
        if (!Platform.CURRENT.syncsMappedStores()) {
            return new WrittenWord(this::write, position);
        }
        final MappedByteBuffer mapped;
        try {
            mapped = channel.map(FileChannel.MapMode.READ_WRITE, position, Long.BYTES);
        } catch (final IOException e) {
            // Some user-space and network file systems do not support writable mappings.
            return new WrittenWord(this::write, position);
        }
        return new MappedWord(mapped);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Adds the name of the file to an error of the operating system. */
    static IOException failed(final IOException e, final String action, final Path path) {
        return new IOException(action + " failed: file=" + path + ", reason=" + describe(e), e);
    }

    /** Same as {@link #failed}, but returns a {@link DiskFullException} if the disk is full. */
    private static IOException failedOrFull(final IOException e, final String action, final Path path) {
        final IOException failed = failed(e, action, path);
        return isNoSpace(e.getMessage()) || isFull(path)
                ? new DiskFullException(String.valueOf(failed.getMessage()), e)
                : failed;
    }

    /** Returns the reason for an error. Some exceptions have no message, for example those of a closed channel. */
    private static String describe(final IOException e) {
        if (e instanceof ClosedByInterruptException) {
            return "the thread was interrupted, and this closed the file: thread="
                    + Thread.currentThread().getName();
        }
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    /** Returns a {@link DiskFullException} if the disk is full. Otherwise returns the error itself, which already names the file. */
    static IOException fullOr(final FileSystemException e, final Path path) {
        return isNoSpace(e.getReason()) || isFull(path)
                ? new DiskFullException("file cannot be created: file=" + path + ", reason=" + e.getReason(), e)
                : e;
    }

    /**
     * Returns whether an error is ENOSPC. The free space does not prove this, because another program may have just released some. Java has no
     * error codes, and the texts are in the user's language. So this method provokes the same error, and compares the texts.
     */
    private static boolean isNoSpace(final @Nullable String reason) {
        try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            return isRefusal(full, reason);
        } catch (final IOException e) {
            return false;
        }
    }

    private static boolean isRefusal(final FileChannel full, final @Nullable String reason) {
        try {
            full.write(ZEROES.duplicate());
            return false;
        } catch (final IOException e) {
            return reason != null && reason.equals(e.getMessage());
        }
    }

    /** Checks the free space. A read-only file system and special ones such as {@code /proc} have none either, but they are not full. */
    private static boolean isFull(final Path path) {
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        final File place = existing.toFile();
        return place.getUsableSpace() < FULL_BYTES && place.getTotalSpace() > 0 && Files.isWritable(existing);
    }

    private static final class Mapping implements DiskMapping {
        private final MappedByteBuffer buffer;
        private final MappedByteBuffer[] blocks;

        Mapping(final MappedByteBuffer buffer) {
            this.buffer = buffer;
            blocks = new MappedByteBuffer[DiskMapping.blockCount(buffer.capacity())];
            for (int block = 0; block < blocks.length; block++) {
                final int offset = block * BLOCK_BYTES;
                blocks[block] = buffer.slice(offset, Math.min(BLOCK_BYTES, buffer.capacity() - offset));
            }
        }

        @Override
        public ByteBuffer buffer() {
            return buffer;
        }

        @Override
        public boolean isLoaded(final int block) {
            return blocks[block].isLoaded();
        }

        /** Unlike a read or a page fault, this starts no read-ahead of the kernel, whose share of the disk no caller could limit. */
        @Override
        public void load(final int block) {
            blocks[block].load();
        }

        @Override
        public void close() {
            BufferUtil.free(buffer);
        }
    }
}
