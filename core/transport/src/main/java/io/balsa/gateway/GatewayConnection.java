package io.balsa.gateway;

import io.balsa.access.Caller;
import io.balsa.link.Link;
import io.balsa.link.ReceiveBuffer;
import io.balsa.link.SendBuffer;
import io.balsa.link.SocketLink;
import io.balsa.tls.CertificateUser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A client connection on the node's side: its link, its buffers and its state in the protocol.
 *
 * <p>The object belongs to a slot of the {@link ConnectionTable} and serves one client after another. Its buffers have memory only while
 * there are bytes in them. Threading: the gateway's thread.
 */
final class GatewayConnection implements Consumer<SelectionKey> {
    /** State of a connection. */
    enum State {
        /** No client. */
        CLOSED,
        /** The node has accepted the connection, and waits for the client's hello. */
        GREETING,
        /** The handshake is complete; the client may send requests. */
        OPEN,
        /** The connection was accepted although the connection limit is reached. The client may only ask for the node's status. */
        VISITING,
        /**
         * The node sends no new messages, and discards all input. It waits until the client has read the remaining messages and
         * disconnects.
         */
        ENDING
    }

    /** A listener that is called when the link can be read or written. */
    interface Events {
        void onReadable(GatewayConnection connection);

        void onWritable(GatewayConnection connection);
    }

    /**
     * Maximum memory for the answers that a client has not read yet. A client always gets one send buffer, even if that buffer exceeds this
     * limit. The limit is high because the answers to a thousand requests can be ready at once.
     */
    private static final int MOST_UNREAD_BYTES = 16 << 20;

    private final int slot;
    private final Events events;
    private final ConnectionBuffers memory;
    /** Bytes of a request that is incomplete or has to wait. */
    private final ReceiveBuffer receiveBuffer = new ReceiveBuffer();

    /** Full buffers, which are sent before the current one. */
    private final ArrayDeque<SendBuffer> fullBuffers = new ArrayDeque<>();

    private SendBuffer sendBuffer = new SendBuffer();

    private State state = State.CLOSED;
    private long id;
    private @Nullable Link link;
    private boolean overLimit;
    private boolean readPaused;
    private boolean writePending;
    private boolean isWriteBroken;
    private boolean flushQueued;
    /**
     * Whether the client has read any bytes since the previous call of {@link #waitingSinceNs(long)}. Used only while the connection is
     * ending.
     */
    private boolean readsLastMessages;

    /** Null unless a client has been welcomed. The apply thread reads this, perhaps after another client has got the slot. */
    private volatile @Nullable Login login;

    private volatile ConnectionChannels channels;
    private int version;
    /** The {@link ClientAddresses#listVersion} of the last member list that was sent to the client. */
    private int listVersion;
    /** Time when bytes were last read. If reading was paused, the time when it resumed. */
    private long lastReadNs;
    /**
     * Start of the current timeout. In the state OPEN, each received byte restarts the timeout. In the other states, the timeout runs from
     * the start of the state. See also {@link #waitingSinceNs(long)}.
     */
    private long waitingSinceNs;
    /** Time when the connection entered the state {@link State#ENDING}. */
    private long endingSinceNs;

    GatewayConnection(final int slot, final ConnectionBuffers memory, final Events events) {
        this.slot = slot;
        this.memory = memory;
        this.events = events;
        channels = new ConnectionChannels(new GatewayChannel(this, GatewayChannel.ROOT, 0));
    }

    /** Starts serving a client. */
    void open(final long newId, final Link newLink, final boolean isOverLimit, final long nowNs) {
        id = newId;
        link = newLink;
        receiveBuffer.useChecksums(newLink.needsChecksums());
        sendBuffer.useChecksums(newLink.needsChecksums());
        overLimit = isOverLimit;
        readPaused = false;
        writePending = false;
        isWriteBroken = false;
        readsLastMessages = false;
        login = null;
        channels = new ConnectionChannels(new GatewayChannel(this, GatewayChannel.ROOT, newId));
        version = 0;
        listVersion = 0;
        lastReadNs = nowNs;
        waitingSinceNs = nowNs;
        state = State.GREETING;
    }

    @Override
    public void accept(final SelectionKey readyKey) {
        if (readyKey.isValid()) {
            onReady(readyKey.readyOps());
        }
    }

