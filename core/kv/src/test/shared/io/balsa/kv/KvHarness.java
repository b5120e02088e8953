package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.machine.StoreRoom;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A state machine with its own log index. Requests and responses are text. */
public final class KvHarness implements AutoCloseable {
    /** Offset of requests in their buffer, because they do not start at 0 in a log either. */
    static final int OFFSET = 40;

    public final KvStateMachine machine;
    public final ManualTimers timers = new ManualTimers();
    final Response response;
    private final Command command = new Command();
    private final UnsafeBuffer request;
    private int requestLength;
    /** Applies the same commands, if there is one. */
    public @Nullable KvHarness replica;

    public KvHarness() {
        this(64 * 1024);
    }

    public KvHarness(final int responseCapacity) {
        this(responseCapacity, new StoreRoom());
    }

    KvHarness(final int responseCapacity, final StoreRoom room) {
        machine = new KvStateMachine(room);
        // As in a node, so that the quick hash is the newest one.
        machine.stateGuard();
        response = new Response(responseCapacity);
        request = new UnsafeBuffer(new byte[1 << 20]);
        machine.useTimers(timers);
    }

    /** The response writer of a node. */
    static final class Response implements ResponseWriter {
        final UnsafeBuffer buffer;
        int length;

        private Response(final int capacity) {
            buffer = new UnsafeBuffer(new byte[capacity]);
        }

        @Override
        public MutableDirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int capacity() {
            return buffer.capacity();
        }

        @Override
        public void length(final int responseLength) {
            length = responseLength;
        }
    }

    private static final class Command implements CommittedCommand {
        private String user = "";
        private int version;
        private long index;
        private long term;
        private long timeMs;
        private DirectBuffer buffer = new UnsafeBuffer(new byte[0]);
        private int offset;
        private int length;

        @Override
        public long index() {
            return index;
        }

        @Override
        public long term() {
            return term;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public long sessionId() {
            return 1;
        }

        @Override
        public int version() {
            return version;
        }

        @Override
        public long timeMs() {
            return timeMs;
        }

        @Override
        public DirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int offset() {
            return offset;
        }

        @Override
        public int length() {
            return length;
        }
    }

    /** Applies a command with the next index; returns "STATUS version=v before=p length=l". */
    String apply(final DirectBuffer buffer, final int offset, final int length) {
        applyQuietly(buffer, offset, length);
        return KvStatus.of(KvResponseLayout.status(response.buffer, 0))
                + " version=" + KvResponseLayout.version(response.buffer, 0)
                + " before=" + KvResponseLayout.previousVersion(response.buffer, 0)
                + " length=" + KvResponseLayout.valueLength(response.buffer, 0);
    }

    public void apply(final byte[] command) {
        applyQuietly(new UnsafeBuffer(command), 0, command.length);
    }

    public void applyQuietly(final DirectBuffer buffer, final int offset, final int length) {
        if (replica != null) {
            replica.applyQuietly(buffer, offset, length);
        }
        command.index++;
        command.term = timers.term;
        command.timeMs = timers.timeMs();
        command.buffer = buffer;
        command.offset = offset;
        command.length = length;
        response.length = 0;
        machine.apply(command, response);
    }

    public long index() {
        return command.index;
    }

    /** Gives the next command the index after this one. */
    public void continueAfter(final long index) {
        command.index = index;
    }

    /** Returns a copy of the last response. */
    public byte[] responseBytes() {
        final byte[] bytes = new byte[response.length];
        response.buffer.getBytes(0, bytes);
        return bytes;
    }

    /** Sets the user in the certificate of the client that sends the next commands. */
    void certify(final String user) {
        command.user = user;
    }

    /** Activates a command version. The initial version is 0. */
    public void raiseVersion(final int version) {
        command.version = version;
    }

    String deleteIfVersion(final String key, final long expected) {
        return applyRequest(KvRequestLayout.DELETE_IF_VERSION, expected, key, "");
    }

    public String deleteIfValue(final String key, final String expected) {
        return applyRequest(KvRequestLayout.DELETE_IF_VALUE, 0, key, expected);
    }

    public String put(final String key, final String value) {
        return applyRequest(KvRequestLayout.PUT, 0, key, value);
    }

    public String delete(final String key) {
        return applyRequest(KvRequestLayout.DELETE, 0, key, "");
    }

