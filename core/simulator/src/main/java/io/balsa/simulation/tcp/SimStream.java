package io.balsa.simulation.tcp;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.collections.LongArrayQueue;

/**
 * One direction of a connection. Bytes arrive in order after a delay, and only a limited number may be unread.
 *
 * <pre>
 *   position   read            arrived          written
 *   -----------+---------------+----------------+-----------
 *              | to be read    | under way      | free
 *   -----------+---------------+----------------+-----------
 * </pre>
 *
 * <p>The stream object is itself the event for its next arrival, so that no object is created for each one.
 */
final class SimStream implements Runnable {
    /** Signal that arrives first: the connection is open. */
    static final long OPENED = -1;
    /** Signal that arrives after all bytes: the end of the stream. */
    static final long END = -2;
    /** Signal that the other end no longer knows the connection. */
    static final long RESET = -3;

    private static final int PACKET_BYTES = 3_000;

    private final SimTcp tcp;
    private final SimRoute route;
    private final SimSocket receiver;
    private final SimTcp.FrameWatch watch;
    private final Runnable tellOfRoom;
    private final byte[] window;
    /** One of the signals above, or the position up to which bytes arrive. */
    private final LongArrayQueue underWay = new LongArrayQueue();

    private long read;
    private long arrived;
    private long written;
    /** Position of the next frame. */
    private long nextFrame;

    private long lastArrivalNs;
    private boolean lacksRoom;

    SimStream(
            final SimTcp tcp,
            final SimRoute route,
            final SimSocket sender,
            final SimSocket receiver,
            final int windowBytes,
            final SimTcp.FrameWatch watch) {
        this.tcp = tcp;
        this.watch = watch;
        this.route = route;
        this.receiver = receiver;
        tellOfRoom = sender::onReady;
        window = new byte[windowBytes];
    }

    /** Sends one of the signals above, or the position up to which bytes were written. */
    void send(final long what) {
        underWay.addLong(what);
        sendAgain();
    }

    /** Lets nothing that is sent from now on arrive before a time. */
    void delay(final long untilNs) {
        lastArrivalNs = Math.max(lastArrivalNs, untilNs);
    }

    /** Sends data again that did not arrive. */
    void sendAgain() {
        lastArrivalNs = tcp.arrive(lastArrivalNs, route.delayNs(), this);
    }

    @Override
    public void run() {
        if (route.isDeaf(receiver.host())) {
            route.hold(this);
            return;
        }
        final long what = underWay.pollLong();
        if (what >= 0) {
            arrived = what;
        }
        receiver.onArrived(what);
    }

    /** Returns whether the other end still exists. */
    boolean isHeard() {
        return receiver.isOpen();
    }

    boolean hasUnread() {
        return arrived > read;
    }

    boolean hasRoom() {
        return written - read < window.length;
    }

    /** Writes as many bytes as there is room for; returns their number. */
    int write(final ByteBuffer source) {
        final int room = window.length - (int) (written - read);
        final int count = Math.min(room, source.remaining());
        lacksRoom |= count < source.remaining();
        if (count > 0) {
            countFrames(source, count);
            final int offset = (int) (written % window.length);
            final int first = Math.min(count, window.length - offset);
            source.get(window, offset, first);
            if (first < count) {
                source.get(window, 0, count - first);
            }
            sendPackets(written + count);
        }
        return count;
    }

    /** On a slow route, a long message arrives in many packets. */
    private void sendPackets(final long until) {
        while (written < until) {
            final long bytes =
                    route.transferNs(PACKET_BYTES) == 0 ? until - written : Math.min(PACKET_BYTES, until - written);
            written += bytes;
            underWay.addLong(written);
            final long transferNs = route.transferNs(bytes);
            lastArrivalNs = tcp.arrive(lastArrivalNs + transferNs, route.delayNs() + transferNs, this);
        }
    }

    /** Every frame begins with its length. If the length is incomplete or invalid, no more frames are counted. */
    private void countFrames(final ByteBuffer source, final int count) {
        while (nextFrame < written + count) {
            final int offset = source.position() + (int) (nextFrame - written);
            final int length = offset + Integer.BYTES > source.limit() ? 0 : source.getInt(offset);
            final int bytes = source.order() == ByteOrder.LITTLE_ENDIAN ? length : Integer.reverseBytes(length);
            nextFrame = bytes > 0 ? nextFrame + bytes : Long.MAX_VALUE;
            tcp.onFrame();
            watch.onFrame(source, offset);
        }
    }

    /** Reads as many bytes as have arrived and fit; returns their number. */
    int read(final ByteBuffer target) {
        final int count = (int) Math.min(arrived - read, target.remaining());
        if (count > 0) {
            final int offset = (int) (read % window.length);
            final int first = Math.min(count, window.length - offset);
            target.put(window, offset, first);
            if (first < count) {
                target.put(window, 0, count - first);
            }
            read += count;
            if (lacksRoom) {
                lacksRoom = false;
                tcp.arrive(0, route.delayNs(), tellOfRoom);
            }
        }
        return count;
    }
}
