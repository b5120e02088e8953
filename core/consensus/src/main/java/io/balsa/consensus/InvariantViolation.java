package io.balsa.consensus;

/**
 * A rule of the algorithm is violated, because of a bug or damaged memory. The node must stop, because its messages can no longer be
 * trusted.
 */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message names the rule and the values that violate it. */
    public InvariantViolation(final String message) {
        super(message);
    }
}
