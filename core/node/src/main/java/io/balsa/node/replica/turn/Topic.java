package io.balsa.node.replica.turn;

/** Names the {@link Part}s of a replica, in the order of their visits. */
public enum Topic {
    HEALTH,
    SUCCESSION,
    REPORTS,
    ORIGIN,
    VERSIONS,
    COMPARISON,
    FIRST_ELECTION,
    MOVE,
    CHILD,
    SPLITS,
    SNAPSHOTS,
    ADMIN,
    APPLY,
    REBUILD,
    FOLLOWERS,
    EVENTS,
    SESSIONS,
    GATE,
    TIMERS,
    /** Last, because listeners must be notified after all other inputs of the core, and before its messages leave. */
    LEASE
}
