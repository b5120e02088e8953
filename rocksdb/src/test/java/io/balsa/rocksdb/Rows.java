package io.balsa.rocksdb;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import org.agrona.DirectBuffer;
import org.rocksdb.Options;

/** The service of {@link LargeState}. A command is a series of rows, each a key and a value. A query is a key. */
final class Rows extends RocksStateMachine {
    static final int ROW_BYTES = 1000;

    private final byte[] key = new byte[Long.BYTES];
    private final byte[] value = new byte[ROW_BYTES - Long.BYTES];

    /** Bypasses the page cache, which would otherwise lend the node all free memory of the machine. */
    @Override
    protected void configure(final Options options) {
        options.setUseDirectReads(true).setUseDirectIoForFlushAndCompaction(true);
    }

    @Override
    protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        for (int at = command.offset(); at < command.offset() + command.length(); at += ROW_BYTES) {
            command.buffer().getBytes(at, key);
            command.buffer().getBytes(at + key.length, value);
            batch.put(key, value);
        }
    }

    @Override
    protected void query(
            final DirectBuffer query,
            final int offset,
            final int length,
            final StateReader state,
            final ResponseWriter response) {
        final byte[] wanted = new byte[length];
        query.getBytes(offset, wanted);
        later(response, (view, late) -> {
            final byte[] found = view.get(wanted);
            late.buffer().putBytes(0, found);
            late.length(found.length);
        });
    }
}
