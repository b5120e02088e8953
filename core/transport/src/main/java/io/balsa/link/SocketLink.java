package io.balsa.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/**
 * A {@link Link} over a socket.
 *
 * <p>Threading: one owner.
 */
public final class SocketLink implements Link {
    private final SocketChannel channel;
    private final SelectionKey key;
    private int interest;

    /**
     * Creates a link.
     *
     * @param key key of the socket in the selector of its owner
     */
    public SocketLink(final SocketChannel channel, final SelectionKey key) {
        this.channel = channel;
        this.key = key;
        interest = key.interestOps();
    }

    /** Returns the socket. */
    public SocketChannel channel() {
        return channel;
    }

    @Override
    public int read(final ByteBuffer target) throws IOException {
        return channel.read(target);
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        return channel.write(source);
    }

    @Override
    public void interest(final int operations) {
        if (operations != interest) {
            interest = operations;
            key.interestOps(operations);
        }
    }

    @Override
    public boolean needsChecksums() {
        return true;
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
