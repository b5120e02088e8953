package io.balsa.node;

/**
 * Learns of the replicas that come and go on a {@link RaftHost}, whatever the cause: the host's own process, an administrator, a move or a
 * split. Add it with {@link RaftHost#addGroupListener}.
 *
 * <pre>{@code
 * host.addGroupListener(group -> group.addLeadershipListener(new JobRunner(group)));
 * }</pre>
 *
 * <p>For each group, the two calls alternate. If a replica starts again as a new one while the host runs, the listener gets both calls. A
 * replica that {@linkplain RaftGroup#failure fails} stays until it is removed. A replica that cannot start is not reported, and neither is the
 * end of the host.
 *
 * <p>Threading: one thread of the host makes all calls, shortly after the change. No replica can be added or removed during a call. So a
 * call must be short, and must not wait for a future of the host.
 *
 * <p>Errors: the host logs an exception, and continues to call the listener.
 */
@FunctionalInterface
public interface GroupListener {
    /** Called when a replica has started. It may not have caught up yet, and may not be a member yet. */
    void onAdded(RaftGroup group);

    /** Called when a replica is gone, with its state machine and its leadership listeners. The group may go on elsewhere. */
    default void onRemoved(final int groupId) {}
}
