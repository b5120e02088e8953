package io.balsa.simulation.tcp;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One end of a simulated connection. Methods that neither the gateway nor a client uses are not supported.
 *
 * <p>Threading: one thread; nothing blocks.
 */
public final class SimSocket extends SocketChannel implements SimChannel {
    private enum State {
        UNCONNECTED,
        /** The connection was requested. */
        CONNECTING,
        /** The other end has accepted, which {@link #finishConnect} must find out. */
        AGREED,
        REFUSED,
        CONNECTED
    }

    private final SimSockets process;
    private State state = State.UNCONNECTED;
    private @Nullable SimStream in;
    private @Nullable SimStream out;
    private @Nullable SimKey key;
    private @Nullable SocketAddress remoteAddress;
    private boolean hasEnded;
    private boolean isReset;
    private boolean isShut;
    private boolean isOfNode;

    SimSocket(final SimSockets process) {
        super(process);
        this.process = process;
    }

    String host() {
        return process.host();
    }

    @Override
    public void onRegistered(final SimKey newKey) {
        key = newKey;
    }

    @Override
    public int readyOps() {
        return switch (state) {
            case UNCONNECTED, CONNECTING -> 0;
            case AGREED, REFUSED -> SelectionKey.OP_CONNECT;
            case CONNECTED -> {
                final boolean readable = hasEnded || isReset || connected(in).hasUnread();
                final boolean writable = isReset || connected(out).hasRoom();
                yield (readable ? SelectionKey.OP_READ : 0) | (writable ? SelectionKey.OP_WRITE : 0);
            }
        };
    }

    /** Tells the selector to check whether the socket is ready. */
    void onReady() {
        if (key != null) {
            key.onReady();
        }
    }

    /** The other end has accepted the connection. */
    void open(final SimStream newIn, final SimStream newOut) {
        in = newIn;
        out = newOut;
    }

    /** See {@link SimStream#delay}. */
    void delayOutput(final long untilNs) {
        connected(out).delay(untilNs);
    }

    public boolean hasUnread() {
        return connected(in).hasUnread();
    }

    void setRemote(final SocketAddress address) {
        remoteAddress = address;
    }

    /** Called on the end that accepts the connection. */
    void accept() {
        state = State.CONNECTED;
        isOfNode = true;
    }

    void onRefused() {
        state = State.REFUSED;
        onReady();
    }

    /** Bytes have arrived, or one of the signals of {@link SimStream}. */
    void onArrived(final long what) {
        if (!isOpen()) {
            if (what >= 0 || what == SimStream.OPENED) {
                connected(out).send(SimStream.RESET);
            }
            return;
        }
        if (what == SimStream.OPENED) {
            state = State.AGREED;
        } else if (what == SimStream.END) {
            hasEnded = true;
        } else if (what == SimStream.RESET) {
            isReset = true;
        }
        onReady();
    }

    private static SimStream connected(final @Nullable SimStream stream) {
        if (stream == null) {
            throw new NotYetConnectedException();
        }
        return stream;
    }

    @Override
    public boolean connect(final SocketAddress remote) {
        state = State.CONNECTING;
        remoteAddress = remote;
        process.tcp().connect(this, (InetSocketAddress) remote);
        return false;
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (state == State.REFUSED) {
            close();
            throw new ConnectException("Connection refused");
        }
        if (state == State.AGREED) {
            state = State.CONNECTED;
        }
        return state == State.CONNECTED;
    }

    @Override
    public boolean isConnected() {
        return state == State.CONNECTED;
    }

    @Override
    public boolean isConnectionPending() {
        return state == State.CONNECTING || state == State.AGREED || state == State.REFUSED;
    }

    @Override
    public int read(final ByteBuffer target) throws IOException {
        check(true);
        final int count = connected(in).read(target);
        return count == 0 && hasEnded && target.hasRemaining() ? -1 : count;
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        check(!isShut);
        return connected(out).write(source);
    }

    private void check(final boolean mayPass) throws IOException {
        if (!isOpen() || !mayPass) {
            throw new ClosedChannelException();
        }
        if (isReset) {
            throw new SocketException("Connection reset");
        }
    }

    @Override
    public SocketChannel shutdownOutput() {
        if (!isShut) {
            isShut = true;
            connected(out).send(SimStream.END);
        }
        return this;
    }

    /** The process has ended, and the other end is not notified. */
    void die() throws IOException {
        isShut = true;
        close();
    }

    @Override
    protected void implCloseSelectableChannel() {
        process.onClosed(this);
        if (isOfNode && !hasEnded && !isReset && connected(out).isHeard()) {
            process.tcp().onEndedByNode();
        }
        if (out != null && !isShut) {
            out.send(connected(in).hasUnread() ? SimStream.RESET : SimStream.END);
        }
    }

    @Override
    protected void implConfigureBlocking(final boolean block) {
        // No call ever blocks.
    }

    @Override
    public <T> SocketChannel setOption(final SocketOption<T> name, final T value) {
        return this;
    }

    @Override
    public <T> T getOption(final SocketOption<T> name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel bind(final SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel shutdownInput() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket socket() {
        throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() {
        return remoteAddress;
    }

    @Override
    public SocketAddress getLocalAddress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(final ByteBuffer[] targets, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    /** Treats the buffers as one, because a frame may start in one and end in the next. */
    @Override
    public long write(final ByteBuffer[] sources, final int offset, final int length) throws IOException {
        int remaining = 0;
        for (int i = offset; i < offset + length; i++) {
            remaining += sources[i].remaining();
        }
        final ByteBuffer all = ByteBuffer.allocate(remaining);
        for (int i = offset; i < offset + length; i++) {
            all.put(sources[i].duplicate());
        }
        final int written = write(all.flip());
        int left = written;
        for (int i = offset; i < offset + length; i++) {
            final int taken = Math.min(left, sources[i].remaining());
            sources[i].position(sources[i].position() + taken);
            left -= taken;
        }
        return written;
    }
}
