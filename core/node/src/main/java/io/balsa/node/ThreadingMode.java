package io.balsa.node;

/** Defines which threads run a node's agents (its duty cycles). The agents are the same in all modes. */
public enum ThreadingMode {
    /** No threads: the caller runs {@link RaftNode#doWork}. For simulators and tests. */
    INVOKER,
    /**
     * One thread runs the duty cycle and waits in its selector if there is no work. Other threads sync the log, prepare the next log
     * segment and write snapshots.
     */
    SHARED,
    /**
     * One thread does everything, including the syncs. This saves two thread switches per sync, but the node does nothing else while the
     * disk works.
     */
    SHARED_INLINE_SYNC,
    /**
     * Like {@link #SHARED}, but the thread of the duty cycle also does the syncs while they are small and quick. If such a sync stalls, the
     * sync thread runs the duty cycle until the sync ends. So two threads call the state machine and the listeners, never at the same time.
     * Each call sees the effects of earlier calls. Do not use this mode with state that is tied to a thread, such as a {@link ThreadLocal}.
     */
    SHARED_ADAPTIVE_SYNC
}
