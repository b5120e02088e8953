package io.balsa.node.host;

import io.balsa.gateway.ring.IngressHandler;
import io.balsa.node.replica.Replica;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives the replicas of one loop their ticks and turns, in the steps of the {@link DutyCycle}. A node has a {@link SoleReplica}, and each
 * loop of a host has its {@code GroupReplicas}.
 *
 * <p>Threading: the loop.
 */
public interface Replicas {
    /** Returns the replica of a group, or null if none runs here. */
    @Nullable
    Replica get(int groupId);

    int size();

    /** Visits all replicas, so it is only for rare events. An exception of the action counts as an error of that replica. */
    void forEach(Consumer<Replica> action);

    /** Reports a completed sync to the replica of a group, if it still runs. */
    void onPersisted(int groupId, long sequence);

    void tick(long nowNs, long missedTicks);

    /**
     * Begins the turns: passes on the requests, and drains the cores. The turn of an {@linkplain Replica#isIdle idle} replica ends here.
     *
     * @param ring passes a batch of requests to a sole replica; the replicas of a host have their own queues
     */
    int drain(ToIntFunction<IngressHandler> ring, long nowNs);

    /** Returns the part of the last {@link #drain}'s work that came from clients, operators or timers. */
    int submittedWork();

    /** Applies entries, and ends the remaining turns. */
    int apply(long nowNs);

    /** Ends the cycle, after the answers have left. */
    void endCycle();

    /** Returns whether a replica has work, so that the loop must not wait. */
    boolean isPending();

    /** Returns whether any replica {@linkplain Replica#hasOpenCommands has open commands}. */
    boolean hasOpenCommands();

    /** See {@link Replica#mayPause}. */
    boolean mayPause();

    /** See {@link Replica#drainDueInNs}. */
    long drainDueInNs();

    /** Returns whether no replica has anything to do. */
    boolean isSettled();

    /** Returns through how many of the next ticks all settled replicas can sleep. */
    long quietTicks();
}
