package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.Replies;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.disk.SimDisk;
import io.balsa.rig.Ports;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A service that is nearly full accepts some commands of a burst, and rejects others. The client learns the outcome of each. */
class RejectedCommandsTest {
    private static final int COUNT = 40;

    private final AtomicLong nowNs = new AtomicLong(1);
    private final List<Integer> applied = new ArrayList<>();

    @Test
    void shouldLeaveNoOutcomeUnknownWhenAnswersTakeLong() {
        final Member self = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(self)
                .dataDirectory(Path.of("/node"))
                .threadingMode(ThreadingMode.INVOKER)
                .build();
        final Replies replies = new Replies();
        try (RaftNode node = RaftNode.launch(
                        new MachineEnvironment(new SimDisk(), nowNs::get),
                        config,
                        new Picky(),
                        FatalErrorPolicy.log());
                PipelinedClient client = SteppedClients.pipelined(
                        ClientConfig.of(self.clientAddress()), replies, nowNs::get, SelectorProvider.provider())) {
            final Spin.Step<RuntimeException> step = () -> {
                nowNs.addAndGet(20_000);
                client.poll();
                node.doWork();
            };
            Spin.stepUntil(step, client::isConnected);
            for (int number = 0; number < COUNT; number++) {
                assertThat(client.offerCommand(new UnsafeBuffer(new byte[] {(byte) number}), 0, 1))
                        .isPositive();
            }
            Spin.stepUntil(step, () -> client.outstandingCommands() == 0);

            assertThat(replies.commands.values())
                    .extracting(Replies.Told::status)
                    .containsOnly(ResponseStatus.OK, ResponseStatus.DISK_FULL);
            assertThat(applied)
                    .isEqualTo(IntStream.range(0, COUNT)
                            .filter(number -> number % 10 != 9)
                            .boxed()
                            .toList());
            assertThat(client.leadersFound()).isOne();
        }
    }

    /** Rejects each tenth command, and takes 50 ms for the others. */
    private final class Picky implements StateMachine {
        @Override
        public boolean canTake(
                final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
            return command.getByte(offset) % 10 != 9;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            nowNs.addAndGet(50_000_000);
            applied.add((int) command.buffer().getByte(command.offset()));
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            throw new UnsupportedOperationException("not asked");
        }

        @Override
        public void close() {}
    }
}
