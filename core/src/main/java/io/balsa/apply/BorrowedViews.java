package io.balsa.apply;

/**
 * Defines whether borrowed buffers are revoked after a callback returns. A state machine that uses such a buffer too late then gets an
 * exception. Tests enable this check.
 */
final class BorrowedViews {
    /** Enabled by {@code -Dbalsa.checks=true}. It is a constant, so the check costs nothing if it is disabled. */
    static final boolean REVOKED = Boolean.getBoolean("balsa.checks");

    private BorrowedViews() {}
}
