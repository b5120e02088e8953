package io.balsa.simulation.story;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.client.SteppedClients.SteppedCalls;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.safety.ExactlyOnceChecker;
import io.balsa.simulation.safety.SessionOrderChecker;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimProgram;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.TimedStateMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The client program of a story, and the state machines that serve it. A command contains its number and the time at which it was created.
 * The answer to a query is the query itself.
 *
 * <p>Threading: one thread.
 */
final class StoryClients implements ReplyHandler {
    static final String HOST = "10.0.1.1";
    /** Length of a command without padding, in bytes. */
    static final int SHORT_BYTES = 2 * Long.BYTES;

    private static final String TIME_PROPERTY = "no command has a time from before it was sent";
    private static final String FAILURE_PROPERTY = "no client fails without cause";
    private static final String CLOSE_PROPERTY = "a closed client reports nothing";

    private static final int CONNECTIONS = 8;
    private static final long MILLI_NS = 1_000_000;
    private static final long LONGEST_WAIT_NS = 60_000 * MILLI_NS;

    private record Applied(int nodeId, long index, long sessionId, long operationId, long sentMs, long timeMs) {}

    private final StoryCluster cluster;
    private final SimProgram program;
    private final ExactlyOnceChecker exactlyOnce = new ExactlyOnceChecker();
    private final List<Applied> applied = new ArrayList<>();
    private final Map<Long, ResponseStatus> commandResults = new HashMap<>();
    private final Map<Long, Integer> answerLengths = new HashMap<>();

    private @Nullable PipelinedClient client;
    private @Nullable SteppedCalls calls;
    private long commandCount;
    private int roomBytes = Integer.MAX_VALUE;
    private boolean closesInHandler;
    private boolean isClosed;

    /** Prepares the nodes, which must not have started yet. */
    StoryClients(final StoryCluster cluster) {
        this.cluster = cluster;
        program = new SimProgram(cluster.scheduler(), this::work);
        for (int id = 1; id <= StoryCluster.SIZE; id++) {
            final int nodeId = id;
            cluster.node(id).set(NodeSetting.MAX_CONNECTIONS, CONNECTIONS);
            cluster.node(id).use(() -> new Machine(nodeId));
        }
    }

    static String addressOf(final int nodeId) {
        return SimSettings.hostOf(nodeId) + ":" + StoryNode.CLIENT_PORT;
    }

    /** Starts the program with a pipelined client, and waits until it has a session. */
    PipelinedClient connect(final ClientConfig.Builder config) {
        final PipelinedClient opened = SteppedClients.pipelined(
                config.members(addressOf(1)).build(),
                this,
                cluster::nowNs,
                cluster.tcp().join(HOST, program));
        client = opened;
        program.run();
        cluster.await("the client has a session", opened::isConnected);
        return opened;
    }

    /** Starts the program with a client in the process of a node. */
    BalsaClient openInside(final int nodeId, final ClientConfig.Builder settings) {
        final ClientConfig config =
                settings.node(cluster.node(nodeId).running().node()).build();
        final SteppedCalls opened =
                SteppedClients.calling(config, cluster::nowNs, cluster.tcp().join(HOST, program));
        calls = opened;
        program.run();
        return opened.client();
    }

    private void work() {
        if (calls == null) {
            poll();
        } else {
            isClosed = !calls.step();
        }
        if (isClosed) {
            program.end();
        }
    }

    private void poll() {
        try {
            client().poll(LONGEST_WAIT_NS);
        } catch (final RuntimeException e) {
            throw new SimViolation(FAILURE_PROPERTY, "poll throws: " + e, e);
        }
    }

    private PipelinedClient client() {
        return Objects.requireNonNull(client);
    }

    /** Returns the next command. Commands are numbered from 1, like the sequences of a pipelined client. */
    byte[] newCommand(final int length) {
        final byte[] bytes = new byte[length];
        final UnsafeBuffer command = new UnsafeBuffer(bytes);
        command.putLong(0, ++commandCount);
        command.putLong(Long.BYTES, cluster.nowNs() / MILLI_NS);
        return bytes;
    }

    /** Sends a command with the pipelined client, and returns its number. */
    long send(final int length) {
        final long sequence = client().offerCommand(new UnsafeBuffer(newCommand(length)), 0, length);
        SimViolation.require(sequence == commandCount, StoryCluster.PROPERTY, "offer fails: result=%d", sequence);
        program.run();
        return sequence;
    }

    /** Waits until the pipelined client reports a command with the expected status. */
    void awaitResult(final long number, final ResponseStatus expected) {
        cluster.await("command " + number + " has a result", () -> commandResults.containsKey(number));
        final ResponseStatus status = Objects.requireNonNull(commandResults.get(number));
        SimViolation.require(status == expected, StoryCluster.PROPERTY, "command=%d, status=%s", number, status);
    }

    /** Sends a query with the pipelined client, and waits for the whole answer. */
    void ask(final int length) {
        final long sequence = client().offerQuery(new UnsafeBuffer(new byte[length]), 0, length);
        program.run();
        cluster.await("the query is answered", () -> answerLengths.getOrDefault(sequence, 0) == length);
    }

    /** Lets the state machines reject longer commands, as if their memory were almost full. */
    void limitRoom(final int bytes) {
        roomBytes = bytes;
    }

    /** Pauses or resumes the program. */
    void pause(final boolean on) {
        program.pause(on);
    }

    /** At the next result of a command, the handler offers a query and closes the client. */
    void closeInHandler() {
        closesInHandler = true;
    }

    /** Records that a command has failed with an error that promises no effect. */
    void onRefused(final long number) {
        exactlyOnce.onRefused(1, number);
    }

    /** Checks all commands that the nodes have applied, and the results that the client has reported. */
    void check() {
        final SessionOrderChecker order = new SessionOrderChecker();
        for (final Applied command : applied) {
            exactlyOnce.onApplied(command.nodeId(), command.operationId(), command.index());
            order.onApplied(command.index(), command.sessionId(), command.operationId());
            SimViolation.require(command.timeMs() >= command.sentMs(), TIME_PROPERTY, "%s", command);
        }
        commandResults.forEach((number, status) -> {
            if (status == ResponseStatus.OK) {
                exactlyOnce.onAcknowledged(1, number);
            }
        });
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        SimViolation.require(!isClosed, CLOSE_PROPERTY, "command=%d", sequence);
        SimViolation.require(sequence == commandResults.size() + 1, SimClient.ORDER_OF_RESULTS, "command=%d", sequence);
        commandResults.put(sequence, status);
        if (closesInHandler) {
            client().offerQuery(new UnsafeBuffer(new byte[1]), 0, 1);
            client().close();
            isClosed = true;
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        SimViolation.require(!isClosed, CLOSE_PROPERTY, "query=%d", sequence);
        SimViolation.require(status == ResponseStatus.OK, StoryCluster.PROPERTY, "query=%d, %s", sequence, status);
        answerLengths.put(sequence, length);
    }

    private final class Machine implements TimedStateMachine {
        private final int nodeId;

        private Machine(final int nodeId) {
            this.nodeId = nodeId;
        }

        @Override
        public boolean canTake(
                final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
            return length <= roomBytes;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final long number = command.buffer().getLong(command.offset());
            final long sentMs = command.buffer().getLong(command.offset() + Long.BYTES);
            applied.add(new Applied(nodeId, command.index(), command.sessionId(), number, sentMs, command.timeMs()));
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.buffer().putBytes(0, query, offset, length);
            response.length(length);
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            // No timer is started.
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }
}
