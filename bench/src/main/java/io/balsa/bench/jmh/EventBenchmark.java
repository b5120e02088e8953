package io.balsa.bench.jmh;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.client.EventHandler;
import io.balsa.client.PipelinedClient;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Cost of sending events to clients. For each command, the state machine sends an event to each of 1,000 clients. The score is the time for
 * one event. That time ends when the client has handled the event and has asked for the next event. All clients share one thread.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class EventBenchmark {
    private static final int CLIENTS = 1_000;
    private static final int EVENT_BYTES = 64;
    /** Buffer size of each client. It is less than the default, because there are many clients and each sends little. */
    private static final int CLIENT_BUFFER_BYTES = 16 << 10;

    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final UnsafeBuffer event = new UnsafeBuffer(new byte[EVENT_BYTES]);
    private final List<Receiver> receivers = new ArrayList<>();

    /** How the clients reach the node. */
    @Param
    public ClientWay way;

    private ThreadedCluster cluster;
    private long publishedCount;

    /** Starts a node and connects the clients. */
    @Setup
    public void start() throws IOException {
        cluster = new ThreadedCluster(TemporaryFolder.inMemory("balsa-bench-events-"), 1, EVENT_BYTES, Publisher::new);
        for (int i = 0; i < CLIENTS; i++) {
            receivers.add(new Receiver(cluster, way));
        }
    }

    /** Stops the clients and the node, and deletes the node's files. */
    @TearDown
    public void close() throws IOException {
        receivers.forEach(receiver -> receiver.client.close());
        cluster.close();
    }

    /** Sends the command, and waits until all clients have received their events. */
    @Benchmark
    @OperationsPerInvocation(CLIENTS)
    public long publish() {
        publishedCount++;
        final PipelinedClient sender = receivers.get(0).client;
        // If this process was paused, the client may have to reconnect before it accepts the command.
        while (sender.offerCommand(event, 0, EVENT_BYTES) < 0) {
            sender.poll(LONGEST_WAIT_NS);
        }
        for (int i = 0; i < CLIENTS; i++) {
            receivers.get(i).await(publishedCount);
        }
        return publishedCount;
    }

    /** A client that remembers its last event. */
    private static final class Receiver implements EventHandler {
        private final PipelinedClient client;
        private long lastNumber;

        private Receiver(final ThreadedCluster cluster, final ClientWay way) {
            client = new PipelinedClient(
                    cluster.clientConfig(way)
                            .connectionBufferBytes(CLIENT_BUFFER_BYTES)
                            .retainedBytes(CLIENT_BUFFER_BYTES)
                            .events(this)
                            .build(),
                    new CheckedAnswers());
            client.awaitConnected();
        }

        private void await(final long number) {
            client.poll();
            while (lastNumber < number) {
                client.poll(LONGEST_WAIT_NS);
            }
        }

        @Override
        public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
            lastNumber = number;
        }

        @Override
        public void onEventsMissed(final long firstNumber, final long lastMissedNumber) {
            throw new IllegalStateException("events were missed: first=" + firstNumber + ", last=" + lastMissedNumber);
        }

        @Override
        public void onSessionLost() {
            throw new IllegalStateException("a session was lost");
        }
    }

    /** Sends the bytes of each command to all sessions, as an event. */
    private static final class Publisher implements SessionStateMachine {
        private final LongArrayList sessionIds = new LongArrayList();
        private @Nullable Events events;

        @Override
        public void useEvents(final Events newEvents) {
            events = newEvents;
        }

        @Override
        public void onSessionOpened(final long sessionId) {
            sessionIds.addLong(sessionId);
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            sessionIds.removeLong(sessionId);
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final Events sender = Objects.requireNonNull(events);
            for (int i = 0; i < sessionIds.size(); i++) {
                sender.send(sessionIds.getLong(i), command.buffer(), command.offset(), command.length());
            }
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            throw new IllegalStateException("no query was sent");
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