    /**
     * Reads or writes, depending on what the link is ready for.
     *
     * @param operations a sum of {@link SelectionKey#OP_READ} and {@link SelectionKey#OP_WRITE}
     */
    void onReady(final int operations) {
        if (isConnected() && (operations & SelectionKey.OP_READ) != 0) {
            events.onReadable(this);
        }
        if (isConnected() && (operations & SelectionKey.OP_WRITE) != 0) {
            events.onWritable(this);
        }
    }

    /** Closes the link and releases the buffers; called by {@link ConnectionTable#close}. */
    void closeLink() {
        login = null;
        state = State.CLOSED;
        CloseHelper.quietClose(link);
        link = null;
        releaseReceived();
        releaseSent();
    }

    /** Reads the available bytes into a buffer; returns their number, or -1 at the end of the stream. */
    int receive(final ReceiveBuffer target, final long nowNs) throws IOException {
        final Link current = Objects.requireNonNull(link);
        target.useChecksums(current.needsChecksums());
        final int count = target.fill(current);
        if (count > 0) {
            onReading(nowNs);
        }
        return count;
    }

    private void onReading(final long nowNs) {
        lastReadNs = nowNs;
        if (state == State.OPEN) {
            waitingSinceNs = nowNs;
        }
    }

    /** Keeps the bytes that were read but not handled yet; returns false if there is no memory for them. */
    boolean keep(final ReceiveBuffer read) {
        final ByteBuffer buffer = memory.take();
        if (buffer == null) {
            return false;
        }
        receiveBuffer.attach(buffer);
        receiveBuffer.takeFrom(read);
        return true;
    }

    /** Releases the memory for received bytes. The caller must no longer need any of them. */
    void releaseReceived() {
        if (receiveBuffer.isAttached()) {
            memory.give(receiveBuffer.detach());
        }
    }

    /** Returns the offset in {@link #sendBuffer} for a frame of {@code length} bytes, or {@link SendBuffer#FULL}. */
    int claim(final int length) {
        if (!sendBuffer.isAttached()) {
            final ByteBuffer buffer = memory.take();
            if (buffer == null) {
                return SendBuffer.FULL;
            }
            sendBuffer.attach(buffer);
        }
        return sendBuffer.claim(length);
    }

    /** Like {@link #claim}, but takes another buffer if the current one is full. A buffer fills up if the client reads too slowly. */
    int claimMore(final int length) {
        final int at = claim(length);
        final long reservedBytes = (fullBuffers.size() + 1L) * sendBuffer.capacity();
        if (at != SendBuffer.FULL || !sendBuffer.isAttached() || reservedBytes >= MOST_UNREAD_BYTES) {
            return at;
        }
        final ByteBuffer buffer = memory.takeMore();
        if (buffer == null) {
            return SendBuffer.FULL;
        }
        fullBuffers.add(sendBuffer);
        sendBuffer = new SendBuffer();
        sendBuffer.useChecksums(Objects.requireNonNull(link).needsChecksums());
        sendBuffer.attach(buffer);
        return sendBuffer.claim(length);
    }

    private void releaseSent() {
        while (!fullBuffers.isEmpty()) {
            memory.give(fullBuffers.remove().detach());
        }
        if (sendBuffer.isAttached()) {
            memory.give(sendBuffer.detach());
        }
    }

    /** Writes as much as the link accepts. Any remaining bytes are written later, when the link is writable again. */
    void flush() throws IOException {
        final Link current = Objects.requireNonNull(link);
        // Detect whether the client still reads: a full connection accepts more bytes only after the client has read
        // some.
        final boolean isLookingForProgress = state == State.ENDING && writePending;
        final long unsentBytes = isLookingForProgress ? unsentBytes() : 0;
        final boolean done = isWriteBroken || send(current);
        readsLastMessages |= isLookingForProgress && unsentBytes() < unsentBytes;
        if (done) {
            releaseSent();
        }
        if (done == writePending) {
            writePending = !done;
            updateInterest();
        }
        if (done && state == State.ENDING) {
            current.shutdownOutput();
        }
    }

    /** Discards all present and later messages, after a write has failed. */
    void stopWriting() {
        isWriteBroken = true;
        releaseSent();
        writePending = false;
        updateInterest();
    }

    /** Returns whether the link has accepted all bytes. */
    private boolean send(final Link target) throws IOException {
        while (!fullBuffers.isEmpty()) {
            if (!fullBuffers.element().flush(target)) {
                return false;
            }
            memory.give(fullBuffers.remove().detach());
        }
        return sendBuffer.flush(target);
    }

