package io.balsa.faults.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import io.balsa.faults.hard.GreedyClient;
import io.balsa.faults.hard.Outcome;
import io.balsa.simulation.SimRandom;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A connection to one node with many open calls. */
record GreedyChannel(ManagedChannel channel) implements GreedyClient {
    /** The begin of all its keys. */
    static final ByteString PREFIX = copyFromUtf8("greed/");

    private static final int OPEN_CALLS = 16;
    private static final int KEYS = 100;
    /** So many values make an answer that the gateway collects outside the heap. */
    private static final int READ_KEYS = 4;

    private static final ByteString VALUE = ByteString.copyFrom(new byte[LONG_BYTES]);

    @Override
    public CompletableFuture<?> send(final Demand demand, final SimRandom random) {
        final int number = random.below(KEYS);
        return switch (demand) {
            case SHORT_WRITES ->
                call(KVGrpc.getPutMethod(), put("short/", number).build());
            case WRITES_WITH_LONG_REPLIES ->
                call(
                        KVGrpc.getPutMethod(),
                        put("long/", number).setValue(VALUE).setPrevKv(true).build());
            case LONG_WRITES ->
                call(KVGrpc.getPutMethod(), put("long/", number).setValue(VALUE).build());
            case LONG_READS ->
                call(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder()
                                .setKey(keyOf("long/" + number))
                                .setRangeEnd(keyOf("long/~"))
                                .setLimit(READ_KEYS)
                                .build());
        };
    }

    private static PutRequest.Builder put(final String kind, final int number) {
        return PutRequest.newBuilder().setKey(keyOf(kind + number));
    }

    private static ByteString keyOf(final String name) {
        return PREFIX.concat(copyFromUtf8(name));
    }

    private <Q, A> CompletableFuture<Void> call(final MethodDescriptor<Q, A> method, final Q request) {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        // Otherwise the channel would reject calls long after its node has returned.
        channel.resetConnectBackoff();
        ClientCalls.asyncUnaryCall(
                channel.newCall(
                        method, CallOptions.DEFAULT.withDeadlineAfter(EtcdWork.HARD_TIMEOUT_MS, TimeUnit.MILLISECONDS)),
                request,
                new StreamObserver<>() {
                    @Override
                    public void onNext(final A answer) {
                        // Only the outcome matters.
                    }

                    @Override
                    public void onError(final Throwable error) {
                        end.completeExceptionally(error);
                    }

                    @Override
                    public void onCompleted() {
                        end.complete(null);
                    }
                });
        return end;
    }

    @Override
    public int mostOpenCalls() {
        return OPEN_CALLS;
    }

    @Override
    public Outcome outcomeOf(final Throwable error) {
        return EtcdWork.outcomeOf(error);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
