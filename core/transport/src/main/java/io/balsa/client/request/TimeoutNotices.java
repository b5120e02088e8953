package io.balsa.client.request;

import io.balsa.codec.ClientFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.MessageHeaderEncoder;
import io.balsa.codec.sbe.client.TimeoutEncoder;
import io.balsa.link.FrameSink;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells the node of one connection how much time the following requests have left. Requests with nearly the same deadline share a notice.
 *
 * <p>Threading: one owner.
 */
public final class TimeoutNotices {
    /** The node may take a deadline for earlier than it is, by this part of the remaining time. */
    private static final int PRECISION = 64;

    private final UnsafeBuffer frame =
            new UnsafeBuffer(new byte[ClientFrame.HEAD_LENGTH + TimeoutEncoder.BLOCK_LENGTH]);
    private final TimeoutEncoder timeout =
            new TimeoutEncoder().wrapAndApplyHeader(frame, WireFrame.HEADER_LENGTH, new MessageHeaderEncoder());
    private boolean hasTold;
    private long toldNs;

    /** Writes the notice that a request needs, if any. Returns false if there is no room. */
    boolean tryTell(final FrameSink out, final long deadlineNs, final long nowNs) {
        final long leftNs = deadlineNs - nowNs;
        final long errorNs = deadlineNs - toldNs;
        if (hasTold && errorNs >= 0 && errorNs <= leftNs / PRECISION) {
            return true;
        }
        timeout.leftNs(leftNs);
        if (!out.append(frame, 0, frame.capacity())) {
            return false;
        }
        hasTold = true;
        toldNs = deadlineNs;
        return true;
    }
}
