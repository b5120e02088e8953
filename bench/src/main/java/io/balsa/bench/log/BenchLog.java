package io.balsa.bench.log;

import io.balsa.codec.EntryType;
import io.balsa.disk.FileDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ReplicaFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A log with entries of one size, in a temporary directory. {@code -Djava.io.tmpdir} selects the directory, and therefore the disk to
 * measure.
 *
 * <p>Threading: one owner.
 */
public final class BenchLog implements AutoCloseable {
    private static final long SEED = 42;

    private final UnsafeBuffer payload;
    private final TemporaryFolder folder = new TemporaryFolder("balsa-bench-log-");
    private final DataDirectory directory;
    private SegmentedLog log;

    /**
     * Creates an empty log.
     *
     * @param payloadLength payload length of each entry in bytes
     * @throws IOException if the directory cannot be created
     */
    public BenchLog(final int payloadLength) throws IOException {
        payload = new UnsafeBuffer(ByteBuffer.allocateDirect(payloadLength));
        final byte[] random = new byte[payloadLength];
        new SplittableRandom(SEED).nextBytes(random);
        payload.putBytes(0, random);
        directory = DataDirectory.open(new FileDisk(), folder.path(), 1, 1, 1, LogConfig.defaults());
        log = directory.openLog();
    }

    /** Returns the log. */
    public SegmentedLog log() {
        return log;
    }

    /** Returns the payload, which is the same for all entries. */
    public UnsafeBuffer payload() {
        return payload;
    }

    /** Appends an entry. */
    public void append() {
        log.append(log.lastIndex() + 1, 1, EntryType.COMMAND, payload, 0, payload.capacity());
    }

    /** Releases full segments. The next syncs delete their files, so that the log does not fill the disk. */
    public void forget() {
        log.compactPrefix(log.lastIndex() + 1);
    }

    /** Appends entries until the log has this number of full segments. One more segment follows them, and contains a single entry. */
    public void fillSegments(final int count) {
        while (log.usage().segments() <= count) {
            append();
        }
        log.force();
    }

    /**
     * Returns the files of the full segments, in order.
     *
     * @throws IOException if the directory cannot be read
     */
    public List<Path> fullSegments() throws IOException {
        try (Stream<Path> files = Files.list(folder.path().resolve("log"))) {
            final List<Path> segments = files.filter(
                            file -> file.getFileName().toString().endsWith(".log"))
                    .sorted()
                    .toList();
            return segments.subList(0, log.usage().segments() - 1);
        }
    }

    /** Opens the hard state file in the log's temporary directory. The caller must close it. */
    public ReplicaFiles state() {
        return directory.state();
    }

    /** Closes the log, but keeps its files. {@link #openLog} can open them again, and {@link #close} deletes them. */
    public void closeLog() {
        log.close();
    }

    /** Opens the log again and recovers it. */
    public void openLog() {
        log = directory.openLog();
    }

    /** Closes the log and deletes it. */
    @Override
    public void close() throws IOException {
        try {
            log.close();
        } finally {
            directory.close();
            folder.close();
        }
    }
}
