package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.nio.ByteBuffer;

/**
 * Counts commands. The answer contains the first 8 bytes of the command, followed by the count.
 *
 * <p>Threading: the thread on which JRaft applies commands.
 */
final class CountingMachine extends StateMachineAdapter {
    private long count;

    /** A command from a client of this node. */
    static final class Request implements Closure {
        /** Value of {@code count} if the command was not applied. */
        static final long NOT_APPLIED = -1;

        private final RpcContext client;
        private final long tag;
        private long count = NOT_APPLIED;

        Request(final RpcContext client, final byte[] command) {
            this.client = client;
            tag = ByteBuffer.wrap(command).getLong();
        }

        @Override
        public void run(final Status status) {
            final ByteBuffer answer = ByteBuffer.allocate(2 * Long.BYTES);
            client.sendResponse(new Payload(answer.putLong(tag)
                    .putLong(status.isOk() ? count : NOT_APPLIED)
                    .array()));
        }
    }

    @Override
    public void onApply(final Iterator commands) {
        while (commands.hasNext()) {
            count++;
            if (commands.done() instanceof Request request) {
                request.count = count;
                request.run(Status.OK());
            }
            commands.next();
        }
    }

    /** Saves nothing, because no measurement depends on the count after a restart. */
    @Override
    public void onSnapshotSave(final SnapshotWriter writer, final Closure done) {
        done.run(Status.OK());
    }

    @Override
    public boolean onSnapshotLoad(final SnapshotReader reader) {
        return true;
    }
}
