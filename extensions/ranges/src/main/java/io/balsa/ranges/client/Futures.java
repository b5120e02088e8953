package io.balsa.ranges.client;

import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What {@link CompletableFuture} lacks. */
public final class Futures {
    private Futures() {}

    public static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    public static CompletableFuture<Void> all(final Collection<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    /** Starts some work. Whatever it throws goes into the future. */
    public static <T extends @Nullable Object> CompletableFuture<T> call(final Supplier<CompletableFuture<T>> work) {
        try {
            return Objects.requireNonNull(work.get(), "the function returned null instead of a future");
        } catch (final RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Continues a future with its result, or with its cause of failure. */
    @SuppressWarnings("FutureReturnValueIgnored") // The last step unwraps the inner future.
    public static <T extends @Nullable Object, R extends @Nullable Object> CompletableFuture<R> then(
            final CompletableFuture<T> future,
            final Function<T, CompletableFuture<R>> onResult,
            final Function<Throwable, CompletableFuture<R>> onFailure) {
        return future.handle(
                        (result, error) -> error == null ? onResult.apply(result) : onFailure.apply(causeOf(error)))
                .thenCompose(Function.identity());
    }

    /** Repeats a step while its result is true. Neither the stack nor a chain of futures grows with the steps. */
    public static CompletableFuture<Void> repeat(final Supplier<CompletableFuture<Boolean>> step) {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        repeat(step, end);
        return end;
    }

    private static void repeat(final Supplier<CompletableFuture<Boolean>> step, final CompletableFuture<Void> end) {
        CompletableFuture<Boolean> last = call(step);
        while (last.isDone() && !last.isCompletedExceptionally() && last.join()) {
            last = call(step);
        }
        ignore(last.whenComplete((again, error) -> {
            if (error != null) {
                end.completeExceptionally(causeOf(error));
            } else if (again) {
                repeat(step, end);
            } else {
                end.complete(null);
            }
        }));
    }

    public static Throwable causeOf(final Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    /** Marks a future that no code waits for. */
    public static void ignore(final Future<?> future) {
        Objects.requireNonNull(future);
    }
}
