package io.balsa.faults.registers;

import io.balsa.client.BalsaClient;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseLostException;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;
import java.nio.ByteOrder;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** A client of the registers of nodes. */
record NodeClient(BalsaClient client, Supplier<ReadMode> readMode) implements RegisterClient {
    /** Few enough that callers use the same registers, and enough that the history can be checked. */
    static final int REGISTERS = 16;

    @Override
    public int registerCount() {
        return REGISTERS;
    }

    @Override
    public boolean canSwap() {
        return true;
    }

    @Override
    public void ask(final Operation operation) {
        try {
            final byte[] response = operation.kind() == Kind.READ
                    ? client.query(query(operation.register()), readMode.get())
                    : client.command(command(operation));
            operation.answer(new UnsafeBuffer(response).getLong(0, ByteOrder.LITTLE_ENDIAN), System.nanoTime());
        } catch (final ResponseLostException e) {
            operation.done(System.nanoTime());
        }
    }

    @Override
    public void close() {
        client.close();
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
