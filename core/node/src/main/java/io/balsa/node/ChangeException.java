package io.balsa.node;

import io.balsa.consensus.Refusal;
import io.balsa.node.replica.members.ChangeFailure;
import java.util.concurrent.CompletableFuture;

/**
 * A node did not make a requested change of the cluster, or does not know whether the change took effect.
 *
 * <p>Threading: immutable.
 */
public final class ChangeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int refusal;

    /** @hidden for the node */
    public ChangeException(final String message, final int refusal) {
        super(message);
        this.refusal = refusal;
    }

    /** Returns the reason for the rejection, one of {@link Refusal}, or 0 if the outcome is not known. */
    public int refusal() {
        return refusal;
    }

    /** Returns whether the change may have taken effect or may still take effect. */
    public boolean isOutcomeUnknown() {
        return refusal == 0;
    }

    /** Returns a future that ends like the change, but reports its failure with this class. */
    static <T> CompletableFuture<T> reportedBy(final CompletableFuture<T> change) {
        final CompletableFuture<T> reported = new CompletableFuture<>();
        final CompletableFuture<T> unused = change.whenComplete((result, error) -> {
            switch (error) {
                case null -> reported.complete(result);
                case ChangeFailure failure ->
                    reported.completeExceptionally(
                            new ChangeException(String.valueOf(failure.getMessage()), failure.refusal()));
                default -> reported.completeExceptionally(error);
            }
        });
        return reported;
    }
}
