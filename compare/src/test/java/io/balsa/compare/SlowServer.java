package io.balsa.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A server outside the forks, for as long as the tests run. A request is one byte: the milliseconds of work before its answer. */
final class SlowServer {
    static final int PORT = start();

    private SlowServer() {}

    private interface Job {
        void run() throws IOException;
    }

    private static int start() {
        try {
            final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            inBackground(() -> {
                while (true) {
                    final Socket client = server.accept();
                    inBackground(() -> serve(client));
                }
            });
            return server.getLocalPort();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void serve(final Socket client) throws IOException {
        try (client) {
            client.setTcpNoDelay(true);
            for (int ms = client.getInputStream().read();
                    ms >= 0;
                    ms = client.getInputStream().read()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
                client.getOutputStream().write(ms);
            }
        }
    }

    private static void inBackground(final Job job) {
        final Thread thread = new Thread(() -> {
            try {
                job.run();
            } catch (final IOException e) {
                return; // The fork has ended with open requests.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
