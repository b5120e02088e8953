package io.balsa.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.monitoring.TimeDistribution;
import org.junit.jupiter.api.Test;

class ProgressTimesTest {
    private static final long MS = 1_000_000;

    private long nowNs;
    private final ProgressTimes times = new ProgressTimes(() -> nowNs);

    @Test
    void shouldMeasureEachEntryOfABatchUntilItsCommit() {
        times.onAppended(11, 13, 5 * MS);
        times.onAppended(14, 14, 7 * MS);

        nowNs = 8 * MS;
        times.onCommitted(12);
        nowNs = 9 * MS;
        times.onCommitted(14);

        final TimeDistribution commits = times.commitTimes().read();
        assertThat(commits.count()).isEqualTo(4);
        assertThat(commits.sumNs()).isEqualTo((3 + 3 + 4 + 2) * MS);
    }

    @Test
    void shouldMeasureNothingUntilTheCommitWhenItIsNotTheLeader() {
        nowNs = 8 * MS;
        times.onCommitted(12);

        assertThat(times.commitTimes().read().count()).isZero();
    }

    @Test
    void shouldForgetOpenEntriesWhenTheRoleChanges() {
        times.onAppended(11, 13, 5 * MS);
        times.abandon();
        nowNs = 20 * MS;
        times.onCommitted(13);
        times.onAppended(21, 21, 20 * MS);
        nowNs = 21 * MS;
        times.onCommitted(21);

        assertThat(times.commitTimes().read().count()).isEqualTo(1);
        assertThat(times.commitTimes().read().sumNs()).isEqualTo(MS);
    }

    @Test
    void shouldCountAllEntriesWhenThereAreMoreBatchesThanSlots() {
        for (int index = 1; index <= 5_000; index++) {
            times.onAppended(index, index, index);
        }
        nowNs = 5_000;
        times.onCommitted(5_000);

        assertThat(times.commitTimes().read().count()).isEqualTo(5_000);
    }

    @Test
    void shouldMeasureOneEntryAtATimeUntilItIsApplied() {
        nowNs = 10 * MS;
        times.onCommitted(5);
        nowNs = 11 * MS;
        times.onCommitted(9);
        nowNs = 12 * MS;
        times.onApplied(4);
        nowNs = 13 * MS;
        times.onApplied(9);
        times.onApplied(9);

        assertThat(times.applyTimes().read().count()).isEqualTo(1);
        assertThat(times.applyTimes().read().sumNs()).isEqualTo(3 * MS);
    }
}
