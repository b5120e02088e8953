package io.balsa.log.format;

/**
 * Sizes of the log.
 *
 * @param segmentBytes size of a segment file, from {@link #MIN_SEGMENT_BYTES} to {@link #MAX_SEGMENT_BYTES}, a multiple of
 *     {@link SegmentLayout#PAGE_LENGTH}. Existing segments of another size stay readable. When the node starts, recovery needs memory for
 *     two segments
 * @param bufferBytes size of the memory for appended entries that are not written yet, at least {@link #MIN_BUFFER_BYTES}. The memory grows
 *     if a single entry does not fit. It should hold all entries that are appended during one sync
 * @param maxMappedSegments maximum number of segments that stay open and mapped, at least {@link #MIN_MAPPED_SEGMENTS}. Other segments are
 *     opened when they are read. The limit may be exceeded while readers are using more segments than that. The offset index needs memory
 *     for all segments, mapped or not: 0.02% of their size
 */
public record LogConfig(int segmentBytes, int bufferBytes, int maxMappedSegments) {
    /** Smallest segment: its header and room for a few entries. */
    public static final int MIN_SEGMENT_BYTES = 4 * SegmentLayout.PAGE_LENGTH;
    /** Largest segment: offsets must fit a positive int. */
    public static final int MAX_SEGMENT_BYTES = 1 << 30;
    /** Smallest append buffer. */
    public static final int MIN_BUFFER_BYTES = 4 * 1024;
    /** Minimum number of mapped segments: the active one, the previous one, the prepared next one, and one for a reader. */
    public static final int MIN_MAPPED_SEGMENTS = 4;
    /** Default size of a segment: 64 MiB. */
    public static final int DEFAULT_SEGMENT_BYTES = 64 << 20;
    /** Default size of the append buffer: 4 MiB. That is as much as a fast network delivers during a slow sync of 30 ms. */
    public static final int DEFAULT_BUFFER_BYTES = 4 << 20;
    /** Default number of mapped segments: 4 GiB of address space with segments of the default size. */
    public static final int DEFAULT_MAPPED_SEGMENTS = 64;

    /** Checks the ranges. */
    public LogConfig {
        if (segmentBytes < MIN_SEGMENT_BYTES
                || segmentBytes > MAX_SEGMENT_BYTES
                || segmentBytes % SegmentLayout.PAGE_LENGTH != 0) {
            throw new IllegalArgumentException("invalid segment length: segmentBytes=" + segmentBytes
                    + ", least=" + MIN_SEGMENT_BYTES + ", most=" + MAX_SEGMENT_BYTES + ", multipleOf="
                    + SegmentLayout.PAGE_LENGTH);
        }
        if (bufferBytes < MIN_BUFFER_BYTES) {
            throw new IllegalArgumentException(
                    "append buffer too small: bufferBytes=" + bufferBytes + ", least=" + MIN_BUFFER_BYTES);
        }
        if (maxMappedSegments < MIN_MAPPED_SEGMENTS) {
            throw new IllegalArgumentException("too few mapped segments: maxMappedSegments=" + maxMappedSegments
                    + ", least=" + MIN_MAPPED_SEGMENTS);
        }
    }

    /** Creates a configuration with the default number of mapped segments. */
    public LogConfig(final int segmentBytes, final int bufferBytes) {
        this(segmentBytes, bufferBytes, DEFAULT_MAPPED_SEGMENTS);
    }

    /** Returns the default sizes. */
    public static LogConfig defaults() {
        return new LogConfig(DEFAULT_SEGMENT_BYTES, DEFAULT_BUFFER_BYTES);
    }
}
