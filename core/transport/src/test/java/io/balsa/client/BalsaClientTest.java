package io.balsa.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Spin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BalsaClientTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private final List<BalsaClient> clients = new ArrayList<>();

    @AfterEach
    void close() {
        clients.forEach(BalsaClient::close);
        cluster.close();
    }

    @Test
    void shouldAnswerCommandsAndQueriesWhenConnected() {
        final BalsaClient client = connect();

        assertThat(run(() -> text(client.command(bytes("a"))))).isEqualTo("applied a");
        assertThat(run(() -> text(client.query(bytes("q"))))).isEqualTo("answer to q after 1");
    }

    @Test
    void shouldApplyInOrderWhenOneCallerSendsManyAtOnce() {
        final BalsaClient client = connect();
        final List<CompletableFuture<byte[]>> futures = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            futures.add(client.commandAsync(bytes("c" + i)));
        }
        final CompletableFuture<Void> all = CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new));
        cluster.runUntil(all::isDone);

        assertThat(cluster.applied).hasSize(500).first().isEqualTo("c0");
        assertThat(cluster.applied).last().isEqualTo("c499");
        assertThat(text(Spin.join(futures.get(499)))).isEqualTo("applied c499");
    }

    @Test
    void shouldAnswerEveryCallerWhenManyShareTheClient() {
        final BalsaClient client = connect();
        final List<CompletableFuture<String>> callers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            final String name = "caller" + i;
            callers.add(supply(() -> {
                String last = "";
                for (int j = 0; j < 25; j++) {
                    last = text(client.command(bytes(name + "-" + j)));
                }
                return last;
            }));
        }
        cluster.runUntil(() -> callers.stream().allMatch(CompletableFuture::isDone));

        assertThat(callers.stream().map(Spin::join)).contains("applied caller3-24");
        assertThat(cluster.applied).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void shouldKeepWorkingWhenTheLeaderDies() {
        final BalsaClient client = connect();
        cluster.node(1).mute = true;
        final CompletableFuture<byte[]> answer = client.commandAsync(bytes("a"));
        cluster.runUntil(() -> cluster.applied.size() == 1);

        cluster.kill(1);
        cluster.elect(2);
        cluster.runUntil(answer::isDone);

        assertThat(text(Spin.join(answer))).isEqualTo("applied a");
        assertThat(cluster.applied).containsExactly("a");
    }

    @Test
    void shouldRepeatTheCommandWhenTheSessionWasEvictedBeforeItWasApplied() {
        final BalsaClient client = connect();
        run(() -> text(client.command(bytes("a"))));
        cluster.sessions.clear();

        assertThat(run(() -> text(client.command(bytes("b"))))).isEqualTo("applied b");
        assertThat(cluster.applied).containsExactly("a", "b");
    }

    @Test
    void shouldNameTheLimitWhenACommandIsTooLarge() {
        final BalsaClient client = connect();

        assertThatThrownBy(() -> run(() -> text(client.command(new byte[FakeNode.MAX_COMMAND_BYTES + 1]))))
                .isInstanceOf(CommandTooLargeException.class)
                .hasMessageContaining("length=4097, limit=4096");
        assertThat(run(() -> text(client.command(bytes("a"))))).isEqualTo("applied a");
    }

    @Test
    void shouldReportThatTheCommandWasAppliedWhenItsResponseIsLost() {
        final BalsaClient client = connect();
        cluster.node(1).commandStatus = ResponseStatus.RESPONSE_TOO_LARGE;

        assertThatThrownBy(() -> run(() -> text(client.command(bytes("a")))))
                .isInstanceOf(ResponseLostException.class)
                .hasMessageContaining("was applied");
    }

    @Test
    void shouldFailToConnectAndNameBothIdsWhenTheClusterIsWrong() {
        final ClientConfig config =
                ClientConfig.builder().members(cluster.members()).clusterId(5).build();

        assertThatThrownBy(() -> run(() -> BalsaClient.connect(config)))
                .isInstanceOf(ConnectionRefusedException.class)
                .hasMessageContaining("client's clusterId=5")
                .hasMessageContaining("node's clusterId=77");
    }

    @Test
    void shouldFailToConnectWhenThereIsNoLeader() {
        cluster.elect(0);
        final ClientConfig config = ClientConfig.builder()
                .members(cluster.members())
                .requestTimeout(Duration.ofMillis(100))
                .build();

        assertThatThrownBy(() -> run(() -> BalsaClient.connect(config)))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining("timeoutMs=100")
                .hasMessageContaining("problems=");

        // On a slow machine, no node answers that soon. So this client has the clock of the test.
        try (ClientDriver driver = new ClientDriver(cluster, new Replies())) {
            final PipelinedClient client = driver.open(config);
            driver.runUntil(() -> client.whyNotSent().contains("is not the leader"));
        }
    }

    @Test
    void shouldAnswerRequestsThatWereMadeBeforeThereWasALeader() {
        cluster.elect(0);
        final BalsaClient client = open();
        final CompletableFuture<byte[]> command = client.commandAsync(bytes("a"));
        final CompletableFuture<byte[]> query = client.queryAsync(bytes("q"));
        loseLeader();
        assertThat(command).isNotDone();
        assertThat(query).isNotDone();

        cluster.elect(2);
        cluster.runUntil(() -> command.isDone() && query.isDone());

        assertThat(text(Spin.join(command))).isEqualTo("applied a");
        assertThat(text(Spin.join(query))).startsWith("answer to q");
    }

    @Test
    void shouldFindTheLeaderWhenANodeOfAnotherClusterAnswersFirst() {
        cluster.elect(2);
        cluster.replaceByStranger(1);
        final BalsaClient client = open();

        assertThat(run(() -> text(client.command(bytes("a"))))).isEqualTo("applied a");
    }

    @Test
    void shouldAnswerQueriesAndRejectCommandsWhenTheLeadersDiskIsFull() {
        cluster.node(1).roomBytes = 0;
        final BalsaClient client = connect();

        assertThatThrownBy(() -> run(() -> client.command(bytes("a"))))
                .isInstanceOf(LeaderDiskFullException.class)
                .hasMessageContaining("not applied")
                .hasMessageContaining(cluster.address(1));
        assertThat(run(() -> text(client.query(bytes("q"))))).isEqualTo("answer to q after 0");

        cluster.node(1).roomBytes = Integer.MAX_VALUE;
        cluster.runUntil(() -> !cluster.sessions.isEmpty());
        assertThat(run(() -> repeatWhileFull(client, "b"))).isEqualTo("applied b");
    }

    /** The error message tells the caller to repeat the command. The node may have room before the client knows it. */
    private static String repeatWhileFull(final BalsaClient client, final String command) {
        final AtomicReference<String> answer = new AtomicReference<>();
        Spin.poll(
                "room for " + command,
                Spin.LIMIT,
                LeaderDiskFullException.class,
                () -> answer.compareAndSet(null, text(client.command(bytes(command)))));
        return answer.get();
    }

    @Test
    void shouldAcceptRequestsFromItsOwnThreadWhenTheQueueIsFull() {
        final ClientConfig config = ClientConfig.builder()
                .members(cluster.members())
                .maxOutstanding(1)
                .build();
        final BalsaClient client = run(() -> BalsaClient.connect(config));
        clients.add(client);

        final CompletableFuture<List<CompletableFuture<byte[]>>> asked = client.commandAsync(bytes("a"))
                .thenApply(response -> Stream.of("b", "c", "d")
                        .map(text -> client.commandAsync(bytes(text)))
                        .toList());
        cluster.runUntil(() -> asked.isDone() && Spin.join(asked).stream().allMatch(CompletableFuture::isDone));

        assertThat(cluster.applied).containsExactly("a", "b", "c", "d");
    }

    @Test
    void shouldStillWaitForEventsWhenACallbackInterruptsItsThread() {
        final BalsaClient client = connect();
        final CompletableFuture<Void> interrupted = client.commandAsync(bytes("a"))
                .thenRun(() -> Thread.currentThread().interrupt());
        cluster.runUntil(interrupted::isDone);

        final CompletableFuture<Boolean> isInterrupted = client.commandAsync(bytes("b"))
                .thenApply(response -> Thread.currentThread().isInterrupted());
        cluster.runUntil(isInterrupted::isDone);

        assertThat(Spin.join(isInterrupted)).isFalse();
    }

    @Test
    void shouldFailOutstandingRequestsWhenClosed() {
        final BalsaClient client = connect();
        cluster.node(1).busy = true;
        final CompletableFuture<byte[]> command = client.commandAsync(bytes("a"));
        cluster.runUntil(() -> cluster.node(1).gateway().counters().commands() == 1);

        client.close();

        assertThat(command).isCompletedExceptionally();
        assertThatThrownBy(() -> Spin.join(command)).hasCauseInstanceOf(IndeterminateOutcomeException.class);
        assertThatThrownBy(() -> client.command(bytes("b")))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("client is closed");
    }

    @Test
    void shouldCloseWhenClosedFromItsOwnThread() {
        final BalsaClient client = connect();
        final CompletableFuture<Void> closed = client.commandAsync(bytes("a")).thenRun(client::close);

        cluster.runUntil(closed::isDone);

        assertThat(closed).isCompleted();
        assertThatThrownBy(() -> client.command(bytes("b"))).hasMessageContaining("client is closed");
    }

    @Test
    void shouldRejectBlockingCallsFromItsOwnThread() {
        final BalsaClient client = connect();
        final CompletableFuture<byte[]> chained =
                client.commandAsync(bytes("a")).thenApply(response -> client.command(bytes("b")));
        cluster.runUntil(chained::isDone);

        assertThatThrownBy(() -> Spin.join(chained)).hasCauseInstanceOf(IllegalStateException.class);
        run(() -> text(client.command(bytes("c"))));
        assertThat(cluster.applied).containsExactly("a", "c");
    }

    @Test
    void shouldApplyTheOriginalCommandWhenAnInterruptedCallerReusesItsArray() {
        final BalsaClient client = connect();
        loseLeader();
        final byte[] array = bytes("x");
        final CompletableFuture<Thread> caller = new CompletableFuture<>();
        final CompletableFuture<String> call = supply(() -> {
            caller.complete(Thread.currentThread());
            return text(client.command(array));
        });
        cluster.runUntil(() -> caller.isDone() && Spin.join(caller).getState() == Thread.State.WAITING);
        Spin.join(caller).interrupt();
        cluster.runUntil(call::isDone);

        array[0] = 'y';
        final CompletableFuture<byte[]> next = client.commandAsync(array);
        cluster.elect(1);
        cluster.runUntil(next::isDone);

        assertThatThrownBy(() -> Spin.join(call)).hasCauseInstanceOf(IndeterminateOutcomeException.class);
        assertThat(cluster.applied).containsExactly("x", "y");
    }

    @Test
    void shouldApplyTheOriginalCommandWhenTheFutureIsCancelledAndTheArrayReused() {
        final BalsaClient client = connect();
        loseLeader();
        final byte[] array = bytes("x");
        client.commandAsync(array).cancel(true);

        array[0] = 'y';
        final CompletableFuture<byte[]> next = client.commandAsync(array);
        cluster.elect(1);
        cluster.runUntil(next::isDone);

        assertThat(cluster.applied).containsExactly("x", "y");
    }

    @Test
    void shouldServeOtherCallersWhenOneCallerPassesNull() {
        final BalsaClient client = connect();

        assertThatThrownBy(() -> client.command(nothing())).isInstanceOf(NullPointerException.class);

        assertThat(run(() -> text(client.command(bytes("a"))))).isEqualTo("applied a");
    }

    @Test
    void shouldReportThatNothingWasSentWhenTheCallerIsAlreadyInterrupted() {
        final BalsaClient client = connect();

        assertThatThrownBy(() -> run(() -> {
                    Thread.currentThread().interrupt();
                    return client.command(bytes("a"));
                }))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("not sent")
                .hasMessageContaining("interrupted");
        assertThat(cluster.applied).isEmpty();
    }

    @Test
    void shouldReportAnUnknownOutcomeWhenTheCallerIsInterrupted() {
        final BalsaClient client = connect();
        cluster.node(1).mute = true;
        final CompletableFuture<Thread> caller = new CompletableFuture<>();
        final CompletableFuture<String> call = supply(() -> {
            caller.complete(Thread.currentThread());
            return text(client.command(bytes("a")));
        });
        cluster.runUntil(() -> caller.isDone() && cluster.applied.size() == 1);

        Spin.join(caller).interrupt();
        cluster.runUntil(call::isDone);

        assertThatThrownBy(() -> Spin.join(call)).hasCauseInstanceOf(IndeterminateOutcomeException.class);
    }

    /** A null value, which a caller without a null checker may pass. */
    @SuppressWarnings("NullAway")
    private static byte[] nothing() {
        return null;
    }

    /** After this, the client knows that there is no leader, so requests stay in its queue. */
    private void loseLeader() {
        cluster.elect(0);
        cluster.runUntil(() -> cluster.node(2).gateway().counters().accepted() > 0);
    }

    private BalsaClient connect() {
        final ClientConfig config = ClientConfig.builder()
                .members(cluster.members())
                .clusterId(FakeCluster.CLUSTER_ID)
                .requestTimeout(Spin.LIMIT)
                .build();
        final BalsaClient client = run(() -> BalsaClient.connect(config));
        clients.add(client);
        return client;
    }

    /** Creates a client without waiting for a leader. */
    private BalsaClient open() {
        final BalsaClient client = BalsaClient.open(ClientConfig.builder()
                .members(cluster.members())
                .clusterId(FakeCluster.CLUSTER_ID)
                .requestTimeout(Spin.LIMIT)
                .build());
        clients.add(client);
        return client;
    }

    /** Runs a blocking call on another thread and steps the cluster meanwhile. */
    private <T> T run(final Supplier<T> call) {
        final CompletableFuture<T> result = supply(call);
        cluster.runUntil(result::isDone);
        try {
            return Spin.join(result);
        } catch (final CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private static <T> CompletableFuture<T> supply(final Supplier<T> call) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final Thread thread = new Thread(() -> {
            try {
                result.complete(call.get());
            } catch (final RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    private static byte[] bytes(final String text) {
        return FakeCluster.bytes(text);
    }

    private static String text(final byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
