package io.balsa.node.replica;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The running replicas of one loop. Threading: that loop. */
public interface ReplicaTable {
    /** Returns the replica of a group, or null if none runs here. */
    @Nullable
    Replica get(int groupId);

    int size();

    /** Visits all replicas, so it is only for rare events. An exception of the action is handled by {@link #fail}. */
    void forEach(Consumer<Replica> action);

    /** Stops a replica after an error in its work. Throws the error if it concerns the whole host. */
    void fail(Replica replica, Throwable error);
}
