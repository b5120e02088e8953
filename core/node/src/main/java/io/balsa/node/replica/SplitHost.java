package io.balsa.node.replica;

import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.Invitation;
import io.balsa.node.replica.peers.SplitHandler.Stage;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** What a replica that splits needs from its host. Threading: any loop. */
public interface SplitHost {
    /** Finds out whether the id of a child is free, and keeps it free while the parent waits. The result {@link Stage#isClaim is a claim}. */
    CompletableFuture<Stage> claim(NewGroup child);

    /** Keeps the id of an accepted split free while the parent waits, unless another split has claimed it. A restart forgets a claim. */
    void renewClaim(int childId, Descent descent);

    /** Starts a replica again from its disk, with a new state machine. It then knows that the splits at these indexes are refused. */
    void restart(int groupId, Set<Long> refusedIndexes);

    /** Returns all indexes that {@link #restart} has got for a replica. */
    Set<Long> refusalsOf(int groupId);

    /** Stores the state of a child, unless the host has or had it. The future completes when it is durable. */
    CompletableFuture<Void> store(NewGroup child);

    /** Creates an empty replica of a child, if that is safe and useful. */
    void onInvitation(Invitation invitation);

    /** Returns whether the host has a replica of a group. */
    boolean has(int groupId);

    /** Returns whether the host's replica of a child knows of a commit. A majority then has the child's state. */
    boolean hasCommitted(int childId, Descent descent);
}
