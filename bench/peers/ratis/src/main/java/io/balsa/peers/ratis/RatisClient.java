package io.balsa.peers.ratis;

import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.peers.system.PeerSetup;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/** Sends commands through the asynchronous client of Ratis, which finds the leader and retries by itself. */
final class RatisClient extends CallbackClient {
    static final TimeDuration ANSWER_TIMEOUT = TimeDuration.valueOf(10, TimeUnit.SECONDS);

    /**
     * Limit for the outstanding commands of one client, about as in the load tool of Ratis. A much longer queue times out in an overload, and
     * the retries then prevent all progress.
     */
    private static final int WINDOW = 1 << 10;

    /** The leader takes the commands of a stream one at a time, with two handovers between threads. So one stream cannot fill its batches. */
    private static final int STREAMS = 16;

    private static final TimeDuration PAUSE = TimeDuration.valueOf(20, TimeUnit.MILLISECONDS);

    private final List<RaftClient> streams;
    private final int commandBytes;
    /** Ratis blocks the sender at its own limit, but {@link #offer} must return. */
    private final Semaphore room;

    RatisClient(final PeerSetup setup, final int commandBytes) {
        this.commandBytes = commandBytes;
        room = new Semaphore(Math.min(WINDOW, RatisSystem.MAX_OUTSTANDING / setup.clients()));
        final RaftProperties settings = new RaftProperties();
        RaftClientConfigKeys.Async.setOutstandingRequestsMax(settings, WINDOW);
        RaftClientConfigKeys.Rpc.setRequestTimeout(settings, ANSWER_TIMEOUT);
        streams = IntStream.range(0, Math.max(1, STREAMS / setup.clients() / setup.groupCount()) * setup.groupCount())
                .mapToObj(stream -> RaftClient.newBuilder()
                        .setProperties(settings)
                        .setRaftGroup(RatisSystem.group(setup, stream % setup.groupCount()))
                        .setRetryPolicy(RetryPolicies.retryForeverWithSleep(PAUSE))
                        .build())
                .toList();
        final long seconds = PeerSetup.CONNECT_TIMEOUT.toSeconds();
        try {
            for (int tag = 0; tag < streams.size(); tag++) {
                send(tag).orTimeout(seconds, TimeUnit.SECONDS).join();
            }
        } catch (final CompletionException e) {
            close();
            throw new IllegalStateException(
                    "no leader was found within the timeout: seconds=" + seconds + ", cause=" + e.getCause(), e);
        }
    }

    private CompletableFuture<RaftClientReply> send(final long tag) {
        final byte[] command = ByteBuffer.allocate(commandBytes).putLong(tag).array();
        return streams.get((int) (tag % streams.size()))
                .async()
                .send(Message.valueOf(UnsafeByteOperations.unsafeWrap(command)));
    }

    @Override
    public boolean offer(final long tag) {
        if (!room.tryAcquire()) {
            return false;
        }
        final CompletableFuture<?> unused = send(tag).whenComplete((reply, error) -> {
            room.release();
            onAnswer(tag, error == null ? failure(tag, reply) : error.toString());
        });
        return true;
    }

    private static @Nullable String failure(final long tag, final RaftClientReply reply) {
        if (!reply.isSuccess()) {
            return "not applied";
        }
        return reply.getMessage().getContent().asReadOnlyByteBuffer().getLong() == tag
                ? null
                : "the answer belongs to another command";
    }

    @Override
    public int leader() {
        return Integer.parseInt(streams.get(0).getLeaderId().toString());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(streams);
    }
}
