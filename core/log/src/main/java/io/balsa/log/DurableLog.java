package io.balsa.log;

/** A log with the methods that wait for the disk. The duty cycle does not call them; it uses a {@link io.balsa.log.segment.QueuedLog}. */
public interface DurableLog extends LogStore {
    /** Makes every entry appended before this call durable. Blocks until the disk has written these entries. */
    void force();

    /**
     * Writes every entry appended before this call to the operating system. The entries then survive the end of the process, but not a
     * power cut. An implementation may also sync them.
     */
    default void flush() {
        force();
    }

    /** Returns whether {@link #flush} would be fast: it has few entries to write, and need not wait for a sync. Appender only. */
    default boolean isFlushShort() {
        return false;
    }
}