    private long unsentBytes() {
        long bytes = sendBuffer.size();
        for (final SendBuffer buffer : fullBuffers) {
            bytes += buffer.size();
        }
        return bytes;
    }

    /** Stops reading. The node does so to slow the client down while the ingress ring is full. */
    void pauseReading() {
        if (!readPaused) {
            readPaused = true;
            updateInterest();
        }
    }

    /** Resumes reading. The node received nothing during the pause, so the timeout of the client restarts. */
    void resumeReading(final long nowNs) {
        readPaused = false;
        onReading(nowNs);
        updateInterest();
    }

    void welcome(final int protocolVersion, final long clusterId) {
        enter(State.OPEN);
        version = protocolVersion;
        login = new Login(
                id,
                switch (link) {
                    case SocketLink socket -> Caller.of(CertificateUser.certificateOf(socket.channel()), clusterId);
                    case LocalLink _ -> Caller.OWN_PROCESS;
                    case null, default -> Caller.ANONYMOUS;
                });
    }

    /** Records that the client gets a list of the members. Returns false if it already has the current list. */
    boolean noteMemberList(final int version) {
        final boolean isNew = version != listVersion;
        listVersion = version;
        return isNew;
    }

    /** Restricts the client to status requests. The connection ends when the timeout for the client's hello expires. */
    void visit() {
        state = State.VISITING;
    }

    /**
     * Starts to end the connection: the node adds no more messages and accepts no more requests. Does nothing if the client was already
     * disconnected because it did not read earlier messages.
     */
    void end() {
        channels.end();
        if (isConnected()) {
            enter(State.ENDING);
            endingSinceNs = waitingSinceNs;
        }
    }

    private void enter(final State next) {
        state = next;
        waitingSinceNs = lastReadNs;
    }

    /** Sets whether the connection is on the list of connections to flush; returns the previous value. */
    boolean queueFlush(final boolean queued) {
        final boolean before = flushQueued;
        flushQueued = queued;
        return before;
    }

    /** Returns the user name in the client's certificate. Empty before the handshake, or if the client has no user name. */
    String user() {
        return caller().user();
    }

    Caller caller() {
        return Objects.requireNonNullElse(callerOf(id), Caller.ANONYMOUS);
    }

    /** Returns null if this slot no longer has the given connection. Any thread may call this. */
    @Nullable
    Caller callerOf(final long connectionId) {
        final Login known = login;
        // The channels of a connection have higher ids than the connection, and those of earlier connections have lower
        // ones.
        return known != null && known.connectionId <= connectionId ? known.caller : null;
    }

    private record Login(long connectionId, Caller caller) {}

    ConnectionChannels channels() {
        return channels;
    }

    /** Returns the version of the protocol that the client uses. */
    int version() {
        return version;
    }

    int slot() {
        return slot;
    }

    State state() {
        return state;
    }

    boolean isConnected() {
        return state != State.CLOSED;
    }

    /** Returns whether replies may still be sent to the client. */
    boolean takesReplies() {
        return state != State.CLOSED && state != State.ENDING;
    }

    /** Returns whether the connection exceeds the connection limit. Its client gets only the node's status or a rejection. */
    boolean isOverLimit() {
        return overLimit;
    }

    boolean isReadPaused() {
        return readPaused;
    }

    /** Returns whether some bytes are waiting for the link to become writable. */
    boolean isWritePending() {
        return writePending;
    }

    /** Returns for how long the connection has been in the state ENDING, in nanoseconds; 0 in any other state. */
    long endingForNs(final long nowNs) {
        return state == State.ENDING ? nowNs - endingSinceNs : 0;
    }

    /**
     * Returns the start of the current timeout. While the connection is ending, the timeout restarts whenever the client reads some bytes.
     * Long answers may take a long time to transmit. If the node closed the connection too early, the client would request these answers
     * again and again.
     */
    long waitingSinceNs(final long nowNs) {
        if (readsLastMessages) {
            readsLastMessages = false;
            waitingSinceNs = nowNs;
        }
        return waitingSinceNs;
    }

    ReceiveBuffer receiveBuffer() {
        return receiveBuffer;
    }

    SendBuffer sendBuffer() {
        return sendBuffer;
    }

    private void updateInterest() {
        final int read = readPaused ? 0 : SelectionKey.OP_READ;
        final int write = writePending ? SelectionKey.OP_WRITE : 0;
        Objects.requireNonNull(link).interest(read | write);
    }
}
