package io.balsa.node.host;

import io.balsa.archive.ArchiveConfig;
import io.balsa.archive.ArchiveOwner;
import io.balsa.archive.ArchiveSource;
import io.balsa.archive.Archiver;
import io.balsa.disk.DiskFile;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.segment.CommittedFrames;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StateAge;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Archiver} of a node that has an {@code archive.dir}.
 *
 * <p>Threading: the archiver has a thread of its own in every {@link io.balsa.node.ThreadingMode}, because the disk of the archive may hang. A thread
 * that hangs cannot report anything. So another thread runs this agent, which reports the archiver's state. Any thread may read the
 * metrics.
 */
public final class NodeArchive implements Agent, AutoCloseable {
    /** If the archive lags behind the log by at least this time, the node logs a warning. */
    public static final long BEHIND_NS = 30_000_000_000L;
    /** An archive counts as up to date if it lags behind the log by less than this time. */
    private static final long CURRENT_NS = 1_000_000_000L;
    /** When the node closes, it waits at most this long for the archiver to copy the last entries. */
    private static final long CLOSE_MS = 3_000;

    private final int nodeId;
    private final @Nullable Running running;
    private final AtomicLong gapCount = new AtomicLong();
    private volatile boolean isClosing;
    private State reported = State.STARTING;
    private String reportedKind = "";

    /** Starts the thread. Does not wait for the archive, and does not fail if the archive has a problem. */
    NodeArchive(
            final Environment environment,
            final NodeConfig config,
            final NodeRecovery recovery,
            final SegmentedLog files,
            final LogOrigin origin,
            final PublishedStatus status,
            final StateMachine stateMachine) {
        nodeId = config.nodeId();
        final Path directory = config.archiveDirectory();
        if (directory == null) {
            running = null;
            return;
        }
        // A follower notices the loss of its leader within two election timeouts. A leader notices the loss of its
        // majority in the same time.
        final long unnoticedMs =
                TimeUnit.NANOSECONDS.toMillis(2 * PartSettings.timing(config).electionTimeoutNs());
        final ArchiveConfig settings = new ArchiveConfig(
                directory.toAbsolutePath(), nodeId, config.get(NodeSetting.ARCHIVE_BYTES), unnoticedMs);
        final Source source = new Source(
                environment,
                config,
                origin,
                status,
                recovery.snapshots(),
                stateMachine.getClass().getName(),
                gapCount);
        final CommittedFrames log = new CommittedFrames(environment.disk(), files);
        final Archiver archiver = new Archiver(environment.disk(), settings, log, source, environment.clock());
        running =
                new Running(settings.directory(), archiver, new Thread(() -> run(archiver), "balsa-archive-" + nodeId));
        running.thread().setDaemon(true);
        running.thread().start();
    }

    private void run(final Archiver archiver) {
        try (archiver) {
            while (!isClosing) {
                archiver.doWork();
                LockSupport.parkNanos(Archiver.INTERVAL_NS);
                // Clear the interrupt flag, because Java closes each file that an interrupted thread uses.
                Thread.interrupted();
            }
            archiver.doWork();
        }
    }

    @Override
    public String roleName() {
        return "archive-watch";
    }

    /** Writes a line to the event log when the state of the archive changes. */
    @Override
    public int doWork() {
        if (running == null) {
            return 0;
        }
        final String failure = running.archiver().failure();
        final long lagNs = lagNs();
        if (failure != null) {
            // Compare only the text before the colon, so that the same failure is logged once. The values after the
            // colon, such as the free space, may differ with each attempt.
            final String kind = failure.substring(0, failure.indexOf(':') + 1);
            if (changesTo(State.FAILED) || !kind.equals(reportedKind)) {
                reportedKind = kind;
                NodeEvents.archiveFailed(nodeId, failure);
            }
        } else if (lagNs >= BEHIND_NS) {
            if (changesTo(State.BEHIND)) {
                NodeEvents.archiveBehind(nodeId, running.directory(), TimeUnit.NANOSECONDS.toSeconds(lagNs));
            }
        } else if (lagNs < CURRENT_NS && bytes() > 0 && changesTo(State.CURRENT)) {
            NodeEvents.archiveCurrent(nodeId, running.directory());
        }
        return 0;
    }

    private boolean changesTo(final State state) {
        final boolean isChange = reported != state;
        reported = state;
        return isChange;
    }

    boolean hasFailed() {
        return running != null && running.archiver().failure() != null;
    }

    long lagNs() {
        return running == null ? 0 : running.archiver().lagNs();
    }

    long bytes() {
        return running == null ? 0 : running.archiver().bytes();
    }

    long gapCount() {
        return gapCount.get();
    }

    /**
     * Waits while the archiver copies the last entries. If that takes too long, this method returns, and the archiver's thread ends later.
     * This is safe, because that thread shares no memory or file with the log.
     */
    @Override
    public void close() {
        if (running == null) {
            return;
        }
        running.archiver().cancelSnapshots();
        isClosing = true;
        LockSupport.unpark(running.thread());
        try {
            running.thread().join(CLOSE_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private enum State {
        STARTING,
        CURRENT,
        BEHIND,
        FAILED
    }

    private record Running(Path directory, Archiver archiver, Thread thread) {}

    private record Source(
            Environment environment,
            NodeConfig config,
            LogOrigin origin,
            PublishedStatus status,
            SnapshotStore snapshots,
            String stateMachine,
            AtomicLong gapCount)
            implements ArchiveSource {
        @Override
        public ArchiveOwner owner() {
            return new ArchiveOwner(config.clusterId(), origin.committedNumber(), stateMachine);
        }

        @Override
        public long appliedIndex() {
            return status.get(PublishedStatus.Figure.APPLIED_INDEX);
        }

        @Override
        public long timeMs() {
            return environment.timeMs();
        }

        @Override
        public long currentMs() {
            // Read the clock before the age of the state. A pause between the two reads then only makes the state seem
            // older than it is, which is safe.
            final long nowMs = timeMs();
            final long ageNs = status.provenStateAgeNs();
            return ageNs == StateAge.NONE ? 0 : nowMs - TimeUnit.NANOSECONDS.toMillis(ageNs);
        }

        @Override
        public @Nullable SnapshotFile newestSnapshot() {
            return status.isQuarantined() ? null : snapshots.latest();
        }

        @Override
        public DiskFile open(final SnapshotFile snapshot) throws IOException {
            return snapshots.open(snapshot);
        }

        @Override
        public void onGap(final long firstIndex, final long lastIndex) {
            gapCount.incrementAndGet();
            NodeEvents.archiveGap(config.nodeId(), firstIndex, lastIndex);
        }
    }
}
