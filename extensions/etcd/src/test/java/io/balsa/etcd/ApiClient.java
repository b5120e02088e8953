package io.balsa.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/** Sends requests of etcd's API to one endpoint, and returns the answers as text. */
final class ApiClient implements AutoCloseable {
    private static final int TIMEOUT_S = 20;

    private final ManagedChannel channel;

    ApiClient(final int port) {
        this(NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext());
    }

    ApiClient(final int port, final SslContext tls) {
        this(NettyChannelBuilder.forAddress("127.0.0.1", port).sslContext(tls));
    }

    private ApiClient(final NettyChannelBuilder builder) {
        channel = builder.maxInboundMessageSize(Integer.MAX_VALUE)
                // With a small window, a pause on a busy machine would make this client a slow one.
                .flowControlWindow(64 << 20)
                .build();
    }

    /** Returns the methods for keys and values. */
    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withWaitForReady();
    }

    /**
     * A request with its method.
     *
     * @param <Q> type of the request
     * @param <A> type of the answer
     */
    record Call<Q extends Message, A extends Message>(MethodDescriptor<Q, A> method, Q request) {
        @Override
        public String toString() {
            return method.getBareMethodName() + " {"
                    + TextFormat.printer().emittingSingleLine(true).printToString(request) + "}";
        }
    }

    /** Returns all answers, or the code and the text of the error. */
    <Q extends Message, A extends Message> String send(final Call<Q, A> call) {
        final StringBuilder text = new StringBuilder();
        try {
            final CallOptions options =
                    CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(TIMEOUT_S, TimeUnit.SECONDS);
            final Iterator<A> answers =
                    ClientCalls.blockingServerStreamingCall(channel, call.method(), options, call.request());
            answers.forEachRemaining(answer -> text.append(text(answer)));
        } catch (final StatusRuntimeException e) {
            final Status status = e.getStatus();
            text.append(status.getCode()).append(": ").append(status.getDescription());
        }
        return text.toString();
    }

    /** Sends one request, and returns its answers. Fails at once if the node cannot be reached. */
    <Q, A> Iterator<A> answers(final MethodDescriptor<Q, A> method, final Q request, final int timeoutMs) {
        channel.resetConnectBackoff();
        return ClientCalls.blockingServerStreamingCall(
                channel, method, CallOptions.DEFAULT.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS), request);
    }

    /** Returns the parts of a snapshot. */
    Iterator<SnapshotResponse> snapshot() {
        return MaintenanceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .snapshot(SnapshotRequest.getDefaultInstance());
    }

    /** Opens a stream for watches. */
    StreamObserver<WatchRequest> watch(final StreamObserver<WatchResponse> answers) {
        return WatchGrpc.newStub(channel).withWaitForReady().watch(answers);
    }

    /** Returns a message as text, with one field per line. */
    static String text(final Message message) {
        return TextFormat.printer().printToString(message);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
