package io.balsa.gateway;

import io.balsa.link.ReceiveBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import org.agrona.DirectBuffer;

/**
 * Keeps the requests of channels whose group cannot check a session yet. The gateway must go on reading their connections, because these
 * also serve other groups.
 *
 * <p>Threading: the gateway's thread.
 */
final class ParkedFrames {
    private static final int MOST_CHANNEL_BYTES = 512 << 10;
    private static final int MOST_BYTES = 16 << 20;

    /** Handles a parked frame. */
    @FunctionalInterface
    interface Handler {
        /** Returns false if the frame must still wait. */
        boolean tryTake(GatewayChannel channel, DirectBuffer buffer, int offset, int length);
    }

    private final ArrayDeque<GatewayChannel> channels = new ArrayDeque<>();
    private final Handler handler;
    private long totalBytes;

    ParkedFrames(final Handler handler) {
        this.handler = handler;
    }

    /** Copies a frame. Returns false if there is no room. */
    boolean offer(final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if ((channel.parked != null && channel.parked.available() >= MOST_CHANNEL_BYTES) || totalBytes >= MOST_BYTES) {
            return false;
        }
        if (channel.parked == null) {
            channel.parked = new ReceiveBuffer();
            channel.parked.useHeap(length);
            channels.add(channel);
        }
        channel.parked.append(buffer, offset, length);
        totalBytes += length;
        return true;
    }

    /** Retries the frames of each channel in order, and discards those of closed channels. Returns the number of frames that left. */
    int retry() {
        int taken = 0;
        for (int count = channels.size(); count > 0; count--) {
            final GatewayChannel channel = channels.remove();
            final ReceiveBuffer frames = Objects.requireNonNull(channel.parked);
            int length = frames.next();
            while (length > 0
                    && (!channel.hasGroup() || handler.tryTake(channel, frames.buffer(), frames.offset(), length))) {
                frames.consume(length);
                totalBytes -= length;
                taken++;
                length = frames.next();
            }
            if (frames.isEmpty()) {
                channel.parked = null;
            } else {
                channels.add(channel);
            }
        }
        return taken;
    }
}
