package io.balsa.simulation.network;

import org.agrona.concurrent.UnsafeBuffer;

/** A message in flight between two nodes. The object is reused afterwards. */
public final class SimMessage implements Runnable {
    private final SimNetwork network;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private SimConnection connection;
    private int from;
    private int to;
    private int session;
    private int length;
    private long id;

    SimMessage(final SimNetwork network, final SimConnection connection) {
        this.network = network;
        this.connection = connection;
    }

    /** Sets the object to a message of {@code length} bytes in the current session of a connection. */
    UnsafeBuffer begin(
            final SimConnection newConnection,
            final int newFrom,
            final int newTo,
            final int newLength,
            final long newId) {
        connection = newConnection;
        session = newConnection.session();
        from = newFrom;
        to = newTo;
        length = newLength;
        id = newId;
        if (buffer.capacity() < newLength) {
            buffer.wrap(new byte[2 * newLength]);
        }
        return buffer;
    }

    /** Returns a copy in the same session. */
    SimMessage copy() {
        final SimMessage copy = new SimMessage(network, connection);
        copy.begin(connection, from, to, length, id).putBytes(0, buffer, 0, length);
        copy.session = session;
        return copy;
    }

    @Override
    public void run() {
        network.deliver(this);
    }

    SimConnection connection() {
        return connection;
    }

    int session() {
        return session;
    }

    public int from() {
        return from;
    }

    public int to() {
        return to;
    }

    public int length() {
        return length;
    }

    public long id() {
        return id;
    }

    public UnsafeBuffer buffer() {
        return buffer;
    }
}