    public String append(final String key, final String suffix) {
        return applyRequest(KvRequestLayout.APPEND, 0, key, suffix);
    }

    public String compareVersion(final String key, final long expected, final String value) {
        return applyRequest(KvRequestLayout.COMPARE_VERSION, expected, key, value);
    }

    public String compareValue(final String key, final String expected, final String value) {
        final DirectBuffer keyBytes = bytes(key);
        final DirectBuffer expectedBytes = bytes(expected);
        final DirectBuffer valueBytes = bytes(value);
        final int length = KvRequestEncoder.encodeCompareValue(
                request,
                OFFSET,
                keyBytes,
                0,
                keyBytes.capacity(),
                expectedBytes,
                0,
                expectedBytes.capacity(),
                valueBytes,
                0,
                valueBytes.capacity());
        return apply(request, OFFSET, length);
    }

    String applyRequest(final int operation, final long argument, final String key, final String value) {
        encode(operation, argument, key, value);
        return apply(request, OFFSET, requestLength);
    }

    /** Reads a value from an offset; returns "value @version of length", or the status. */
    String get(final String key, final int from) {
        final KvStatus status = queryRequest(KvRequestLayout.GET, from, key, "");
        if (status != KvStatus.OK) {
            return status.toString();
        }
        final int bytes = response.length - KvResponseLayout.HEADER_LENGTH;
        return text(KvResponseLayout.HEADER_LENGTH, bytes) + " @" + KvResponseLayout.version(response.buffer, 0)
                + " of " + KvResponseLayout.valueLength(response.buffer, 0);
    }

    public String get(final String key) {
        return get(key, 0);
    }

    /** Scans; returns "key=value@version" per entry, "key@version(length)" without its value, and "..." if there are more. */
    List<String> scan(final String prefix, final String after, final int limit, final boolean keysOnly) {
        final long argument = limit | (keysOnly ? KvRequestLayout.SCAN_KEYS_ONLY : 0);
        final KvStatus status = queryRequest(KvRequestLayout.SCAN, argument, prefix, after);
        final List<String> entries = new ArrayList<>();
        if (status != KvStatus.OK) {
            entries.add(status.toString());
            return entries;
        }
        int at = KvResponseLayout.HEADER_LENGTH;
        for (int i = 0; i < KvResponseLayout.count(response.buffer, 0); i++) {
            final int keyLength = KvResponseLayout.entryKeyLength(response.buffer, at);
            final int valueLength = KvResponseLayout.entryValueLength(response.buffer, at);
            final boolean held = KvResponseLayout.entryHoldsValue(response.buffer, at);
            final String version = "@" + KvResponseLayout.entryVersion(response.buffer, at);
            at += KvResponseLayout.ENTRY_HEADER_LENGTH;
            final String key = text(at, keyLength);
            at += keyLength;
            entries.add(held ? key + "=" + text(at, valueLength) + version : key + version + "(" + valueLength + ")");
            at += held ? valueLength : 0;
        }
        if (at != response.length) {
            throw new AssertionError(
                    "the response does not end with its last entry: end=" + at + ", length=" + response.length);
        }
        if (KvResponseLayout.hasMore(response.buffer, 0)) {
            entries.add("...");
        }
        return entries;
    }

    KvStatus queryRequest(final int operation, final long argument, final String key, final String value) {
        encode(operation, argument, key, value);
        return query(request, OFFSET, requestLength);
    }

    public KvStatus query(final DirectBuffer buffer, final int offset, final int length) {
        response.length = 0;
        machine.query(buffer, offset, length, response);
        return KvStatus.of(KvResponseLayout.status(response.buffer, 0));
    }

    private void encode(final int operation, final long argument, final String key, final String value) {
        final DirectBuffer keyBytes = bytes(key);
        final DirectBuffer valueBytes = bytes(value);
        requestLength = KvRequestEncoder.encode(
                request,
                OFFSET,
                operation,
                argument,
                keyBytes,
                0,
                keyBytes.capacity(),
                valueBytes,
                0,
                valueBytes.capacity());
    }

    private String text(final int offset, final int length) {
        final byte[] bytes = new byte[length];
        response.buffer.getBytes(offset, bytes);
        return new String(bytes, UTF_8);
    }

    public static DirectBuffer bytes(final String text) {
        return new UnsafeBuffer(text.getBytes(UTF_8));
    }

    @Override
    public void close() {
        machine.close();
    }
}
