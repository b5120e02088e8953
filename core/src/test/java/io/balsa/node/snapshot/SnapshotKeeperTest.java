package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ApplyPool;
import io.balsa.apply.ApplyTurns;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.codec.EntryType;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.kv.KvStateMachine;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.pool.Permits;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A follower has applied its only entry. Tests what it does while another thread loads a snapshot. */
class SnapshotKeeperTest {
    private static final Path PATH = Path.of("/data");
    private static final Membership MEMBERS = Membership.ofVoters(1, 2, 3);
    private static final int SEGMENT_BYTES = LogConfig.MIN_SEGMENT_BYTES;
    private static final int RESPONSE_BYTES = 1024;

    private final SimDisk disk = new SimDisk();
    private final DataDirectory directory = DataDirectory.open(
            disk, PATH, 7, 1, 1, new LogConfig(SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES), MEMBERS.voters());
    private final SegmentedLog log = directory.openLog();
    private final SnapshotStore store =
            SnapshotStore.open(disk, PATH, directory.identity(), SnapshotConfig.defaults(), 0);
    private SnapshotAgent writer;
    private final ApplyAgent apply = new ApplyAgent(
            log.newCursor(),
            new KvStateMachine(),
            new SessionTable(0),
            (index, buffer, offset, length) -> {},
            new ReadQueue(ReadQueue.minCapacity(0), 0),
            new EgressRing(1 << 16),
            0,
            1,
            RESPONSE_BYTES);
    private final LogSyncAgent sync =
            new LogSyncAgent(log, directory.state(), SyncPolicy.EVERY_BATCH, () -> 0, () -> {});
    private final QueuedLog queued = new QueuedLog(log, sync);
    private Raft raft;
    private SnapshotSchedule schedule;
    private SnapshotInstaller installer;
    private final Permits permits = new Permits(1);
    private int wakeCount;
    private final SnapshotKeeper keeper = newKeeper();

    @AfterEach
    void close() {
        CloseHelper.closeAll(writer::onClose, apply::onClose, log, directory);
    }

    @Test
    void shouldTakeASnapshotThatAMemberNeeds() {
        schedule.want(0);
        keeper.doWork();

        assertThat(writer.isBusy()).isTrue();
    }

    @Test
    void shouldNeedNoTickAndNoTurnWhileItWaits() {
        final Permits.Ticket other = permits.newTicket(() -> {});
        other.tryTake();
        keeper.release.onUnwanted(1);

        keeper.doWork();

        assertThat(writer.isBusy()).isFalse();
        assertThat(keeper.needsTicks()).as("without the permit").isFalse();
        assertThat(keeper.dueIndex()).isEqualTo(SnapshotSchedule.NEVER);
        other.release();
        assertThat(wakeCount).isOne();
        keeper.doWork();
        assertThat(writer.isBusy()).isTrue();
        assertThat(keeper.needsTicks()).as("while the snapshot is written").isFalse();
        assertThat(keeper.dueIndex()).isEqualTo(SnapshotSchedule.NEVER);
    }

    @Test
    void shouldNeedNoMoreTurnsForARequestThatWasMet() throws IOException {
        keeper.doWork();
        schedule.request(1);
        assertThat(keeper.dueIndex()).isLessThanOrEqualTo(1);

        try (SnapshotWriter file = SnapshotWriter.create(store, store.nextHead(1, 1, MEMBERS))) {
            file.publish();
        }

        assertThat(keeper.dueIndex()).isGreaterThan(2);
    }

    /** Another thread is changing the state. The received snapshot turned out to be damaged after it was opened. */
    @Test
    void shouldTakeNoSnapshotWhileOneIsBeingLoaded() {
        apply.state().snapshots().awaitRestore();

        schedule.want(0);
        keeper.doWork();

        assertThat(writer.isBusy()).isFalse();
    }

    /**
     * If the connection breaks before the leader gets the result of the first snapshot, it offers another one. It sends no entries until it
     * gets an answer.
     */
    @Test
    void shouldAnswerImmediatelyWhenASnapshotIsNotNeededAgain() throws IOException {
        final SnapshotFile received;
        try (SnapshotWriter file = SnapshotWriter.create(store, store.nextHead(1, 1, MEMBERS))) {
            received = file.publish();
        }
        apply.state().snapshots().awaitRestore();

        assertThat(installer.install(received)).isEqualTo(Installation.DONE);
    }

