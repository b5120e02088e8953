package io.balsa.node;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.StageFileHeadDecoder;
import io.balsa.codec.sbe.storage.StageSampleDecoder;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The stage times that a node has written to its data directory. They can be read while the node runs, and after it has stopped.
 *
 * <pre>
 *   0                 512        576                 512 + 64 * capacity
 *   +-----------------+----------+----------+---   ---+
 *   | StageFileHead   | sample   | sample   |   ...   |     storage.xml defines their layout
 *   +-----------------+----------+----------+---   ---+
 * </pre>
 *
 * <p>A node writes the file several times per second and does not sync it. So the newest samples may be missing, and a power cut may lose
 * all samples. Incomplete samples are ignored. A sample is incomplete if the node lost its leadership, or if the node was writing the
 * sample while the file was read.
 *
 * @param nodeId id of the node that wrote the file
 * @param every number of log entries per sample
 * @param samples samples of the newest commands, sorted by index
 */
public record StageFile(int nodeId, int every, List<StageSample> samples) {
    /** Name of the file in a data directory. */
    public static final String NAME = "stages";

    private static final int SAMPLE_LENGTH = StageSampleDecoder.BLOCK_LENGTH;
    private static final int SAMPLES_PER_READ = 1024;

    /** Copies the samples. */
    public StageFile {
        samples = List.copyOf(samples);
    }

    /**
     * Reads a file.
     *
     * @throws StorageException if the file cannot be read or does not contain stage times
     */
    public static StageFile read(final Disk disk, final Path path) {
        try (DiskFile file = disk.openToRead(path)) {
            final StageFileHeadDecoder head = readHead(file);
            return new StageFile(head.nodeId(), head.every(), readSamples(file));
        } catch (final IOException e) {
            throw StorageException.of("file with stage times cannot be read", path, e);
        }
    }

    private static StageFileHeadDecoder readHead(final DiskFile file) throws IOException {
        final StoredRecord record = new StoredRecord();
        if (file.size() >= StoredRecord.LENGTH) {
            file.read(0, record.bytes());
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(StageFileHeadDecoder.TEMPLATE_ID, header)) {
            throw new StorageException("no stage times: file=" + file.path() + ", expected=a file header, found="
                    + file.size() + " bytes without that header; set " + NodeSetting.STAGE_CAPACITY.key()
                    + " and start the node again");
        }
        final StageFileHeadDecoder head =
                new StageFileHeadDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(file.path(), head.formatVersion());
        return head;
    }

    private static List<StageSample> readSamples(final DiskFile file) throws IOException {
        final List<StageSample> samples = new ArrayList<>();
        final ByteBuffer bytes = BufferUtil.allocateDirectAligned(SAMPLES_PER_READ * SAMPLE_LENGTH, SAMPLE_LENGTH);
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final StageSampleDecoder decoder = new StageSampleDecoder();
        final long slots = (file.size() - StoredRecord.LENGTH) / SAMPLE_LENGTH;
        for (long slot = 0; slot < slots; slot += SAMPLES_PER_READ) {
            final int count = (int) Math.min(SAMPLES_PER_READ, slots - slot);
            file.read(StoredRecord.LENGTH + slot * SAMPLE_LENGTH, bytes.clear().limit(count * SAMPLE_LENGTH));
            for (int i = 0; i < count; i++) {
                final StageSample sample = decode(
                        decoder.wrap(buffer, i * SAMPLE_LENGTH, SAMPLE_LENGTH, StageSampleDecoder.SCHEMA_VERSION));
                if (sample.isWhole()) {
                    samples.add(sample);
                }
            }
        }
        samples.sort(Comparator.comparingLong(StageSample::index));
        return samples;
    }

    private static StageSample decode(final StageSampleDecoder decoder) {
        return new StageSample(
                decoder.index(),
                decoder.receivedNs(),
                decoder.appendedNs(),
                decoder.sentNs(),
                decoder.durableNs(),
                decoder.committedNs(),
                decoder.appliedNs(),
                decoder.answeredNs());
    }
}
