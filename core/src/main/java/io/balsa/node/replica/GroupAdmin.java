package io.balsa.node.replica;

import java.util.concurrent.CompletableFuture;

/** Changes the groups of a host; {@code RaftHost} describes the methods. Threading: any thread. */
public interface GroupAdmin {
    CompletableFuture<Void> create(int groupId, int... memberIds);

    CompletableFuture<Void> join(int groupId, int... firstMemberIds);

    CompletableFuture<Void> remove(int groupId);

    int[] groups();
}
