package io.balsa.simulation.fault;

import java.util.EnumSet;
import java.util.Set;

/** Kinds of faults and operator actions in a running cluster. */
public enum FaultKind {
    /** Messages are lost; parameter: rate per thousand. */
    DROP,
    /** Messages arrive twice; parameter: rate per thousand. */
    REPEAT,
    /** Messages take longer; parameter: average additional delay in microseconds. */
    DELAY,
    /** Messages overtake others; parameter: rate per thousand. */
    REORDER,
    /** Two groups of nodes cannot communicate; parameter: bit set with the nodes of one group. */
    PARTITION,
    /** Messages from one node do not reach another one. */
    ONE_WAY_CUT,
    /** Two nodes cannot communicate with each other; all other connections work. */
    BRIDGE,
    /** The connection between two nodes breaks and is opened again. */
    BREAK_CONNECTION,
    /** The power of a node is cut; parameter: how much of the unsynced data survives. */
    CRASH,
    /** The power is cut during a disk operation; parameter: number of operations until then. */
    CRASH_IN_OPERATION,
    /** The power is cut repeatedly, shortly after each start. */
    CRASH_LOOP,
    /** The power of all nodes is cut at once; parameter as for a crash. */
    BLACKOUT,
    /** A process is paused. */
    PAUSE,
    /** Everything on a node takes longer; parameter: factor. */
    SLOW_NODE,
    /** A clock runs at a different speed; parameter: speed in percent. */
    CLOCK_DRIFT,
    /**
     * Syncs of one kind of file fail; parameter: the kind, and whether the process is killed, so that the next one starts in this state.
     */
    SYNC_ERROR,
    /** Writes and renames of one kind of file fail; parameter as above. */
    WRITE_ERROR,
    /** Reads of a file fail. */
    READ_ERROR,
    /** The disk is full; parameter: number of free bytes. */
    DISK_FULL,
    /** Syncs take longer; parameter: factor. */
    SLOW_SYNC,
    /** A bit flips in any file on the node's disk. */
    BIT_ROT,
    /** The leader gets a request for a membership change; parameter: the change. */
    MEMBERSHIP,
    /** The leader is told to transfer its leadership to a node, or first to another one. */
    TRANSFER,
    /** The leader gets a request for a snapshot, through a node. */
    SNAPSHOT,
    /** A node is shut down normally and starts with other settings. */
    RESTART,
    /**
     * A node is disconnected from the others and from some clients. Parameter: a bit set with those clients. With five or more nodes, it
     * also says whether another node is disconnected together with it.
     */
    ISOLATE,
    /** A node receives messages but cannot send any. */
    MUTE,
    /** Messages of earlier terms arrive at a node again, on the same connections. */
    ECHO,
    /**
     * Messages from a node to another one, to all others, or from all others to it are delayed, and arrive later in order. The delay is
     * shorter than the timeout of a connection. Parameter: which of these, and when each path is released.
     */
    CLOG,
    /** Some clients do not receive from a node, but can send to it; parameter: bit set with those clients. */
    CLIENT_DEAF,
    /** A client's process is paused; parameter: the client. */
    CLIENT_PAUSE,
    /** A client's process is killed and replaced; parameter as above. */
    CLIENT_KILL,
    /** A client is closed, which closes its session, and starts again; parameter as above. */
    CLIENT_RESTART,
    /** A client that violates the protocol connects to a node; parameter: what it sends. */
    GUEST,
    /** A removed node is switched off until it is to become a member again. */
    RETIRE,
    /**
     * A node gets a new address. All nodes restart one after another, this one first, each with the current addresses; parameter as below.
     */
    MOVE,
    /** A node restarts at another address and announces it. The settings of the other nodes do not change. */
    RELOCATE,
    /** All nodes restart at other addresses at once. Each one gets only its own new address, and that of the same other node. */
    RELOCATE_ALL,
    /**
     * All nodes restart one after another, as in an upgrade. Their state machines get a new build.
     * Parameter: pause between two restarts, in microseconds.
     */
    ROLLING_RESTART,
    /**
     * A node restarts and has the first build of the state machine from then on, as after a reverted upgrade. If it is too late for that,
     * the node stops, and its operator upgrades the state machine again.
     */
    DOWNGRADE,
    /** A process is killed, and the next one cannot read a page of a file. */
    WORN_PAGE,
    /** A process is killed, and a file is missing for the next one. */
    LOST_FILE,
    /**
     * Syncs have no effect but report success, until the power is cut; parameter as for a crash. The node continues with the remaining data
     * if it finds the damage, or if all other nodes remember that it had more entries. Otherwise it cannot know of the loss, and its
     * operator replaces it.
     */
    LOST_SYNC,
    /**
     * A process is killed, and the next one finds an older version of one file. The files with the vote and the marks are excluded, because
     * only the node knows their content.
     */
    OLD_FILE,
    /** A node loses its disk. The operator removes the node, and adds it again with an empty disk. */
    REPLACE,
    /**
     * The operator gives a healthy node an empty disk. The other nodes continue without it, and it becomes a member again. In a cluster of
     * two, one node is alone meanwhile.
     */
    RENEW,
    /**
     * A node loses its disk and starts with its old id as if nothing had happened. This only happens if all other nodes remember that the
     * node had entries, as below.
     */
    WIPE,
    /**
     * A node is stopped, and starts again with an old copy of its disk. This only happens if all other nodes remember that the node had
     * more entries than the copy. So the copy is older than an election timeout, and every earlier leader, which the node might follow, has
     * stepped down. A node can only learn of a loss from others. If they do not know of it, the operator must replace the node, as above.
     */
    OLD_COPY,
    /** The next command of a node does not return until the fault ends. The other threads of the node continue. */
    BLOCKED_COMMAND,
    /** The state machine of a node has no memory for its next command. The node must stop, and apply the command after its restart. */
    OUT_OF_MEMORY,
    /** A client splits a busy group of the hosts. */
    SPLIT,
    /** An operator surveys the hosts, and takes the steps of a balance or of a drain of one host. Other runs may still be under way. */
    BALANCE,
    /** An operator joins a group on a host, whether the host is a member or not. */
    JOIN_GROUP,
    /** An operator removes the replica of a group from a host, whether the host is a member or not. */
    REMOVE_REPLICA,
    /** An operator removes a group from all hosts that run. */
    REMOVE_GROUP,
    /** A client splits a busy group, and gives the child the id of another group. */
    REUSE_ID,
    /** A process is killed. Its machine resets the connections to all nodes at once, and refuses new ones. */
    KILL,
    /** A firewall resets and refuses the connections of a running node to another one; with an odd parameter, to all others. */
    FIREWALL;

    /** After these faults, a node no longer has everything that it acknowledged. */
    public static final Set<FaultKind> LOSSES =
            EnumSet.of(BIT_ROT, WORN_PAGE, LOST_FILE, LOST_SYNC, OLD_FILE, REPLACE, RENEW, WIPE, OLD_COPY);
}
