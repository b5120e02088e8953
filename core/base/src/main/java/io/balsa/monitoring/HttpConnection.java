package io.balsa.monitoring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP connection with one request. The server closes the connection after the answer. HTTP/1.1 permits this.
 *
 * <p>Threading: the thread of the {@link MonitoringPort}.
 */
final class HttpConnection implements AutoCloseable {
    /** Maximum length of a request. Requests have no body, so the limit only needs to cover the headers that a browser sends. */
    private static final int MAX_REQUEST_BYTES = 16 << 10;

    private static final String END_OF_HEADERS = "\r\n\r\n";

    private final SocketChannel channel;
    private final SelectionKey key;
    /**
     * Direct memory for socket reads and writes. It is allocated in advance, because the state machine may later use all available direct
     * memory.
     */
    private final ByteBuffer transfer;

    private final ByteBuffer request = ByteBuffer.allocate(MAX_REQUEST_BYTES);
    private final long deadlineNs;
    private @Nullable ByteBuffer answer;

    /**
     * Creates a connection.
     *
     * @param transfer direct memory that all connections share
     * @param deadlineNs time by which the client must have sent its request and read the answer
     */
    HttpConnection(
            final SocketChannel channel, final SelectionKey key, final ByteBuffer transfer, final long deadlineNs) {
        this.channel = channel;
        this.key = key;
        this.transfer = transfer;
        this.deadlineNs = deadlineNs;
    }

    boolean isOverdue(final long nowNs) {
        return nowNs - deadlineNs >= 0;
    }

    /**
     * Reads the request, or writes the answer, as far as possible without waiting.
     *
     * @param pages returns the page for a path
     * @return false if the connection has ended
     */
    boolean proceed(final Function<String, HttpPage> pages) throws IOException {
        if (answer == null) {
            final boolean isOpen =
                    channel.read(transfer.clear().limit(Math.min(transfer.capacity(), request.remaining()))) >= 0;
            request.put(transfer.flip());
            final String text = new String(request.array(), 0, request.position(), ISO_8859_1);
            if (!text.contains(END_OF_HEADERS) && request.hasRemaining()) {
                return isOpen;
            }
            answer = answer(text, pages);
            key.interestOps(SelectionKey.OP_WRITE);
        }
        return !write(answer);
    }

    /** Writes as much as the socket accepts. Returns whether all bytes of the source were written. */
    private boolean write(final ByteBuffer source) throws IOException {
        while (source.hasRemaining()) {
            final int length = Math.min(transfer.capacity(), source.remaining());
            transfer.clear().put(0, source, source.position(), length).limit(length);
            final int written = channel.write(transfer);
            source.position(source.position() + written);
            if (written < length) {
                return false;
            }
        }
        return true;
    }

    private static ByteBuffer answer(final String request, final Function<String, HttpPage> pages) {
        final String[] words = request.lines().findFirst().orElse("").split(" ", -1);
        if (!request.contains(END_OF_HEADERS) || words.length != 3) {
            return bytes(HttpPage.plain(400, "not a valid HTTP request"), true);
        }
        final boolean isHead = words[0].equals("HEAD");
        if (!isHead && !words[0].equals("GET")) {
            return bytes(HttpPage.plain(405, "this port only answers GET: method=" + words[0]), true);
        }
        return bytes(pages.apply(words[1].split("\\?", 2)[0]), !isHead);
    }

    private static ByteBuffer bytes(final HttpPage page, final boolean hasContent) {
        final byte[] content = page.text().getBytes(UTF_8);
        final byte[] head = ("HTTP/1.1 " + page.status() + " " + page.reason() + "\r\nContent-Type: " + page.mediaType()
                        + "\r\nContent-Length: " + content.length + "\r\nConnection: close" + END_OF_HEADERS)
                .getBytes(ISO_8859_1);
        final ByteBuffer bytes =
                ByteBuffer.allocate(head.length + content.length).put(head);
        if (hasContent) {
            bytes.put(content);
        }
        return bytes.flip();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
