package io.balsa.gateway.port;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The thread that owns the replica of a {@link ServedGroup}. It may hang, so the port never waits for it. */
public interface ReplicaLoop {
    /** Returns whether this thread also runs the port. */
    boolean runsPort();

    /** Repeats a question on this thread until its answer is not null, or the result is cancelled. */
    <T> CompletableFuture<T> ask(Supplier<@Nullable T> question);
}
