package io.balsa.node.lifecycle;

import io.balsa.client.hosts.Inventory;
import io.balsa.log.shared.SharedLog;

/** Where a group stands on one host. */
public enum GroupLife {
    /** The host has never had the group. */
    UNKNOWN,
    /** The host has a replica without entries. */
    EMPTY,
    /** The host has a replica with entries or a snapshot. */
    STORED,
    /** Only the inventory has the replica, so the host has lost it with its disk. */
    LOST,
    /** The replica was given up on an earlier disk, or while the host was silent. */
    RELEASED,
    /** The host has deleted its replica, and has the tombstone. */
    REMOVED,
    /** A restore has put the group on other hosts, and has left a tombstone. */
    ELSEWHERE,
    /** The group was removed from all hosts. */
    ENDED;

    /** Returns what the disk alone shows. Only on the loop of the log. */
    public static GroupLife onDisk(final SharedLog log, final int groupId) {
        if (log.contains(groupId)) {
            return log.open(groupId).log().lastIndex() == 0 ? EMPTY : STORED;
        }
        if (!log.isRemoved(groupId)) {
            return UNKNOWN;
        }
        return log.isDissolved(groupId) ? ENDED : log.lostIndexOf(groupId) == 0 ? ELSEWHERE : REMOVED;
    }

    /** Adds what the inventory knows to what the disk shows. An end names only an id, so it changes nothing for a replica. */
    public GroupLife with(final Inventory inventory, final int hostId, final int groupId) {
        if (!hasReplica() && inventory.hasEnded(groupId)) {
            return ENDED;
        }
        if (this != UNKNOWN || !inventory.hasRow(hostId, groupId)) {
            return this;
        }
        return inventory.holds(hostId, groupId) ? LOST : RELEASED;
    }

    public boolean hasReplica() {
        return this == EMPTY || this == STORED;
    }

    /** Returns whether the host has given up the group, which may go on elsewhere. */
    public boolean hasLeft() {
        return this == RELEASED || this == REMOVED || this == ELSEWHERE;
    }
}
