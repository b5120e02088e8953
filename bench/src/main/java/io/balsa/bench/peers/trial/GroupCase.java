package io.balsa.bench.peers.trial;

/** What happens to a cluster with many groups during a load. The cases run in this order. From {@link #CREATE} on, they replace the warm cluster. */
public enum GroupCase {
    /** Another client keeps its whole window of commands outstanding in an extra group. */
    FLOOD("beside a group that floods"),
    /** Another client keeps an extra group busy, whose state machine blocks in each command. */
    SLOW("beside a slow group"),
    /** No client sends anything. */
    IDLE("idle"),
    /** One host is killed. */
    KILL("one host killed"),
    /** One host is killed, misses many commands, and starts again. The load runs from that start until the host has applied them. */
    RETURN("while a host returns"),
    /** New hosts start, and create their groups. */
    CREATE("groups created"),
    /** All hosts of a new cluster are killed and started again. */
    RESTART("all hosts restarted"),
    /** A closed loop fills the logs of a new cluster, until each host has collected its log twice. */
    COLLECTION("while the log is collected");

    /** Name of the fact that {@link #RETURN} adds to its figures. */
    public static final String CATCH_UP_SECONDS = "seconds until the host has caught up";

    private final String words;

    GroupCase(final String words) {
        this.words = words;
    }

    /** Returns a description. */
    public String words() {
        return words;
    }
}
