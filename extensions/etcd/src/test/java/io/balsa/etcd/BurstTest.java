package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests bursts of calls without deadlines, and masses of watches. The node has a heap of 128 MiB, and ends if that is not enough. */
@Thorough
final class BurstTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    /** The field {@code fragment} of a request for a watch. The classes of jetcd lack it. */
    private static final byte[] FRAGMENT = {8 << 3, 1};

    @TempDir
    private Path folder;

    private final List<ManagedChannel> channels = new ArrayList<>();
    private GatewayProcess node;

    @BeforeEach
    void start() throws IOException {
        node = new GatewayProcess(folder, "1g");
        node.awaitStart();
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "put, 40000, 1, 1",
        "put, 40000, 200, 1",
        "put, 100, 1, 1000000",
        "put, 1500, 50, 100000",
        "range, 20000, 1, 1000",
        "range, 2000, 1, 100000",
        "scan, 300, 1, 20000",
        "grant, 20000, 2, 1",
        "lock, 20000, 1, 1"
    })
    void shouldAnswerEveryCallOfABurst(final String kind, final int count, final int connections, final int valueBytes)
            throws Exception {
        final PutRequest put = put(KEY, valueBytes);
        for (int i = 0; i < connections; i++) {
            KVGrpc.newBlockingStub(connect()).withWaitForReady().put(put);
        }

        final RangeRequest.Builder range = RangeRequest.newBuilder().setKey(KEY);
        if (kind.equals("scan")) {
            // Each answer needs two responses of the store.
            IntStream.range(0, 100)
                    .forEach(i -> KVGrpc.newBlockingStub(channels.getFirst()).put(put(key(i), valueBytes)));
            range.setRangeEnd(ByteString.copyFromUtf8("l"));
        }

        final List<Future<?>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final ManagedChannel channel = channels.get(i % connections);
            calls.add(
                    switch (kind) {
                        case "put" -> KVGrpc.newFutureStub(channel).put(put);
                        case "range", "scan" ->
                            Futures.transform(
                                    KVGrpc.newFutureStub(channel).range(range.build()),
                                    RangeResponse::getCount,
                                    Runnable::run);
                        case "grant" ->
                            LeaseGrpc.newFutureStub(channel)
                                    .leaseGrant(LeaseGrantRequest.newBuilder()
                                            .setTTL(600)
                                            .build());
                        default ->
                            LockGrpc.newFutureStub(channel)
                                    .lock(LockRequest.newBuilder()
                                            .setName(key(i))
                                            .build());
                    });
        }

        for (final Future<?> call : calls) {
            assertThat(call.get()).isNotNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 3000, 4", "1000, 5, 4", "100, 1, 1000000"})
    void shouldAnswerEveryRequestOfABurstAsJson(final int connections, final int each, final int valueLength)
            throws Exception {
        final String body = "{\"key\":\"YQ==\",\"value\":\"" + "A".repeat(valueLength) + "\"}";
        final byte[] request =
                ("POST /v3/kv/put HTTP/1.1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body).getBytes(UTF_8);
        final List<Future<Long>> answers = new ArrayList<>();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < connections; i++) {
                final Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
                final Future<?> unused = threads.submit(() -> {
                    for (int sent = 0; sent < each; sent++) {
                        socket.getOutputStream().write(request);
                    }
                    return each;
                });
                answers.add(threads.submit(() -> {
                    try (socket;
                            Scanner text = new Scanner(socket.getInputStream(), UTF_8)) {
                        return text.findAll("HTTP/1.1 \\d{3}")
                                .limit(each)
                                .filter(status -> status.group().endsWith("200"))
                                .count();
                    }
                }));
            }
        }

        assertThat(answers).allMatch(answered -> answered.resultNow() == each);
    }

    /** jetcd opens a stream for each watch. */
    @Test
    void shouldRefuseTooManyStreamsAndAnswerTheOtherCallsOfTheirClient() throws Exception {
        final ManagedChannel channel = connect();
        final int count = 34_000;
        final Semaphore room = new Semaphore(1000);
        final Set<String> results = ConcurrentHashMap.newKeySet();
        final Consumer<String> onResult = result -> {
            results.add(result.replaceFirst(".*: ", ""));
            room.release();
        };

        for (int i = 0; i < count; i++) {
            room.acquire();
            watch(channel, answer -> onResult.accept(answer.getCancelReason()), onResult)
                    .onNext(create(key(i), 0));
        }
        room.acquire(1000);

        assertThat(results).containsExactlyInAnyOrder("", "too many requests");
        final List<? extends Future<?>> puts = IntStream.range(0, 2000)
                .mapToObj(_ -> KVGrpc.newFutureStub(channel).put(put(KEY, 1)))
                .toList();
        for (final Future<?> put : puts) {
            assertThat(put.get()).isNotNull();
        }
    }

    @Test
    void shouldGiveEachResumedWatchItsEvent() throws Exception {
        final ManagedChannel channel = connect();
        final int count = 10_000;
        for (int i = 0; i < 300; i++) {
            putHundred(channel, number -> key(number).concat(KEY));
        }
        for (int i = 0; i < count; i += 100) {
            final int first = i;
            putHundred(channel, number -> key(first + number));
        }
        final BlockingQueue<Object> keys = new LinkedBlockingQueue<>();
        final StreamObserver<WatchRequest> requests = watch(
                channel,
                answer -> answer.getEventsList()
                        .forEach(event -> keys.add(event.getKv().getKey())),
                keys::add);

        IntStream.range(0, count).forEach(i -> requests.onNext(create(key(i), 2 + i % 300)));

        final Set<Object> received = new HashSet<>();
        for (int i = 0; i < count; i++) {
            received.add(keys.take());
        }
        assertThat(received)
                .isEqualTo(IntStream.range(0, count).mapToObj(BurstTest::key).collect(Collectors.toSet()));
    }

    @Test
    void shouldKeepFragmentsOfShortKeysWithinTheLimitForRequests() throws Exception {
        final ManagedChannel channel = connect();
        final int count = 50_000;
        for (int i = 0; i < count; i += 100) {
            final int first = i;
            putHundred(channel, number -> key(first + number));
        }
        final ByteString end = ByteString.copyFromUtf8("l");
        final BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        watch(channel, answers::add, _ -> {})
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(KEY)
                                .setRangeEnd(end)
                                .setPrevKv(true)
                                .mergeFrom(FRAGMENT))
                        .build());
        answers.take();

        KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(KEY)
                        .setRangeEnd(end)
                        .build());

        for (int events = 0; events < count; ) {
            final WatchResponse fragment = answers.take();
            events += fragment.getEventsCount();
            assertThat(fragment.getSerializedSize()).isLessThan(1_572_864);
            assertThat(fragment.getUnknownFields().hasField(7)).isEqualTo(events < count);
        }
    }

    private ManagedChannel connect() {
        channels.add(NettyChannelBuilder.forAddress("127.0.0.1", node.port())
                .usePlaintext()
                .directExecutor()
                .build());
        return channels.getLast();
    }

    private static void putHundred(final ManagedChannel channel, final IntFunction<ByteString> keys) {
        final TxnRequest.Builder transaction = TxnRequest.newBuilder();
        IntStream.range(0, 100)
                .forEach(i -> transaction.addSuccess(RequestOp.newBuilder().setRequestPut(put(keys.apply(i), 1))));
        KVGrpc.newBlockingStub(channel).withWaitForReady().txn(transaction.build());
    }

    private static StreamObserver<WatchRequest> watch(
            final ManagedChannel channel, final Consumer<WatchResponse> onAnswer, final Consumer<String> onError) {
        return WatchGrpc.newStub(channel).withWaitForReady().watch(new StreamObserver<>() {
            @Override
            public void onNext(final WatchResponse answer) {
                onAnswer.accept(answer);
            }

            @Override
            public void onError(final Throwable error) {
                onError.accept(String.valueOf(error.getMessage()));
            }

            @Override
            public void onCompleted() {
                onError.accept("the stream has ended");
            }
        });
    }

    private static WatchRequest create(final ByteString key, final long startRevision) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key).setStartRevision(startRevision))
                .build();
    }

    private static PutRequest put(final ByteString key, final int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }

    private static ByteString key(final int number) {
        return ByteString.copyFromUtf8("key-" + number);
    }
}
