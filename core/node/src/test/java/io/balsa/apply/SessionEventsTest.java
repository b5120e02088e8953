package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.EventBatch;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.gateway.ring.EgressHandler;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.node.snapshot.SnapshotAgent;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events from the state machine to its clients, as a node sends them. */
class SessionEventsTest {
    private static final long CONNECTION = 5;

    private final TestLog log = new TestLog();
    private final long session = log.open(9, 9);
    private int sequence;

    @Test
    void shouldSendEventsAfterTheOnesThatTheClientHas() {
        final Replica replica = new Replica();
        command("send 1 a");
        command("send 1 b");
        command("send 1 c");
        replica.applyAll();

        assertThat(replica.ask(session, 0)).containsExactly("OK until 3", "1 a", "2 b", "3 c");
        assertThat(replica.ask(session, 2)).containsExactly("OK until 3", "3 c");
        assertThat(replica.ask(session, 3)).isEmpty();
    }

    @Test
    void shouldAnswerAWaitingClientWhenThereIsAnEvent() {
        final Replica replica = new Replica();
        replica.applyAll();
        assertThat(replica.ask(session, 0)).isEmpty();

        command("send 1 a");
        assertThat(replica.answers()).containsExactly("OK until 1", "1 a");

        command("send 1 b");
        assertThat(replica.answers()).isEmpty();
    }

    @Test
    void shouldSendOnlyAsMuchAsFitsAndTheRestWithTheNextRequest() {
        final Replica replica = new Replica();
        final String half = "x".repeat(Replica.MAX_RESPONSE / 2);
        command("send 1 " + half);
        command("send 1 " + half);
        replica.applyAll();

        assertThat(replica.ask(session, 0)).containsExactly("OK until 1", "1 " + half);
        assertThat(replica.ask(session, 1)).containsExactly("OK until 2", "2 " + half);
    }

    @Test
    void shouldPassOverAnEventThatThisNodeCannotSend() {
        final Replica replica = new Replica();
        command("send 1 " + "x".repeat(Replica.MAX_RESPONSE));
        command("send 1 b");
        replica.applyAll();

        assertThat(replica.ask(session, 0)).containsExactly("OK until 2", "2 b");
    }

    @Test
    void shouldStreamAfterTheFirstAcknowledgementUntilTheWindowIsFull() {
        final Replica replica = new Replica();
        log.release();
        final int windowCount = Math.ceilDiv(EventBatch.WINDOW_WEIGHT, EventBatch.weight(1000));
        for (int i = 0; i < 3 * windowCount; i++) {
            command("send 1 " + "x".repeat(1000));
        }

        assertThat(replica.ask(session, 0)).first().isEqualTo("OK until 1");
        assertThat(replica.acknowledge(1)).endsWith(1 + windowCount + " " + "x".repeat(1000));
        assertThat(replica.acknowledge(1)).isEmpty();
        assertThat(replica.acknowledge(11)).hasSize(2 * 10).startsWith("OK until " + (2 + windowCount));
    }

    @Test
    void shouldKeepOnlyTheNewestEventsUntilTheLogHasARelease() {
        final Replica replica = new Replica();
        log.open(TestLog.GATEWAY_ID, 9, 1024, 256 << 20);
        final int keptCount = EventBatch.WINDOW_WEIGHT / EventBatch.weight(1000);
        for (int i = 0; i < keptCount + 9; i++) {
            command("send 1 " + "x".repeat(1000));
        }
        replica.applyAll();
        assertThat(replica.queue().firstNumber()).isEqualTo(10);

        log.release();
        command("send 1 " + "x".repeat(1000));
        replica.applyAll();
        assertThat(replica.queue().firstNumber()).isEqualTo(10);

        log.release(session, 20, 99, 5);
        assertThat(replica.ask(session, 0)).first().isEqualTo("OK until 20");
        assertThat(replica.ask(session, 0)).first().isEqualTo("OK until 20");
        assertThat(replica.apply.missedEventCount()).isEqualTo(19);
    }

