package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.EntryType;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test runs the steps of the duty cycle, the apply thread and the executor of late answers itself. */
class ApplyTurnsTest {
    private static final int BATCH = 4;
    private static final int OPEN_ANSWERS = 256;

    private final TestLog log = new TestLog();
    private final ReadQueue reads = new ReadQueue(1 << 16, 100);
    private final EgressRing egress = new EgressRing(4096);
    private final EgressLog answers = new EgressLog();
    private final List<String> commands = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final ApplyAgent agent = new ApplyAgent(
            log.cursor(),
            new Machine(),
            new SessionTable(1024),
            TestLog.NO_MEMBERSHIPS,
            reads,
            egress,
            TestLog.GATEWAY_ID,
            BATCH,
            400);
    private final ApplyPool pool = new ApplyPool(agent.memory(), 1, 100);
    private final ApplyThread thread = pool.threads().get(0);
    private final ApplyTurns turns = agent.runOn(pool);
    private final long session = log.open(8, 8);
    private Runnable atBatchEnd = () -> {};
    private Consumer<ResponseWriter> atQuery = response -> {};
    private long queryCount;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldPassEntriesOfAnyLengthInOrder(final long seed) {
        final Random random = new Random(seed);
        final List<String> sent = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            sent.add(i + "x".repeat(random.nextInt(random.nextInt(8) == 0 ? 10_000 : 500)));
            log.command(session, i + 1, i, sent.get(i));
        }
        agent.onCommit(log.lastIndex());
        atBatchEnd = turns::lend;

        settle();

