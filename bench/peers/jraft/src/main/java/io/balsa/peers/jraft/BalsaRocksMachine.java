package io.balsa.peers.jraft;

import io.balsa.bench.peers.balsa.BalsaNode;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.RocksStateMachine;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import org.agrona.DirectBuffer;
import org.rocksdb.Options;

/** Serves {@link YcsbRequests} in a node of Balsa. This is the main class of its process. */
final class BalsaRocksMachine extends RocksStateMachine {
    private final byte[] key = new byte[YcsbRequests.KEY_LENGTH];

    public static void main(final String[] arguments) throws InterruptedException {
        BalsaNode.run(arguments, new BalsaRocksMachine());
    }

    @Override
    protected void configure(final Options options) {
        RocksSystem.withSettings(options);
    }

    @Override
    protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        final byte[] value = new byte[command.length() - key.length];
        command.buffer().getBytes(command.offset(), key);
        command.buffer().getBytes(command.offset() + key.length, value);
        batch.put(key, value);
        response.buffer().putByte(0, (byte) 0);
        response.length(YcsbRequests.UPDATED_LENGTH);
    }

    @Override
    protected void query(
            final DirectBuffer query,
            final int offset,
            final int length,
            final StateReader state,
            final ResponseWriter response) {
        query.getBytes(offset, key);
        final byte[] value = state.get(key);
        if (value != null) {
            response.buffer().putBytes(0, value);
            response.length(value.length);
        }
    }
}
