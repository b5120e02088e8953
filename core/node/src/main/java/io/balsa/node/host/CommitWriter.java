package io.balsa.node.host;

import io.balsa.log.state.ReplicaFiles;
import io.balsa.node.events.NodeEvents;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Writes each new commit mark of a node, which is enough if the process is killed. For a power cut, it syncs the mark every few seconds.
 *
 * <p>Threading: the thread for disk work. Any thread may call {@link #close}.
 */
final class CommitWriter implements Agent, AutoCloseable {
    private static final long SYNC_NS = TimeUnit.SECONDS.toNanos(5);

    private final int nodeId;
    private final ReplicaFiles files;
    private final NanoClock clock;
    private long syncedNs;
    private volatile boolean hasFailed;

    CommitWriter(final int nodeId, final ReplicaFiles files, final NanoClock clock) {
        this.nodeId = nodeId;
        this.files = files;
        this.clock = clock;
        syncedNs = clock.nanoTime();
    }

    @Override
    public String roleName() {
        return "commit-mark";
    }

    /** Always returns 0, so the thread may pause afterwards. */
    @Override
    public int doWork() {
        final long nowNs = clock.nanoTime();
        final boolean isDue = nowNs - syncedNs >= SYNC_NS;
        if (isDue) {
            syncedNs = nowNs;
        }
        if (isDue || !hasFailed) {
            write(isDue);
        }
        return 0;
    }

    /** Makes the last mark durable. */
    @Override
    public void close() {
        write(true);
    }

    private void write(final boolean isSynced) {
        try {
            files.writeCommit(isSynced);
            hasFailed = false;
        } catch (final IOException e) {
            if (!hasFailed) {
                NodeEvents.commitNotWritten(nodeId, e);
            }
            hasFailed = true;
        }
    }
}
