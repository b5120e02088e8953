package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.FileDisk;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state machine of a leader is slow, so each duty cycle takes longer than a tick. */
@Slow
class LongCyclesTest {
    /** With 20 µs per cycle, this is 10 ms. A follower waits at least 40 ms for a heartbeat. */
    private static final int CYCLES_OF_OTHERS = 500;

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long REQUEST_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int MANY_REPLIES = 10_000;

    @TempDir
    private Path directory;

    @Test
    void shouldSendHeartbeatsInTime() {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.INVOKER)) {
            Spin.until(() -> cluster.doWork() >= 0 && cluster.leaderId() != 0);
            final int leaderId = cluster.leaderId();

            for (int cycle = 0; cycle < 20; cycle++) {
                for (int i = 0; i < CYCLES_OF_OTHERS; i++) {
                    cluster.doWorkWithout(leaderId);
                }
                cluster.doWork();
            }

            assertThat(cluster.leaderId()).isEqualTo(leaderId);
        }
    }

    /** A leader checks its lease once per cycle, and it must be valid until the next one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 200})
    void shouldEndACycleWithinATickWhenThereIsMuchWorkOfEachKind(final int commandsPerCycle) {
        final AtomicLong nowNs = new AtomicLong();
        final Member member = LocalCluster.membersOnFreePorts(1)[0];
        final NodeConfig config = NodeConfig.builder()
                .clusterId(42)
                .nodeId(1)
                .members(member)
                .dataDirectory(directory)
                .threadingMode(ThreadingMode.INVOKER)
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .build();
        final Replies replies = new Replies();
        try (RaftNode node = RaftNode.launch(
                        new MachineEnvironment(new FileDisk(), nowNs::get),
                        config,
                        slow(nowNs),
                        FatalErrorPolicy.log());
                PipelinedClient client = new PipelinedClient(ClientConfig.of(member.clientAddress()), replies)) {
            final UnsafeBuffer request = new UnsafeBuffer(new byte[Long.BYTES]);
            long longestNs = 0;
            while (replies.count < MANY_REPLIES) {
                for (int i = 0; i < commandsPerCycle; i++) {
                    client.offerCommand(request, 0, Long.BYTES);
                }
                client.offerQuery(request, 0, Long.BYTES);
                client.offerQuery(request, 0, Long.BYTES, ReadMode.LOCAL);
                client.poll();
                final long startNs = nowNs.addAndGet(1_000);
                node.doWork();
                longestNs = Math.max(longestNs, nowNs.get() - startNs);
            }

            assertThat(longestNs).isBetween(1L, TICK_NS);
        }
    }

    private static StateMachine slow(final AtomicLong nowNs) {
        return new StateMachine() {
            @Override
            public void apply(final CommittedCommand command, final ResponseWriter response) {
                nowNs.addAndGet(REQUEST_NS);
            }

            @Override
            public void query(
                    final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
                nowNs.addAndGet(REQUEST_NS);
            }

            @Override
            public void close() {
                // There are no resources to release.
            }
        };
    }

    private static final class Replies implements ReplyHandler {
        private int count;

        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            count++;
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            count++;
        }
    }
}
