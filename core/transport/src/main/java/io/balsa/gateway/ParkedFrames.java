package io.balsa.gateway;

import io.balsa.link.ReceiveBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Keeps the requests of channels that wait for their group's loop: for an answer, or for room in its ring. The gateway must go on reading
 * their connections, because these also serve other groups.
 *
 * <p>A channel that has not moved for a while is <em>stalled</em>. It is retried less often, and is shed first if the memory is used up.
 *
 * <p>Threading: the gateway's thread.
 */
final class ParkedFrames {
    private static final int MOST_CHANNEL_BYTES = 512 << 10;
    private static final int MOST_BYTES = 16 << 20;
    /** What a channel takes besides its frames, roughly. */
    private static final int CHANNEL_BYTES = 512;

    private static final long STALLED_NS = 100_000_000L;

    /** Handles a parked frame. */
    @FunctionalInterface
    interface Handler {
        /** Returns false if the frame must still wait. */
        boolean tryTake(GatewayChannel channel, DirectBuffer buffer, int offset, int length);
    }

    private final ArrayDeque<GatewayChannel> moving = new ArrayDeque<>();
    private final ArrayDeque<GatewayChannel> stalled = new ArrayDeque<>();
    private final Handler handler;
    private final Consumer<GatewayChannel> shedder;
    private long totalBytes;
    private long nowNs;
    private long stalledRetryNs;

    ParkedFrames(final Handler handler, final Consumer<GatewayChannel> shedder) {
        this.handler = handler;
        this.shedder = shedder;
    }

    /** Copies a frame, or sheds its channel. */
    void add(final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (channel.parked == null) {
            channel.parked = new ReceiveBuffer();
            channel.parked.useHeap(length);
            channel.parkedNs = nowNs;
            totalBytes += CHANNEL_BYTES;
            moving.add(channel);
        } else if (channel.parked.available() >= MOST_CHANNEL_BYTES) {
            shedder.accept(channel);
            return;
        }
        channel.parked.append(buffer, offset, length);
        totalBytes += length;
        while (totalBytes - length > MOST_BYTES) {
            final GatewayChannel oldest = stalled.isEmpty() ? moving.remove() : stalled.remove();
            release(oldest);
            if (isOpen(oldest)) {
                shedder.accept(oldest);
            }
        }
    }

    /** Retries the frames of each channel in order, and discards those of closed channels. Returns the number of frames that left. */
    int retry(final long currentNs) {
        nowNs = currentNs;
        if (stalled.isEmpty() || nowNs - stalledRetryNs >= 0) {
            stalledRetryNs = nowNs + STALLED_NS;
            return retry(stalled) + retry(moving);
        }
        return retry(moving);
    }

    private int retry(final ArrayDeque<GatewayChannel> channels) {
        int taken = 0;
        for (int count = channels.size(); count > 0; count--) {
            final GatewayChannel channel = channels.remove();
            final ReceiveBuffer frames = Objects.requireNonNull(channel.parked);
            int length = frames.next();
            while (length > 0
                    && isOpen(channel)
                    && handler.tryTake(channel, frames.buffer(), frames.offset(), length)) {
                frames.consume(length);
                totalBytes -= length;
                channel.parkedNs = nowNs;
                taken++;
                length = frames.next();
            }
            if (frames.isEmpty() || !isOpen(channel)) {
                release(channel);
            } else {
                (nowNs - channel.parkedNs > STALLED_NS ? stalled : moving).add(channel);
            }
        }
        return taken;
    }

    private static boolean isOpen(final GatewayChannel channel) {
        return channel.hasGroup() && channel.connection().takesReplies();
    }

    private void release(final GatewayChannel channel) {
        totalBytes -= CHANNEL_BYTES + Objects.requireNonNull(channel.parked).available();
        channel.parked = null;
    }
}
