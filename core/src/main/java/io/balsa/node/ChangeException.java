package io.balsa.node;

import io.balsa.consensus.Refusal;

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
}
