package io.balsa.peers.rocksdb;

import io.balsa.bench.cluster.ServiceNode;
import io.balsa.bench.peers.balsa.BalsaNode;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.RocksStateMachine;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.rocksdb.Options;

/** The service of {@link LargeState}. A command is a series of rows, each a key and a value. A query is a key. This is the main class of a node. */
final class Rows extends RocksStateMachine {
    static final int ROW_BYTES = 1000;

    private final byte[] key = new byte[Long.BYTES];
    private final byte[] value = new byte[ROW_BYTES - Long.BYTES];

    public static void main(final String[] arguments) throws InterruptedException {
        final PeerSetup setup = PeerSetup.parse(arguments);
        // The default would keep 5 GB of these long commands, and a follower would need no snapshot.
        final NodeConfig.Builder config =
                BalsaNode.member(setup, Integer.parseInt(arguments[0])).set(NodeSetting.LOG_TAIL_ENTRIES, 1_000);
        ServiceNode.run(config.properties(setup.settings())::build, Rows::new);
    }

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
            final byte[] found = Objects.requireNonNull(view.get(wanted), "a row is missing");
            late.buffer().putBytes(0, found);
            late.length(found.length);
        });
    }
}
