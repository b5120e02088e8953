package io.balsa.kv.history;

/**
 * How much history a store keeps. If any limit is exceeded, the store discards its oldest changes. It always discards whole pages of 16 to
 * 256 KiB. If {@code revisions} or {@code bytes} is 0, it keeps no history at all.
 *
 * @param revisions maximum number of revisions to keep in addition to the newest revision
 * @param bytes maximum total length of the changes, including the values that they have replaced
 * @param ageMs maximum age of a change in milliseconds
 */
public record HistoryLimits(long revisions, long bytes, long ageMs) {
    /** Keeps no history: only the current records can be read. A new store has these limits, so history costs nothing if it is not used. */
    public static final HistoryLimits NOTHING = new HistoryLimits(0, 0, 0);
    /** Keeps enough history so that a watch survives a short interruption of its connection. */
    public static final HistoryLimits RECENT = new HistoryLimits(Long.MAX_VALUE, 16 << 20, Long.MAX_VALUE);
    /** Keeps the whole history until it is compacted. */
    public static final HistoryLimits EVERYTHING = new HistoryLimits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** Returns whether the store keeps any history. */
    public boolean keepSomething() {
        return revisions > 0 && bytes > 0;
    }
}
