package io.balsa.simulation.service;

/** Defines how a command fails in the state machine. The command contains this value, so all replicas fail in the same way. */
public enum Mishap {
    /** The command succeeds. */
    NONE,
    /** The state machine rejects the command with a reason, before it changes anything. */
    REJECTED,
    /** The state machine throws an exception after it has changed a register and written an answer. */
    THROWN,
    /** Like {@link #THROWN}, but the exception is a rejection without a reason. The nodes do not wait to compare it. */
    ABANDONED
}
