package io.balsa.node;

import io.balsa.apply.MemoryGauge;
import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.disk.SimDisk;
import io.balsa.rig.Ports;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A node, or a host with one group, and its greedy clients, all on the test's thread. Each request says how long its reply is, and how much
 * time its work takes. That time passes on a clock that only the test and the service advance.
 */
final class StrainedServer implements AutoCloseable {
    enum Front {
        NODE,
        HOST
    }

    /** The work of a late answer that never ends. */
    static final int HANGS = -1;

    private static final long STEP_NS = 20_000;
    private static final long SNAPSHOT_PIECE_NS = 10_000_000;
    private static final int REPLY_OFFSET = 0;
    private static final int WORK_OFFSET = 4;
    private static final int NUMBER_OFFSET = 8;

    final String address;
    final ClientConfig.Builder clientConfig = ClientConfig.builder();
    final List<SessionEnd> sessionEnds = new ArrayList<>();
    /** Number of commands that were applied before an earlier one of their session, or twice. */
    int outOfOrder;
    /** Whether queries get late answers, from an executor that runs one in each step. */
    boolean answersLate;
    /** If set, the node and its clients go on while a late answer runs, and this is called in each such millisecond. */
    @Nullable
    Runnable besideAnswer;
    /** Time that the next snapshot takes, during which memory is short. With 0, the service takes no snapshots. */
    long snapshotNs;

    private final Queue<Runnable> lateAnswers = new ArrayDeque<>();
    private final AtomicLong nowNs = new AtomicLong(1);
    private final List<Client> clients = new ArrayList<>();
    private final Runnable work;
    private final AutoCloseable server;
    private final ReplicaView replica;
    private long mostReplyBytes;
    private long mostUnapplied;

    StrainedServer(final Front front, final UnaryOperator<NodeConfig.Builder> settings) {
        final Member self = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
        final NodeConfig config = settings.apply(SmallNode.config()
                        .clusterId(7)
                        .nodeId(1)
                        .members(self)
                        .dataDirectory(Path.of("/strained"))
                        .set(NodeSetting.APPLY_THREAD, 0)
                        .threadingMode(ThreadingMode.INVOKER))
                .build();
        final MachineEnvironment machine = new MachineEnvironment(new SimDisk(), nowNs::get) {
            @Override
            public MemoryGauge memory() {
                return CopyingMachine.gaugeOf(new AtomicLong()::decrementAndGet);
            }
        };
        address = self.clientAddress();
        clientConfig.members(address);
        if (front == Front.NODE) {
            final SteppedNode node = SteppedNode.launch(machine, config, new Service(), FatalErrorPolicy.log());
            work = node.node()::doWork;
            server = node::close;
            replica = node;
        } else {
            final RaftHost host = RaftHost.launch(machine, config, groupId -> new Service(), FatalErrorPolicy.log());
            work = host::doWork;
            server = host;
            runUntil(host.create(0, 1)::isDone);
            replica = new SteppedHost(host).replica(0);
            clientConfig.group(0);
        }
    }

    /** Connects clients with default settings. */
    List<Client> connect(final int count) {
        final List<Client> added = new ArrayList<>();
        while (added.size() < count) {
            added.add(new Client());
        }
        clients.addAll(added);
        runUntil(() -> added.stream().allMatch(client -> client.pipelined.isConnected()));
        return added;
    }

    long nowNs() {
        return nowNs.get();
    }

    /** Runs until all clients have the results of all their requests. */
    void finish() {
        runUntil(() -> clients.stream().allMatch(Client::isDone));
    }

    /** Serves another thread, while the clock stands still. */
    void serveUntil(final BooleanSupplier condition) {
        Spin.until(() -> {
            work.run();
            return condition.getAsBoolean();
        });
    }

    void runUntil(final BooleanSupplier condition) {
        Spin.until(() -> {
            nowNs.addAndGet(STEP_NS);
            clients.forEach(Client::step);
            work.run();
            if (!lateAnswers.isEmpty()) {
                lateAnswers.remove().run();
            }
            if (!clients.isEmpty()) {
                mostReplyBytes = Math.max(
                        mostReplyBytes,
                        replica.replica().applier().state().sessions().replyBytes());
                mostUnapplied = Math.max(mostUnapplied, replica.raft().lastIndex() - replica.appliedIndex());
            }
            return condition.getAsBoolean();
        });
    }

