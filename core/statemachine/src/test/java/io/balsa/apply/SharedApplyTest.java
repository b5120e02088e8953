package io.balsa.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.apply.call.CallEffects;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.client.Deadlines;
import io.balsa.codec.EntryType;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many agents share one loop's memory and two apply threads. The test runs the steps of all threads itself. */
class SharedApplyTest {
    private final ApplyMemory memory = new ApplyMemory(ApplyLimits.pooled(4, 400, 1 << 14));
    private final ApplyPool pool = new ApplyPool(memory, 2, 100);
    private final EgressRing egress = new EgressRing(4096);
    private final List<String> answers = new ArrayList<>();
    private final Set<Group> ready = new LinkedHashSet<>();
    private long nowNs;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAnswerEachCommandOnceWhenRingsAreScarce(final boolean usesThreads) {
        final Random random = new Random(1);
        final List<String> expected = new ArrayList<>();
        for (int id = 0; id < 100; id++) {
            final Group group = new Group(usesThreads);
            for (int i = 0; i < 20; i++) {
                expected.add(group.commit(id + "x".repeat(random.nextInt(900))));
            }
        }

        settle(0);

        assertThat(answers.stream().sorted().toList())
                .isEqualTo(expected.stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldClearMarksWhenWorkIsDone(final boolean usesThreads) {
        final Group group = new Group(usesThreads);
        final ApplyProgress progress = group.agent.state().state.progress;
        group.commit("command");
        offer(group.reads, 1, "query");
        group.reads.onReady(1, 0);
        assertThat(progress.has(OpenWork.QUERIES)).isTrue();

        settle(0);

        assertThat(answers).hasSize(2);
        assertThat(progress.has(-1)).isFalse();
    }

    @Test
    void shouldFailWhenPartHasWorkWithoutMark() {
        final Group group = new Group(false);
        offer(group.reads, 1, "query");
        group.agent.state().state.progress.unmark(OpenWork.QUERIES);

        assertThatThrownBy(group.agent::doWork).hasMessage("a part has work, but has not set its mark: part=queries");
    }

    @Test
    void shouldServeOtherGroupsWhileOneIsBlocked() {
        final Group blocked = new Group(true);
        final String last = blocked.commit("blocked");
        blocked.atCommand = () -> {
            final String other = new Group(true).commit("other");
            settle(1);
            assertThat(answers).containsExactly(other);
            assertThat(blocked.agent.tryClose()).isFalse();
        };

        settle(0);

        assertThat(answers).hasSize(2).endsWith(last);
        assertThat(blocked.agent.tryClose()).isTrue();
    }

    @Test
    void shouldKeepThreadsAndRingsWhenGroupsFail() {
        for (int i = 0; i < 50; i++) {
            final Group failing = new Group(true);
            failing.commit("fails");
            failing.atCommand = () -> {
                throw new InternalError("planted");
            };
            assertThatThrownBy(() -> settle(0)).isInstanceOf(ApplyException.class);
            assertThat(failing.agent.tryClose()).isTrue();
        }
        final String answer = new Group(true).commit("healthy");

        settle(0);

        assertThat(answers).containsExactly(answer);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 100})
    void shouldMoveToAThreadOnlyWhenCallsAreOftenSlow(final int oneIn) {
        final Group group = new Group(false);
        group.agent.limitTime(() -> nowNs, 1000);
        group.atCommand = () -> nowNs += group.sequence % oneIn == 0 ? 1000 : 1;
        final List<String> expected = new ArrayList<>();

        while (expected.size() < 1000) {
            expected.add(group.commit("a"));
            settle(0);
        }

        assertThat(group.turns != null).isEqualTo(oneIn < 100);
        assertThat(answers).isEqualTo(expected);
    }

    @Test
    void shouldStayInTheLoopIfOnlyTheFirstCallsAreSlow() {
        final Group group = new Group(false);
        group.agent.limitTime(() -> nowNs, 1000);
        group.atCommand = () -> nowNs += group.sequence <= 15 ? 2000 : 1;

        for (int i = 0; i < 100; i++) {
            group.commit("a");
            settle(0);
        }

        assertThat(group.turns).isNull();
    }

    /** Entries wait in the ring, and queries in their queue, at the moment of each move. */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldLoseNothingWhileItMovesToAThreadAndBack(final long seed) {
        final Random random = new Random(seed);
        final Group group = new Group(false);
        group.agent.limitTime(() -> nowNs, 1000);
        final List<String> commands = new ArrayList<>();
        final List<String> queries = new ArrayList<>();
        final List<Long> memberships = new ArrayList<>();
        group.betweenTurns = () -> {
            final OwnedState state = group.agent.tryState();
            if (state != null
                    && group.agent.appliedIndex() < group.log.lastIndex()
                    && state.tryAnswer(1, queries.size(), Deadlines.NONE, new UnsafeBuffer(new byte[1]), 0, 1)) {
                queries.add("reply 1," + queries.size() + " OK");
            }
        };

        for (final long callNs : new long[] {8000, 1, 8000, 1}) {
            group.atCommand = () -> nowNs += callNs;
            for (int round = 0; round < (callNs > 1 ? 20 : 3000); round++) {
                memberships.add(group.log.append(EntryType.MEMBERSHIP));
                random.ints(1 + random.nextInt(30), 1, 90)
                        .forEach(length -> commands.add(group.commit("x".repeat(length))));
                settle(0);
            }
            assertThat(group.turns != null)
                    .as("runs on a thread; seed=%d", seed)
                    .isEqualTo(callNs > 1);
        }

        assertThat(answers.stream()
                        .filter(answer -> !answer.startsWith("reply"))
                        .toList())
                .isEqualTo(commands);
        assertThat(answers.stream()
                        .filter(answer -> answer.startsWith("reply"))
                        .sorted()
                        .toList())
                .isEqualTo(queries.stream().sorted().toList());
        assertThat(group.memberships).isEqualTo(memberships);
        assertThat(group.agent.isDone()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepQueriesIntactWhileTheirQueuesGrow(final long seed) {
        final Random random = new Random(seed);
        final ReadQueue queue = memory.newReadQueue(1 << 14, 600);
        final ReadQueue neighbour = memory.newReadQueue(1 << 14, 600);
        final ArrayDeque<String> model = new ArrayDeque<>();
        for (int readId = 1; readId < 5000; readId++) {
            final boolean isSelected = random.nextInt(3) > 0 && queue.next(0);
            final String query = readId + "q".repeat(random.nextInt(random.nextInt(9) == 0 ? 590 : 40));
            if (random.nextBoolean() && offer(queue, readId, query)) {
                model.add(query);
            }
            offer(neighbour, readId, "n".repeat(query.length()));
            neighbour.clear();
            queue.onReady(readId - random.nextInt(3), 0);
            if (isSelected) {
                assertThat(queue.buffer().getStringWithoutLengthUtf8(queue.offset(), queue.length()))
                        .isEqualTo(model.remove());
                queue.remove();
            }
            queue.trim();
        }
        assertThat(model).hasSizeLessThan(50);
    }

    @Test
    void shouldTakeShortQueriesWhenStuckGroupsHaveExhaustedThePool() {
        int taken = 0;
        for (int i = 0; i < 100; i++) {
            final ReadQueue stuck = memory.newReadQueue(1 << 14, 600);
            assertThat(offer(stuck, 1, "short")).isTrue();
            while (offer(stuck, 1, "x".repeat(472))) {
                taken++;
                stuck.trim();
            }
        }

        assertThat(taken * 512).isBetween(7 << 14, (9 << 14) + 100 * 1024);
    }

    @Test
    void shouldTakeOneLongQueryAtATimeWhenThePoolIsExhausted() {
        memory.queries.take(1 << 20);
        final ReadQueue queue = memory.newReadQueue(1 << 14, 4000);

        assertThat(offer(queue, 1, "x".repeat(4000))).isTrue();
        assertThat(offer(queue, 1, "x".repeat(4000))).isFalse();
        final Group group = new Group(false);
        assertThat(group.agent.takesQueries()).isTrue();
        group.agent.state().snapshots().awaitRestore();
        assertThat(group.agent.takesQueries()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldApplyWhenStuckGroupsHoldAllMemoryForReplies(final boolean usesThreads) {
        memory.replies.take(32 << 20);
        final Group group = new Group(usesThreads);
        final String answer = group.commit("healthy");

        group.step();
        pool.threads().get(0).doWork();

        assertThat(new EgressLog().take(egress)).containsExactly(answer);
    }

    @Test
    void shouldDropTheQueriesOfClosedChannels() {
        memory.useChannels(connectionId -> false);
        final Group running = new Group(false);
        final Group paused = new Group(false);
        for (final Group group : List.of(running, paused)) {
            offer(group.reads, 1, "abandoned");
            group.reads.onReady(1, 0);
        }

        running.step();
        paused.agent.tick();

        assertThat(running.agent.queryCount()).isZero();
        assertThat(List.of(running, paused)).noneMatch(group -> group.reads.next(0));
    }

    @Test
    void shouldLimitTheLateAnswersOfAllGroupsAndStillStartOneOfEach() {
        final int queryBytes = 1 << 20;
        final ApplyMemory large = new ApplyMemory(ApplyLimits.pooled(4, 8 << 20, 1 << 14));
        final MachineCalls calls = new MachineCalls(new Group(false), large.scratch(), new ApplyProgress());
        final List<LateAnswers> groups = new ArrayList<>();
        final List<Runnable> started = new ArrayList<>();
        int taken = 0;
        while (groups.size() < 50) {
            final LateAnswers late = new LateAnswers(calls, large, () -> 0, () -> {});
            groups.add(late);
            started.clear();
            for (; late.hasRoom(); taken++) {
                late.add(new WaitingAnswers.Deferral(
                        1, 1, 0, queryBytes, 0, started::add, response -> response.length(8)));
            }
            assertThat(started).isNotEmpty();
        }

        // 8 groups fill the pool with two answers each, and 32 answers wait.
        assertThat(taken).isEqualTo(50 + 8 + 32);
        started.get(0).run();
        assertThat(groups.get(49).send(egress)).isOne();
        assertThat(groups.get(49).hasRoom()).isTrue();
        groups.forEach(LateAnswers::close);
        assertThat(large.waitingAnswerBytes).hasValue(0);
    }

    @Test
    void shouldReturnTheBufferForEffectsAfterEachBatch() {
        final CallEffects effects = new CallEffects(0);
        effects.borrowFrom(memory.effects);
        effects.addChild(new byte[100_000]);

        effects.startRecording();

        assertThat(effects.bytes().capacity()).isLessThan(1000);
        assertThat(memory.effects.keeps(100_000)).isTrue();
    }

    private static boolean offer(final ReadQueue queue, final long readId, final String query) {
        return queue.offer(readId, 1, 1, new UnsafeBuffer(query.getBytes(UTF_8)), 0, query.length());
    }

    /** Visits only groups that were woken or are held up, as a host does. */
    private void settle(final int thread) {
        while (!ready.isEmpty()) {
            List.copyOf(ready).forEach(Group::step);
            while (pool.hasTurn()) {
                pool.threads().get(thread).doWork();
            }
            answers.addAll(new EgressLog().take(egress));
        }
    }

    private final class Group implements StateMachine {
        private final TestLog log = new TestLog();
        private final long session = log.open(0, 8, 8, 0);
        private final ReadQueue reads = memory.newReadQueue(1024, 100);
        private final List<Long> memberships = new ArrayList<>();
        private final ApplyAgent agent = new ApplyAgent(
                log.cursor(),
                this,
                new SessionTable(0),
                (index, _, _, _) -> memberships.add(index),
                reads,
                egress,
                TestLog.GATEWAY_ID,
                memory);
        private final boolean usesThreads;
        private ApplyTurns turns;
        private Runnable betweenTurns = () -> {};
        private Runnable atCommand = () -> {};
        private long sequence;

        Group(final boolean usesThreads) {
            this.usesThreads = usesThreads;
            agent.respond(true);
            agent.wakeWith(() -> ready.add(this));
            turns = usesThreads ? agent.runOn(pool) : null;
        }

        /** Returns the expected answer. */
        String commit(final String command) {
            agent.onCommit(log.command(session, ++sequence, sequence - 1, command));
            ready.add(this);
            return session + "/" + sequence + " OK " + command.substring(0, Math.min(100, command.length()));
        }

        void step() {
            ready.remove(this);
            final int takenBack = turns == null ? 0 : turns.takeBack();
            betweenTurns.run();
            if (!usesThreads) {
                turns = agent.moveBySpeed(pool);
            }
            if (takenBack + (turns == null ? agent.doWork() : turns.lend()) > 0 || agent.isHeldUp()) {
                ready.add(this);
            }
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            response.buffer().putBytes(0, command.buffer(), command.offset(), Math.min(100, command.length()));
            response.length(Math.min(100, command.length()));
            atCommand.run();
        }

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }
}
