package io.balsa.log.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.log.SyncPolicy;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class SharedLogCrashTest {
    private static final boolean IS_THOROUGH = Boolean.getBoolean("balsa.thorough");
    private static final long SEED = Long.getLong("balsa.seed", 1);
    private static final int STEPS = 700;

    @ParameterizedTest
    @EnumSource
    void shouldKeepWhatWasReportedAfterACrashAtEachDiskStep(final SyncPolicy policy) throws IOException {
        final SimDisk whole = new SimDisk();
        final SharedLogModel counted = new SharedLogModel(SEED, policy);
        counted.recover(whole);
        counted.run(STEPS);
        assertThat(counted.firstPosition()).as("the run frees segments").isGreaterThan(1);

        for (int operation = 1; operation <= whole.operations(); operation += IS_THOROUGH ? 1 : 67) {
            for (final SimDisk.Survival survival : SimDisk.Survival.values()) {
                final SharedLogModel model = new SharedLogModel(SEED, policy);
                try {
                    model.recover(crash(model, new SimDisk(), operation, survival));
                } catch (final AssertionError | RuntimeException e) {
                    throw new AssertionError(
                            survival + " at operation " + operation + "; repeat with -Dbalsa.seed=" + SEED, e);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepWhatWasReportedAfterManyCrashes(final SyncPolicy policy) throws IOException {
        final int crashes = IS_THOROUGH ? 600 : 40;
        final Random random = new Random(SEED);
        final SharedLogModel model = new SharedLogModel(SEED, policy);
        SimDisk disk = new SimDisk();
        for (int crash = 0; crash < crashes; crash++) {
            try {
                disk = crash(model, disk, 1 + random.nextInt(300), SimDisk.Survival.values()[random.nextInt(4)]);
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError("after " + crash + " crashes; repeat with -Dbalsa.seed=" + SEED, e);
            }
        }
        assertThat(disk.usedBytes()).isLessThan(64L * TestLog.SEGMENT_BYTES);
    }

    private static SimDisk crash(
            final SharedLogModel model, final SimDisk disk, final int operation, final SimDisk.Survival survival)
            throws IOException {
        disk.cutPowerAfter(operation);
        try {
            model.recover(disk);
            model.run(Integer.MAX_VALUE);
        } catch (final SimDisk.PowerCut expected) {
            // The run ends only in this way.
        }
        return disk.afterPowerCut(survival, new Random(operation));
    }
}
