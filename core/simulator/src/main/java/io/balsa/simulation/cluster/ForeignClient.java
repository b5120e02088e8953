package io.balsa.simulation.cluster;

import io.balsa.client.ForeignFrames;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimSelector;
import io.balsa.simulation.tcp.SimSocket;
import io.balsa.simulation.tcp.SimTcp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A client that does not use this library. It sends one request after another, and waits for each answer, even for those that this library
 * does not wait for.
 *
 * <p>Threading: one thread.
 */
public final class ForeignClient implements SimSelector.Owner {
    private static final String HOST = "10.0.4.1";

    private static final long LOOK_NS = 1_000_000L;
    /** Larger than a piece of a snapshot, which is the longest answer. */
    private static final int MOST_BYTES = 1 << 20;

    private final SimScheduler scheduler;
    private final SimSocket socket;
    private final byte[][] requests = ForeignFrames.requests(new byte[Integer.BYTES]);
    private final ByteBuffer received = ByteBuffer.allocate(MOST_BYTES);
    private ByteBuffer request = ByteBuffer.wrap(ForeignFrames.hello(SimSettings.CLUSTER_ID));
    private int answers;
    private boolean hasEnded;

    /** Connects to a node and starts sending requests. */
    public ForeignClient(final SimScheduler scheduler, final SimTcp network, final InetSocketAddress node) {
        this.scheduler = scheduler;
        socket = network.join(HOST, this).openSocketChannel();
        socket.connect(node);
        talk();
    }

    /** Tells whether the node has answered everything. */
    public boolean isAnswered() {
        return answers > requests.length;
    }

    /** Tells whether the node has refused or closed the connection. */
    public boolean hasEnded() {
        return hasEnded;
    }

    private void talk() {
        try {
            if (socket.finishConnect()) {
                socket.write(request);
                hasEnded = socket.read(received) < 0;
                takeAnswer();
            }
            if (isAnswered() || hasEnded) {
                socket.close();
            } else {
                scheduler.after(LOOK_NS, this::talk);
            }
        } catch (final IOException e) {
            hasEnded = true;
        }
    }

    private void takeAnswer() {
        final int length = ForeignFrames.wholeFrame(received.duplicate().flip().slice());
        if (length > 0) {
            received.flip().position(length);
            received.compact();
            if (answers < requests.length) {
                request = ByteBuffer.wrap(requests[answers]);
            }
            answers++;
        }
    }

    @Override
    public void onReady() {
        // The client checks this itself.
    }
}
