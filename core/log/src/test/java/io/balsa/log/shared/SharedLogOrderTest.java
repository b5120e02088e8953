package io.balsa.log.shared;

import static io.balsa.log.shared.TestLog.MEMBERS;
import static io.balsa.log.shared.TestLog.SIZES;
import static io.balsa.log.shared.TestLog.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.log.ReplicaLog;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.shared.GroupImage.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The orders of records, syncs and reports on which the recovery of a shared log depends. */
class SharedLogOrderTest {
    private final SimDisk disk = new SimDisk();

    private TestLog open(final SyncPolicy policy) {
        return new TestLog(disk, TestLog.ROOT, new SharedLogConfig(SIZES, policy, 0));
    }

    /** Returns what group 1 would have after a power cut at this moment. */
    private GroupImage afterPowerCut() {
        try (TestLog log = new TestLog(disk.afterPowerCut(SimDisk.Survival.FORCED_ONLY, new Random(1)))) {
            assertThat(log.shared.contains(1)).as("the group exists").isTrue();
            return GroupImage.of(log.shared.open(1));
        }
    }

    @Test
    void shouldNotReportAWriteWithASyncThatBeganBeforeIt() {
        try (TestLog log = new TestLog(disk)) {
            final List<Long> reported = new ArrayList<>();
            log.listener = (groupId, sequence) -> reported.add(sequence);
            final ReplicaLog group = log.shared.create(1, MEMBERS).log();
            append(group, 1, "synced");
            group.requestSync(1);
            log.cycle();
            log.sync();

            append(group, 1, "late");
            group.requestSync(2);
            log.shared.flush();
            log.cycle();

            assertThat(reported).containsExactly(1L);
            log.run(2);
            assertThat(reported).containsExactly(1L, 2L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldSyncAVoteWithEachPolicy(final SyncPolicy policy) {
        try (TestLog log = open(policy)) {
            final ReplicaStorage group = log.shared.create(1, MEMBERS);
            log.shared.syncNow();

            group.state().store(4, 2);
            group.log().requestSync(1);
            log.run(2);

            assertThat(afterPowerCut())
                    .extracting(GroupImage::term, GroupImage::vote)
                    .containsExactly(4L, 2);
        }
    }

    /** A sync that began earlier makes the new entry durable before the end of the cycle. */
    @Test
    void shouldWriteACutBeforeTheEntriesThatFollowIt() {
        try (TestLog log = new TestLog(disk)) {
            final ReplicaLog group = log.shared.create(1, MEMBERS).log();
            final ReplicaLog other = log.shared.create(2, MEMBERS).log();
            List.of("kept", "cut", "cut, too").forEach(text -> append(group, 1, text));
            group.requestSync(1);
            log.run(2);

            group.truncateSuffix(2);
            append(group, 2, "new");
            append(other, 1, "other");
            log.shared.files().force();

            assertThat(afterPowerCut().entries()).extracting(Entry::payload).containsExactly("kept", "new");
        }
    }

    @Test
    void shouldWriteASnapshotBeforeTheCompactionThatItAllows() {
        try (TestLog log = new TestLog(disk)) {
            final ReplicaStorage group = log.shared.create(1, MEMBERS);
            List.of("a", "b", "c").forEach(text -> append(group.log(), 1, text));
            group.log().requestSync(1);
            log.run(2);

            assertThat(group.snapshotSlot().tryStore(GroupImage.snapshotAt(2))).isTrue();
            group.log().compactPrefix(3);
            group.log().requestSync(2);
            log.run(1);

            assertThat(afterPowerCut())
                    .extracting(GroupImage::baseIndex, GroupImage::snapshotIndex)
                    .containsExactly(2L, 2L);
        }
    }

    /** The first group never compacts, so its snapshot and its old entries are copied behind its newer entries. */
    @ParameterizedTest(name = "with a snapshot: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepAGroupWholeAtEachStepThatFreesItsSegments(final boolean hasSnapshot) {
        try (TestLog log = open(SyncPolicy.NEVER)) {
            final ReplicaStorage slow = log.shared.create(1, MEMBERS);
            final ReplicaLog busy = log.shared.create(2, MEMBERS).log();
            append(slow.log(), 1, "first");
            assertThat(!hasSnapshot || slow.snapshotSlot().tryStore(GroupImage.snapshotAt(1)))
                    .isTrue();

            for (int step = 1; step <= 20; step++) {
                append(busy, 1, "x".repeat(8_000));
                busy.compactPrefix(busy.lastIndex() + 1);
                // A recent state needs no copy, which would name the end of the log and be synced.
                slow.state().store(step, 0);
                append(slow.log(), 1, "entry " + step);
                log.shared.syncNow();

                for (int cycle = 0; cycle < 6; cycle++) {
                    log.cycle();
                    log.background();
                    assertThat(afterPowerCut()).as("step %d", step).isEqualTo(GroupImage.of(slow));
                    log.sync();
                }
            }

            assertThat(log.shared.files().firstIndex()).isGreaterThan(1);
        }
    }
}
