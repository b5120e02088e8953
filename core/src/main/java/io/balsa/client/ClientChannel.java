package io.balsa.client;

import io.balsa.client.connection.NodeConnection;
import io.balsa.link.MemberAddress;
import java.io.IOException;
import java.nio.channels.Selector;
import java.util.Collection;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A group's share of the connection to a host. To its {@link MemberConnection}, it looks like a connection of its own. The object is reused
 * for the next host.
 *
 * <p>Threading: the thread of the {@link GroupClient}.
 */
final class ClientChannel extends NodeConnection {
    /** Enough for the messages that open a session and ask for events. */
    private static final int FIRST_BYTES = 128;

    /** Buffers up to this size are not worth releasing. */
    private static final int KEPT_BYTES = 2048;

    private final HostConnections hosts;
    private final Runnable wakeUp;
    private @Nullable HostConnection host;
    private long number;
    private String problem = "";

    /** Whether the channel waits for room in the host's send buffer. */
    private boolean isWaiting;

    ClientChannel(final Selector selector, final HostConnections hosts, final Runnable wakeUp) {
        super(selector, 0);
        this.hosts = hosts;
        this.wakeUp = wakeUp;
        sendBuffer().useHeap(FIRST_BYTES);
        receiveBuffer().useHeap(0);
    }

    void open(final MemberAddress address) throws IOException {
        close();
        final HostConnection chosen = hosts.to(address);
        number = chosen.add(this);
        host = chosen;
    }

    Collection<MemberAddress> knownHosts() {
        return hosts.known();
    }

    void onFrame(final DirectBuffer buffer, final int offset, final int length) {
        receiveBuffer().append(buffer, offset, length);
        wakeUp.run();
    }

    /** Called when the frames that had to wait are in the host's send buffer. */
    void onSent() {
        isWaiting = false;
        wakeUp.run();
    }

    void onHostLost(final String reason) {
        host = null;
        problem = reason;
        wakeUp.run();
    }

    /** Reports a lost host only after the answers that came before the loss. */
    @Override
    public int receive() throws IOException {
        if (host == null) {
            if (receiveBuffer().isEmpty()) {
                throw new IOException(problem);
            }
            wakeUp.run();
        }
        return receiveBuffer().available();
    }

    @Override
    public void flush() {
        if (host != null && !isWaiting) {
            isWaiting = !host.send(number, sendBuffer());
        }
    }

    /** Releases the memory that long or many messages have taken. */
    void trim() {
        if (sendBuffer().isEmpty() && sendBuffer().capacity() > KEPT_BYTES) {
            sendBuffer().useHeap(FIRST_BYTES);
        }
        if (receiveBuffer().isEmpty() && receiveBuffer().capacity() > KEPT_BYTES) {
            receiveBuffer().useHeap(0);
        }
    }

    @Override
    public void close() {
        if (host != null) {
            host.remove(number);
            host = null;
        }
        isWaiting = false;
        super.close();
    }
}
