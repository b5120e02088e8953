package io.balsa.monitoring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.fuzz.Fuzz;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class MonitoringFuzzTest {
    private static final int MAX_REQUEST_BYTES = 16 << 10;
    private static final Pattern ANSWER = Pattern.compile(
            "HTTP/1\\.1 (200|400|404|405) [A-Za-z ]+\r\nContent-Type: text/plain; charset=utf-8\r\n"
                    + "Content-Length: (\\d+)\r\nConnection: close\r\n\r\n(.*)",
            Pattern.DOTALL);
    private static final Pattern VALID = Pattern.compile("(GET|HEAD) /ok(\\?[^ \r\n]*)? [^ \r\n]*[\r\n]");

    @Test
    void shouldAnswerEachCompleteRequestOnce() {
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (MonitoringPort port =
                new MonitoringPort(address, "monitoring-fuzz", Map.of("/ok", () -> HttpPage.plain(200, "fine")))) {
            Fuzz.run(getClass(), 100, fuzz -> {
                final String request = request(fuzz);
                try (Socket socket = new Socket(address.getAddress(), port.port())) {
                    socket.setTcpNoDelay(true);
                    for (final byte[] piece : fuzz.split(request.getBytes(ISO_8859_1))) {
                        socket.getOutputStream().write(piece);
                    }
                    socket.shutdownOutput();
                    check(request, new String(socket.getInputStream().readAllBytes(), ISO_8859_1));
                }
            });
        }
    }

    private static String request(final Fuzz fuzz) {
        final String valid = fuzz.pick(List.of("GET ", "HEAD ", "POST "))
                + fuzz.pick(List.of("/ok", "/ok?a=%20", "/", "?")) + " HTTP/1.1\r\nHost: a\r\n\r\n";
        final String text = new String(
                fuzz.mutateOneIn(1, valid.getBytes(ISO_8859_1), " ", "?", "\r", "\n", "\r\n\r\n", "%", "/../"),
                ISO_8859_1);
        // Send only what the port reads. Unread bytes would make the kernel reset the connection, which can discard the
        // answer.
        final int end = text.indexOf("\r\n\r\n");
        return text.substring(0, Math.min(MAX_REQUEST_BYTES, end < 0 ? text.length() : end + 4));
    }

    private static void check(final String request, final String answer) {
        final boolean isComplete = request.endsWith("\r\n\r\n");
        if (!isComplete && request.length() < MAX_REQUEST_BYTES) {
            assertThat(answer).isEmpty();
            return;
        }
        final Matcher parts = ANSWER.matcher(answer);
        assertThat(parts.matches()).as(answer).isTrue();
        assertThat(parts.group(1).equals("200"))
                .as(request)
                .isEqualTo(isComplete && VALID.matcher(request).lookingAt());
        final boolean hasContent =
                !request.startsWith("HEAD ") || parts.group(1).equals("400");
        assertThat(parts.group(3)).hasSize(hasContent ? Integer.parseInt(parts.group(2)) : 0);
    }
}
