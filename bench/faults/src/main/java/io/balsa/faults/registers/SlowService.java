package io.balsa.faults.registers;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Makes each command and query of a state machine wait, as for a database. It answers the requests of greedy clients itself, and they change
 * nothing. It is a proxy, because a node treats a state machine according to its interfaces.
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
        final boolean isAnswered =
                switch (method.getName()) {
                    case "apply" -> {
                        final CommittedCommand command = (CommittedCommand) arguments[0];
                        yield serve(
                                command.buffer(), command.offset(), command.length(), (ResponseWriter) arguments[1]);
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
                    default -> false;
                };
        try {
            return isAnswered ? null : method.invoke(machine, arguments);
        } catch (final InvocationTargetException e) {
            throw e.getCause();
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
