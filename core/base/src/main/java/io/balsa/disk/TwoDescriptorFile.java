package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A file that two threads can sync at the same time. Each thread uses its own descriptor.
 *
 * <p>The log has only one sync thread, but still needs this class in two cases. First, a thread syncs the previous segment before it starts
 * a new one, and the sync thread may still be syncing that segment. Second, the consensus thread may change and sync the manifest while
 * another thread runs the periodic sync of the manifest.
 *
 * <p>After a write error, Linux reports the error once to each descriptor that is open at that time. If two syncs used the same descriptor,
 * only the first one to end would report the error. The other one would succeed, although its pages may be lost. So each descriptor is used
 * for only one sync at a time, and is not used again after a failed sync.
 *
 * <p>Both descriptors are opened before any data is written, because Linux does not report an earlier write error to a descriptor that is
 * opened afterwards.
 *
 * <p>Threading: safe for all threads; a third sync waits. Ownership and errors: see {@link DiskFile}.
 */
public final class TwoDescriptorFile extends FilterFile {
    private final DiskFile file;
    private final DiskFile second;
    private final AtomicBoolean isForced = new AtomicBoolean();
    private boolean hasSecondFailed;

    private TwoDescriptorFile(final DiskFile file, final DiskFile second) {
        super(file);
        this.file = file;
        this.second = second;
    }

    /** Opens a file for reading and writing. Fails if the file does not exist. */
    public static TwoDescriptorFile open(final Disk disk, final Path path) throws IOException {
        final DiskFile file = disk.open(path);
        boolean done = false;
        try {
            final TwoDescriptorFile opened = new TwoDescriptorFile(file, disk.open(path));
            done = true;
            return opened;
        } finally {
            if (!done) {
                file.close();
            }
        }
    }

    @Override
    public void force() throws IOException {
        if (isForced.compareAndSet(false, true)) {
            super.force();
            // If the sync throws, the flag stays set, so this descriptor is never synced again.
            isForced.set(false);
        } else {
            forceSecond();
        }
    }

    /** Forwards the call to the wrapped file, because this class changes only how the file is synced, and not how it is written. */
    @Override
    public DiskWord word(final long position) throws IOException {
        return file.word(position);
    }

    @Override
    public void write(final long position, final ByteBuffer[] sources, final int count) throws IOException {
        file.write(position, sources, count);
    }

    private void forceSecond() throws IOException {
        synchronized (second) {
            if (hasSecondFailed) {
                throw new IOException("an earlier force failed: file=" + path());
            }
            hasSecondFailed = true;
            second.force();
            hasSecondFailed = false;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            second.close();
        } finally {
            super.close();
        }
    }
}
