package io.balsa.faults.registers;

import io.balsa.simulation.safety.Operation;

/** Sends the operations of several {@link ThreadCaller}s to the service of a run. Threading: thread-safe. */
interface RegisterClient extends AutoCloseable {
    int registerCount();

    boolean canSwap();

    /**
     * Records the answer in the operation.
     *
     * @throws io.balsa.client.ClientException if the request fails
     */
    void ask(Operation operation);

    @Override
    void close();
}
