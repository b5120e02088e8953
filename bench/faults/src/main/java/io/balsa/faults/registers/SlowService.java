package io.balsa.faults.registers;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.io.DirectBufferInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes each command and query of a state machine wait, as for a database. It answers the requests of greedy clients itself, and they change
 * nothing. It is a proxy, because a node treats a state machine according to its interfaces.
 *
 * <p>It also compresses the records of a state on disk, which contain the replies. The stand-in for a database keeps them on the heap, where
 * they would count as the host's memory.
 *
 * <pre>
 *   0      8            12
 *   | MARK | replyBytes | padding ... |
 * </pre>
 */
record SlowService(StateMachine machine) implements InvocationHandler {
    private static final long CALL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** No request for a register begins with this. */
    private static final long MARK = -1;

    private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;

    static StateMachine around(final StateMachine machine) {
        final Class<?> type = machine.getClass();
        return (StateMachine)
                Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), new SlowService(machine));
    }

    /** Returns a command or a query of a greedy client. */
    static byte[] request(final int paddingBytes, final int replyBytes) {
        return ByteBuffer.allocate(HEAD_BYTES + paddingBytes)
                .putLong(MARK)
                .putInt(replyBytes)
                .array();
    }

    @Override
    public @Nullable Object invoke(final Object proxy, final Method method, final Object[] arguments) throws Throwable {
        final boolean isAnswered = switch (method.getName()) {
            case "apply" -> {
                final CommittedCommand command = (CommittedCommand) arguments[0];
                yield serve(command.buffer(), command.offset(), command.length(), (ResponseWriter) arguments[1]);
            }
            case "query" -> {
                // The name of a user may come first.
                final int at = arguments.length - 4;
                yield serve(
                        (DirectBuffer) arguments[at],
                        (Integer) arguments[at + 1],
                        (Integer) arguments[at + 2],
                        (ResponseWriter) arguments[at + 3]);
            }
            case "writeBatch" -> {
                final byte[] record =
                        compress((DirectBuffer) arguments[1], (Integer) arguments[2], (Integer) arguments[3]);
                ((DiskStateMachine) machine)
                        .writeBatch((Long) arguments[0], new UnsafeBuffer(record), 0, record.length);
                yield true;
            }
            default -> false;
        };
        try {
            final Object result = isAnswered ? null : method.invoke(machine, arguments);
            return method.getName().equals("readRecord") && result instanceof byte[] record ? expand(record) : result;
        } catch (final InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static byte[] compress(final DirectBuffer buffer, final int offset, final int length) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            new DirectBufferInputStream(buffer, offset, length).transferTo(out);
        }
        return bytes.toByteArray();
    }

    private static byte[] expand(final byte[] record) throws IOException {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(record))) {
            return in.readAllBytes();
        }
    }

    /** Waits, and returns whether the request was a greedy one. */
    private static boolean serve(
            final DirectBuffer buffer, final int offset, final int length, final ResponseWriter response) {
        final long endNs = System.nanoTime() + CALL_NS;
        while (endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        if (length < HEAD_BYTES || buffer.getLong(offset) != MARK) {
            return false;
        }
        final int replyBytes = buffer.getInt(offset + Long.BYTES, ByteOrder.BIG_ENDIAN);
        response.buffer().setMemory(0, replyBytes, (byte) 1);
        response.length(replyBytes);
        return true;
    }
}
