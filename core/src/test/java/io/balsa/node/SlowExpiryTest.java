package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.ClockLag;
import io.balsa.codec.EntryType;
import io.balsa.disk.FileDisk;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many leases expire on a machine that needs simulated time for each timer. */
@ExtendWith(QuietNodes.class)
@Slow
class SlowExpiryTest {
    private static final int COUNT = 1_000;
    private static final long RENEWED_ID = 1_000_000;
    private static final long TTL_MS = 2_000;
    private static final long START_MS = 1_800_000_000_000L;

    private final KvStateMachine store = new KvStateMachine();
    private final AtomicLong passedMs = new AtomicLong();
    private long timerMs;
    private RaftNode node;

    @TempDir
    private Path folder;

    @BeforeEach
    void launch() {
        final Environment environment =
                new MachineEnvironment(new FileDisk(), () -> TimeUnit.MILLISECONDS.toNanos(passedMs.get())) {
                    @Override
                    public long timeMs() {
                        return START_MS + passedMs.get();
                    }
                };
        final TimedStateMachine slow = (TimedStateMachine) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {TimedStateMachine.class}, (_, method, arguments) -> {
                    if (method.getName().equals("onTimer")) {
                        passedMs.addAndGet(timerMs);
                    }
                    return method.invoke(store, arguments);
                });
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(folder)
                .threadingMode(ThreadingMode.INVOKER)
                .set(NodeSetting.APPLY_BATCH, 1)
                .build();
        node = RaftNode.launch(environment, config, slow, FatalErrorPolicy.log());
        run(() -> node.status().commandVersion() == store.commandVersion());
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** @param spreadMs the other leases end within this time */
    @ParameterizedTest
    @CsvSource({"10, 0", "10, 1000", "3, 0", "0, 0"})
    void shouldEndOnlyTheLeasesThatAreNotRenewed(final long costMs, final long spreadMs) {
        for (int id = 1; id <= COUNT; id++) {
            await(node.submit(KvLeaseLayout.grant(id, 1_000 + id * spreadMs / COUNT)));
        }
        await(node.submit(KvLeaseLayout.grant(RENEWED_ID, TTL_MS)));
        timerMs = costMs;
        final long workMs = costMs * COUNT;

        // That includes the jump with which the clock catches up.
        final long endMs = passedMs.get() + workMs + 15_000;
        while (passedMs.get() < endMs) {
            pass(TTL_MS / 3);
            assertThat(KvLeaseLayout.renewed(await(node.submit(KvLeaseLayout.renew(RENEWED_ID)))))
                    .as("after %d ms", passedMs.get())
                    .containsExactly(TTL_MS);
        }
        assertThat(leaseCount()).isEqualTo(1);

        final long renewedMs = passedMs.get();
        run(() -> leaseCount() == 0);
        assertThat(passedMs.get() - renewedMs).isBetween(TTL_MS, TTL_MS + 200);
    }

    @ParameterizedTest
    @CsvSource({"1", "10"})
    void shouldLogTheTimeOfDayWhileTheClockLags(final long costMs) {
        for (int id = 1; id <= COUNT; id++) {
            await(node.submit(KvLeaseLayout.grant(id, 1_000)));
        }
        timerMs = costMs;
        pass(1_200);
        await(node.submit(KvLeaseLayout.renew(1)));
        pass(200);

        await(node.submit(KvLeaseLayout.renew(1)));

        final LogCursor entry = node.replica().log().newCursor();
        entry.seek(node.status().lastIndex() - 1);
        assertThat(entry.next(node.status().lastIndex())).isTrue();
        assertThat(entry.type()).isEqualTo(EntryType.TIME);
        assertThat(entry.payloadLength()).isEqualTo(ClockLag.END);
        assertThat(ClockLag.timeOfDayMs(entry.buffer(), entry.payloadOffset(), entry.payloadLength()))
                .isEqualTo(START_MS + passedMs.get());
    }

    private int leaseCount() {
        return KvLeaseLayout.decodeLeases(await(node.query(KvLeaseLayout.leases(0))))
                .size();
    }

    /** Only timers take time. They wait for the client's thread, so that its speed does not change the result. */
    private byte[] await(final CompletableFuture<byte[]> answer) {
        Spin.stepUntil(node::doWork, answer::isDone);
        return Spin.join(answer);
    }

    private void pass(final long ms) {
        final long endMs = passedMs.get() + ms;
        run(() -> passedMs.get() >= endMs);
    }

    private void run(final BooleanSupplier isDone) {
        Spin.stepUntil(
                () -> {
                    passedMs.addAndGet(10);
                    node.doWork();
                },
                isDone);
    }
}