    @Test
    void shouldReportASnapshotOnlyWhenTheResetIsDurable() throws IOException {
        try (SnapshotWriter file = SnapshotWriter.create(store, store.nextHead(9, 1, MEMBERS))) {
            file.publish();
        }
        assertThat(installer.install(store.latest()))
                .as("without a next segment")
                .isEqualTo(Installation.LATER);
        finishSyncs();

        assertThat(installer.install(store.latest())).isEqualTo(Installation.DONE);

        assertThat(raft.status().reportableIndex()).isZero();
        final List<Long> reportedDuringSyncs = new ArrayList<>();
        disk.duringForce(file -> {
            queued.doWork();
            raft.onPersisted(sync.completedSequence());
            reportedDuringSyncs.add(raft.status().reportableIndex());
        });
        finishSyncs();
        disk.duringForce(null);
        assertThat(reportedDuringSyncs).containsOnly(0L);
        assertThat(raft.status().reportableIndex()).isEqualTo(9);
    }

    @Test
    void shouldInstallNoSnapshotWhileTheApplyThreadHasTheState() throws IOException {
        try (SnapshotWriter file = SnapshotWriter.create(store, store.nextHead(9, 1, MEMBERS))) {
            file.publish();
        }
        assertThat(installer.install(store.latest()))
                .as("without a next segment")
                .isEqualTo(Installation.LATER);
        finishSyncs();
        final ApplyPool pool = new ApplyPool(apply.memory(), 1, 100);
        final ApplyTurns turns = apply.runOn(pool);
        log.append(2, 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
        apply.onCommit(2);
        turns.lend();
        pool.threads().get(0).doWork();

        assertThat(installer.install(store.latest())).isEqualTo(Installation.LATER);
        turns.takeBack();
        finishSyncs();
        assertThat(installer.install(store.latest())).isEqualTo(Installation.DONE);
    }

    @Test
    void shouldTakeOnlyTwoSnapshotsWhenTheLogAsksForEntriesThatAreNotAppliedYet() {
        final List<Long> indexes = new ArrayList<>();
        keeper.release.onUnwanted(20);

        for (long index = 2; index < 30; index++) {
            keeper.doWork();
            if (writer.isBusy()) {
                Spin.stepUntil(writer::doWork, keeper::isPending);
                keeper.doWork();
                indexes.add(store.newestIndex());
            }
            log.append(index, 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
            apply.onCommit(index);
            apply.doWork();
        }

        assertThat(indexes).containsExactly(1L, 20L);
    }

    private void finishSyncs() {
        while (queued.doWork() + sync.doWork() > 0) {
            raft.onPersisted(sync.completedSequence());
        }
    }

    private SnapshotKeeper newKeeper() {
        log.append(1, 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
        log.force();
        apply.onCommit(1);
        apply.doWork();
        final TermTable terms = new TermTable(0, 0);
        terms.append(1, 1);
        raft = new Raft(RaftConfig.builder(1).build(), new RecoveredState(MEMBERS, 1, 0, terms, 1, 1, 0));
        final LocalReplica replica = new LocalReplica(raft, queued, directory.openOrigin(log, () -> 0), store, apply);
        final SnapshotPolicy policy = new SnapshotPolicy(
                1, 1_000, Long.MAX_VALUE, 0, SEGMENT_BYTES, 0, 0, false, 0, RESPONSE_BYTES, false, 10_000_000);
        final SnapshotThread thread = new SnapshotThread(policy, 1, () -> 0, false);
        final SnapshotJobs jobs = new SnapshotJobs(thread, MEMBERS::voters, replica, () -> {});
        writer = jobs.writer;
        schedule = new SnapshotSchedule(thread, replica, () -> {});
        installer = new SnapshotInstaller(1, replica, jobs, schedule);
        return new SnapshotKeeper(
                policy,
                replica,
                jobs,
                schedule,
                permits.newTicket(() -> wakeCount++),
                new Permits(1).newTicket(() -> {}));
    }
}