    /** Returns the most memory that the stored replies have taken since the last call. */
    long takeMostReplyBytes() {
        final long most = mostReplyBytes;
        mostReplyBytes = 0;
        return most;
    }

    /** Returns the longest part of the log that was not applied, since the last call. */
    long takeMostUnapplied() {
        final long most = mostUnapplied;
        mostUnapplied = 0;
        return most;
    }

    @Override
    public void close() {
        clients.forEach(client -> client.pipelined.close());
        CloseHelper.close(server);
    }

    /** Offers its requests as fast as the client accepts them. */
    final class Client implements ReplyHandler {
        final PipelinedClient pipelined =
                SteppedClients.pipelined(clientConfig.build(), this, nowNs::get, SelectorProvider.provider());
        final Map<ResponseStatus, Integer> results = new EnumMap<>(ResponseStatus.class);

        private final UnsafeBuffer request = new UnsafeBuffer(new byte[NUMBER_OFFSET + Integer.BYTES]);
        private boolean asksQueries;
        private int leftCount;
        private int commandCount;

        void send(final boolean areQueries, final int count, final int replyBytes, final int workMicros) {
            asksQueries = areQueries;
            leftCount = count;
            request.putInt(REPLY_OFFSET, replyBytes);
            request.putInt(WORK_OFFSET, workMicros);
            results.clear();
        }

        boolean isDone() {
            return leftCount + pipelined.outstandingCommands() + pipelined.outstandingQueries() == 0;
        }

        private void step() {
            while (leftCount > 0 && offer() > 0) {
                leftCount--;
                commandCount += asksQueries ? 0 : 1;
            }
            pipelined.poll();
        }

        private long offer() {
            request.putInt(NUMBER_OFFSET, commandCount + 1);
            return asksQueries
                    ? pipelined.offerQuery(request, 0, request.capacity())
                    : pipelined.offerCommand(request, 0, request.capacity());
        }

        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            results.merge(status, 1, Integer::sum);
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            results.merge(status, 1, Integer::sum);
        }
    }

    private final class Service implements SessionStateMachine {
        private final Map<Long, Integer> countBySession = new HashMap<>();

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final int count = countBySession.merge(command.sessionId(), 1, Integer::sum);
            outOfOrder += command.buffer().getInt(command.offset() + NUMBER_OFFSET) == count ? 0 : 1;
            query(command.buffer(), command.offset(), command.length(), response);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            final int workMicros = query.getInt(offset + WORK_OFFSET);
            final int replyBytes = query.getInt(offset + REPLY_OFFSET);
            if (answersLate) {
                response.later(
                        workMicros == HANGS ? task -> {} : lateAnswers::add,
                        late -> answer(workMicros, replyBytes, late));
            } else {
                answer(workMicros, replyBytes, response);
            }
        }

        private void answer(final int workMicros, final int replyBytes, final ResponseWriter response) {
            if (besideAnswer == null) {
                nowNs.addAndGet(1000L * workMicros);
            }
            for (int micros = 0; besideAnswer != null && micros < workMicros; micros += 1000) {
                nowNs.addAndGet(1_000_000);
                besideAnswer.run();
                clients.forEach(Client::step);
                work.run();
            }
            response.length(replyBytes);
        }

        @Override
        public @Nullable StateSnapshot beginSnapshot() {
            return snapshotNs == 0
                    ? null
                    : new StateSnapshot() {
                        @Override
                        public boolean write(final SnapshotSink sink) {
                            nowNs.addAndGet(SNAPSHOT_PIECE_NS);
                            snapshotNs = Math.max(0, snapshotNs - SNAPSHOT_PIECE_NS);
                            return snapshotNs > 0;
                        }

                        @Override
                        public void close() {}
                    };
        }

        @Override
        public void onSessionOpened(final long sessionId) {}

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            sessionEnds.add(reason);
        }

        @Override
        public void close() {}
    }
}
