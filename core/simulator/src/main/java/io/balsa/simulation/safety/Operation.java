package io.balsa.simulation.safety;

import java.util.Locale;

/** An operation of a client on a register, with its times and its result. */
public final class Operation {
    /** Kinds of operations. */
    public enum Kind {
        READ,
        WRITE,
        SWAP
    }

    /** Time of an answer that never arrived. The operation may have been applied, or may still be applied. */
    static final long NEVER = Long.MAX_VALUE;

    private static final long UNKNOWN = Long.MIN_VALUE;

    private final long id;
    private final int clientId;
    private final Kind kind;
    private final int register;
    private final long expected;
    private final long invokedNs;
    private long answeredNs = NEVER;
    private long result = UNKNOWN;
    private boolean isRefused;

    public Operation(
            final long id,
            final int clientId,
            final Kind kind,
            final int register,
            final long expected,
            final long invokedNs) {
        this.id = id;
        this.clientId = clientId;
        this.kind = kind;
        this.register = register;
        this.expected = expected;
        this.invokedNs = invokedNs;
    }

    /** The operation was applied, with a response. */
    public void answer(final long newResult, final long nowNs) {
        result = newResult;
        answeredNs = nowNs;
    }

    /** The operation has no effect. */
    public void refuse() {
        isRefused = true;
    }

    public boolean isRefused() {
        return isRefused;
    }

    /** The operation was applied, but its response was lost. */
    public void done(final long nowNs) {
        answeredNs = nowNs;
    }

    /** Returns the number of the operation, which is also the value that it sets. */
    public long id() {
        return id;
    }

    public int clientId() {
        return clientId;
    }

    public Kind kind() {
        return kind;
    }

    public int register() {
        return register;
    }

    /** Returns the expected value of a swap. */
    public long expected() {
        return expected;
    }

    public long invokedNs() {
        return invokedNs;
    }

    long answeredNs() {
        return answeredNs;
    }

    public boolean isAnswered() {
        return answeredNs != NEVER;
    }

    /** Returns whether this result is possible for the operation. */
    boolean allows(final long value) {
        return result == UNKNOWN || result == value;
    }

    boolean hasResult() {
        return result != UNKNOWN;
    }

    public long result() {
        return result;
    }

    /** Returns a short description of the operation, with its result if there is one. */
    public String text() {
        return kind.name().toLowerCase(Locale.ROOT) + " register " + register
                + (kind == Kind.READ ? "" : " to " + id)
                + (hasResult() ? ": " + result : "");
    }

    @Override
    public String toString() {
        return "client " + clientId + " " + kind + " register=" + register
                + (kind == Kind.READ ? "" : " value=" + id)
                + (kind == Kind.SWAP ? " expected=" + expected : "")
                + (hasResult() ? " result=" + result : " result unknown")
                + " asked at=" + invokedNs / 1_000 + " us"
                + (isRefused ? " refused" : "")
                + (isAnswered() ? " answered at=" + answeredNs / 1_000 + " us" : " never answered");
    }
}
