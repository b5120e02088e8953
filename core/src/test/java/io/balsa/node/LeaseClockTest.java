package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.FileDisk;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lease lasts for its time to live, however the leader's time of day is set. */
@ExtendWith(QuietNodes.class)
@Slow
class LeaseClockTest {
    private static final long TTL_MS = 3_000;

    private final KvStateMachine store = new KvStateMachine();
    private long passedMs;
    private long shiftMs = 1_800_000_000_000L;

    @TempDir
    private Path folder;

    /** The time of day is set twice: three seconds before the grant, and soon after it. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, 120",
        "0, 300, 1500",
        "0, 1200, 1500",
        "0, 100000, 1500",
        "0, -100000, 1500",
        "-100000, 100000, 1500",
        "-100000, 700, 1500",
        "300, 300, 1500"
    })
    void shouldNotEndALeaseEarly(final long stepBeforeMs, final long stepAfterMs, final long mostLateMs) {
        try (RaftNode node = launch()) {
            run(node, () -> node.status().commandVersion() == store.commandVersion());
            grant(node, 1, 100 * TTL_MS);
            shiftMs += stepBeforeMs;
            final long grantMs = passedMs + 3_000;
            run(node, () -> passedMs == grantMs);
            grant(node, 2, TTL_MS);
            run(node, () -> passedMs >= grantMs + 200);

            shiftMs += stepAfterMs;

            run(
                    node,
                    () -> KvLeaseLayout.decodeLeases(await(node, node.query(KvLeaseLayout.leases(1))))
                            .isEmpty());
            assertThat(passedMs - grantMs).isBetween(TTL_MS, TTL_MS + mostLateMs);
        }
    }

    private RaftNode launch() {
        final Environment environment =
                new MachineEnvironment(new FileDisk(), () -> TimeUnit.MILLISECONDS.toNanos(passedMs)) {
                    @Override
                    public long timeMs() {
                        return passedMs + shiftMs;
                    }
                };
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(folder)
                .threadingMode(ThreadingMode.INVOKER)
                .build();
        return RaftNode.launch(environment, config, store, FatalErrorPolicy.log());
    }

    private void grant(final RaftNode node, final long id, final long ttlMs) {
        final byte[] answer = await(node, node.submit(KvLeaseLayout.grant(id, ttlMs)));
        assertThat(KvLeaseLayout.granted(answer).id()).isEqualTo(id);
    }

    /** No time passes, because the answer may wait for another thread. */
    private static byte[] await(final RaftNode node, final CompletableFuture<byte[]> answer) {
        Spin.stepUntil(node::doWork, answer::isDone);
        return Spin.join(answer);
    }

    private void run(final RaftNode node, final BooleanSupplier isDone) {
        Spin.stepUntil(
                () -> {
                    passedMs += 10;
                    node.doWork();
                },
                isDone);
    }
}
