package io.balsa.log.state;

/** The data that each sync makes durable before the entries, with every {@link io.balsa.log.SyncPolicy}. */
public interface HardState {
    /** Returns whether term and vote are durable. */
    boolean isForced();

    /** Makes term and vote durable, unless they already are. */
    void force();
}
