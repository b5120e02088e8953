package io.balsa.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.CloseHelper;

/** The network between nodes. It can isolate one node. The connections stay open, and their bytes arrive when the isolation ends. */
final class Relays implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<AutoCloseable> sockets = new ConcurrentLinkedQueue<>();
    private int cutNode;

    /** Returns the port through which one node reaches a port of another one. */
    int between(final int from, final int to, final int port) throws IOException {
        final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        sockets.add(listener);
        final Future<?> unused = threads.submit(() -> {
            while (true) {
                connect(listener.accept(), from, to, port);
            }
        });
        return listener.getLocalPort();
    }

    /** @param nodeId 0 to connect all nodes */
    synchronized void cut(final int nodeId) {
        cutNode = nodeId;
        notifyAll();
    }

    private void connect(final Socket near, final int from, final int to, final int port) {
        try {
            final Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
            sockets.add(near);
            threads.execute(() -> forward(near, far, from, to));
            threads.execute(() -> forward(far, near, from, to));
        } catch (final IOException e) {
            CloseHelper.quietClose(near);
        }
    }

    private void forward(final Socket source, final Socket target, final int from, final int to) {
        final byte[] buffer = new byte[1 << 16];
        try (source;
                target) {
            target.setTcpNoDelay(true);
            for (int length = 0; length >= 0; length = source.getInputStream().read(buffer)) {
                awaitPassage(from, to);
                target.getOutputStream().write(buffer, 0, length);
            }
            awaitPassage(from, to);
        } catch (final IOException | InterruptedException e) {
            sockets.remove(source);
        }
    }

    private synchronized void awaitPassage(final int from, final int to) throws InterruptedException {
        while (cutNode == from || cutNode == to) {
            wait();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        sockets.forEach(CloseHelper::quietClose);
    }
}
