package io.balsa.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.consensus.RaftStatus;
import io.balsa.disk.SimDisk;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.node.Environment;
import io.balsa.node.LeadershipListener;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedEnvironment;
import io.balsa.node.SteppedNode;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thoroughness;
import java.nio.ByteBuffer;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Sleep changes nothing: elections, leases, leadership notices and timers happen in the same millisecond as on nodes that wake at each tick. */
@ExtendWith(QuietNodes.class)
@Slow
class SleepTest {
    private static final long MILLI_NS = 1_000_000;
    private static final int NODES = 3;
    private static final int PERIOD_MS = 4_000;

    @Test
    void shouldActAtTheSameTimesWithFewerWakeUps() {
        for (int seed = 1; seed <= Thoroughness.cases(1, 20); seed++) {
            final Run ticking = new Run(seed, false);
            final Run sleeping = new Run(seed, true);

            assertThat(sleeping.events).as("seed=%d", seed).isEqualTo(ticking.events);
            assertThat(String.join(" ", sleeping.events)).contains("leading", "following", "timer");
            assertThat(sleeping.timeouts).as("seed=%d", seed).isLessThan(ticking.timeouts * 3 / 4);
        }
    }

    /** A cluster whose leader is cut off from time to time. The connections stay open, and messages take no time. */
    private static final class Run {
        private final List<String> events = new ArrayList<>();
        private final List<Node> nodes = new ArrayList<>();
        private final boolean sleeps;
        private long nowMs = 1;
        private int cutId;
        private int timeouts;

        Run(final int seed, final boolean sleeps) {
            this.sleeps = sleeps;
            final Random random = new Random(seed);
            // No two nodes tick in the same millisecond, so the order of a tick and a message is always defined.
            for (int id = 1; id <= NODES; id++, nowMs++) {
                nodes.add(new Node(this, id, SimRandom.of(seed, "node", id)));
            }
            nodes.forEach(node -> nodes.stream()
                    .filter(peer -> peer != node)
                    .forEach(peer -> node.inbox.add(() -> node.handler.onPeerConnected(peer.id))));
            pass(PERIOD_MS / 2);
            nodes.forEach(node -> node.inbox.add(node::openSession));
            for (int cut = 0; cut < 4; cut++) {
                pass(PERIOD_MS + random.nextInt(PERIOD_MS));
                cutId = nodes.get(0).stepped.raft().leaderId();
                pass(PERIOD_MS / 2);
                cutId = 0;
            }
            nodes.forEach(node -> node.stepped.node().close());
        }

        private void pass(final int ms) {
            for (final long endMs = nowMs + ms; nowMs < endMs; nowMs++) {
                do {
                    nodes.forEach(Node::step);
                } while (nodes.stream().anyMatch(node -> !node.inbox.isEmpty()));
            }
        }
    }

    /** A node with its transport, its listener and a service that always has a timer. */
    private static final class Node implements Transport, TimedStateMachine, SessionStateMachine, LeadershipListener {
        private static final int TIMER_MS = 2_777;

        private final Queue<Runnable> inbox = new ArrayDeque<>();
        private final Run run;
        private final int id;
        private final SteppedNode stepped;
        private FrameHandler handler;
        private Timers timers;
        private long dueNs;
        private String state = "";

        Node(final Run run, final int id, final SimRandom random) {
            this.run = run;
            this.id = id;
            final SelectorProvider sockets =
                    new SimTcp(new SimScheduler(), random).join(SimSettings.hostOf(id), () -> {});
            final Environment environment =
                    new SteppedEnvironment(new SimDisk(), () -> run.nowMs * MILLI_NS, random::nextLong, sockets) {
                        @Override
                        public long timeMs() {
                            return run.nowMs;
                        }

                        @Override
                        public Transport openTransport(
                                final NodeConfig config,
                                final NodeIdentity identity,
                                final FrameHandler frames,
                                final int maxMessageLength,
                                final NetworkCounters counters) {
                            handler = frames;
                            return Node.this;
                        }
                    };
            final NodeConfig config = NodeConfig.builder()
                    .clusterId(SimSettings.CLUSTER_ID)
                    .nodeId(id)
                    .members(IntStream.rangeClosed(1, NODES)
                            .mapToObj(i -> new Member(i, SimSettings.hostOf(i), 7_000, 8_000))
                            .toArray(Member[]::new))
                    .dataDirectory(SimSettings.directoryOf(id))
                    .threadingMode(ThreadingMode.INVOKER)
                    .set(NodeSetting.MAX_COMMAND_BYTES, 4 << 10)
                    .set(NodeSetting.MAX_RESPONSE_BYTES, 4 << 10)
                    .set(NodeSetting.SEGMENT_BYTES, 64 << 10)
                    .build();
            stepped = SteppedNode.launch(environment, config, this, (nodeId, reason) -> {
                throw new AssertionError(reason);
            });
            stepped.node().addLeadershipListener(this);
        }

        void step() {
            final long nowNs = run.nowMs * MILLI_NS;
            if (nowNs >= dueNs) {
                run.timeouts++;
            } else if (inbox.isEmpty()) {
                return;
            }
            while (stepped.doConsensusWork() + stepped.doSyncWork() > 0) {
                final RaftStatus raft = stepped.raft();
                final String newState = raft.role() + " term=" + raft.term() + " bound=" + raft.isBound();
                if (!newState.equals(state)) {
                    state = newState;
                    note(state);
                }
            }
            dueNs = nowNs + (run.sleeps ? stepped.beginSleep() : stepped.untilNextTickNs());
        }

        /** Starts the timer, if this node leads. */
        void openSession() {
            final UnsafeBuffer entry = new UnsafeBuffer(
                    new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionOpenEntryEncoder.BLOCK_LENGTH]);
            new SessionOpenEntryEncoder()
                    .wrapAndApplyHeader(entry, 0, new MessageHeaderEncoder())
                    .window(1)
                    .maxSessions(1)
                    .maxReplyBytes(1 << 20)
                    .maxResponseBytes(1 << 10);
            stepped.tryAppend(EntryType.SESSION_OPEN, entry);
        }

        private void note(final String event) {
            run.events.add(run.nowMs + " ms, node " + id + ": " + event);
        }

        @Override
        public void onLeading(final long term) {
            note("leading");
        }

        @Override
        public void onFollowing() {
            note("following");
        }

        @Override
        public void useTimers(final Timers clock) {
            timers = clock;
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {}

        @Override
        public void onSessionOpened(final long sessionId) {
            timers.schedule(1, TIMER_MS);
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            note("timer");
            timers.schedule(timerId, expiryMs + TIMER_MS);
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public boolean offer(
                final int peerId,
                final DirectBuffer message,
                final int offset,
                final int length,
                final ByteBuffer body) {
            final byte[] bytes = new byte[length + body.remaining()];
            message.getBytes(offset, bytes, 0, length);
            body.get(bytes, length, body.remaining());
            if (run.cutId != id && run.cutId != peerId) {
                final Node peer = run.nodes.get(peerId - 1);
                peer.inbox.add(() -> peer.handler.onFrame(id, new UnsafeBuffer(bytes), 0, bytes.length));
            }
            return true;
        }

        @Override
        public int version(final int peerId) {
            return ProtocolVersions.SPOKEN.newest();
        }

        @Override
        public int doWork(final long nowNs) {
            final int count = inbox.size();
            while (!inbox.isEmpty()) {
                inbox.remove().run();
            }
            return count;
        }

        @Override
        public void close() {}
    }
}
