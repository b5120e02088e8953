package io.balsa.node;

import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import io.balsa.node.groups.Groups;
import io.balsa.node.groups.HostedGroup;
import java.util.function.IntConsumer;
import org.agrona.collections.Int2IntHashMap;

/**
 * Tells one {@link GroupListener} how a group differs from what it was last told. So a repeated or late notice does no harm.
 *
 * <p>Threading: the worker of the host.
 */
final class GroupWatch implements IntConsumer {
    /** The {@linkplain HostedGroup#replicaKey key} of each reported replica. */
    private final Int2IntHashMap reported = new Int2IntHashMap(0);

    private final RaftGroup.Front host;
    private final Groups groups;
    private final GroupListener listener;

    GroupWatch(final RaftGroup.Front host, final Groups groups, final GroupListener listener) {
        this.host = host;
        this.groups = groups;
        this.listener = listener;
    }

    @Override
    public void accept(final int groupId) {
        final HostedGroup group = groups.find(groupId);
        final int key = group == null ? 0 : group.replicaKey();
        if (reported.get(groupId) == key) {
            return;
        }
        if (reported.remove(groupId) != 0) {
            call(groupId, () -> listener.onRemoved(groupId));
        }
        if (group != null && key != 0) {
            reported.put(groupId, key);
            call(groupId, () -> listener.onAdded(new RaftGroup(host, groupId, group)));
        }
    }

    private void call(final int groupId, final Runnable call) {
        try {
            call.run();
        } catch (final Throwable e) {
            Callbacks.report(
                    Logs.named("io.balsa.node"),
                    "a group listener",
                    "nodeId=" + host.nodeId() + ", groupId=" + groupId,
                    e);
        }
    }
}
