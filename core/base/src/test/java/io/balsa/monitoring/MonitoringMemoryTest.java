package io.balsa.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.ChildJvm;
import io.balsa.testing.Thorough;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A state machine has used all direct memory of the JVM. If health checks failed then, a node that works would be restarted. */
@Thorough
class MonitoringMemoryTest {
    @Test
    void shouldAnswerWhenThereIsNoDirectMemory() throws Exception {
        final List<String> command =
                ChildJvm.command(List.of("-XX:MaxDirectMemorySize=2m"), MonitoringMemoryTest.class);
        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader output = process.inputReader()) {
            final int port = Integer.parseInt(output.readLine());

            assertThat(request(port)).startsWith("HTTP/1.1 200 OK").hasSizeGreaterThan(1 << 20);
            assertThat(request(port)).startsWith("HTTP/1.1 200 OK").hasSizeGreaterThan(1 << 20);
        } finally {
            process.destroy();
        }
    }

    private static String request(final int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("GET /long HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Opens a port, uses all direct memory, prints the number of the port, and waits for the end of the process. */
    public static void main(final String[] arguments) throws InterruptedException {
        final MonitoringPort port = new MonitoringPort(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "monitoring-test",
                Map.of("/long", () -> HttpPage.plain(200, "x".repeat(1 << 20))));
        final List<ByteBuffer> taken = new ArrayList<>();
        // The JVM waits half a second before it reports that a length does not fit.
        for (int length = 1 << 20; length > 0; length >>= 10) {
            try {
                while (true) {
                    taken.add(ByteBuffer.allocateDirect(length));
                }
            } catch (final OutOfMemoryError e) {
                // Shorter buffers may still fit.
            }
        }
        System.out.println(port.port());
        Thread.currentThread().join();
    }
}
