package io.balsa.simulation.process;

import io.balsa.node.Member;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * The network between the processes of a {@link ProcessRun}. Each node connects to the others through this class, which can cut a node off.
 * As with a real cut, no connection is closed, and the bytes on their way arrive afterwards.
 *
 * <p>Threading: {@link #cut} and {@link #close} on the thread of the run. Each connection has two threads of its own.
 */
final class NodeLinks implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final List<Member> members;
    /** For each node and each node that it connects to, a socket that stands in for the target's peer port. */
    private final List<ServerSocket> listeners = new ArrayList<>();

    private final Collection<Socket> sockets = new ConcurrentLinkedQueue<>();
    /** Id of the node that is cut off, 0 if none is. */
    private int cutNode;

    /** @param members the real addresses of the nodes, with the ids 1, 2 and so on */
    NodeLinks(final List<Member> members) throws IOException {
        this.members = members;
        for (final Member from : members) {
            for (final Member to : members) {
                final ServerSocket listener = new ServerSocket(0, members.size(), InetAddress.getLoopbackAddress());
                listeners.add(listener);
                start(() -> accept(listener, from.nodeId(), to));
            }
        }
    }

    /** Returns the members as a node must know them. */
    String membersFor(final int nodeId) {
        return members.stream()
                .map(member -> member.nodeId() == nodeId
                        ? member
                        : new Member(member.nodeId(), member.host(), portBetween(nodeId, member), member.clientPort()))
                .map(Member::toString)
                .collect(Collectors.joining(","));
    }

    private int portBetween(final int from, final Member to) {
        return listeners.get((from - 1) * members.size() + to.nodeId() - 1).getLocalPort();
    }

    /** Cuts a node off from all others, and connects the one that was cut off before. With 0, all nodes are connected. */
    synchronized void cut(final int nodeId) {
        cutNode = nodeId;
        notifyAll();
    }

    private synchronized void awaitPassage(final int from, final int to) {
        while (cutNode == from || cutNode == to) {
            try {
                wait();
            } catch (final InterruptedException e) {
                throw new IllegalStateException("this thread is not interrupted", e);
            }
        }
    }

    private static void start(final Runnable work) {
        final Thread thread = new Thread(work, "node-links");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept(final ServerSocket listener, final int from, final Member to) {
        while (!listener.isClosed()) {
            try {
                final Socket near = listener.accept();
                sockets.add(near);
                start(() -> connect(near, from, to));
            } catch (final IOException e) {
                // The run has ended.
            }
        }
    }

    private void connect(final Socket near, final int from, final Member to) {
        awaitPassage(from, to.nodeId());
        try {
            near.setTcpNoDelay(true);
            final Socket far = new Socket(to.host(), to.peerPort());
            sockets.add(far);
            far.setTcpNoDelay(true);
            start(() -> forward(far, near, from, to.nodeId()));
            forward(near, far, from, to.nodeId());
        } catch (final IOException e) {
            // One of the nodes does not run.
            close(near);
        }
    }

    private void forward(final Socket source, final Socket target, final int from, final int to) {
        final byte[] buffer = new byte[BUFFER_BYTES];
        try {
            final InputStream in = source.getInputStream();
            final OutputStream out = target.getOutputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                awaitPassage(from, to);
                out.write(buffer, 0, length);
            }
        } catch (final IOException e) {
            // One of the nodes has closed the connection.
        }
        awaitPassage(from, to);
        close(source);
        close(target);
    }

    private void close(final Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (final IOException e) {
            // The socket is no longer needed.
        }
    }

    @Override
    public void close() throws IOException {
        for (final ServerSocket listener : listeners) {
            listener.close();
        }
        sockets.forEach(this::close);
        cut(0);
    }
}
