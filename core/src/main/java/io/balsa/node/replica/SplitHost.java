package io.balsa.node.replica;

import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.Invitation;
import java.util.concurrent.CompletableFuture;

/** What a replica that splits needs from its host. Threading: any loop. */
public interface SplitHost {
    /** Stores the state of a child, unless the host has or had it. The future completes when it is durable. */
    CompletableFuture<Void> store(NewGroup child);

    /** Creates an empty replica of a child, if that is safe and useful. */
    void onInvitation(Invitation invitation);

    /** Returns whether the host has a replica of a group. */
    boolean has(int groupId);

    /** Returns whether the host's replica of a child knows of a commit. A majority then has the child's state. */
    boolean hasCommitted(int childId, Descent descent);
}
