package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.testing.Thoroughness;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Cuts the power at every operation of a scenario and checks the result of recovery. Then cuts it again at operations of that recovery.
 */
@Slow
class LogCrashTest {
    private static final int TRIES_AT_RANDOM = Thoroughness.cases(2, 6);
    /** Distance between the operations of a recovery at which the power is cut. The first one depends on the cut before. */
    private static final int OPERATIONS_BETWEEN = Thoroughness.cases(3, 1);

    static Stream<Arguments> scenariosAndSurvivals() {
        return Stream.of(LogScenario.values())
                .flatMap(name -> Stream.of(Survival.values()).map(survival -> Arguments.of(name, survival)));
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("scenariosAndSurvivals")
    void shouldHaveAllDurableEntriesWhenThePowerIsCutAtAnyOperation(
            final LogScenario scenario, final Survival survival) {
        final boolean random = survival == Survival.SOME_FIRST || survival == Survival.ANY;
        final int tries = random ? TRIES_AT_RANDOM : 1;
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            for (int seed = 0; seed < tries; seed++) {
                final SimDisk disk = new SimDisk();
                final PromisedLog log = new PromisedLog(newLog(disk));
                disk.cutPowerAfter(operation);
                cut = runUntilCut(() -> scenario.run(log));

                final String where = scenario + ", power cut at operation " + operation + ", seed " + seed;
                final SimDisk found = disk.afterPowerCut(survival, new Random(seed));
                if (seed == 0) {
                    cutRecovery(found, 1 + operation % OPERATIONS_BETWEEN, survival, log, where);
                }
                final SegmentedLog recovered = open(found);
                log.check(recovered, where);
                LogFixture.assertNothingBehindTheEnd(found, recovered);
                checkGoesOn(found, recovered, where);
            }
        }
    }

    /** The next process may have reported the entries that it found to other nodes, although they were never synced. */
    @ParameterizedTest
    @EnumSource(LogScenario.class)
    void shouldKeepRecoveredEntriesWhenTheProcessIsKilledAndThePowerIsCutLater(final LogScenario scenario) {
        boolean killed = true;
        for (int operation = 1; killed; operation++) {
            final SimDisk disk = new SimDisk();
            final PromisedLog log = new PromisedLog(newLog(disk));
            disk.cutPowerAfter(operation);
            killed = runUntilCut(() -> scenario.run(log));
            disk.killProcess();
            final SegmentedLog recovered = open(disk);

            final SegmentedLog found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)));

            final String where = scenario + ", killed at operation " + operation;
            log.check(found, where);
            assertThat(read(found)).as(where).isEqualTo(read(recovered));
        }
    }

    private static void cutRecovery(
            final SimDisk disk,
            final int firstOperation,
            final Survival survival,
            final PromisedLog log,
            final String where) {
        boolean cut = true;
        for (int operation = firstOperation; cut; operation += OPERATIONS_BETWEEN) {
            final SimDisk copy = disk.afterPowerCut(Survival.ALL, new Random(1));
            copy.cutPowerAfter(operation);
            cut = runUntilCut(() -> open(copy));

            final SimDisk found = copy.afterPowerCut(survival, new Random(operation));
            final SegmentedLog recovered = open(found);
            log.check(recovered, where + ", then at operation " + operation + " of the recovery");
            LogFixture.assertNothingBehindTheEnd(found, recovered);
        }
    }

    private static boolean runUntilCut(final Runnable action) {
        try {
            action.run();
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    private static void checkGoesOn(final SimDisk disk, final SegmentedLog recovered, final String where) {
        append(recovered, 15, 9, 800);
        recovered.close();
        try (SegmentedLog again = open(disk)) {
            assertThat(again.lastIndex()).as(where).isEqualTo(recovered.lastIndex());
            assertThat(read(again)).as(where).endsWith(new LogFixture.Entry(9, 800));
        }
    }
}
