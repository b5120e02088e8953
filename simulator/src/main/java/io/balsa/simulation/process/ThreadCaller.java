package io.balsa.simulation.process;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.ResponseLostException;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A thread that sends one request after another through a shared {@link BalsaClient}, and records the results.
 *
 * <p>Threading: its own thread; the records are read after it has ended.
 */
final class ThreadCaller extends Thread {
    private static final double READS = 0.4;
    private static final double SWAPS = 0.3;

    private final int number;
    private final BalsaClient client;
    private final AtomicLong operationIds;
    private final SimRandom random;
    private final List<Operation> operations = new ArrayList<>();
    private final long[] lastSeen = new long[ProcessRun.REGISTERS];
    private volatile boolean stopped;

    /** @param operationIds provides the number for each operation of a run */
    ThreadCaller(final int number, final BalsaClient client, final AtomicLong operationIds, final SimRandom random) {
        super("caller-" + number);
        this.number = number;
        this.client = client;
        this.operationIds = operationIds;
        this.random = random;
    }

    /** Stops the thread after its current request is answered. */
    void end() {
        stopped = true;
    }

    /** Returns all its operations in order. */
    List<Operation> operations() {
        return operations;
    }

    @Override
    public void run() {
        boolean isAnswered = false;
        while (!stopped || !isAnswered) {
            isAnswered = ask();
        }
    }

    private boolean ask() {
        final int register = random.below(lastSeen.length);
        final Kind kind = random.happens(READS) ? Kind.READ : random.happens(SWAPS) ? Kind.SWAP : Kind.WRITE;
        final Operation operation = new Operation(
                operationIds.incrementAndGet(), number, kind, register, lastSeen[register], System.nanoTime());
        operations.add(operation);
        try {
            final byte[] response =
                    kind == Kind.READ ? client.query(query(register)) : client.command(command(operation));
            onAnswer(operation, new UnsafeBuffer(response).getLong(0, ByteOrder.LITTLE_ENDIAN));
            return true;
        } catch (final ResponseLostException e) {
            operation.done(System.nanoTime());
            return true;
        } catch (final IndeterminateOutcomeException e) {
            // The operation may have been applied, or may still be applied.
            return false;
        } catch (final ClientException e) {
            operation.refuse();
            return false;
        }
    }

    private void onAnswer(final Operation operation, final long value) {
        operation.answer(value, System.nanoTime());
        if (operation.kind() == Kind.READ) {
            lastSeen[operation.register()] = value;
        } else if (value == 1) {
            lastSeen[operation.register()] = operation.id();
        }
    }

    private static byte[] query(final int register) {
        final UnsafeBuffer query = new UnsafeBuffer(new byte[Integer.BYTES]);
        query.putInt(0, register, ByteOrder.LITTLE_ENDIAN);
        return query.byteArray();
    }

    private static byte[] command(final Operation operation) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[RegisterCommand.LENGTH]);
        RegisterCommand.encode(
                command,
                0,
                operation.id(),
                operation.register(),
                operation.kind() == Kind.SWAP,
                operation.expected(),
                Mishap.NONE);
        return command.byteArray();
    }
}
