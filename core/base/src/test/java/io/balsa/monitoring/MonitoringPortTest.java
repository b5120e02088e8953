package io.balsa.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MonitoringPortTest {
    private final MonitoringPort port = open(0);

    private static MonitoringPort open(final int number) {
        return new MonitoringPort(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), number),
                "monitoring-test",
                Map.of(
                        "/ok",
                        () -> HttpPage.plain(200, "fine"),
                        "/long",
                        () -> HttpPage.plain(200, "x".repeat(8 << 20)),
                        "/broken",
                        () -> {
                            throw new IllegalStateException("no value");
                        },
                        "/huge",
                        () -> {
                            throw new OutOfMemoryError("asked to fail");
                        }));
    }

    @AfterEach
    void close() {
        port.close();
    }

    @Test
    void shouldAnswerAGetRequestAndCloseTheConnection() throws IOException {
        assertThat(request("GET /ok?x=1 HTTP/1.1\r\nHost: a\r\n\r\n"))
                .isEqualTo("HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: 5\r\n"
                        + "Connection: close\r\n\r\nfine\n");
    }

    @Test
    void shouldSendOnlyTheHeadersForAHeadRequest() throws IOException {
        assertThat(request("HEAD /ok HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("\r\n\r\n");
    }

    @Test
    void shouldRejectRequestsThatItDoesNotSupport() throws IOException {
        assertThat(request("POST /ok HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 405 ");
        assertThat(request("GET /no HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 404 ")
                .contains("[/broken, /huge, /long, /ok]");
        assertThat(request("hello\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(request("GET /" + "a".repeat((1 << 14) - 5))).startsWith("HTTP/1.1 400 ");
    }

    @Test
    void shouldAnswerOtherRequestsAfterAPageHasFailed() throws IOException {
        assertThat(request("GET /broken HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 500 ")
                .contains("no value");
        assertThat(request("GET /huge HTTP/1.1\r\n\r\n")).isEmpty();
        assertThat(request("GET /ok HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void shouldSendAPageThatDoesNotFitIntoTheSocketBuffer() throws IOException {
        assertThat(request("GET /long HTTP/1.1\r\n\r\n")).hasSizeGreaterThan(8 << 20);
    }

    @Thorough
    @Test
    void shouldAnswerWhileManyOtherClientsSendAndReadNothing() throws IOException {
        final List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                final Socket socket = connect();
                silent.add(socket);
                if (i % 2 == 0) {
                    socket.getOutputStream().write("GET /long HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                }
            }

            assertThat(request("GET /ok HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 200 ");
        } finally {
            CloseHelper.closeAll(silent);
        }
    }

    @Test
    void shouldSayWhyThePortCannotBeOpened() {
        assertThatThrownBy(() -> open(port.port()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("monitoring port cannot be opened: address=")
                .hasMessageEndingWith("; choose another monitoring.port, or 0 for none");
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port.port());
    }

    private String request(final String text) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