    @Test
    void shouldShortenOnlyTheLongestQueueBeyondTheLimit() {
        final Replica replica = new Replica();
        final long other = log.open(TestLog.GATEWAY_ID, 9, 9, 100_000);
        log.release();
        command("send " + other + " first");
        for (int i = 0; i < 200; i++) {
            command("send 1 " + "x".repeat(1000));
        }

        replica.applyAll();

        assertThat(replica.events().usedBytes()).isBetween(70_000L, 100_000L);
        assertThat(replica.queue().nextNumber()).isEqualTo(201);
        assertThat(replica.ask(other, 0)).containsExactly("OK until 1", "1 first");
    }

    /** The numbers of a request come from the network. */
    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 7, Long.MAX_VALUE})
    void shouldSurviveARequestForNumbersThatDoNotExist(final long afterNumber) {
        final Replica replica = new Replica();
        command("send 1 a");
        replica.ask(session, afterNumber);
        replica.acknowledge(afterNumber);

        command("send 1 b");

        assertThat(replica.ask(session, 1)).containsExactly("OK until 2", "2 b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepSharedEventsSharedInASnapshotOnceAllMembersCanReadThat(final boolean hasRelease) {
        final Replica replica = new Replica();
        final long other = log.open(9, 9);
        if (hasRelease) {
            log.release();
        }
        for (int i = 0; i < 200; i++) {
            command("send 1 " + "x".repeat(500 + i));
            command("send " + other + " " + (i % 7 == 0 ? "own" : "x".repeat(500 + i)));
        }
        replica.applyAll();
        final long sharedBytes = replica.events().usedBytes();
        final Replica loaded = new Replica();

        loaded.load(replica);

        assertThat((double) loaded.events().usedBytes() / sharedBytes).isCloseTo(hasRelease ? 1 : 1.85, within(0.05));
        assertThat(loaded.events().isReleasedByLog()).isEqualTo(hasRelease);
        for (int number = 0; number < 200; number++) {
            assertThat(loaded.ask(other, number)).isNotEmpty().isEqualTo(replica.ask(other, number));
        }
    }

    /** The node may read the old connection of a client after the new one. */
    @Test
    void shouldIgnoreARequestOfAnOlderConnection() {
        final Replica replica = new Replica();
        replica.ask(CONNECTION, session, 0);
        replica.ask(CONNECTION - 1, session, 0);

        command("send 1 a");
        replica.answers();

        assertThat(replica.answered).containsExactly(CONNECTION);
    }

    @Test
    void shouldReportASessionThatHasEnded() {
        final Replica replica = new Replica();
        command("send 1 a");
        command("send 99 a");
        replica.applyAll();
        assertThat(replica.sent).containsExactly(1L, Events.NO_SESSION);
        assertThat(replica.ask(session, 1)).isEmpty();

        log.close(TestLog.GATEWAY_ID + 1, session);
        assertThat(replica.answers()).containsExactly("SESSION_UNKNOWN");
        assertThat(replica.ask(session, 1)).containsExactly("SESSION_UNKNOWN");
        assertThat(replica.events().usedBytes()).isZero();
    }

    /** A client may be gone after it has received an event. */
    @Test
    void shouldForgetAClientThatDoesNotWaitWhenItsSessionEnds() {
        final SessionTable sessions = new SessionTable(0);
        final SessionEvents events = new SessionEvents(
                sessions, new MachineCalls(new JournalMachine(), new CallScratch(1), new ApplyProgress()));
        final EventSender eventSender = new EventSender(events, new EgressRing(4096), 100, () -> false);
        sessions.open(1, 1, 1, 0);
        events.addQueue(1, 1).add(new UnsafeBuffer(new byte[1]), 0, 1);
        eventSender.ask(CONNECTION, 1, 1, 0);
        eventSender.run(new WorkLimit(9));
        assertThat(eventSender.requestCount()).isEqualTo(1);

        sessions.close(1);
        events.end(1);
        eventSender.run(new WorkLimit(9));

        assertThat(eventSender.requestCount()).isZero();
    }

    @Test
    void shouldRefuseAWaitingClientWhenAQuarantineBegins() {
        final SessionTable sessions = new SessionTable(0);
        final SessionEvents events = new SessionEvents(
                sessions, new MachineCalls(new JournalMachine(), new CallScratch(1), new ApplyProgress()));
        final AtomicBoolean isQuarantined = new AtomicBoolean();
        final EventSender eventSender = new EventSender(events, new EgressRing(4096), 100, isQuarantined::get);
        sessions.open(1, 1, 1, 0);
        eventSender.ask(CONNECTION, 1, 1, 0);
        eventSender.run(new WorkLimit(9));
        assertThat(eventSender.requestCount()).isEqualTo(1);

        isQuarantined.set(true);
        eventSender.reviewRequests();
        eventSender.run(new WorkLimit(9));

        assertThat(eventSender.requestCount()).isZero();
    }

    /** An event for thousands of clients must not delay heartbeats. */
    @Test
    void shouldSendOnlySomeAnswersPerCycle() {
        final SessionTable sessions = new SessionTable(0);
        final SessionEvents events = new SessionEvents(
                sessions, new MachineCalls(new JournalMachine(), new CallScratch(1), new ApplyProgress()));
        final EventSender eventSender = new EventSender(events, new EgressRing(4096), 100, () -> false);
        for (int sessionId = 1; sessionId <= 5; sessionId++) {
            sessions.open(sessionId, 1, 5, 0);
            events.addQueue(sessionId, 1).add(new UnsafeBuffer(new byte[1]), 0, 1);
            eventSender.ask(CONNECTION, sessionId, sessionId, 0);
        }
        final WorkLimit limit = new WorkLimit(4);

        assertThat(eventSender.run(limit)).isEqualTo(4);
        assertThat(eventSender.run(limit)).isEqualTo(1);
        assertThat(eventSender.run(limit)).isZero();
    }

    @Test
    void shouldRejectEventsOutsideOfACommandAndLongOnes() {
        final Replica replica = new Replica();
        assertThatThrownBy(() -> Objects.requireNonNull(replica.sender).send(session, new UnsafeBuffer(), 0, 0))
                .isInstanceOf(IllegalStateException.class);

        command("send 1 " + "x".repeat(Events.MAX_LENGTH + 1));
        replica.applyAll();
        assertThat(replica.sent).isEmpty();
    }

    @Test
    void shouldKeepNothingOfAnEventThatIsNotInItsBuffer() {
        final Replica replica = new Replica();
        command("send 1 " + "x".repeat(100) + " 101");
        command("send 1 x -1");

        replica.applyAll();

        assertThat(replica.sent).isEmpty();
        assertThat(replica.events().usedBytes()).isZero();
    }

    @Test
    void shouldHaveTheSameEventsAfterASnapshot() {
        final Replica replica = new Replica();
        for (int i = 0; i < 50; i++) {
            command("send 1 " + "x".repeat(i * 40));
        }
        replica.applyAll();
        final Replica other = new Replica();

        other.load(replica);

        assertThat(other.apply.state().stateHash())
                .isEqualTo(replica.apply.state().stateHash());
        assertThat(other.ask(session, 49)).isEqualTo(replica.ask(session, 49)).hasSize(2);
        command("send 1 next");
        assertThat(other.ask(session, 50)).containsExactly("OK until 51", "51 next");
    }

    private void command(final String text) {
        sequence++;
        log.command(session, sequence, sequence - 1, text);
    }

    /** The part of a node that applies commands and sends events. */
    private final class Replica implements SessionStateMachine, StateSnapshot {
        private static final int MAX_RESPONSE = 2000;

        private final ReadQueue reads = new ReadQueue(1024, 32);
        private final EgressRing egress = new EgressRing(32 << 10);
        private final List<Long> sent = new ArrayList<>();
        private final List<Long> answered = new ArrayList<>();
        private @Nullable Events sender;
        private long readId;
        private long correlationId;
        private final ApplyAgent apply = new ApplyAgent(
                log.cursor(),
                this,
                new SessionTable(0),
                TestLog.NO_MEMBERSHIPS,
                reads,
                egress,
                TestLog.GATEWAY_ID,
                4,
                MAX_RESPONSE);

        private SessionEvents events() {
            return (SessionEvents) Objects.requireNonNull(sender);
        }

        private EventQueue queue() {
            return Objects.requireNonNull(events().queue(session));
        }

        private void applyAll() {
            apply.onCommit(log.lastIndex());
            do {
                apply.doWork();
            } while (apply.appliedIndex() < log.lastIndex());
        }

        private List<String> ask(final long sessionId, final long afterNumber) {
            return ask(CONNECTION, sessionId, afterNumber);
        }

        private List<String> ask(final long connectionId, final long sessionId, final long afterNumber) {
            correlationId++;
            return request(connectionId, sessionId, afterNumber);
        }

        private List<String> acknowledge(final long number) {
            return request(CONNECTION, session, number);
        }

        private List<String> request(final long connectionId, final long sessionId, final long afterNumber) {
            final UnsafeBuffer request = new UnsafeBuffer(new byte[16]);
            request.putLong(0, sessionId, ByteOrder.LITTLE_ENDIAN);
            request.putLong(8, afterNumber, ByteOrder.LITTLE_ENDIAN);
            readId++;
            assertThat(reads.offerEventRequest(readId, connectionId, correlationId, request, 0))
                    .isTrue();
            reads.onReady(readId, log.lastIndex());
            return answers();
        }

        private List<String> answers() {
            final List<String> answers = new ArrayList<>();
            do {
                applyAll();
            } while (egress.poll(new EventAnswers(answers, answered), 100) > 0);
            return answers;
        }

        private void load(final Replica source) {
            final SnapshotStore store = SnapshotStore.open(
                    new SimDisk(),
                    Path.of("/data"),
                    new StorageIdentity(1, 1, 1),
                    new SnapshotConfig(SnapshotConfig.MIN_CHUNK_LENGTH, 1, 1 << 20),
                    0);
            final SnapshotAgent writer = new SnapshotAgent(store, () -> {});
            writer.offer(Objects.requireNonNull(source.apply
                    .state()
                    .snapshots()
                    .beginSnapshot(store.nextHead(
                            source.apply.appliedIndex(), source.apply.appliedTerm(), Membership.ofVoters(1)))));
            while (!writer.isEnded()) {
                writer.doWork();
            }
            try (SnapshotReader reader = store.newReader(Objects.requireNonNull(store.latest()))) {
                apply.state().snapshots().restore(reader);
            }
        }

        @Override
        public void useEvents(final Events events) {
            sender = events;
        }

        @Override
        public void onSessionOpened(final long sessionId) {
            // Not needed here.
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            // Not needed here.
        }

        /** Sends an event: {@code send SESSION TEXT [LENGTH]}. */
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final String text = command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length());
            final String[] words = text.split(" ", -1);
            final UnsafeBuffer event = new UnsafeBuffer(words[2].getBytes(StandardCharsets.UTF_8));
            final int length = words.length > 3 ? Integer.parseInt(words[3]) : event.capacity();
            sent.add(Objects.requireNonNull(sender).send(Long.parseLong(words[1]), event, 0, length));
            response.length(0);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.length(0);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            return this;
        }

        @Override
        public boolean write(final SnapshotSink sink) {
            return false;
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            // There is no state.
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }

    /** Writes down the answers to requests for events. */
    private record EventAnswers(List<String> answers, List<Long> connections) implements EgressHandler {
        @Override
        public void onReply(
                final long connectionId,
                final long correlationId,
                final int status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            connections.add(connectionId);
            if (length == 0) {
                answers.add(ResponseStatus.of(status).name());
                return;
            }
            answers.add(ResponseStatus.of(status) + " until " + EventBatch.lastNumber(buffer, offset));
            int position = offset + EventBatch.HEADER_LENGTH;
            while (position < offset + length) {
                final int bytes = EventBatch.length(buffer, position);
                final long number = EventBatch.number(buffer, position);
                position += EventBatch.EVENT_HEAD_LENGTH;
                answers.add(number + " " + buffer.getStringWithoutLengthUtf8(position, bytes));
                position += bytes;
            }
        }

        @Override
        public void onCommandReply(
                final long sessionId,
                final long sequence,
                final int status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            // Only events count here.
        }

        @Override
        public void onCommandRefusal(
                final long connectionId, final long sessionId, final long sequence, final int status) {
            // Only events count here.
        }

        @Override
        public void onSessionOpened(
                final long gatewayId,
                final long connectionId,
                final long correlationId,
                final long sessionId,
                final int window) {
            // Only events count here.
        }

        @Override
        public void onLeaderChanged(final int leaderId, final boolean self) {
            // Only events count here.
        }
    }
}
