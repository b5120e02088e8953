package io.balsa.simulation.story;

import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;

import io.balsa.client.ClientConfig;
import io.balsa.client.ForeignFrames;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.BoundedMemoryChecker;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.story.StoryNode.Part;
import io.balsa.simulation.tcp.SimSocket;
import io.balsa.simulation.tcp.SimSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** {@link Stories} about the ports of a node that is short of file descriptors, time or memory. */
final class PortStories {
    private static final String WAITS = "a node that can do nothing waits";
    private static final String KEEPS_CLIENTS = "a client that sends stays connected";

    private static final String CLIENT_HOST = "10.0.1.1";
    private static final int SECOND_MS = 1_000;
    private static final int MOST_ACCEPTS_PER_SECOND = 10;

    /** A duty cycle of an overloaded node. The node looks for silent clients in each cycle that is this long. */
    private static final int LONG_CYCLE_MS = 100;

    private static final int COMMAND_BYTES = 4_000;
    private static final int CROWD = 500;
    private static final int BUFFER_BYTES = 16 << 10;

    private PortStories() {}

    /** The leader has no file descriptor for two members that connect. It must not use its core for attempts to accept them. */
    static void descriptorsRunOut(final StoryCluster cluster) {
        final SimSockets leader = cluster.leadOverSockets(1, 2, 3).socketsOf(SimSettings.hostOf(1));
        leader.lackDescriptors(true);
        cluster.start(4, 5);
        cluster.await("the leader cannot accept a member", () -> leader.refusals() > 0);

        cluster.pass(SECOND_MS);

        SimViolation.require(
                leader.refusals() <= MOST_ACCEPTS_PER_SECOND,
                WAITS,
                "node=1 tries to accept without a pause: attempts=%d",
                leader.refusals());
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);
        leader.lackDescriptors(false);
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /**
     * The disks of the followers hang, so the leader stops reading a client for longer than a client may be silent. Then it works off the
     * commands in long duty cycles. The pings of the client wait in the socket all that time.
     */
    static void leaderStopsReading(final StoryCluster cluster) {
        final StoryNode leader = cluster.node(1);
        leader.set(NodeSetting.ELECTION_TICKS, 50);
        leader.set(NodeSetting.CLIENT_IDLE_MS, SECOND_MS);
        leader.set(NodeSetting.UNCOMMITTED_MAX, 8);
        cluster.node(2).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.node(3).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        final PipelinedClient client = connectPatientClient(cluster);

        cluster.node(2).pause(Part.SYNCS);
        cluster.node(3).pause(Part.SYNCS);
        final UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_BYTES]);
        // The ingress ring and the uncommitted entries have room for fewer commands.
        for (long id = cluster.random().between(30, 40); id > 0; id--) {
            RegisterCommand.encode(command, 0, id, 0, false, 0, Mishap.NONE);
            SimViolation.require(
                    client.offerCommand(command, 0, COMMAND_BYTES) >= 0, StoryCluster.PROPERTY, "the client is full");
        }
        for (int ms = 0; ms < SECOND_MS + 2 * LONG_CYCLE_MS; ms += MOMENT_MS) {
            client.poll();
            cluster.pass(MOMENT_MS);
        }
        cluster.node(2).resume();
        cluster.node(3).resume();
        leader.pause(Part.DUTY_CYCLE);
        cluster.await("all commands are answered", () -> {
            cluster.pass(LONG_CYCLE_MS);
            leader.running().doConsensusWork();
            leader.running().doSyncWork();
            client.poll();
            return client.outstandingCommands() == 0;
        });

        SimViolation.require(client.leadersFound() == 1, KEEPS_CLIENTS, "node=1 has closed the connection");
        client.close();
        leader.resume();
        cluster.commit(1, 1, 2, 3);
    }

    private static PipelinedClient connectPatientClient(final StoryCluster cluster) {
        final ClientConfig config = ClientConfig.builder()
                .members(SimSettings.hostOf(1) + ":" + StoryNode.CLIENT_PORT)
                .pingInterval(Duration.ofMillis(SECOND_MS / 4))
                .silenceTimeout(Duration.ofSeconds(30))
                .requestTimeout(Duration.ofSeconds(30))
                .build();
        cluster.tcp().widen();
        final PipelinedClient client = SteppedClients.pipelined(
                config, new Successes(), cluster::nowNs, cluster.tcp().join(CLIENT_HOST, () -> {}));
        cluster.await("the client has a session", () -> {
            client.poll();
            return client.isConnected();
        });
        return client;
    }

    /** Hundreds of clients connect while the leader pauses, and then stay idle. They must share the buffers for their answers. */
    static void crowdConnects(final StoryCluster cluster) {
        final StoryNode leader = cluster.node(1);
        leader.set(NodeSetting.MAX_CONNECTIONS, CROWD);
        leader.set(NodeSetting.CONNECTION_BUFFER_BYTES, BUFFER_BYTES);
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        final Set<ByteBuffer> buffers = Collections.newSetFromMap(new IdentityHashMap<>());
        cluster.tcp().watch(sender -> (source, offset) -> {
            if (SimSettings.isNode(sender)) {
                buffers.add(source);
            }
        });

        leader.pause(Part.DUTY_CYCLE);
        final List<SimSocket> crowd = greet(cluster);
        leader.resume();
        cluster.await("all clients have an answer", () -> crowd.stream().allMatch(SimSocket::hasUnread));

        final long bytes = buffers.stream().mapToLong(ByteBuffer::capacity).sum();
        BoundedMemoryChecker.require(1, "bytes of buffers for idle clients", bytes, CROWD / 4L * BUFFER_BYTES);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);
    }

    /** Connects the crowd to node 1. Each client sends its hello. */
    private static List<SimSocket> greet(final StoryCluster cluster) {
        final SimSockets sockets = cluster.tcp().join(CLIENT_HOST, () -> {});
        final List<SimSocket> crowd = new ArrayList<>();
        for (int i = 0; i < CROWD; i++) {
            crowd.add(sockets.openSocketChannel());
            crowd.get(i).connect(new InetSocketAddress(SimSettings.hostOf(1), StoryNode.CLIENT_PORT));
        }
        cluster.pass(MOMENT_MS);
        final byte[] hello = ForeignFrames.hello(SimSettings.CLUSTER_ID);
        try {
            for (final SimSocket client : crowd) {
                client.finishConnect();
                client.write(ByteBuffer.wrap(hello));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster.pass(MOMENT_MS);
        return crowd;
    }

    /** Requires that each request succeeds. */
    private static final class Successes implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            SimViolation.require(status == ResponseStatus.OK, StoryCluster.PROPERTY, "a request ends with %s", status);
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            onCommandReply(sequence, status, buffer, offset, length);
        }
    }
}
