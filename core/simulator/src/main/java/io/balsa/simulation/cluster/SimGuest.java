package io.balsa.simulation.cluster;

import io.balsa.client.ForeignFrames;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimSelector;
import io.balsa.simulation.tcp.SimSocket;
import io.balsa.simulation.tcp.SimTcp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * Simulates a client that violates the protocol. It sends no hello, does not read the answers, or sends an incomplete or too long frame.
 * Then it is silent, or sometimes sends one byte. It may use up a connection of the node for a while, but cause no other harm.
 *
 * <p>Threading: one thread.
 */
public final class SimGuest implements SimSelector.Owner {
    private static final double BUSY_NS = 2_000_000;
    private static final long IDLE_NS = 200_000_000L;
    /** A correct node closes a silent connection before this time. */
    private static final long SLOWEST_NS = 1_900_000_000L;

    /** Number of pauses after which a client without progress counts as stuck. */
    private static final int LONGEST_PAUSES = 3;

    private static final int MOST_QUESTIONS = 400;
    /** Every node accepts a frame of this length. */
    private static final int FRAME_BYTES = 4 << 10;
    /** Longer than any frame that a node accepts. */
    private static final int TOO_LONG_BYTES = 1 << 20;

    private static final byte[] ONE_BYTE = new byte[1];

    private final SimScheduler scheduler;
    private final SimRandom random;
    private final SimSocket socket;
    private final ByteBuffer script;
    private final ByteBuffer answers = ByteBuffer.allocate(1 << 10);
    private final boolean reads;
    private final boolean drips;
    private boolean isWelcome;
    private boolean isGone;
    /** Time when the node last accepted a part of the script. */
    private long progressNs;

    /**
     * Connects to a node.
     *
     * @param random decides what the client does
     */
    SimGuest(
            final SimScheduler scheduler,
            final SimRandom random,
            final SimTcp network,
            final String host,
            final InetSocketAddress node) {
        this.scheduler = scheduler;
        this.random = random;
        reads = random.happens(0.3);
        script = ByteBuffer.wrap(write());
        // A welcomed client could keep its connection in this way, and block all others.
        drips = !isWelcome && random.happens(0.5);
        socket = network.join(host, this).openSocketChannel();
        socket.connect(node);
        scheduler.after(0, this::talk);
    }

    /** Returns the bytes that it sends as fast as the node accepts them. */
    private byte[] write() {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final boolean greets = random.happens(0.8);
        if (greets) {
            isWelcome = random.happens(0.9);
            bytes.writeBytes(ForeignFrames.hello(isWelcome ? SimSettings.CLUSTER_ID : SimSettings.CLUSTER_ID + 1));
            final int questions = random.below(MOST_QUESTIONS);
            bytes.writeBytes(
                    random.happens(0.5) ? ForeignFrames.pings(questions) : ForeignFrames.statusRequests(questions / 4));
        }
        if (greets && random.happens(0.6)) {
            isWelcome = false;
            bytes.writeBytes(ForeignFrames.beginningOf(TOO_LONG_BYTES));
        } else {
            bytes.writeBytes(ForeignFrames.beginningOf(FRAME_BYTES));
        }
        return bytes.toByteArray();
    }

    /** Returns whether the connection is still open although the node has rejected the client, or never welcomed it. */
    public boolean isStuck() {
        // On a narrow connection, the correct part of the script alone can take long.
        final boolean isTalking = script.hasRemaining() && scheduler.nowNs() - progressNs < LONGEST_PAUSES * SLOWEST_NS;
        return drips && !isGone && !isTalking;
    }

    private void talk() {
        try {
            if (socket.finishConnect()) {
                isGone = reads && socket.read(answers.clear()) < 0;
                final boolean isBusy = socket.write(script) > 0;
                progressNs = isBusy ? scheduler.nowNs() : progressNs;
                if (!isBusy && drips) {
                    socket.write(ByteBuffer.wrap(ONE_BYTE));
                }
                goOnAfter(isBusy ? 1 + random.exponential(BUSY_NS) : random.between(IDLE_NS, SLOWEST_NS));
            } else {
                goOnAfter(IDLE_NS);
            }
        } catch (final IOException e) {
            isGone = true;
        }
    }

    private void goOnAfter(final long ns) {
        if (!isGone) {
            scheduler.after(ns, this::talk);
        }
    }

    @Override
    public void onReady() {
        // It checks only from time to time.
    }
}
