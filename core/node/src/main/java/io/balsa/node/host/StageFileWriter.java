package io.balsa.node.host;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.StageFileHeadEncoder;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.status.StageRecorder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Writes the finished samples of a {@link StageRecorder} to the file that {@link io.balsa.node.StageFile} reads. The file has a header, followed by a copy of
 * the recorder's ring buffer. It is not synced, so it does not delay other syncs.
 *
 * <p>Threading: {@link #doWork} runs on one thread. {@link #close} is called after that thread has ended.
 *
 * <p>Errors: if the file cannot be created or written, for example because the disk is full, the node works without the file. The error is
 * logged, and no more samples are written.
 */
public final class StageFileWriter implements Agent, AutoCloseable {
    private final StageRecorder recorder;
    /** Null if the file could not be created. */
    private final @Nullable DiskFile file;

    private final int nodeId;
    private final ByteBuffer ring;
    private boolean failed;

    private StageFileWriter(final StageRecorder recorder, final @Nullable DiskFile file, final int nodeId) {
        this.recorder = recorder;
        this.file = file;
        this.nodeId = nodeId;
        ring = recorder.bytes().duplicate();
    }

    /**
     * Creates a new file.
     *
     * @param path path of the file in an existing directory
     */
    public static StageFileWriter create(
            final Disk disk, final Path path, final StorageIdentity identity, final StageRecorder recorder) {
        DiskFile file = null;
        try {
            if (disk.exists(path)) {
                disk.delete(path);
            }
            file = disk.create(path);
            file.write(0, head(identity, recorder));
            return new StageFileWriter(recorder, file, identity.nodeId());
        } catch (final IOException e) {
            CloseHelper.quietClose(file);
            NodeEvents.stageTimesLost(identity.nodeId(), e);
            return new StageFileWriter(recorder, null, identity.nodeId());
        }
    }

    private static ByteBuffer head(final StorageIdentity identity, final StageRecorder recorder) {
        final StoredRecord record = new StoredRecord();
        new StageFileHeadEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .capacity(recorder.capacity())
                .every(recorder.every());
        record.seal(StageFileHeadEncoder.BLOCK_LENGTH);
        return record.bytes();
    }

    @Override
    public String roleName() {
        return "stage-file";
    }

    /**
     * Writes the finished samples. Always returns 0 as the amount of work, so that the thread pauses and the next write has more samples.
     */
    @Override
    public int doWork() {
        final DiskFile target = file;
        if (failed || target == null) {
            return 0;
        }
        final long until = recorder.finished();
        // Write at most one full ring of samples. Sample numbers are derived from log indexes, so they may jump far
        // above the last written number when this node becomes leader.
        final long from = Math.max(recorder.written(), until - recorder.capacity());
        if (from < until) {
            try {
                write(target, from, (int) (until - from));
                recorder.written(until);
            } catch (final IOException e) {
                failed = true;
                NodeEvents.stageTimesLost(nodeId, e);
            }
        }
        return 0;
    }

    private void write(final DiskFile target, final long fromNumber, final int count) throws IOException {
        final int firstSlot = (int) (fromNumber % recorder.capacity());
        final int untilEnd = Math.min(count, recorder.capacity() - firstSlot);
        writeSlots(target, firstSlot, untilEnd);
        writeSlots(target, 0, count - untilEnd);
    }

    private void writeSlots(final DiskFile target, final int firstSlot, final int count) throws IOException {
        final int offset = firstSlot * StageRecorder.SAMPLE_LENGTH;
        ring.limit(offset + count * StageRecorder.SAMPLE_LENGTH).position(offset);
        target.write(StoredRecord.LENGTH + (long) offset, ring);
    }

    /** Writes the remaining samples and closes the file. */
    @Override
    public void close() throws IOException {
        doWork();
        if (file != null) {
            file.close();
        }
    }
}
