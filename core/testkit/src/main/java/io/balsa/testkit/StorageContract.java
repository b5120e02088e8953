package io.balsa.testkit;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.EntryFetch;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.consensus.raw.Storage;
import io.balsa.testkit.StorageTrial.Restart;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an implementation of {@link Storage}. Extend this class in a test for JUnit 5 or 6:
 *
 * <pre>{@code
 * class MyStorageTest extends StorageContract<MyStorage> {
 *     protected MyStorage open(Path directory, Membership firstMembers) { return new MyStorage(directory, firstMembers); }
 *     protected void save(MyStorage storage, Ready ready) { storage.save(ready); }
 *     protected void compact(MyStorage storage, Snapshot snapshot) { storage.compact(snapshot); }
 * }
 * }</pre>
 *
 * <p>After each write and each restart, a test compares all methods of the storage with a model. Each named case runs three times: with a
 * restart at its end, with a restart after each write, and with a crash after each write. For a crash, the test copies the directory,
 * closes the storage, and puts the copy back.
 *
 * <p>The copy contains all that the operating system has received. So the tests cannot find a missing {@code fsync}. They also do not
 * interrupt a write, and they use only one thread.
 *
 * @param <S> the storage. The tests close it if it is {@link AutoCloseable}
 */
public abstract class StorageContract<S extends Storage> {
    private static final int SEEDS = 5;
    private static final int STEPS = 60;

    private Path root;

    /** Creates the tests. */
    protected StorageContract() {}

    /**
     * Opens the storage.
     *
     * @param directory empty for a new storage. After a restart, the path is the same
     * @param firstMembers the members at index 0; the same after a restart
     */
    protected abstract S open(Path directory, Membership firstMembers) throws Exception;

    /** Stores the snapshot, the entries and the hard state of a batch. With {@link Ready#mustSync}, returns when they are durable. */
    protected abstract void save(S storage, Ready ready) throws Exception;

    /**
     * Stores a snapshot of the node's own state machine, and returns when it is durable. The storage may delete all, some or none of the
     * entries that the snapshot contains. A storage that includes the state machine takes the snapshot as its new state.
     */
    protected abstract void compact(S storage, Snapshot snapshot) throws Exception;

    /**
     * Waits for a fetch for which {@link Storage#tryEntries} has returned null, and returns the entries that the program would pass to
     * {@code RawNode.onEntriesFetched}. Only a storage that loads entries in the background needs this method.
     */
    protected List<Entry> awaitFetch(final S storage, final EntryFetch fetch) throws Exception {
        throw new AssertionError("tryEntries returned null, so the storage loads in the background: " + fetch
                + "; override StorageContract.awaitFetch");
    }

    /** Returns whether the storage survives a restart; true by default. If false, the tests open each storage only once. */
    protected boolean isDurable() {
        return true;
    }

    /** Returns whether the group may have node ids above 2<sup>31</sup> - 1; false by default. If true, the tests store such ids. */
    protected boolean hasLargeIds() {
        return false;
    }

    /**
     * Returns whether the node may call {@code RawNode.requestSnapshot}; false by default. If true, a received snapshot must also replace a
     * stored one with the same index.
     */
    protected boolean requestsSnapshots() {
        return false;
    }

    @BeforeEach
    final void useDirectory(@TempDir final Path directory) {
        root = directory;
    }

    @Test
    final void shouldStartEmptyWithTheFirstMembers() {
        check(trial -> trial.restart(Restart.CLEAN));
    }

    @Test
    final void shouldStoreTermAndVote() {
        check(trial -> trial.vote(1, 2).vote(2, 3));
    }

    @Test
    final void shouldStoreTheVoteWhenTheTermIsUnchanged() {
        check(trial -> trial.vote(1, 0).vote(1, 2));
    }

    @Test
    final void shouldClearTheVoteInANewTerm() {
        check(trial -> trial.vote(1, 2).vote(2, 0));
    }

    @Test
    final void shouldKeepTheHardStateWhenABatchHasNone() {
        check(trial -> trial.vote(1, 2).append(1, 2, 1).save(null, null, List.of()));
    }

    /** A node syncs its commit index before it applies a change of the members. */
    @Test
    final void shouldStoreTheCommitIndexWhenItMustBeSynced() {
        check(trial -> trial.append(1, 3, 1).commit(2, true));
    }

    @Test
    final void shouldLoseAtMostTheCommitIndexWithoutASync() {
        check(trial -> trial.vote(1, 2)
                .append(1, 3, 1)
                .commit(1, true)
                .commit(3, false)
                .append(4, 4, 1));
    }

    /** Keys in decimal or little-endian form are in the wrong order from index 10, 128 or 256 on. */
    @Test
    final void shouldReturnEntriesInOrderAndWithinTheLimits() {
        check(trial -> trial.append(1, 5, 1).append(6, 12, 2).append(13, 300, 4));
    }

