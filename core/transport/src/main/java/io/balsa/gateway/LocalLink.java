package io.balsa.gateway;

import io.balsa.link.Link;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;

/**
 * One side of a connection between a client and a node in the same process. It uses two pipes instead of a socket.
 *
 * <p>Threading: one owner for each side.
 */
final class LocalLink implements Link {
    /** Minimum size of a pipe: enough for a batch of several hundred short commands. */
    private static final int LEAST_CAPACITY_BYTES = 64 * 1024;

    private static final int MOST_CAPACITY_BYTES = 2 << 20;

    private final MemoryPipe in;
    private final MemoryPipe out;
    private final Runnable wakeOwner;
    private final Runnable wakeOther;
    private int interest = SelectionKey.OP_READ;
    private boolean open = true;

    private LocalLink(final MemoryPipe in, final MemoryPipe out, final Runnable wakeOwner, final Runnable wakeOther) {
        this.in = in;
        this.out = out;
        this.wakeOwner = wakeOwner;
        this.wakeOther = wakeOther;
    }

    /**
     * Creates the client's side of a new connection. Data that does not fit into a pipe is transferred in pieces, and each piece costs two
     * wake-ups.
     *
     * @param sendBytes number of bytes that the client wants to write in one call
     * @param answerBytes length of the longest answer
     */
    static LocalLink create(
            final int sendBytes, final int answerBytes, final Runnable wakeOwner, final Runnable wakeOther) {
        return new LocalLink(pipeFor(answerBytes), pipeFor(sendBytes), wakeOwner, wakeOther);
    }

    private static MemoryPipe pipeFor(final int bytes) {
        return new MemoryPipe(Math.min(Math.max(LEAST_CAPACITY_BYTES, bytes), MOST_CAPACITY_BYTES));
    }

    /** Creates the other side of this connection. */
    LocalLink otherSide() {
        return new LocalLink(out, in, wakeOther, wakeOwner);
    }

    @Override
    public int read(final ByteBuffer target) {
        final int count = in.read(target);
        if (count > 0 && in.takeWaitingWriter()) {
            wakeOther.run();
        }
        return count;
    }

    @Override
    public int write(final ByteBuffer source) {
        final int count = out.write(source);
        if (count > 0 && out.takeWaitingReader()) {
            wakeOther.run();
        }
        return count;
    }

    @Override
    public void interest(final int operations) {
        interest = operations;
        await();
    }

    /** Requests a single wake-up. The owner is woken as soon as it can do one of the operations that it waits for. */
    void await() {
        in.awaitBytes();
        if ((interest & SelectionKey.OP_WRITE) != 0) {
            out.awaitRoom();
        }
        if (readyOperations() != 0) {
            wakeOwner.run();
        }
    }

    /** Returns the operations that the owner waits for and that are possible now. */
    int readyOperations() {
        final int readable = in.isReadable() ? SelectionKey.OP_READ : 0;
        final int writable = out.hasRoom() ? SelectionKey.OP_WRITE : 0;
        return interest & (readable | writable);
    }

    /** Returns whether the other side has closed the connection. There may still be unread bytes from it. */
    boolean isAbandoned() {
        return in.hasEnded();
    }

    @Override
    public boolean needsChecksums() {
        return false;
    }

    @Override
    public void shutdownOutput() {
        out.end();
        wakeOther.run();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            shutdownOutput();
        }
    }
}
