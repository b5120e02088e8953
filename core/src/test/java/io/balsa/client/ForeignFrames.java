package io.balsa.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.CommandFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.link.SendBuffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Frames of the client protocol for tests that use a socket of their own. They may cut frames, repeat them, and leave the answers unread. */
public final class ForeignFrames {
    private ForeignFrames() {}

    /** Returns the hello of a client for a cluster. */
    public static byte[] hello(final long clusterId) {
        return frame(out -> new RequestEncoder().hello(out, clusterId));
    }

    /** Returns the request for a session. */
    public static byte[] sessionOpen(final long correlationId) {
        return frame(out -> new RequestEncoder().sessionOpen(out, correlationId));
    }

    /** Returns the request to close a session. */
    public static byte[] sessionClose(final long correlationId, final long sessionId) {
        return frame(out -> new RequestEncoder().sessionClose(out, correlationId, sessionId));
    }

    /** Asks for all events of a session. */
    public static byte[] receiveEvents(final long sessionId) {
        return frame(out -> new RequestEncoder().receiveEvents(out, 1, sessionId, 0));
    }

    /** Returns a command from a client that has no results yet. */
    public static byte[] command(final long sessionId, final long sequence, final String command) {
        final UnsafeBuffer bytes = new UnsafeBuffer(command.getBytes(UTF_8));
        return frame(out -> {
            final int length = CommandFrame.HEAD_LENGTH + bytes.capacity();
            final int at = out.claim(length);
            new RequestEncoder().command(out.buffer(), at, sessionId, sequence, 0, bytes, 0, bytes.capacity());
            out.commit(length);
        });
    }

    /** Returns a query. */
    public static byte[] query(final long correlationId, final byte[] query) {
        return frame(out -> {
            final int length = RequestEncoder.QUERY_HEAD_LENGTH + query.length;
            final int at = out.claim(length);
            new RequestEncoder().query(out.buffer(), at, correlationId, new UnsafeBuffer(query), 0, query.length);
            out.commit(length);
        });
    }

    /** Returns a request to change the cluster. */
    public static byte[] changeCluster(final byte[] credentials) {
        return frame(out -> {
            final RequestEncoder encoder = new RequestEncoder();
            encoder.credentials(credentials);
            encoder.changeCluster(out, 1, ClusterOperation.LEAD, 2);
        });
    }

    /** Returns a number of pings, each of which is answered. */
    public static byte[] pings(final int count) {
        return repeat(count, out -> new RequestEncoder().ping(out, 1));
    }

    /** Returns a number of status requests, which have longer answers. */
    public static byte[] statusRequests(final int count) {
        return repeat(count, out -> new RequestEncoder().statusRequest(out, 1));
    }

    /** Returns the first bytes of a frame with the given length field. */
    public static byte[] beginningOf(final int frameBytes) {
        final byte[] bytes = new byte[Long.BYTES];
        new UnsafeBuffer(bytes).putInt(0, frameBytes, ByteOrder.LITTLE_ENDIAN);
        return bytes;
    }

    /** Returns a request of each kind that any client may make, each of which is answered with one frame. The session to be closed is unknown. */
    public static byte[][] requests(final byte[] query) {
        return new byte[][] {
            pings(1),
            statusRequests(1),
            sessionOpen(1),
            sessionClose(2, Long.MAX_VALUE),
            frame(out -> new RequestEncoder().readSnapshot(out, 3, 1, 0)),
            query(4, query)
        };
    }

    /** Returns the length of the first frame in a buffer, 0 if it is incomplete. */
    public static int wholeFrame(final ByteBuffer received) {
        final UnsafeBuffer bytes = new UnsafeBuffer(received);
        final int length = bytes.capacity() < Integer.BYTES ? Integer.MAX_VALUE : WireFrame.length(bytes, 0);
        return length <= bytes.capacity() ? length : 0;
    }

    private static byte[] repeat(final int count, final Consumer<SendBuffer> encode) {
        final byte[] one = frame(encode);
        final byte[] all = new byte[count * one.length];
        for (int i = 0; i < count; i++) {
            System.arraycopy(one, 0, all, i * one.length, one.length);
        }
        return all;
    }

    private static byte[] frame(final Consumer<SendBuffer> encode) {
        final SendBuffer out = new SendBuffer(64 * 1024);
        encode.accept(out);
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            out.flush(Channels.newChannel(bytes));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
