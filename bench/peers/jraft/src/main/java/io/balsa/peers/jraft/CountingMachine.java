package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.RpcContext;
import io.balsa.bench.peers.system.Requests;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Counts commands. The answer contains the first 8 bytes of the command, followed by the count.
 *
 * <p>Threading: the thread on which JRaft applies commands.
 */
final class CountingMachine extends JraftMachine {
    private long count;

    /** The commands for this state machine. */
    record Commands(int commandBytes) implements Requests {
        @Override
        public byte[] request(final long tag) {
            return ByteBuffer.allocate(commandBytes).putLong(tag).array();
        }

        @Override
        public @Nullable String failure(final long tag, final DirectBuffer answer) {
            return answer.getLong(Long.BYTES, ByteOrder.BIG_ENDIAN) == Request.NOT_APPLIED ? "not applied" : null;
        }
    }

    /** A command from a client of this node. */
    private static final class Request implements Closure {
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

    @Override
    void onRequest(final Node node, final RpcContext client, final byte[] command) {
        node.apply(new Task(ByteBuffer.wrap(command), new Request(client, command)));
    }
}
