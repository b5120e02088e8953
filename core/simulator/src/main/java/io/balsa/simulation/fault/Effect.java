package io.balsa.simulation.fault;

/**
 * Effects that must occur in some run, because a fault without an effect proves nothing. {@link Effects} counts them. For each new kind of
 * fault, add its intended effects here.
 */
public enum Effect {
    /** A node appended entries during a sync of its log. */
    APPENDED_DURING_A_FORCE,
    /** A node continued while a cut, a reset, a mark or its entries waited for a sync. */
    WAITED_FOR_A_FORCE,
    /** A node was shut down during a sync of its log, whose result it never handled. */
    CLOSED_DURING_A_FORCE,
    /** A leader stepped down because its disk did not respond. */
    LEFT_THE_LEAD_TO_A_BETTER_DISK,
    /** A sync failed. */
    FORCE_REFUSED,
    /** A write failed. */
    WRITE_REFUSED,
    /** A read failed. */
    READ_REFUSED,
    /** A disk was full. */
    ROOM_REFUSED,
    /** A node did not start or continue because of damaged files, and reported this. */
    DAMAGE_FOUND,
    /** The power of a node was cut after one of its files was damaged, and unsynced data was lost as well. */
    DAMAGED_AND_CUT_OFF,
    /** A node started with a disk that had ignored syncs for a while. */
    STARTED_WITHOUT_LOST_SYNCS,
    /** A node started with one file that was older than all others. */
    STARTED_WITH_AN_OLD_FILE,
    /** A node returned to an old build of its state machine too late, and stopped before it misinterpreted a command. */
    STOPPED_AS_TOO_OLD,
    /** A node stopped because its state machine had no memory for a command. */
    STOPPED_WITHOUT_MEMORY,
    /** A node started with its old id and an empty disk. */
    STARTED_WIPED,
    /** A node started with an old copy of its disk. */
    STARTED_WITH_AN_OLD_COPY,
    /** A node lost acknowledged entries after another node had lost some and recovered. */
    LOST_AFTER_ANOTHER,
    /** A node lost acknowledged entries in a run with membership changes. */
    LOST_AMONG_OTHER_MEMBERS,
    /** A node got its id and its settings from the leader. */
    JOINED,
    /** A node moved to another address with its data, and the others got no new settings. */
    MOVED,
    /** A node moved to another address with an empty disk, and the others got no new settings. */
    MOVED_EMPTY,
    /** A command exceeded the leader's limit. */
    COMMAND_TOO_LONG,
    /** A message was lost, and later its connection. */
    MESSAGE_DROPPED,
    /** A message was sent into a partition. */
    MESSAGE_CUT_OFF,
    /** A message was lost with its connection, or with the receiving process. */
    MESSAGE_LOST_WITH_CONNECTION,
    /** A message arrived twice. */
    MESSAGE_REPEATED,
    /** A message overtook earlier ones. */
    MESSAGE_OVERTAKES,
    /** A message was delayed for a long time, with all earlier ones. */
    MESSAGE_HELD_BACK,
    /** An old message arrived again. */
    MESSAGE_ECHOED,
    /** A message was exchanged between two nodes with different protocol versions. */
    MESSAGE_BETWEEN_VERSIONS,
    /** A leader told a follower how far it must apply the log to serve a read. */
    FOLLOWER_READ_CONFIRMED,
    /** A message was rejected because too many bytes were in flight to its receiver. */
    QUEUE_FULL,
    /** A node requested more parts of a snapshot after the first ones. */
    SNAPSHOT_IN_PARTS,
    /** A node continued a partly received snapshot after a new offer. */
    SNAPSHOT_RESUMED,
    /** A node continued a partly received snapshot from another member. */
    SNAPSHOT_FROM_ANOTHER,
    /** A node got a request for a snapshot that it does not have, or no longer has. */
    SNAPSHOT_GONE,
    /** After a storm, some nodes stayed broken, and a quorum continued without them. */
    QUORUM_LEFT_ALONE,
    /** A leader could not send to the majority, or not receive from it, while all other nodes were healthy. */
    LEADER_LEFT_OUT,
    /** A leader was told to transfer its leadership to a node that could not become leader. */
    HANDED_OVER_TO_ONE_LEFT_OUT,
    /** Disconnected nodes returned to a leader of the same or a later term. */
    CAME_BACK_TO_A_LEADER,
    /** A group handed a part of its state to a new group. */
    GROUP_SPLIT,
    SPLIT_REFUSED,
    /** A step of a balance or a drain replaced a voter. */
    VOTER_BALANCED,
    /** A group was removed from all hosts. */
    GROUP_REMOVED,
    /** A replica started from a snapshot that is a record of the shared log. */
    STARTED_FROM_A_RECORD,
    /** An operator repaired the log of many groups. */
    SHARED_LOG_REPAIRED,
    /** A replica was removed from a host, and its group has another one instead. */
    REPLICA_MOVED
}
