package io.balsa.etcd;

import io.balsa.etcd.call.CallKind;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.protobuf.MessageType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A method of etcd's API. It can be called over gRPC and as JSON.
 *
 * @param name full name in gRPC, such as {@code etcdserverpb.KV/Range}
 * @param kind whether a call has one or many requests, and one or many answers
 * @param paths paths of the method in the JSON API
 * @param handler starts a call
 * @param counts the calls so far
 * @param <Q> type of the requests
 * @param <A> type of the answers
 */
record ApiMethod<Q extends Record, A extends Record>(
        String name,
        CallKind kind,
        List<String> paths,
        Class<Q> requestClass,
        Class<A> answerClass,
        Function<ApiCall<A>, ApiCall.Listener<Q>> handler,
        CallCounts counts) {

    /**
     * Creates a method with one request and one answer.
     *
     * @param handler returns the answer, or fails with an exception that contains the status
     */
    static <Q extends Record, A extends Record> ApiMethod<Q, A> unary(
            final String name,
            final String path,
            final Class<Q> requestType,
            final Class<A> answerType,
            final BiFunction<ApiCall<A>, Q, CompletionStage<A>> handler) {
        return new ApiMethod<>(
                name,
                CallKind.UNARY,
                List.of(path),
                requestType,
                answerType,
                call -> new UnaryListener<>(call, handler),
                new CallCounts());
    }

    /** Creates a method that returns a stream of answers. Depending on {@code kind}, it may also take a stream of requests. */
    static <Q extends Record, A extends Record> ApiMethod<Q, A> streaming(
            final String name,
            final CallKind kind,
            final String path,
            final Class<Q> requestType,
            final Class<A> answerType,
            final Function<ApiCall<A>, ApiCall.Listener<Q>> handler) {
        return new ApiMethod<>(name, kind, List.of(path), requestType, answerType, handler, new CallCounts());
    }

    /** Returns a future for the answer that is computed from {@code result}. Cancelling the returned future also cancels {@code result}. */
    static <T, A> CompletableFuture<A> cancelling(final CompletableFuture<T> result, final Function<T, A> answer) {
        final CompletableFuture<A> answers = result.thenApply(answer);
        final CompletionStage<A> end = answers;
        end.whenComplete((done, failure) -> {
            if (answers.isCancelled()) {
                result.cancel(false);
            }
        });
        return answers;
    }

    /** Returns the type of the requests. A type is built at its first use, because most methods are never called. */
    MessageType<Q> requestType() {
        return MessageType.of(requestClass);
    }

    MessageType<A> answerType() {
        return MessageType.of(answerClass);
    }

    /** Adds an older path of the method in the JSON API. */
    ApiMethod<Q, A> alsoAt(final String path) {
        return new ApiMethod<>(name, kind, List.of(paths.get(0), path), requestClass, answerClass, handler, counts);
    }

    /** Adds a check before each call. To reject a call, the check throws an exception that contains the status. */
    ApiMethod<Q, A> checking(final Consumer<ApiCall<?>> check) {
        return new ApiMethod<>(
                name,
                kind,
                paths,
                requestClass,
                answerClass,
                call -> {
                    check.accept(call);
                    return handler.apply(call);
                },
                counts);
    }

    /** Lets each unary call wait for a condition, and fail with it. The handler may then run on any thread. */
    ApiMethod<Q, A> after(final BiFunction<ApiCall<?>, @Nullable Q, CompletionStage<?>> condition) {
        return kind != CallKind.UNARY
                ? this
                : new ApiMethod<>(
                        name,
                        kind,
                        paths,
                        requestClass,
                        answerClass,
                        call -> new WaitingListener<>(call, handler.apply(call), condition),
                        counts);
    }

    private static final class WaitingListener<Q> implements ApiCall.Listener<Q> {
        private final ApiCall<?> call;
        private final ApiCall.Listener<Q> listener;
        private final BiFunction<ApiCall<?>, @Nullable Q, CompletionStage<?>> condition;
        private @Nullable Q request;

        WaitingListener(
                final ApiCall<?> call,
                final ApiCall.Listener<Q> listener,
                final BiFunction<ApiCall<?>, @Nullable Q, CompletionStage<?>> condition) {
            this.call = call;
            this.listener = listener;
            this.condition = condition;
        }

        @Override
        public void onRequest(final Q newRequest) {
            request = newRequest;
            listener.onRequest(newRequest);
        }

        @Override
        public void onLastRequest() {
            final Q complete = request;
            request = null;
            condition.apply(call, complete).whenComplete((_, failure) -> {
                if (failure == null) {
                    start();
                } else {
                    call.end(EtcdError.statusOf(failure));
                }
            });
        }

        private synchronized void start() {
            if (!call.hasEnded()) {
                listener.onLastRequest();
            }
        }

        @Override
        public synchronized void onCancel() {
            listener.onCancel();
        }
    }

    /**
     * Calls the handler only after the client has finished sending and closed its side of the stream. An earlier answer would make the
     * client reset the stream.
     */
    private static final class UnaryListener<Q, A> implements ApiCall.Listener<Q> {
        private final ApiCall<A> call;
        private final BiFunction<ApiCall<A>, Q, CompletionStage<A>> handler;
        private @Nullable Q request;
        private volatile @Nullable CompletionStage<A> pending;

        UnaryListener(final ApiCall<A> call, final BiFunction<ApiCall<A>, Q, CompletionStage<A>> handler) {
            this.call = call;
            this.handler = handler;
        }

        @Override
        public void onRequest(final Q newRequest) {
            request = newRequest;
        }

        @Override
        public void onLastRequest() {
            final Q complete = request;
            request = null;
            if (complete == null) {
                call.end(Status.INTERNAL.withDescription("the call has no request"));
                return;
            }
            try {
                final CompletionStage<A> started = handler.apply(call, complete);
                pending = started;
                started.whenComplete(this::finish);
            } catch (final RuntimeException e) {
                call.end(EtcdError.statusOf(e));
            }
        }

        @Override
        public void onCancel() {
            final CompletionStage<A> started = pending;
            if (started != null) {
                started.toCompletableFuture().cancel(false);
            }
        }

        private void finish(final @Nullable A answer, final @Nullable Throwable failure) {
            pending = null;
            if (answer == null) {
                call.end(failure == null ? Status.INTERNAL : EtcdError.statusOf(failure));
            } else {
                call.send(answer);
                call.end(Status.OK);
            }
        }
    }
}
