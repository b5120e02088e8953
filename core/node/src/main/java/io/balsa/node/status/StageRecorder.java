package io.balsa.node.status;

import io.balsa.codec.sbe.storage.StageSampleEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BufferUtil;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records the times at which commands reach each {@link Stage} on the leader. It takes one sample for every n-th log index, and
 * stores the samples in an off-heap ring.
 *
 * <p>The duty cycle moves commands in batches. So one call records a stage for all commands up to an index. If the index is the same as in
 * the previous call, the call costs one comparison. Otherwise it costs one clock read, and one memory write per sample. A disabled recorder
 * costs one branch per stage and cycle.
 *
 * <p>The recorder also reports each stage to {@link ProgressTimes}, which is always enabled and needs no samples.
 *
 * <pre>
 *   samples by number, index / every:
 *
 *        being written to the file         in progress
 *   ----+-------------------------+---------------------------+----
 *       written                   finished                    newest     (fewer than capacity from written)
 * </pre>
 *
 * <p>If the ring is full, a command gets no sample, because recording must never delay commands. Commands that were in progress when the
 * role changed get no sample either, because another leader may use their index for another entry.
 *
 * <p>Threading: the consensus duty cycle calls {@link #begin}, {@link #reach} and {@link #abandon}. The thread that writes the file calls
 * {@link #finished}, reads the samples below that number, and releases them with {@link #written}. Each thread publishes its progress with
 * a release store, and the other thread reads it with an acquire load.
 */
public final class StageRecorder {
    /** The times of a sample. {@link io.balsa.node.CommandStage} describes them. */
    public enum Stage {
        RECEIVED(StageSampleEncoder.receivedNsEncodingOffset()),
        APPENDED(StageSampleEncoder.appendedNsEncodingOffset()),
        SENT(StageSampleEncoder.sentNsEncodingOffset()),
        DURABLE(StageSampleEncoder.durableNsEncodingOffset()),
        COMMITTED(StageSampleEncoder.committedNsEncodingOffset()),
        APPLIED(StageSampleEncoder.appliedNsEncodingOffset()),
        ANSWERED(StageSampleEncoder.answeredNsEncodingOffset());

        private final int offset;

        Stage(final int offset) {
            this.offset = offset;
        }
    }

    /** Length of a sample in bytes. */
    public static final int SAMPLE_LENGTH = StageSampleEncoder.BLOCK_LENGTH;

    private static final int INDEX_OFFSET = StageSampleEncoder.indexEncodingOffset();
    private static final long NEVER = StageSampleEncoder.sentNsNullValue();
    private static final Stage[] STAGES = Stage.values();

    private final NanoClock clock;
    private final ProgressTimes times;
    private final int capacity;
    private final int every;
    private final ByteBuffer bytes;
    private final UnsafeBuffer ring;
    private final long[] reachedIndex;
    private final AtomicLong finished;
    private final AtomicLong written;
    private boolean recording;

    /**
     * Creates the ring.
     *
     * @param clock clock for the times
     * @param capacity number of samples in the ring; 0 disables the recorder
     * @param every number of log entries per sample, at least 1
     */
    public StageRecorder(final NanoClock clock, final int capacity, final int every) {
        this.clock = clock;
        times = new ProgressTimes(clock);
        this.capacity = capacity;
        this.every = every;
        bytes = BufferUtil.allocateDirectAligned(capacity * SAMPLE_LENGTH, SAMPLE_LENGTH);
        ring = new UnsafeBuffer(bytes);
        reachedIndex = new long[STAGES.length];
        finished = new AtomicLong();
        written = new AtomicLong();
    }

    /** Creates a recorder for one of many groups. It takes no samples, and adds its {@link #times} to those of its loop. */
    public StageRecorder(final StageRecorder ofLoop) {
        clock = ofLoop.clock;
        times = ofLoop.times.forGroup();
        capacity = 0;
        every = 1;
        bytes = ofLoop.bytes;
        ring = ofLoop.ring;
        reachedIndex = ofLoop.reachedIndex;
        finished = ofLoop.finished;
        written = ofLoop.written;
    }

    /** Returns the commit times and apply times, which are measured even if this recorder is disabled. */
    public ProgressTimes times() {
        return times;
    }

    /** Returns whether the recorder is enabled. */
    public boolean isOn() {
        return capacity > 0;
    }

    /**
     * Records requests that were taken from the ingress ring and appended to the log. They have reached {@link Stage#APPENDED}.
     *
     * @param firstIndex index of the first request
     * @param lastIndex index of the last request; below {@code firstIndex} if there are none
     * @param receivedNs start time of the duty cycle that took the requests from the ingress ring
     */
    public void begin(final long firstIndex, final long lastIndex, final long receivedNs) {
        if (lastIndex < firstIndex) {
            return;
        }
        times.onAppended(firstIndex, lastIndex, receivedNs);
        if (capacity == 0) {
            return;
        }
        if (!recording) {
            recording = true;
            Arrays.fill(reachedIndex, firstIndex - 1);
            finished.setRelease(numberAfter(firstIndex - 1));
        }
        final long appendedNs = clock.nanoTime();
        final long endNumber = Math.min(numberAfter(lastIndex), written.getAcquire() + capacity);
        for (long number = numberAfter(firstIndex - 1); number < endNumber; number++) {
            final int offset = offsetOf(number);
            put(offset + INDEX_OFFSET, number * every);
            for (final Stage stage : STAGES) {
                put(offset + stage.offset, NEVER);
            }
            put(offset + Stage.RECEIVED.offset, receivedNs);
            put(offset + Stage.APPENDED.offset, appendedNs);
        }
    }

    /**
     * Records that all commands up to an index have reached a stage after {@link Stage#APPENDED}.
     *
     * @param untilIndex last index, inclusive; no effect if it was already reported
     */
    public void reach(final Stage stage, final long untilIndex) {
        if (stage == Stage.COMMITTED) {
            times.onCommitted(untilIndex);
        } else if (stage == Stage.APPLIED) {
            times.onApplied(untilIndex);
        }
        if (!recording || untilIndex <= reachedIndex[stage.ordinal()]) {
            return;
        }
        final long nowNs = clock.nanoTime();
        final long endNumber = numberAfter(untilIndex);
        // Skip finished samples, because another thread may be writing them to the file. A command can reach another
        // stage after its sample is finished, but only if the cluster has a single voter. That voter may answer the
        // client before it sends the entry to its learners.
        long number = Math.max(numberAfter(reachedIndex[stage.ordinal()]), finished.getPlain());
        for (; number < endNumber; number++) {
            final int offset = offsetOf(number);
            // If the ring was full when the command was appended, the slot contains an older sample. Do not overwrite
            // that sample.
            if (ring.getLong(offset + INDEX_OFFSET, ByteOrder.LITTLE_ENDIAN) == number * every) {
                put(offset + stage.offset, nowNs);
            }
        }
        reachedIndex[stage.ordinal()] = untilIndex;
        finish();
    }

    /** Stops recording after a change of the role, because this node no longer knows the outcome of commands in progress. */
    public void abandon() {
        recording = false;
        times.abandon();
    }

    /** Returns the number of samples that fit into the ring. */
    public int capacity() {
        return capacity;
    }

    /** Returns the sampling interval: one in this many log entries is timed. */
    public int every() {
        return every;
    }

    /** Returns the ring. It has a slot of {@link #SAMPLE_LENGTH} bytes per sample, and sample n is in slot n modulo capacity. */
    public ByteBuffer bytes() {
        return bytes;
    }

    /** Returns the number of the first sample that is not finished. */
    public long finished() {
        return finished.getAcquire();
    }

    /** Returns the number of the first sample that is not in the file yet, and so must not be overwritten. */
    public long written() {
        return written.getPlain();
    }

    /** Releases the slots of all samples below a number. */
    public void written(final long number) {
        written.setRelease(number);
    }

    /**
     * Moves {@code finished} past the samples that are now complete. A leader may answer before its own sync has ended, so a sample is
     * finished only after both the answer and the sync.
     */
    private void finish() {
        final long number =
                numberAfter(Math.min(reachedIndex[Stage.DURABLE.ordinal()], reachedIndex[Stage.ANSWERED.ordinal()]));
        if (number > finished.getPlain()) {
            finished.setRelease(number);
        }
    }

    /** Returns the number of the first sample whose index is above {@code index}. */
    private long numberAfter(final long index) {
        return index / every + 1;
    }

    private int offsetOf(final long number) {
        return (int) (number % capacity) * SAMPLE_LENGTH;
    }

    private void put(final int offset, final long value) {
        ring.putLong(offset, value, ByteOrder.LITTLE_ENDIAN);
    }
}