        assertThat(commands).isEqualTo(sent);
    }

    @Test
    void shouldSendResponsesAfterTheBatchAndBeforeItsQueries() {
        final List<List<String>> seen = new ArrayList<>();
        agent.onCommit(session);
        settle();
        agent.respond(true);
        agent.onCommit(log.command(session, 1, 0, "a"));
        egress.offerText(9, 9, ResponseStatus.OK, "earlier");
        atBatchEnd = () -> seen.add(answers.take(egress));
        atQuery = response -> seen.add(answers.take(egress));
        ask(1);

        turns.lend();
        thread.doWork();

        assertThat(seen).containsExactly(List.of("reply 9,9 OK earlier"), List.of("1/1 OK"));
    }

    @Test
    void shouldKeepTheStateForACycleWhenTheGatewayHasMissedIt() {
        turns.lend();
        assertThat(agent.tryKeepState()).isNull();
        thread.doWork();
        agent.onCommit(session);

        turns.takeBack();
        turns.lend();

        assertThat(agent.tryKeepState()).isNotNull();
        turns.lend();
        assertThat(agent.tryState()).isNull();
    }

    @Test
    void shouldHandOutTheStateOnlyWhileTheCycleOwnsIt() {
        turns.lend();
        thread.doWork();
        assertThat(agent.tryState()).as("until the state is taken back").isNull();
        assertThatThrownBy(agent::state).hasMessageContaining("another thread has it");

        turns.takeBack();
        assertThat(agent.tryState()).isSameAs(agent.state());

        agent.state().snapshots().awaitRestore();
        assertThat(agent.tryState()).isNull();
        assertThat(agent.tryKeepState()).isNull();
    }

    @Test
    void shouldLimitOpenAnswersButApplyCommands() {
        atQuery = response -> response.later(tasks::add, late -> {});
        for (int i = 0; i <= OPEN_ANSWERS; i++) {
            ask(1);
        }
        assertThat(settle()).isEmpty();
        agent.onCommit(log.command(session, 1, 0, "a"));
        settle();
        assertThat(tasks).hasSize(OPEN_ANSWERS);
        assertThat(commands).containsExactly("a");

        tasks.remove(6).run();
        assertThat(settle()).containsExactly("reply 1,7 OK");

        // These answers do not fit into the egress ring together.
        tasks.forEach(Runnable::run);
        assertThat(settle()).hasSize(OPEN_ANSWERS).doesNotHaveDuplicates();
    }

    @Test
    void shouldLetOtherQueriesPassWaitingAnswers() {
        askLater(900, tasks::add);
        ask(2);
        settle();

        assertThat(answerTo(response -> {})).isEqualTo("reply 1,902 OK");

        tasks.remove(0).run();
        tasks.remove(0).run();
        settle();
        tasks.remove(OPEN_ANSWERS - 1).run();
        assertThat(settle()).containsExactly("reply 2,901 OK");
    }

    @Test
    void shouldLimitWaitingAnswers() {
        final int limit = OPEN_ANSWERS + 16_384;
        askLater(limit + 2, tasks::add);
        assertThat(agent.queryCount()).isEqualTo(limit);

        tasks.remove(0).run();
        settle();

        assertThat(agent.queryCount()).isEqualTo(limit + 1);
    }

    @Test
    void shouldLetTheClientAskAgainWhenAWaitingAnswerIsRejected() {
        askLater(OPEN_ANSWERS, tasks::add);
        askLater(500, task -> {
            throw new RejectedExecutionException("closed");
        });

        tasks.remove(0).run();

        assertThat(settle())
                .filteredOn(line -> line.endsWith("NOT_LEADER"))
                .hasSize(500)
                .doesNotHaveDuplicates();
        assertThat(answerTo(response -> response.later(Runnable::run, late -> {})))
                .endsWith("OK");
    }

    @Test
    void shouldCountAHangOnlyWhileNoAnswerFinishes() {
        askLater(2, tasks::add);
        tick(5);
        assertThat(agent.hangingTicks()).isEqualTo(5);
        tasks.remove(1).run();
        tick(3);
        assertThat(agent.hangingTicks()).isEqualTo(2);
        tasks.remove(0).run();
        tick(3);
        assertThat(agent.hangingTicks()).isZero();
    }

    @Test
    void shouldMeasureTheLagAcrossShortTurns() {
        for (int round = 0; round < 40; round++) {
            while (log.lastIndex() < agent.appliedIndex() + 11 * BATCH) {
                agent.onCommit(log.append(EntryType.NO_OP));
            }
            agent.tick();
            assertThat(agent.behindTicks()).isEqualTo(Math.min(round, 10));
            turns.lend();
            thread.doWork();
            turns.takeBack();
        }

        settle();
        agent.tick();

        assertThat(agent.behindTicks()).isZero();
    }

    @Test
    void shouldAnswerOnceWhenALateAnswerGoesWrong() {
        assertThat(answerTo(response -> response.later(Runnable::run, late -> {
                    throw new CommandRejectedException("no");
                })))
                .endsWith("QUERY_FAILED no");
        assertThat(answerTo(response -> response.later(Runnable::run, late -> late.length(401))))
                .endsWith("RESPONSE_TOO_LARGE");
        assertThat(answerTo(response -> {
                    response.later(Runnable::run, late -> {});
                    response.later(Runnable::run, late -> late.length(401));
                }))
                .endsWith("OK");
        final Executor full = task -> {
            throw new RejectedExecutionException("full");
        };
        for (int i = 0; i <= OPEN_ANSWERS; i++) {
            assertThat(answerTo(response -> response.later(full, late -> {}))).contains("QUERY_FAILED", "full");
        }
    }

    private String answerTo(final Consumer<ResponseWriter> query) {
        atQuery = query;
        ask(1);
        final List<String> lines = settle();
        assertThat(lines).hasSize(1);
        return lines.get(0);
    }

    private void tick(final int times) {
        for (int i = 0; i < times; i++) {
            agent.tick();
        }
    }

    private void askLater(final int count, final Executor executor) {
        atQuery = response -> response.later(executor, late -> {});
        for (int i = 0; i < count; i++) {
            ask(1);
            assertThat(settle()).isEmpty();
        }
    }

    private void ask(final long connectionId) {
        reads.offer(1, connectionId, ++queryCount, new UnsafeBuffer(new byte[1]), 0, 1);
        reads.onReady(1, 0);
    }

    private List<String> settle() {
        final List<String> lines = new ArrayList<>();
        while (turns.takeBack() + agent.sendLateAnswers() + turns.lend() + thread.doWork() > 0) {
            lines.addAll(answers.take(egress));
        }
        return lines;
    }

    private final class Machine implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            commands.add(command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length()));
        }

        @Override
        public void onBatchEnd(final long appliedIndex) {
            atBatchEnd.run();
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            atQuery.accept(response);
        }

        @Override
        public void close() {}
    }
}
