package io.balsa.testkit;

/**
 * A mistake with borrowed memory. No code sees such an access, because a flyweight can wrap the memory itself. So a run <em>provokes</em> the
 * mistake on some replicas, and their results then differ from those of the others. {@link MisuseSearch} finds out which mistake it was.
 */
enum Misuse {
    KEPT_COMMAND(
            "the state machine has kept the borrowed buffer of a command",
            "a node reuses that memory when apply or canTake returns; copy the bytes that you keep, and wrap each flyweight again in each call"),
    KEPT_QUERY(
            "the state machine has kept the borrowed buffer of a query",
            "a node reuses that memory when query returns; copy the bytes that you keep, also for an answer that runs later"),
    KEPT_RECORD(
            "the state machine has kept the borrowed buffer of a record",
            "a node reuses that memory when writeBatch returns; copy the record"),
    KEPT_RESPONSE(
            "the state machine has kept the borrowed buffer of an answer",
            "a node reuses that memory when the call returns; call response.buffer() in each call, and keep nothing in it"),
    /** Must follow {@link #KEPT_RESPONSE}: only fresh memory is free of earlier answers. */
    UNWRITTEN_ANSWER(
            "an answer has unwritten bytes",
            "on a node, they hold parts of other clients' answers; write every byte up to the length. For padding and bit fields, as in SBE,"
                    + " first call response.buffer().setMemory(0, length, (byte) 0)");

    private final String what;
    private final String advice;

    Misuse(final String what, final String advice) {
        this.what = what;
        this.advice = advice;
    }

    /** Reports this mistake when a run has seen it directly. */
    AssertionError fail(final Replicas<?, ?, ?> replicas, final String evidence) {
        return replicas.fail(this + "\nfirst effect: " + evidence, new Loan.LateUse(evidence));
    }

    @Override
    public String toString() {
        return what + "\n" + advice;
    }
}
