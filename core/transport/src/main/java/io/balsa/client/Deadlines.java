package io.balsa.client;

import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The time by which a caller needs its answer, on the clock of the node.
 *
 * @hidden only the node uses it
 */
public final class Deadlines {
    /** The deadline of a request whose caller waits as long as the cluster makes progress. */
    public static final long NONE = Long.MAX_VALUE;

    /** The status of a command or query that stays unexecuted, because its answer would come too late. */
    public static final ResponseStatus LATE = ResponseStatus.CHANGE_DELAYED;

    static final String LATE_TEXT = "the node has refused the request, because it is too busy to answer in time";
    static final DirectBuffer LATE_REASON = new UnsafeBuffer(LATE_TEXT.getBytes(StandardCharsets.UTF_8));

    private Deadlines() {}

    /** Returns the time until a deadline: negative after it, and {@link Long#MAX_VALUE} for {@link #NONE}. */
    public static long leftNs(final long deadlineNs, final long nowNs) {
        return deadlineNs == NONE ? Long.MAX_VALUE : deadlineNs - nowNs;
    }
}
