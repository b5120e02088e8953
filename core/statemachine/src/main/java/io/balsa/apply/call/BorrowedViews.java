package io.balsa.apply.call;

/**
 * Defines whether borrowed buffers are revoked after a callback returns. If they are, a state machine that uses such a
 * buffer after the callback gets an exception. Tests enable this check.
 */
public final class BorrowedViews {
    /** Enabled by {@code -Dbalsa.checks=true}. It is a constant, so the check costs nothing if it is disabled. */
    public static final boolean REVOKED = Boolean.getBoolean("balsa.checks");

    private BorrowedViews() {}
}
