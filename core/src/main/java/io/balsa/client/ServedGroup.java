package io.balsa.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link ClientPort} needs to serve one group of a host.
 *
 * @param ingress takes the requests of the group; see {@link IngressRing#forGroup}
 * @param isMember returns whether a host is a member of the group now
 * @param loop runs {@link StatusSource#fill} and the decisions of the guard; null if the port may call them itself
 */
public record ServedGroup(
        int groupId,
        IngressRing ingress,
        StatusSource status,
        SessionGuard guard,
        IntPredicate isMember,
        @Nullable Loop loop) {
    /** The thread that owns the replica. It may hang, so the port never waits for it. */
    public interface Loop {
        /** Returns whether this thread also runs the port. */
        boolean runsPort();

        /** Repeats a question on this thread until its answer is not null, or the result is cancelled. */
        <T> CompletableFuture<T> ask(Supplier<@Nullable T> question);
    }
}
