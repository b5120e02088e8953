package io.balsa.faults.registers;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.simulation.groups.RangeMachine;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** A client of the registers of hosts. It follows each register from a parent to its child. */
final class HostClient implements RegisterClient {
    private final GroupClient client;
    private final AtomicIntegerArray owners = new AtomicIntegerArray(IntStream.range(0, RangeMachine.REGISTERS)
            .map(register -> register / RangeMachine.REGISTERS_PER_GROUP)
            .toArray());

    HostClient(final ClientConfig config) {
        client = GroupClient.open(config);
    }

    @Override
    public int registerCount() {
        return owners.length();
    }

    @Override
    public boolean canSwap() {
        return false;
    }

    @Override
    public void ask(final Operation operation) {
        final int groupId = owners.get(operation.register());
        final boolean isRead = operation.kind() == Kind.READ;
        final byte[] request = RangeMachine.request(operation.register(), operation.id(), 0);
        final BalsaClient group = client.group(groupId);
        final UnsafeBuffer response = new UnsafeBuffer(isRead ? group.query(request) : group.command(request));
        if (response.getLong(0) == groupId) {
            operation.answer(isRead ? response.getLong(Long.BYTES) : 1, System.nanoTime());
        } else {
            owners.compareAndSet(operation.register(), groupId, (int) response.getLong(0));
            ask(operation);
        }
    }

    /**
     * Asks the group of a register to split, without waiting for it.
     *
     * @param number unique in the run, from 1
     */
    void split(final int register, final int number) {
        final int childId = number * RangeMachine.FIRST_GROUPS + register / RangeMachine.REGISTERS_PER_GROUP;
        final CompletableFuture<byte[]> unused =
                client.group(owners.get(register)).commandAsync(RangeMachine.split(register, childId));
    }

    /** Returns a register that shares its group with another one, as far as this client knows. */
    int sharingRegister() {
        return IntStream.range(1, owners.length())
                .filter(register -> owners.get(register) == owners.get(register - 1))
                .findFirst()
                .orElse(0);
    }

    @Override
    public void close() {
        client.close();
    }
}
