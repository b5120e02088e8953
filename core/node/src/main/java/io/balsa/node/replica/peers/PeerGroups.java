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

    /** Like {@link #byHost}, but without the replicas that have stopped. */
    private final Int2ObjectHashMap<IntHashSet> runningByHost = new Int2ObjectHashMap<>();

    private final IntHashSet silent = new IntHashSet();

    synchronized void set(final int hostId, final int groupId, final boolean isPresent, final boolean isRunning) {
        set(byHost, hostId, groupId, isPresent);
        set(runningByHost, hostId, groupId, isRunning);
    }

    private static void set(
            final Int2ObjectHashMap<IntHashSet> sets, final int hostId, final int groupId, final boolean isPresent) {
        set(sets.computeIfAbsent(hostId, (int id) -> new IntHashSet()), groupId, isPresent);
    }

    private static void set(final IntHashSet ids, final int id, final boolean isMember) {
        if (isMember) {
            ids.add(id);
        } else {
            ids.remove(id);
        }
    }

    synchronized void update(final PeerHost host) {
        set(complete, host.id, host.hasNamedAll());
        set(silent, host.id, host.hasSilentLoop());
    }

    synchronized void forget(final int hostId) {
        byHost.remove(hostId);
        runningByHost.remove(hostId);
        complete.remove(hostId);
        silent.remove(hostId);
    }

    /** Returns whether another host runs a replica of a group, and is not silent. */
    public synchronized boolean runsOn(final int hostId, final int groupId) {
        final IntHashSet groupIds = runningByHost.get(hostId);
        return groupIds != null && groupIds.contains(groupId) && !silent.contains(hostId);
    }

    /** Returns whether {@link #runsOn} holds for any host. */
    public synchronized boolean runsElsewhere(final int groupId) {
        for (final int hostId : runningByHost.keySet()) {
            if (runsOn(hostId, groupId)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the other hosts that have a replica of a group, even a stopped one, and are not silent. */
    public synchronized int[] hostsWith(final int groupId) {
        return byHost.keySet().stream()
                .mapToInt(id -> id)
                .filter(id -> !silent.contains(id) && presence(id, groupId) == Presence.PRESENT)
                .toArray();
    }

    public synchronized Presence presence(final int hostId, final int groupId) {
        final IntHashSet groupIds = byHost.get(hostId);
        if (groupIds != null && groupIds.contains(groupId)) {
            return Presence.PRESENT;
        }
        return complete.contains(hostId) ? Presence.ABSENT : Presence.UNKNOWN;
    }
}
