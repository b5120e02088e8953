package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.testing.Thoroughness;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lets each operation of a scenario fail, one at a time. The log then stops, and reports nothing as durable that is not. */
class LogFaultTest {
    /** Distance between the operations of a recovery at which something happens. The first one depends on the operation before. */
    private static final int OPERATIONS_BETWEEN = Thoroughness.cases(3, 1);

    @Slow
    @ParameterizedTest
    @EnumSource(LogScenario.class)
    void shouldStopAndReportNothingAsDurableWhenAnyOperationFails(final LogScenario scenario) {
        boolean failed = true;
        for (int operation = 1; failed; operation++) {
            for (final Survival survival : new Survival[] {Survival.FORCED_ONLY, Survival.ALL, Survival.ANY}) {
                final SimDisk disk = new SimDisk();
                final PromisedLog log = new PromisedLog(newLog(disk));
                disk.failOperationAfter(operation);
                final String where = scenario + ", error at operation " + operation;

                runUntilFailed(log, scenario, where);

                failed = disk.hasFailed();
                log.check(open(disk.afterPowerCut(survival, new Random(operation))), where + ", " + survival);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(LogScenario.class)
    void shouldOpenOrStopWhenAnyOperationOfRecoveryFails(final LogScenario scenario) {
        final SimDisk disk = new SimDisk();
        final PromisedLog log = new PromisedLog(newLog(disk));
        scenario.run(log);
        for (final boolean reading : new boolean[] {true, false}) {
            boolean failed = true;
            for (int number = 1; failed; number++) {
                final SimDisk copy = disk.afterPowerCut(Survival.ALL, new Random(1));
                if (reading) {
                    copy.failReadAfter(number);
                } else {
                    copy.failOperationAfter(number);
                }
                final boolean refused = failsToOpen(copy);
                failed = copy.hasFailed();

                // Only one of the manifest's two slots is needed. They are read after the file was opened twice.
                final boolean isSpared = reading && (number == 3 || number == 4);
                assertThat(refused).as("read or operation %d", number).isEqualTo(failed && !isSpared);
                log.check(open(copy.afterPowerCut(Survival.ANY, new Random(number))), "error " + number);
            }
        }
    }

    /** After a failed sync, every reader finds all written bytes, but no later sync makes them durable. */
    @Slow
    @ParameterizedTest
    @EnumSource(LogScenario.class)
    void shouldKeepRecoveredEntriesAfterAnyFailureWhenThePowerIsCutLater(final LogScenario scenario) {
        boolean failed = true;
        for (int operation = 1; failed; operation++) {
            final SimDisk disk = new SimDisk();
            final PromisedLog log = new PromisedLog(newLog(disk));
            disk.failOperationAfter(operation);
            final String where = scenario + ", error at operation " + operation;
            runUntilFailed(log, scenario, where);
            failed = disk.hasFailed();

            checkLastsAfterAnotherStart(disk, where);
        }
    }

    /** The data read by the first start may only be in the page cache. The node must not rely on it before it is durable. */
    @Thorough
    @ParameterizedTest
    @EnumSource(LogScenario.class)
    void shouldHaveAllDurableEntriesWhenThePowerIsCutDuringARestartAfterAnyFailure(final LogScenario scenario) {
        boolean failed = true;
        for (int operation = 1; failed; operation++) {
            boolean cut = true;
            for (int number = 1 + operation % OPERATIONS_BETWEEN; cut; number += OPERATIONS_BETWEEN) {
                final SimDisk disk = new SimDisk();
                final PromisedLog log = new PromisedLog(newLog(disk));
                disk.failOperationAfter(operation);
                final String where = scenario + ", error at operation " + operation;
                runUntilFailed(log, scenario, where);
                failed = disk.hasFailed();
                disk.killProcess();
                disk.cutPowerAfter(number);
                cut = runUntilCut(() -> open(disk));

                for (final Survival survival : new Survival[] {Survival.FORCED_ONLY, Survival.ANY}) {
                    log.check(
                            open(disk.afterPowerCut(survival, new Random(number))),
                            where + ", power cut at operation " + number + " of the next start, " + survival);
                }
            }
        }
    }

    /** The same applies to the writes of recovery itself: removed entries must not come back. */
    @Thorough
    @ParameterizedTest
    @EnumSource(LogScenario.class)
    void shouldKeepRecoveredEntriesAfterAFailedRecoveryWhenThePowerIsCutLater(final LogScenario scenario) {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk disk = new SimDisk();
            final PromisedLog log = new PromisedLog(newLog(disk));
            disk.cutPowerAfter(operation);
            cut = runUntilCut(() -> scenario.run(log));
            boolean failed = true;
            for (int number = 1 + operation % OPERATIONS_BETWEEN; failed; number += OPERATIONS_BETWEEN) {
                final SimDisk found = disk.afterPowerCut(Survival.ANY, new Random(operation));
                found.failOperationAfter(number);
                failed = failsToOpen(found);

                checkLastsAfterAnotherStart(
                        found,
                        scenario + ", power cut at operation " + operation + ", error at operation " + number
                                + " of the recovery");
            }
        }
    }

    private static void checkLastsAfterAnotherStart(final SimDisk disk, final String where) {
        disk.killProcess();
        final SegmentedLog recovered = open(disk);
        final List<LogFixture.Entry> told = read(recovered);

        assertThat(read(open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)))))
                .as(where)
                .isEqualTo(told);

        append(recovered, 2, 9, 300);
        recovered.force();
        final SegmentedLog later = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)));
        assertThat(read(later)).as(where + ", goes on").isEqualTo(read(recovered));
    }

    private static boolean runUntilCut(final Runnable action) {
        try {
            action.run();
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    private static boolean failsToOpen(final SimDisk disk) {
        try {
            open(disk);
            return false;
        } catch (final StorageException e) {
            assertThat(e).hasMessageContaining("Input/output error").hasMessageContaining("disk");
            return true;
        }
    }

    /** Runs a scenario until an operation fails, and checks that the log rejects further work. */
    private static boolean runUntilFailed(final PromisedLog log, final LogScenario scenario, final String where) {
        try {
            scenario.run(log);
            return false;
        } catch (final StorageException e) {
            assertThat(e).as(where).hasMessageContaining("Input/output error");
        }
        if (isUsable(log.log())) {
            // Only the creation of the next segment may be retried, because no entry depends on it yet.
            log.refused();
            log.force();
        } else {
            assertThat(messageOf(() -> log.log().force())).as(where).contains("after an earlier failure");
            assertThat(messageOf(() -> log.log().compactPrefix(1))).as(where).contains("after an earlier failure");
            assertThat(messageOf(() -> log.log().reset(1000, 9))).as(where).contains("after an earlier failure");
        }
        return true;
    }

    private static boolean isUsable(final SegmentedLog log) {
        try {
            log.compactPrefix(1);
            return true;
        } catch (final StorageException e) {
            return false;
        }
    }

    @Test
    void shouldDetectThatTheDiskLostASync() {
        final SimDisk disk = new SimDisk();
        final SegmentedLog log = newLog(disk);
        LogFixture.append(log, 3, 1, 100);
        log.force();
        disk.lieOnForceOf(".log");
        LogFixture.append(log, 20, 1, 100);
        log.force();
        // Creates the next segment, which also syncs the manifest.
        while (log.prepare()) {
            assertThat(log.lastIndex()).isEqualTo(23);
        }

        final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));

        assertThat(messageOf(() -> open(found))).contains("damaged");
    }
}
