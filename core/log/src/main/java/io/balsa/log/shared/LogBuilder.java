package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.SnapshotRecord;
import io.balsa.log.EntryConsumer;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.format.LogConfig;
import java.io.IOException;
import java.nio.file.Path;

/** Writes a new shared log on the caller's thread. The log is durable after {@link #close}. */
public final class LogBuilder implements AutoCloseable {
    private final SharedLog shared;

    /** Replaces the files in {@code directory}. */
    public LogBuilder(final HostLayout layout, final int loop, final Path directory, final LogConfig config)
            throws IOException {
        layout.createLog(loop, directory, config);
        shared = new SharedLog(
                layout,
                loop,
                directory,
                new SharedLogConfig(config, SyncPolicy.EVERY_BATCH, Long.MAX_VALUE),
                () -> 0,
                () -> {});
    }

    /** Adds a group or tombstone, and returns the consumer for its entries. */
    public EntryConsumer add(final GroupSummary group) throws IOException {
        final ReplicaStorage storage =
                shared.create(group.id(), group.firstMembers(), group.baseIndex(), group.baseTerm());
        group.marks().writeTo(storage.state());
        if (group.isRemoved()) {
            shared.remove(group.id(), () -> {});
        }
        return (index, term, type, buffer, offset, length) -> {
            final int frameBytes = EntryFrame.alignedLength(length);
            if (shared.isBehind()) {
                shared.syncNow();
            }
            storage.log().appendFrames(index, 1, buffer, offset, frameBytes);
        };
    }

    /** Adds the snapshot record of a group, after its entries. */
    void add(final int groupId, final SnapshotRecord snapshot) {
        if (shared.isBehind()) {
            shared.syncNow();
            // Release the snapshots that are durable now.
            shared.poll((id, sequence) -> {});
        }
        shared.writeSnapshot(groupId, snapshot);
    }

    @Override
    public void close() {
        try (shared) {
            if (shared.sync().failure() == null) {
                shared.syncNow();
            }
        }
    }
}
