package io.balsa.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.network.FrameHandler;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.Member;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.fault.Effects;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SimNetworkTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final List<Member> MEMBERS = List.of(Member.parse("1=h:1:2"), Member.parse("2=h:3:4"));

    private final SimScheduler scheduler = new SimScheduler();
    private final Watch watch = new Watch();
    private final SimNetwork network = new SimNetwork(
            scheduler,
            SimRandom.of(1, "network", 0),
            new NetworkWeather(SimRandom.of(1, "weather", 0)),
            watch,
            new Effects(),
            null,
            2,
            1 << 20);

    private SimTransport join(final int nodeId) {
        return network.join(nodeId, ProtocolVersions.SPOKEN, MEMBERS, Integer.MAX_VALUE, new Taker(), () -> {});
    }

    /**
     * After a pause, a process finds that its old connection and its messages are gone. If the trace showed these messages as received, the
     * node would seem to ignore them.
     */
    @Test
    void shouldReportAMessageAsLostWhenItsConnectionEndsBeforeItIsHandled() {
        final SimTransport sender = join(1);
        final SimTransport paused = join(2);
        scheduler.runUntil(SECOND_NS);
        sender.doWork(0);
        paused.doWork(0);

        final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        assertThat(sender.offer(2, message, 0, 64, ByteBuffer.allocate(0))).isTrue();
        scheduler.runUntil(2 * SECOND_NS);
        assertThat(watch.told).containsExactly("sent");
        network.breakConnection(network.connection(1, 2));
        scheduler.runUntil(3 * SECOND_NS);
        paused.doWork(0);

        assertThat(watch.told).containsExactly("sent", "lost");
        assertThat(network.underWay(1, 2)).isZero();
    }

    @Test
    void shouldDeliverAMessageLateAfterADelay() {
        final SimTransport sender = join(1);
        final SimTransport receiver = join(2);
        scheduler.runUntil(SECOND_NS);
        sender.doWork(0);
        receiver.doWork(0);

        network.clog(1, 2, true);
        assertThat(sender.offer(2, new UnsafeBuffer(new byte[64]), 0, 64, ByteBuffer.allocate(0)))
                .isTrue();
        scheduler.runUntil(2 * SECOND_NS);
        receiver.doWork(0);
        assertThat(watch.told).containsExactly("sent");
        network.clog(1, 2, false);
        scheduler.runUntil(3 * SECOND_NS);
        receiver.doWork(0);

        assertThat(watch.told).containsExactly("sent", "taken");
    }

    private static final class Taker implements FrameHandler {
        @Override
        public boolean onFrame(final int fromPeerId, final DirectBuffer buffer, final int offset, final int length) {
            return true;
        }

        @Override
        public void onPeerConnected(final int peerId) {}

        @Override
        public void onPeerDisconnected(final int peerId) {}
    }

    private static final class Watch implements MessageWatch {
        private final List<String> told = new ArrayList<>();

        @Override
        public void onSend(final SimMessage message) {
            told.add("sent");
        }

        @Override
        public void onEcho(final SimMessage message) {
            told.add("again");
        }

        @Override
        public void onDeliver(final SimMessage message) {
            told.add("taken");
        }

        @Override
        public void onLose(final SimMessage message, final String reason) {
            told.add("lost");
        }

        @Override
        public void onRefused(final SimMessage message) {
            told.add("refused");
        }
    }
}
