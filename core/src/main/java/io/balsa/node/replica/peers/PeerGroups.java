package io.balsa.node.replica.peers;

import io.balsa.client.hosts.HostDesk.Presence;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Which groups of one loop the connected hosts have. It needs no messages of its own, because a host offers the link of each replica to
 * all other hosts.
 *
 * <p>Threading: the loop changes it, and any thread reads it.
 */
public final class PeerGroups {
    private final Int2ObjectHashMap<IntHashSet> byHost = new Int2ObjectHashMap<>();
    /** The hosts that have named all their groups, and are not silent. */
    private final IntHashSet complete = new IntHashSet();

    synchronized void set(final int hostId, final int groupId, final boolean isPresent) {
        final IntHashSet groupIds = byHost.computeIfAbsent(hostId, (int id) -> new IntHashSet());
        if (isPresent) {
            groupIds.add(groupId);
        } else {
            groupIds.remove(groupId);
        }
    }

    synchronized void setComplete(final int hostId, final boolean isComplete) {
        if (isComplete) {
            complete.add(hostId);
        } else {
            complete.remove(hostId);
        }
    }

    synchronized void forget(final int hostId) {
        byHost.remove(hostId);
        complete.remove(hostId);
    }

    public synchronized Presence presence(final int hostId, final int groupId) {
        final IntHashSet groupIds = byHost.get(hostId);
        if (groupIds != null && groupIds.contains(groupId)) {
            return Presence.PRESENT;
        }
        return complete.contains(hostId) ? Presence.ABSENT : Presence.UNKNOWN;
    }
}
