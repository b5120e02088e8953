package io.balsa.disk;

import static io.balsa.disk.DiskMapping.BLOCK_BYTES;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Gives a disk a page cache that the test controls. A mapping shows garbage for an evicted block, until {@link DiskMapping#load} is called.
 * So a reader that would wait for a real disk finds a damaged log instead.
 */
public final class ColdDisk {
    private final Disk real;
    private final List<Mapping> mappings = new ArrayList<>();

    private volatile Runnable beforeLoad = () -> {};
    private int loadCount;

    public ColdDisk(final Disk real) {
        this.real = real;
    }

    /** Returns the disk for the code under test. */
    public Disk disk() {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    final Object result = WatchedDisk.invoke(method, real, arguments);
                    return result instanceof DiskFile file ? new CachedFile(file) : result;
                });
    }

    /** Evicts all mapped blocks that were never reported as loaded. A reader on another thread may be using the others. */
    public synchronized void evictUnused() {
        mappings.forEach(Mapping::evict);
    }

    /** Evicts all mapped blocks. */
    public synchronized void evictAll() {
        mappings.forEach(mapping -> mapping.used.clear());
        evictUnused();
    }

    /** Sets what the loading thread runs before each load. */
    public void beforeLoad(final Runnable action) {
        beforeLoad = action;
    }

    /** Returns the number of loaded blocks. */
    public synchronized int loadCount() {
        return loadCount;
    }

    private final class CachedFile extends FilterFile {
        CachedFile(final DiskFile file) {
            super(file);
        }

        @Override
        public void write(final long position, final ByteBuffer source) throws IOException {
            final int length = source.remaining();
            super.write(position, source);
            onWritten(position, length);
        }

        @Override
        public void writeZeroes(final long position, final long length) throws IOException {
            super.writeZeroes(position, length);
            onWritten(position, length);
        }

        private void onWritten(final long position, final long length) {
            synchronized (ColdDisk.this) {
                mappings.stream()
                        .filter(mapping -> mapping.path.equals(path()))
                        .forEach(mapping -> mapping.show((int) position, (int) length));
            }
        }

        @Override
        public DiskMapping map(final int length) throws IOException {
            synchronized (ColdDisk.this) {
                final Mapping mapping = new Mapping(path(), super.map(length));
                mappings.add(mapping);
                return mapping;
            }
        }
    }

    private final class Mapping implements DiskMapping {
        private final Path path;
        private final DiskMapping file;
        private final byte[] cache;
        private final ByteBuffer view;
        private final BitSet evicted = new BitSet();
        private final BitSet used = new BitSet();
        /** The evicted blocks that show no byte of the file. */
        private final BitSet wiped = new BitSet();

        Mapping(final Path path, final DiskMapping file) {
            this.path = path;
            this.file = file;
            cache = new byte[file.buffer().capacity()];
            view = ByteBuffer.wrap(cache).asReadOnlyBuffer();
            show(0, cache.length);
        }

        void show(final int offset, final int length) {
            file.buffer().get(offset, cache, offset, Math.min(length, cache.length - offset));
            wiped.clear(offset / BLOCK_BYTES, (offset + length) / BLOCK_BYTES + 1);
        }

        void evict() {
            for (int block = 0; block < DiskMapping.blockCount(cache.length); block++) {
                if (!used.get(block) && !wiped.get(block)) {
                    wiped.set(block);
                    evicted.set(block);
                    Arrays.fill(
                            cache, block * BLOCK_BYTES, Math.min(cache.length, (block + 1) * BLOCK_BYTES), (byte) -1);
                }
            }
        }

        @Override
        public ByteBuffer buffer() {
            return view;
        }

        @Override
        public boolean isLoaded(final int block) {
            synchronized (ColdDisk.this) {
                used.set(block, !evicted.get(block));
                return used.get(block);
            }
        }

        @Override
        public void load(final int block) {
            beforeLoad.run();
            synchronized (ColdDisk.this) {
                show(block * BLOCK_BYTES, BLOCK_BYTES);
                evicted.clear(block);
                used.set(block);
                loadCount++;
            }
        }

        @Override
        public void close() {
            synchronized (ColdDisk.this) {
                mappings.remove(this);
                file.close();
            }
        }
    }
}
