package io.balsa.simulation.settings;

import io.balsa.simulation.SimRandom;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;

/**
 * The load on a cluster, and the limits of its nodes.
 *
 * @param thinkNs average time between two requests of a client, in nanoseconds
 * @param outstanding most outstanding requests of a client
 * @param registers number of registers; with more outstanding requests there are more registers, so that the history can be checked
 * @param paddingBytes difference between the possible lengths of commands
 * @param mostUncommitted most uncommitted entries of a leader
 * @param queueBytes most bytes in flight between two nodes; a message is always accepted if there is no other one
 * @param stateBytes size of the state in addition to the registers
 * @param mostBytes highest limit for commands and responses on any node
 */
public record SimLoad(
        double thinkNs,
        int outstanding,
        int registers,
        int paddingBytes,
        long mostUncommitted,
        int queueBytes,
        int stateBytes,
        int mostBytes) {
    /** Number of clients that write. */
    public static final int WRITERS = 3;

    private static final double BUSY_THINK_NS = 4_000_000;
    private static final double IDLE_THINK_NS = 40_000_000;
    private static final double HEAVY_THINK_NS = 1_000_000;
    private static final int QUEUE_BYTES = 256 << 10;
    private static final int LENGTHS = 5;
    private static final int LEAST_WINDOW = 16;

    /** Number of possible limits for a node: the largest of the run, and others that are each half the previous one. */
    static final int LIMITS = 2;

    private static final int USUAL_BYTES = 1 << 10;
    private static final int HEAVY_BYTES = 2 << 10;
    private static final int LONG_PADDING_BYTES = 450;
    /** A command as long as the smallest segment. With its headers, it does not fit into that segment. */
    private static final int LARGE_BYTES = 64 << 10;
    /** Fraction of the runs without heavy load. */
    private static final double LARGE = 0.1;
    /** One of this many commands has exactly the length of a limit, or one byte more or less. */
    private static final int COMMANDS_TO_A_LIMIT = 29;
    /** One of this many responses. */
    private static final int ANSWERS_TO_A_LIMIT = 23;
    /** One of this many commands. */
    private static final int COMMANDS_TO_A_REJECTION = 31;
    /** One of this many commands. */
    private static final int COMMANDS_TO_AN_EXCEPTION = 37;
    /** The longest message between a client and a node, without the command or response, plus some room. */
    private static final int CONTROL_BYTES = 7 << 10;
    /** Half of this is the minimum for a node. */
    private static final int LEAST_REPLY_BYTES = 128 << 10;

    private static final int LONG_REPLIES = 8;

    /** Returns a load that the cluster can handle. */
    public static SimLoad of(final double thinkNs) {
        return new SimLoad(thinkNs, 4, 4, 16, Integer.MAX_VALUE, QUEUE_BYTES, 0, USUAL_BYTES);
    }

    /** Returns a load whose commands soon fill a segment of the log. */
    public static SimLoad ofLongCommands(final double thinkNs) {
        return new SimLoad(thinkNs, 4, 4, LONG_PADDING_BYTES, Integer.MAX_VALUE, QUEUE_BYTES, 0, HEAVY_BYTES);
    }

    /** Draws the load of a run; a heavy load is more than the cluster can handle. */
    public static SimLoad draw(final SimRandom random, final boolean isHeavy) {
        final boolean isBusy = random.happens(0.7);
        final boolean isNarrow = random.happens(isHeavy ? 0.7 : 0.25);
        final boolean isBulky = random.happens(isHeavy ? 0.7 : 0.1);
        final SimLoad usual = of(isBusy ? BUSY_THINK_NS : IDLE_THINK_NS);
        return new SimLoad(
                isHeavy ? HEAVY_THINK_NS : usual.thinkNs,
                isHeavy ? 64 : usual.outstanding,
                isHeavy ? 64 : usual.registers,
                isHeavy ? 240 : usual.paddingBytes,
                isNarrow ? random.between(1, 16) : usual.mostUncommitted,
                isNarrow ? (int) random.between(1 << 10, 32 << 10) : usual.queueBytes,
                isBulky ? (int) random.between(10 << 10, 100 << 10) : usual.stateBytes,
                isHeavy ? HEAVY_BYTES : random.happens(LARGE) ? LARGE_BYTES : usual.mostBytes);
    }

    /** Returns how many commands a session may have outstanding. The client may have to send all of them again at once. */
    public int window() {
        return Math.max(LEAST_WINDOW, outstanding);
    }

    /** Returns the approximate number of commands that the clients send in a time. */
    long commandsIn(final double ns) {
        return (long) (WRITERS * ns / thinkNs);
    }

    /** Returns the length of an operation's command in bytes. */
    public int commandBytes(final long operationId) {
        return operationId % COMMANDS_TO_A_LIMIT == 0
                ? aboutLimit(operationId / COMMANDS_TO_A_LIMIT)
                : RegisterCommand.LENGTH + (int) (operationId % LENGTHS) * paddingBytes;
    }

    /** Returns the length of the response to an operation's command in bytes. */
    public int responseBytes(final long operationId) {
        return operationId % ANSWERS_TO_A_LIMIT == 0 ? aboutLimit(operationId / ANSWERS_TO_A_LIMIT) : Long.BYTES;
    }

    /** Returns how the command of an operation fails. */
    Mishap mishap(final long operationId) {
        if (operationId % COMMANDS_TO_A_REJECTION == 0) {
            return Mishap.REJECTED;
        }
        return operationId % COMMANDS_TO_AN_EXCEPTION == 0 ? Mishap.THROWN : Mishap.NONE;
    }

    /** Returns in turn one of the limits, or one byte less or more. */
    private int aboutLimit(final long turn) {
        return limit((int) (turn % LIMITS)) + (int) (turn / LIMITS % 3) - 1;
    }

    /** Returns a possible limit for commands or responses of a node; 0 gives the largest one. */
    int limit(final int number) {
        return mostBytes >> number;
    }

    /** Returns a possible limit for the stored responses of a node. Half of it is enough for a few long responses. */
    public int mostReplyBytes() {
        return Math.max(LEAST_REPLY_BYTES, LONG_REPLIES * mostBytes);
    }

    /** Returns the size of a buffer that has room for the largest message between a client and a node, but not many more. */
    public int clientBufferBytes() {
        return CONTROL_BYTES + mostBytes;
    }
}
