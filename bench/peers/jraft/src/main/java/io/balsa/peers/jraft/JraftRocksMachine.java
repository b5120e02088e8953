package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.util.BytesUtil;
import io.balsa.bench.peers.system.PeerSetup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Serves {@link YcsbRequests} in a node of SOFAJRaft. This is the main class of its process. As in Balsa, each batch of committed commands is
 * one write, and RocksDB keeps no log of its own.
 *
 * <p>Threading: JRaft applies commands on one thread, and confirms reads on any thread.
 */
final class JraftRocksMachine extends JraftMachine {
    private static final Payload UPDATED = new Payload(new byte[YcsbRequests.UPDATED_LENGTH]);
    private static final Payload FAILED = new Payload(new byte[YcsbRequests.UPDATED_LENGTH + 1]);

    private final RocksDB rocks;
    private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
    private final WriteBatch batch = new WriteBatch();
    private final List<Closure> waiting = new ArrayList<>();
    private final byte[] key = new byte[YcsbRequests.KEY_LENGTH];

    private JraftRocksMachine(final Path folder) throws RocksDBException {
        rocks = RocksDB.open(RocksSystem.withSettings(new Options()).setCreateIfMissing(true), folder.toString());
    }

    public static void main(final String[] arguments) throws InterruptedException, RocksDBException {
        RocksDB.loadLibrary();
        final Path data = PeerSetup.parse(arguments).data(Integer.parseInt(arguments[0]));
        JraftNode.run(arguments, new JraftRocksMachine(data.resolve("state")));
    }

    @Override
    void onRequest(final Node node, final RpcContext client, final byte[] request) {
        if (!YcsbRequests.isRead(request)) {
            node.apply(new Task(
                    ByteBuffer.wrap(request), status -> client.sendResponse(status.isOk() ? UPDATED : FAILED)));
            return;
        }
        node.readIndex(BytesUtil.EMPTY_BYTES, new ReadIndexClosure() {
            @Override
            public void run(final Status status, final long index, final byte[] context) {
                client.sendResponse(status.isOk() ? read(request) : FAILED);
            }
        });
    }

    private Payload read(final byte[] wanted) {
        try {
            final byte[] value = rocks.get(wanted);
            return value == null ? FAILED : new Payload(value);
        } catch (final RocksDBException e) {
            stop(e);
            return FAILED;
        }
    }

    @Override
    public void onApply(final Iterator commands) {
        try {
            for (; commands.hasNext(); commands.next()) {
                final ByteBuffer command = commands.getData().duplicate();
                final byte[] value = new byte[command.remaining() - key.length];
                command.get(key).get(value);
                batch.put(key, value);
                if (commands.done() != null) {
                    waiting.add(commands.done());
                }
            }
            rocks.write(writing, batch);
        } catch (final RocksDBException e) {
            stop(e);
        }
        batch.clear();
        waiting.forEach(done -> done.run(Status.OK()));
        waiting.clear();
    }

    /** Ends the process, so that the run reports the error. JRaft would only log an exception. */
    private static void stop(final RocksDBException cause) {
        final System.Logger logger = System.getLogger(JraftRocksMachine.class.getName());
        logger.log(System.Logger.Level.ERROR, "stopped", cause);
        Runtime.getRuntime().halt(1);
    }
}
