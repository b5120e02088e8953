package io.balsa.faults.registers;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.ResponseLostException;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Sends one request after another through a shared client, and records the results.
 *
 * <p>Threading: its own thread; the records are complete after it has ended.
 */
final class ThreadCaller implements Runnable {
    private static final double READS = 0.4;
    private static final double SWAPS = 0.3;

    private final int number;
    private final RegisterClient client;
    private final RegisterWork work;
    private final SimRandom random;
    private final List<Operation> operations = Collections.synchronizedList(new ArrayList<>());
    private final long[] lastSeen;
    private volatile boolean stopped;

    ThreadCaller(final int number, final RegisterClient client, final RegisterWork work, final SimRandom random) {
        this.number = number;
        this.client = client;
        this.work = work;
        this.random = random;
        lastSeen = new long[client.registerCount()];
    }

    /** Stops the thread after it has read and written each register once more. The history then shows any lost write. */
    void end() {
        stopped = true;
    }

    /** Returns all its operations in order. */
    List<Operation> operations() {
        return List.copyOf(operations);
    }

    @Override
    public void run() {
        while (!stopped) {
            work.pace();
            ask(
                    random.happens(READS)
                            ? Kind.READ
                            : client.canSwap() && random.happens(SWAPS) ? Kind.SWAP : Kind.WRITE,
                    random.below(lastSeen.length));
        }
        for (final Kind kind : List.of(Kind.READ, Kind.WRITE)) {
            int register = 0;
            while (register < lastSeen.length && !work.isClosed()) {
                register += ask(kind, register) ? 1 : 0;
            }
        }
    }

    private boolean ask(final Kind kind, final int register) {
        final Operation operation =
                new Operation(work.nextOperationId(), number, kind, register, lastSeen[register], System.nanoTime());
        operations.add(operation);
        try {
            client.ask(operation);
        } catch (final IndeterminateOutcomeException | ResponseLostException e) {
            // The operation may have been applied, or may still be applied. A lost response may have named another
            // group.
            work.onError(operation, e);
            return false;
        } catch (final ClientException e) {
            operation.refuse();
            work.onError(operation, e);
            return false;
        }
        work.onAnswered(operation);
        if (kind == Kind.READ) {
            lastSeen[register] = operation.result();
        } else if (operation.result() == 1) {
            lastSeen[register] = operation.id();
        }
        return true;
    }
}