    @Test
    final void shouldKeepAllPartsOfEachKindOfEntry() {
        check(trial -> trial.save(new HardState(1, 0, 0), null, StorageSamples.entriesOfEachKind(1, 1)));
    }

    @Test
    final void shouldStoreLargeEntriesAndSnapshots() {
        final byte[] data = StorageSamples.bytes(1, 1 << 20);
        check(trial -> trial.save(
                new HardState(1, 0, 0),
                new Snapshot(1, 1, StorageSamples.FIRST_MEMBERS, data),
                List.of(Entry.of(2, 1, data))));
    }

    @Test
    final void shouldStoreLargeNumbers() {
        final long large = 1L << 40;
        final long nodeId = hasLargeIds() ? 0x9c41_77e2_85ab_d3f7L : Integer.MAX_VALUE;
        final Snapshot snapshot = new Snapshot(large + 4, large, Membership.ofVoters(1, nodeId), new byte[1]);
        final ConfChange change =
                ConfChange.of(MembershipChange.builder().remove(nodeId).build());
        check(trial -> trial.vote(large, nodeId)
                .receive(large, large)
                .append(large + 1, large + 3, large)
                .commit(large + 2, true)
                .restart(Restart.CLEAN)
                .save(null, snapshot, List.of(Entry.of(large + 5, large, change))));
    }

    @Test
    final void shouldCutTheSuffixWhenFewerEntriesReplaceIt() {
        check(trial -> trial.append(1, 6, 1).append(3, 3, 2).append(4, 4, 2));
    }

    @Test
    final void shouldReplaceEntriesWithoutChangingEarlierResults() {
        check(trial -> trial.append(1, 3, 1).append(3, 3, 2).append(2, 5, 3).append(1, 1, 4));
    }

    /** A new leader sends the entries of older terms, too. */
    @Test
    final void shouldReplaceEntriesWithThoseOfAnOlderTerm() {
        check(trial -> trial.append(1, 1, 1).append(2, 4, 3).vote(4, 0).append(2, 3, 2));
    }

    @Test
    final void shouldContinueAfterASnapshotBeyondTheLog() {
        check(trial -> trial.append(1, 3, 1).vote(2, 3).receive(10, 2).append(11, 12, 2));
    }

    @Test
    final void shouldDiscardTheWholeLogWhenASnapshotEndsInsideIt() {
        check(trial -> trial.append(1, 8, 1).receive(4, 2).append(5, 5, 2));
    }

    @Test
    final void shouldStoreTheSnapshotBeforeTheEntriesOfItsBatch() {
        check(trial -> trial.append(1, 8, 1)
                .save(new HardState(2, 0, 0), StorageSamples.snapshot(4, 2), StorageSamples.commands(5, 6, 2)));
    }

    @Test
    final void shouldKeepLearnersAndJointMemberships() {
        check(trial -> {
            long index = 0;
            for (final Membership members : StorageSamples.MEMBERSHIPS) {
                trial.save(new HardState(1, 0, 0), new Snapshot(++index, 1, members, new byte[0]), List.of());
            }
        });
    }

    @Test
    final void shouldKeepTheVoteAndLaterEntriesWhenCompacting() {
        check(trial -> trial.append(1, 4, 1)
                .vote(2, 3)
                .append(5, 9, 2)
                .commit(6, true)
                .compact(4)
                .compact(6)
                .append(7, 7, 3));
    }

    @Test
    final void shouldKeepTheLastIndexAndTermWhenCompactingAllEntries() {
        check(trial -> trial.append(1, 5, 3).commit(5, true).compact(5).append(6, 7, 4));
        if (requestsSnapshots()) {
            final Snapshot requested =
                    new Snapshot(5, 3, StorageSamples.snapshot(5, 3).membership(), new byte[7]);
            for (final Restart restart : Restart.values()) {
                run(
                        "request-" + (restart.ordinal() + 1),
                        restart,
                        trial -> trial.append(1, 5, 3)
                                .commit(5, true)
                                .compact(5)
                                .save(null, requested, List.of())
                                .append(6, 7, 4));
            }
        }
    }

    @Test
    final void shouldAgreeWithTheModelAfterRandomWrites() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            final Random random = new Random(seed);
            run("seed-" + seed, Restart.NONE, trial -> {
                for (int step = 0; step < STEPS; step++) {
                    trial.randomStep(random);
                }
            });
        }
    }

    private void check(final Consumer<StorageTrial<S>> writes) {
        for (final Restart restart : Restart.values()) {
            run("run-" + (restart.ordinal() + 1), restart, writes);
        }
    }

    private void run(final String name, final Restart afterEachWrite, final Consumer<StorageTrial<S>> writes) {
        try (StorageTrial<S> trial = new StorageTrial<>(this, root.resolve(name), afterEachWrite)) {
            trial.start();
            writes.accept(trial);
            trial.restart(Restart.CLEAN);
        }
    }
}
