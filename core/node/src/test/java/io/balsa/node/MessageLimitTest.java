package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.WireFrame;
import io.balsa.disk.SimDisk;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.testing.Spin;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The settings of a node limit what it sends, but not what it accepts. */
class MessageLimitTest implements FrameHandler {
    private static final int LENGTH = 100_000;

    private final Member[] members = LocalCluster.membersOnFreePorts(2);
    private final List<String> events = new ArrayList<>();
    private long nowNs;

    @Test
    void shouldAcceptAMessageThatIsLongerThanItsOwnSettingsAllow() {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
        WireFrame.putLength(message, 0, LENGTH);
        try (MachineEnvironment one = new MachineEnvironment(new SimDisk(), () -> 0);
                MachineEnvironment other = new MachineEnvironment(new SimDisk(), () -> 0);
                Transport sender = open(one, 1, 2 * LENGTH);
                Transport receiver = open(other, 2, 4 << 10)) {
            final IntSupplier step = () ->
                    one.arrivals().poll() + other.arrivals().poll() + sender.doWork(++nowNs) + receiver.doWork(nowNs);
            Spin.until(() -> step.getAsInt() >= 0 && sender.isConnected(2) && receiver.isConnected(1));

            assertThat(sender.offer(2, message, 0, LENGTH, ByteBuffer.allocate(0)))
                    .isTrue();
            Spin.until(() -> step.getAsInt() >= 0 && !events.isEmpty());

            assertThat(events).containsExactly("received " + LENGTH);
        }
    }

    private Transport open(final MachineEnvironment environment, final int nodeId, final int appendBytes) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(Path.of("unused"))
                .set(NodeSetting.APPEND_MAX_BYTES, appendBytes)
                .set(NodeSetting.MAX_COMMAND_BYTES, 16)
                .build();
        return environment.openTransport(
                config, new NodeIdentity(7, nodeId, 1), this, appendBytes, new NetworkCounters());
    }

    @Override
    public boolean onFrame(final int fromPeerId, final DirectBuffer buffer, final int offset, final int length) {
        return events.add("received " + length);
    }

    @Override
    public void onPeerConnected(final int peerId) {}

    @Override
    public void onPeerDisconnected(final int peerId) {
        events.add("disconnected");
    }
}
