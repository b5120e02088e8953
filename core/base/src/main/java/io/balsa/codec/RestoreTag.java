package io.balsa.codec;

/**
 * Marks the hosts of one restore. Origins keep replicas from different backups apart, but hosts that share no group never compare origins.
 * So the restore puts a tag into each host's incarnation, which the host stores and sends in each handshake.
 *
 * <pre>
 *   63            40            16         0
 *   +-------------+-------------+----------+
 *   | marker      | tag         | own bits |
 *   +-------------+-------------+----------+
 * </pre>
 */
public final class RestoreTag {
    private static final long MARKER = 0xBA_15A7;
    private static final int MARKER_SHIFT = 40;
    private static final int TAG_SHIFT = 16;
    private static final int HOST_BITS = 10;

    private RestoreTag() {}

    /**
     * Returns the incarnation of a restored host.
     *
     * @param digest identifies the backup and the options
     * @param hostId below 1024; it ensures that no two hosts of a restore have the same incarnation
     */
    public static long incarnation(final long digest, final int hostId, final long random) {
        final long tag = digest >>> (Long.SIZE - MARKER_SHIFT + TAG_SHIFT);
        final long own = (random << HOST_BITS | hostId) & ((1 << TAG_SHIFT) - 1);
        return MARKER << MARKER_SHIFT | tag << TAG_SHIFT | own;
    }

    /** Returns whether two incarnations come from different restores. A host that began with an empty directory fits any restore. */
    public static boolean differ(final long one, final long other) {
        return one >>> MARKER_SHIFT == MARKER
                && other >>> MARKER_SHIFT == MARKER
                && one >>> TAG_SHIFT != other >>> TAG_SHIFT;
    }
}
