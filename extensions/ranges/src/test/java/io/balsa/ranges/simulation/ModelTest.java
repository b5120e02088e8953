package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the {@link ModelRun}. {@code -Dbalsa.seed=N} repeats one run, and {@code -Dbalsa.runs=N} tries more. */
class ModelTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    @Slow
    @Test
    void shouldKeepAllInvariantsUnderFaults() {
        final Map<String, Integer> counts = Runs.each(ModelTest.class, 4, 100, seed -> {
            final ModelRun run = new ModelRun(seed);
            run.run();
            return run.overseer;
        });

        assertThat(counts)
                .containsKeys(
                        "splits",
                        "merges",
                        "snapshots",
                        "settled",
                        "finished by a keeper",
                        "convoys",
                        "commits waiting",
                        "clears left",
                        "cancel true",
                        "cancel false",
                        "reads TOO_OLD",
                        "reads LOCKED",
                        "commands CONFLICT");
    }

    @Slow
    @Test
    void shouldRepeatARunExactly() {
        final List<ModelRun> runs = List.of(new ModelRun(1), new ModelRun(1));

        runs.forEach(ModelRun::run);

        assertThat(runs.get(0).scheduler().hash())
                .isEqualTo(runs.get(1).scheduler().hash());
    }

    @Slow
    @Test
    void shouldLetASlowFunctionWinAHotKey() {
        final ModelRun run = new ModelRun(1);
        for (int i = 0; i < 12; i++) {
            final Caller quick = run.caller(1 + i % 3);
            Futures.ignore(Futures.repeat(() -> quick.update(0).thenApply(none -> true)));
        }

        final CompletableFuture<?> slow = run.caller(0).update(SECOND_NS);
        run.scheduler().runUntil(8 * SECOND_NS);

        assertThat(slow).isCompleted();
        assertThat(run.overseer.counts().get("commits")).isGreaterThan(100);
    }

    @Test
    void shouldNotMergeWhatWouldSplitAgain() {
        final ModelRun run = new ModelRun(8);
        run.caller(0).put(Key.FIRST, 30_000);
        run.caller(0).put(Key.FIRST.next(), 4);

        run.scheduler().runUntil(60 * SECOND_NS);

        assertThat(run.overseer.serving().keySet()).containsExactly(1, 2);
    }

    /** The first sweep, after eight seconds, uses up the budget for fourteen more. */
    @Test
    void shouldSoonSeparateTheOldRowsOfASnapshotThatOutlastsAnUpgrade() {
        final ModelRun run = new ModelRun(16);
        final Caller caller = run.caller(0);
        run.thirdUpgradeNs.put(Route.FIRST_GROUP, 10 * SECOND_NS);
        caller.put(Key.FIRST, 200_000);
        IntStream.range(0, 18).forEach(i -> caller.put(Key.of(new byte[] {(byte) i}), 200_000));
        run.scheduler().runUntil(SECOND_NS);
        final CompletableFuture<?> snapshot = caller.readSnapshot(20 * SECOND_NS);
        run.scheduler().runUntil(2 * SECOND_NS);
        Futures.ignore(caller.run(caller.steps().delete(Key.FIRST)));
        run.scheduler().runUntil(11 * SECOND_NS);
        assertThat(run.overseer.headOf(Route.FIRST_GROUP).isMixed()).isTrue();

        caller.put(Key.of(new byte[] {99}), 1);
        run.scheduler().runUntil(18 * SECOND_NS);

        assertThat(run.overseer.headOf(Route.FIRST_GROUP).isMixed()).isFalse();
        run.scheduler().runUntil(130 * SECOND_NS);
        assertThat(snapshot).isCompleted();
    }

    /** Random runs rarely merge a range between a read and its prepare. Returns the number of ranges at the end. */
    private static int mergeAfterARead(final boolean isLeftOlder) {
        final ModelRun run = new ModelRun(2);
        final Key right = Key.FIRST.next();
        final Steps steps = run.caller(0).steps();
        run.upgradeNs.put(Route.FIRST_GROUP, isLeftOlder ? Long.MAX_VALUE : 0);
        run.caller(0).put(right, 1);
        run.sendToRegister(
                Out.of(RegisterOperation.BEGIN_SPLIT).number(Route.FIRST_GROUP).key(right));
        run.overseer.judge.await(10, () -> run.overseer.serving().size() == 2 ? null : "no split");
        final long startNs = run.scheduler().nowNs();
        final CompletableFuture<Void> merged = new CompletableFuture<>();
        final CompletableFuture<?> slow = run.caller(1).run(steps.get(right), attempt -> merged, steps.delete(right));
        run.scheduler().runUntil(startNs + SECOND_NS / 2);
        run.caller(0).put(right, 2);
        run.scheduler().runUntil(startNs + SECOND_NS);
        run.sendToRegister(Out.of(RegisterOperation.BEGIN_MERGE).number(2).key(right));
        run.scheduler().runUntil(startNs + 4 * SECOND_NS);
        merged.complete(null);
        run.overseer.judge.await(2, () -> slow.isDone() && !slow.isCompletedExceptionally() ? null : "no commit");
        return run.overseer.serving().size();
    }

    @Test
    void shouldMergeDuringATransactionUnlessTheLeftRangeHasAnOlderFormat() {
        assertThat(mergeAfterARead(false)).isOne();
        assertThat(mergeAfterARead(true)).isEqualTo(2);
    }

    @Test
    void shouldLetASlowConsumerWinAnItemOfAQueue() {
        final ModelRun run = new ModelRun(2);
        final Steps steps = run.caller(0).steps();
        Futures.ignore(run.caller(0)
                .run(IntStream.range(0, 350)
                        .mapToObj(i ->
                                steps.put(Key.of(new byte[] {(byte) (i / 100), (byte) (i % 100 + 1)}), new byte[0]))
                        .toArray(Steps.Step[]::new)));
        run.scheduler().runUntil(SECOND_NS);
        final CompletableFuture<?> slow = run.caller(0).run(steps.takeFirst(), attempt -> pause(run, SECOND_NS / 10));
        for (int i = 1; i <= 3; i++) {
            final Caller quick = run.caller(i);
            Futures.ignore(Futures.repeat(() -> quick.run(steps.takeFirst())
                    .thenCompose(none -> pause(run, SECOND_NS / 30))
                    .thenApply(none -> !slow.isDone())));
        }

        run.scheduler().runUntil(4 * SECOND_NS);

        assertThat(slow).isCompleted();
    }

    private static CompletableFuture<Void> pause(final ModelRun run, final long durationNs) {
        final CompletableFuture<Void> pause = new CompletableFuture<>();
        run.scheduler().after(durationNs, () -> pause.complete(null));
        return pause;
    }

    @Test
    void shouldCommitToOtherRangesWhileManyBytesWaitForASilentOne() {
        final ModelRun run = new ModelRun(2);
        final Key right = Key.FIRST.next();
        final Caller caller = run.caller(0);
        caller.put(right, 1);
        run.sendToRegister(
                Out.of(RegisterOperation.BEGIN_SPLIT).number(Route.FIRST_GROUP).key(right));
        run.overseer.judge.await(10, () -> run.overseer.serving().size() == 2 ? null : "no split");
        caller.put(right, 1);
        run.scheduler().runUntil(run.scheduler().nowNs() + SECOND_NS / 4);
        run.silentGroupId = 2;
        IntStream.range(0, 10).forEach(i -> caller.put(right, 250_000));
        IntStream.range(0, 100).forEach(i -> caller.put(right, 1));

        final CompletableFuture<?> other = caller.run(caller.steps().put(Key.FIRST, new byte[4]));
        run.scheduler().runUntil(run.scheduler().nowNs() + 2 * SECOND_NS);

        assertThat(other).isCompleted();
    }

    /** The later commit drops the value, because no pin needs it. The long values replace it on the heap. */
    @Test
    void shouldFailTheReadOfASnapshotThatAnOperatorHasEnded() {
        final ModelRun run = new ModelRun(1);
        final Caller caller = run.caller(0);
        caller.put(Key.FIRST, 1);
        run.scheduler().runUntil(SECOND_NS);
        final CompletableFuture<?> snapshot = caller.readSnapshot(2 * SECOND_NS);
        run.scheduler().runUntil(3 * SECOND_NS / 2);
        Futures.ignore(caller.endSnapshots(1));
        run.scheduler().runUntil(2 * SECOND_NS);

        IntStream.range(0, 10).forEach(i -> {
            caller.put(Key.FIRST, 4_000);
            run.scheduler().runUntil(run.scheduler().nowNs() + SECOND_NS / 20);
        });
        run.scheduler().runUntil(4 * SECOND_NS);

        assertThat(snapshot).isDone();
        assertThatThrownBy(snapshot::join).hasMessageContaining("no longer stored");
    }

    /** The range is too large all the time, and no search finds a key to split it at. */
    @Test
    void shouldSweepARangeWhoseSplitsKeepFailingSlowly() {
        final ModelRun run = new ModelRun(8);
        run.middleNs = 5 * SECOND_NS;
        final Caller caller = run.caller(0);
        caller.put(Key.FIRST, 30_000);
        run.scheduler().runUntil(SECOND_NS);
        Futures.ignore(caller.readSnapshot(SECOND_NS));
        run.scheduler().runUntil(3 * SECOND_NS / 2);
        caller.put(Key.FIRST, 30_000);
        run.scheduler().runUntil(2 * SECOND_NS);
        Futures.ignore(caller.endSnapshots(1));
        assertThat(run.overseer.unfinished()).contains("old=300");

        run.scheduler().runUntil(40 * SECOND_NS);

        assertThat(run.overseer.unfinished()).isNull();
    }

    @Test
    void shouldFindTheSuccessorOfAMergedRangeWhoseHostsAreSilent() {
        final ModelRun run = new ModelRun(8);
        run.areRemovedSilent = true;
        final Key right = Key.FIRST.next();
        final Steps steps = run.caller(0).steps();
        run.caller(0).put(Key.FIRST, 15_000);
        run.caller(0).put(right, 15_000);
        run.overseer.judge.await(10, () -> run.overseer.serving().size() == 2 ? null : "no split");
        run.scheduler().runUntil(run.scheduler().nowNs() + SECOND_NS);
        final List<CompletableFuture<?>> calls =
                new ArrayList<>(List.of(run.caller(1).run(steps.get(right))));
        run.scheduler().runUntil(run.scheduler().nowNs() + SECOND_NS);
        calls.add(run.caller(0).run(steps.clear(Span.ALL)));
        run.scheduler().runUntil(60 * SECOND_NS);
        assertThat(run.overseer.serving()).hasSize(1);

        calls.add(run.caller(1).run(steps.get(right)));
        run.scheduler().runUntil(60 * SECOND_NS + SECOND_NS / 2);

        assertThat(calls).allMatch(call -> call.isDone() && !call.isCompletedExceptionally());
    }

    @Test
    void shouldRefuseAFunctionThatTakesTooLongInEachRun() {
        final ModelRun run = new ModelRun(1);

        final CompletableFuture<?> slow = run.caller(0).update(5 * SECOND_NS + 1_000_000);
        run.scheduler().runUntil(17 * SECOND_NS);

        assertThat(slow).isDone();
        assertThatThrownBy(slow::join)
                .hasCauseInstanceOf(LimitExceededException.class)
                .hasMessageContaining("takes too long");
    }

    /** The client dies at each step of its commit. All times are simulated. */
    @Slow
    @Test
    void shouldFreeTheKeysOfADeadClientWithinTwoSeconds() {
        int blocked = 0;
        for (long killNs = 0; killNs < 20_000_000; killNs += 500_000) {
            final ModelRun run = new ModelRun(1);
            Futures.ignore(run.caller(0).update(0));
            run.scheduler().runUntil(killNs);
            run.start(0);

            final CompletableFuture<?> next = run.caller(1).update(0);
            run.scheduler().runUntil(SECOND_NS / 2);
            blocked += next.isDone() ? 0 : 1;
            run.scheduler().runUntil(2 * SECOND_NS);

            assertThat(next).isCompleted();
        }
        assertThat(blocked).isPositive();
    }
}
