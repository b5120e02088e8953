package io.balsa.etcd;

import io.balsa.access.Caller;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.grpc.GrpcStream;
import io.balsa.etcd.memory.Spool;
import io.balsa.etcd.protobuf.BinaryReader;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.InvalidMessageException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Offers the methods of the API over gRPC. Threading: any thread. */
final class GrpcCalls {
    private static final AsciiString TOKEN = AsciiString.cached("token");
    private static final AsciiString NEEDS_LEADER = AsciiString.cached("hasleader");

    private final Map<AsciiString, ApiMethod<?, ?>> methods = new HashMap<>();

    GrpcCalls(final List<ApiMethod<?, ?>> methods) {
        methods.forEach(method -> this.methods.put(AsciiString.of("/" + method.name()), method));
    }

    /** Starts the method that a client calls. */
    GrpcStream.Listener start(final GrpcStream stream) {
        final CharSequence path = stream.headers().path();
        final ApiMethod<?, ?> method = path == null ? null : methods.get(AsciiString.of(path));
        if (method == null) {
            throw Status.UNIMPLEMENTED.withDescription("unknown method " + path).asRuntimeException();
        }
        return new GrpcCall<>(stream, method);
    }

    /** Connects a stream with the handler of its method. */
    private static final class GrpcCall<Q extends Record, A extends Record> extends ServedCall<A>
            implements GrpcStream.Listener {
        private final GrpcStream stream;
        private final ApiMethod<Q, A> method;
        private final ApiCall.Listener<Q> listener;
        private boolean hasRequest;

        GrpcCall(final GrpcStream stream, final ApiMethod<Q, A> method) {
            super(method, stream.memory());
            this.stream = stream;
            this.method = method;
            if (!isUnary()) {
                stream.expectStream();
            }
            listener = open(method.handler());
        }

        @Override
        public void onRequest(final byte[] request) {
            if (hasRequest && method.kind().clientSendsOneMessage()) {
                throw Status.INTERNAL
                        .withDescription("the call has more than one request")
                        .asRuntimeException();
            }
            hasRequest = true;
            try {
                listener.onRequest(BinaryReader.read(method.requestType(), request));
            } catch (final InvalidMessageException e) {
                throw Status.INTERNAL
                        .withDescription("grpc: error unmarshalling request: " + e.getMessage())
                        .withCause(e)
                        .asRuntimeException();
            }
        }

        @Override
        public void onLastRequest() {
            listener.onLastRequest();
        }

        @Override
        public void onCancel() {
            counted(stream.endStatus());
            release();
            listener.onCancel();
        }

        @Override
        public void onReady() {
            listener.onReady();
        }

        @Override
        public @Nullable String token() {
            final CharSequence given = stream.headers().get(TOKEN);
            final CharSequence token = given == null ? stream.headers().get(HttpHeaderNames.AUTHORIZATION) : given;
            return ClientCertificates.token(stream.channel(), token);
        }

        @Override
        public @Nullable Caller certified() {
            return ClientCertificates.certified(stream.channel());
        }

        @Override
        public boolean needsLeader() {
            return stream.headers().contains(NEEDS_LEADER, "true", false);
        }

        @Override
        public long remainingNs() {
            return stream.remainingNs();
        }

        @Override
        public Object connection() {
            return stream.channel();
        }

        @Override
        boolean hasUnsentAnswers() {
            return stream.hasConnectionUnsentBytes();
        }

        @Override
        public void onEndlessWait() {
            stream.onEndlessWait();
        }

        @Override
        public void holdRequests(final int bytes) {
            stream.holdRequests(bytes);
        }

        @Override
        public void releaseRequests(final int bytes) {
            stream.releaseRequests(bytes);
        }

        @Override
        public void expectLongWait() {
            stream.expectLongWait();
        }

        @Override
        byte[] encode(final A message) {
            return BinaryWriter.toBytes(method.answerType(), message);
        }

        @Override
        void encode(final A message, final Spool target) {
            BinaryWriter.write(method.answerType(), message, target);
        }

        @Override
        void write(final byte[] message) {
            stream.send(message);
        }

        @Override
        void finish(final byte @Nullable [] message, final Status status) {
            stream.end(message, counted(status));
        }

        @Override
        void finish(final Spool message) {
            counted(Status.OK);
            stream.end(message);
        }

        @Override
        public void interrupt(final Status status) {
            stream.interrupt(status);
        }

        @Override
        public boolean isCancelled() {
            return stream.isCancelled();
        }

        @Override
        public boolean isReady(final long bytes) {
            return stream.isReady(bytes);
        }
    }
}
