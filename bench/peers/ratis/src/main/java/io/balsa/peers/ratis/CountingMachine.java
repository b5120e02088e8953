package io.balsa.peers.ratis;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Counts commands. The answer contains the first 8 bytes of the command, followed by the count.
 *
 * <p>Threading: the thread on which Ratis applies commands.
 */
final class CountingMachine extends BaseStateMachine {
    private long count;

    @Override
    public CompletableFuture<Message> applyTransaction(final TransactionContext transaction) {
        final LogEntryProto entry = transaction.getLogEntry();
        count++;
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        final ByteBuffer command = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        final ByteBuffer answer =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(command.getLong()).putLong(count);
        return CompletableFuture.completedFuture(Message.valueOf(UnsafeByteOperations.unsafeWrap(answer.array())));
    }

    /** Saves nothing. No node needs a snapshot, because Ratis discards only the entries that all nodes have committed. */
    @Override
    public long takeSnapshot() {
        return getLastAppliedTermIndex().getIndex();
    }
}
