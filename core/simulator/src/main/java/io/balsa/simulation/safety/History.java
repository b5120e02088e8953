package io.balsa.simulation.safety;

import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.safety.Operation.Kind;
import java.util.ArrayList;
import java.util.List;

/** All requests of clients with their results, in the order of the requests. */
public final class History {
    private final SimScheduler scheduler;
    private final ExactlyOnceChecker exactlyOnce;
    private final List<Operation> operations = new ArrayList<>();
    private long answered;
    private long unknown;

    public History(final SimScheduler scheduler, final ExactlyOnceChecker exactlyOnce) {
        this.scheduler = scheduler;
        this.exactlyOnce = exactlyOnce;
    }

    /** Returns the id of the next operation. */
    public long nextId() {
        return operations.size() + 1L;
    }

    /** A client sends a request. */
    public Operation begin(final int clientId, final Kind kind, final int register, final long expected) {
        return begin(clientId, kind, register, expected, 0);
    }

    /**
     * A client sends a request.
     *
     * @param mostAgeNs maximum age of the state that answers a read. The read may then happen that much before the request
     */
    public Operation begin(
            final int clientId, final Kind kind, final int register, final long expected, final long mostAgeNs) {
        final Operation operation =
                new Operation(nextId(), clientId, kind, register, expected, scheduler.nowNs() - mostAgeNs);
        operations.add(operation);
        return operation;
    }

    /** A client gets an answer. */
    public void answer(final Operation operation, final long result) {
        operation.answer(result, scheduler.nowNs());
        end(operation);
    }

    /** A client gets the result that its operation has no effect. */
    public void refuse(final Operation operation) {
        operation.refuse();
        if (operation.kind() != Kind.READ) {
            exactlyOnce.onRefused(operation.clientId(), operation.id());
        }
    }

    /** A client gets the result that its operation was applied, but no response. */
    public void done(final Operation operation) {
        operation.done(scheduler.nowNs());
        end(operation);
    }

    /** A client gets the result that the state machine rejected its operation, which changed nothing. */
    public void reject(final Operation operation) {
        operation.refuse();
        end(operation);
    }

    private void end(final Operation operation) {
        answered++;
        scheduler.note(operation.id());
        if (operation.kind() != Kind.READ) {
            exactlyOnce.onAcknowledged(operation.clientId(), operation.id());
        }
    }

    /** A client gets no result for its operation. */
    public void onUnknown() {
        unknown++;
    }

    /** Returns the number of operations with an unknown result. */
    public long unknown() {
        return unknown;
    }

    /** Returns the number of answered operations. */
    public long answered() {
        return answered;
    }

    public List<Operation> operations() {
        return operations;
    }
}
