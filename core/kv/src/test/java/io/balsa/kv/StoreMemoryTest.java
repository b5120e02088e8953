package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.machine.StoreRoom;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.StoreSnapshot;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a store that is out of memory. It rejects writes before they enter the log, and still serves reads and deletes. */
class StoreMemoryTest {
    private static final int VALUE_BYTES = 60_000;
    private static final int MEGABYTE = 1 << 20;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.kv");

    @TempDir
    private Path folder;

    @Test
    void shouldRejectWritesWhenMemoryIsAlmostFull() {
        final long[] free = {3 * MEGABYTE};
        final StoreRoom room = new StoreRoom(() -> free[0], MEGABYTE);
        try (KvStateMachine machine = new KvStateMachine(room)) {
            assertThat(canTake(machine, KvRequestLayout.PUT, MEGABYTE / 2, 0)).isTrue();
            assertThat(canTake(machine, KvRequestLayout.PUT, MEGABYTE / 2, 2 * MEGABYTE))
                    .isFalse();
            free[0] = 0;
            assertThat(canTake(machine, KvRequestLayout.PUT, 1, 0)).isFalse();
            assertThat(canTake(machine, KvRequestLayout.APPEND, 1, 0)).isFalse();
            assertThat(canTake(machine, KvRequestLayout.DELETE, 0, MEGABYTE)).isTrue();
            // Otherwise, no user could log in to delete something.
            final byte[] login = KvLogins.request(KvRequestLayout.LOGIN, new byte[100]);
            assertThat(machine.canTake(new UnsafeBuffer(login), 0, login.length, 0))
                    .isTrue();
            free[0] = 3 * MEGABYTE;
            assertThat(canTake(machine, KvRequestLayout.PUT, 1, 0)).isTrue();
        }
    }

    /** All nodes may write a snapshot at the same time. If each used more memory than it has, the system would end all of them. */
    @Test
    void shouldRejectWritesWhileASnapshotNeedsTheRestOfTheMemory() {
        try (RevisionStore store = new RevisionStore()) {
            final StoreRoom room = new StoreRoom(() -> 10 * MEGABYTE - store.reservedBytes(), MEGABYTE);
            write(store);
            final StoreSnapshot snapshot = new StoreSnapshot(store);
            assertThat(room.isFor(store, 1)).isTrue();

            write(store);
            assertThat(room.isFor(store, 1)).isFalse();

            snapshot.close();
            assertThat(room.isFor(store, 1)).isTrue();
        }
    }

    /** The replaced values stay in the history. Compaction must work when the store is full, and must make room. */
    @Test
    void shouldAcceptWritesAgainAfterCompactionWhenHistoryFillsTheMemory() {
        try (KvHarness kv = limitedTo(10 * MEGABYTE)) {
            final KvClient client = KvHistoryTest.clientOf(kv);
            client.limitHistory(HistoryLimits.EVERYTHING);
            final byte[] put =
                    KvTxn.create().then(KvPut.of(key(1), new byte[VALUE_BYTES])).toCommand();
            final byte[] delete =
                    KvTxn.create().then(KvDelete.of(KvRange.key(key(1)))).toCommand();
            int count = 0;
            while (canTake(kv, put)) {
                kv.apply(put);
                count++;
            }
            assertThat(count).isGreaterThan(100);

            assertThat(canTake(kv, delete)).isTrue();
            assertThat(client.read(KvRead.of(KvRange.all())).records()).hasSize(1);
            final byte[] compact = KvHistory.compact(client.state().revision());
            assertThat(canTake(kv, compact)).isTrue();
            kv.apply(compact);
            assertThat(canTake(kv, put)).isTrue();
        }
    }

    /** With history, a delete of a small record needs more memory than it frees. If all were accepted, they could exhaust all nodes. */
    @Slow
    @Test
    void shouldRejectDeletesUntilCompactionWhenAnOlderMemberCannotTrim() {
        final int memory = 10 * MEGABYTE;
        try (KvHarness kv = limitedTo(memory)) {
            kv.raiseVersion(KvRequestLayout.TRIMS_SINCE - 1);
            final KvClient client = KvHistoryTest.clientOf(kv);
            client.limitHistory(HistoryLimits.EVERYTHING);
            int count = 0;
            while (canTake(kv.machine, KvRequestLayout.PUT, 1, 0)) {
                kv.put("key " + count, "");
                count++;
            }
            int compactions = 0;
            for (int i = 0; i < count; i++) {
                final KvTxn delete = KvTxn.create().then(KvDelete.of(KvRange.key("key " + i)));
                if (!canTake(kv, delete.toCommand())) {
                    assertThat(canTake(kv.machine, KvRequestLayout.DELETE, 0, 0))
                            .isFalse();
                    final byte[] compact = KvHistory.compact(client.state().revision());
                    assertThat(canTake(kv, compact)).isTrue();
                    kv.apply(compact);
                    assertThat(canTake(kv, delete.toCommand())).isTrue();
                    compactions++;
                }
                client.transact(delete);
                assertThat(kv.machine.reservedBytes()).isLessThanOrEqualTo(memory);
            }
            assertThat(compactions).isPositive();
            assertThat(kv.machine.size()).isZero();
        }
    }

    /** For example, after a restart with a lower limit. */
    @Test
    void shouldAcceptDeletesAfterCompactionWhenTheKeysNeedMoreMemoryThanThereIs() {
        try (KvHarness kv = new KvHarness(VALUE_BYTES, new StoreRoom(() -> -5 * MEGABYTE, MEGABYTE))) {
            final KvClient client = KvHistoryTest.clientOf(kv);
            kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            client.limitHistory(HistoryLimits.EVERYTHING);
            for (int i = 0; i < 10_000; i++) {
                kv.put("key " + i, "");
            }
            assertThat(canTake(kv.machine, KvRequestLayout.DELETE, 0, 0)).isFalse();
            client.compact(client.state().revision());
            assertThat(canTake(kv.machine, KvRequestLayout.DELETE, 0, 0)).isTrue();
        }
    }

    /** If only every other value is deleted, the free memory may be of no use for values of another size. */
    @Slow
    @ParameterizedTest
    @CsvSource({"1000, 8000, 1, 4", "8000, 1000, 1, 4", "8000, 8000, 2, 3", "8000, 1000, 2, 0", "1000, 8000, 2, 0"})
    void shouldReuseMemoryWithinTheLimitWhenTheSizeOfValuesChanges(
            final int first, final int second, final int stride, final int reusedMegabytes) {
        try (KvHarness kv = limitedTo(10 * MEGABYTE)) {
            final int count = fill(kv, 0, first);
            for (int i = 0; i < count; i += stride) {
                kv.delete("key " + i);
            }

            assertThat(fill(kv, count, second) * second).isGreaterThanOrEqualTo(reusedMegabytes * MEGABYTE);
            assertThat(kv.machine.reservedBytes()).isLessThanOrEqualTo(10 * MEGABYTE);
        }
    }

    @Test
    void shouldAcceptALargePutAtOnceWhenSmallChangesWereCompacted() {
        try (KvHarness kv = limitedTo(10 * MEGABYTE)) {
            final KvClient client = KvHistoryTest.clientOf(kv);
            client.limitHistory(HistoryLimits.EVERYTHING);
            while (canTake(kv.machine, KvRequestLayout.PUT, 1_000, 0)) {
                client.put(key(1), new byte[1_000]);
            }

            client.compact(client.state().revision());

            assertThat(canTake(kv.machine, KvRequestLayout.PUT, MEGABYTE, 0)).isTrue();
        }
    }

    @Test
    void shouldCountTheTimersOfExistingAndPendingLeases() {
        try (KvHarness kv = limitedTo(4 * MEGABYTE)) {
            final UnsafeBuffer grant = new UnsafeBuffer(KvLeaseLayout.grant(0, 1_000));
            assertThat(kv.machine.canTake(grant, 0, grant.capacity(), MEGABYTE / 2))
                    .isFalse();

            final int count = fillWithLeases(kv);

            assertThat(count * 200L + kv.machine.parts().store.usedBytes())
                    .isBetween(2L * MEGABYTE, 3L * MEGABYTE + 20_000);
            assertThat(canTake(kv, KvLeaseLayout.renew(1))).isTrue();
            assertThat(canTake(kv, KvLeaseLayout.revoke(1))).isTrue();
        }
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1000, true", "1000, false", "8000, true", "8000, false"})
    void shouldAcceptAllDeletesAndBeAsGoodAsNewAfterOneCompaction(final int valueLength, final boolean isOneByOne) {
        final int memory = 10 * MEGABYTE;
        try (KvHarness kv = limitedTo(memory);
                KvHarness follower = limitedTo(memory);
                KvHarness fresh = limitedTo(memory)) {
            kv.replica = follower;
            final StateGuard guard = kv.machine.stateGuard();
            guard.onVersion(KvRequestLayout.COMMAND_VERSION, KvRequestLayout.COMMAND_VERSION);
            kv.apply(KvHistory.limit(HistoryLimits.EVERYTHING));
            final int count = fill(kv, 0, valueLength);
            settle(kv);
            assertThat(guard.whyNoWrites(VALUE_BYTES)).isEqualTo("the store is full");
            assertThat(guard.freeBytes()).isLessThan(VALUE_BYTES);

            for (long i = 0; isOneByOne && i < count; i++) {
                // In this order, no page becomes free for a long time.
                lead(
                        kv,
                        KvTxn.create()
                                .then(KvDelete.of(KvRange.key("key " + i * 1_000_003 % count)))
                                .toCommand());
            }
            assertThat(follower.machine.reservedBytes()).isLessThanOrEqualTo(memory);
            for (final KvRange rest : List.of(KvRange.prefix("key 3"), KvRange.prefix("key 4"), KvRange.all())) {
                lead(kv, KvTxn.create().then(KvDelete.of(rest)).toCommand());
            }
            assertThat(kv.machine.size()).isZero();
            lead(kv, KvHistory.compact(kv.machine.parts().store.revision()));
            kv.machine.onBatchEnd(kv.index());
            assertThat(guard.whyNoWrites(VALUE_BYTES)).isEmpty();
            assertThat(canTake(kv, KvLeaseLayout.grant(0, 1_000))).isTrue();
            settle(kv);
            settle(follower);

            assertThat(follower.machine.reservedBytes()).isLessThanOrEqualTo(3 * MEGABYTE);
            assertThat(follower.machine.stateHash()).isEqualTo(kv.machine.stateHash());
            assertThat(guard.freeBytes()).isGreaterThan(8 * MEGABYTE);
            assertThat(fillWithLeases(kv)).isGreaterThan(fillWithLeases(fresh) * 95 / 100);
        }
    }

    @Test
    void shouldKeepLargeChangesOfTheCompactedRevisionWhenMemoryIsAmple() {
        try (KvHarness kv = limitedTo(30 * MEGABYTE)) {
            final StateGuard guard = kv.machine.stateGuard();
            guard.onVersion(KvRequestLayout.COMMAND_VERSION, KvRequestLayout.COMMAND_VERSION);
            kv.apply(KvHistory.limit(HistoryLimits.EVERYTHING));
            IntStream.range(0, 200).forEach(i -> kv.put("key " + i, "v".repeat(8_000)));
            lead(kv, KvTxn.create().then(KvDelete.of(KvRange.all())).toCommand());
            final RevisionStore store = kv.machine.parts().store;
            settle(kv);

            lead(kv, KvHistory.compact(store.revision()));

            assertThat(store.firstRecorded()).isEqualTo(store.revision());
            fill(kv, 0, 8_000);
            settle(kv);
            assertThat(guard.whyNoWrites(VALUE_BYTES)).isEqualTo("the store is full");
        }
    }

    @Test
    void shouldNotLetAClientTrimTheHistory() {
        try (KvHarness kv = limitedTo(10 * MEGABYTE)) {
            kv.apply(KvHistory.limit(HistoryLimits.EVERYTHING));
            IntStream.range(0, 1_000).forEach(i -> kv.put("key " + i, ""));
            final byte[] delete =
                    KvTxn.create().then(KvDelete.of(KvRange.all())).toCommand();
            KvRequestLayout.trimsHistory(new UnsafeBuffer(delete), 0, true);

            lead(kv, delete);

            assertThat(kv.machine.parts().store.compactedRevision()).isEqualTo(RevisionStore.NEVER_COMPACTED);
        }
    }

    /** The remaining values lie in all chunks, and in nearly all blocks. */
    @Test
    void shouldKeepAllValuesWhenItGivesMemoryBack() {
        Seeds.forEach(StoreMemoryTest.class, 2, seed -> {
            final Random random = new Random(seed);
            try (KvHarness kv = limitedTo(20 * MEGABYTE);
                    KvHarness untouched = new KvHarness()) {
                untouched.raiseVersion(KvRequestLayout.COMMAND_VERSION);
                kv.replica = untouched;
                for (int round = 0; round < 3; round++) {
                    for (int i = 0; i < 3_000; i++) {
                        kv.put("key " + i, (i + " ").repeat(random.nextInt(2_000)));
                    }
                    final StateSnapshot snapshot = kv.machine.beginSnapshot();
                    IntStream.range(0, 3_000).filter(i -> random.nextInt(4) > 0).forEach(i -> kv.delete("key " + i));
                    final long frozenBytes = kv.machine.reservedBytes();
                    kv.machine.stateGuard().tidy();
                    assertThat(kv.machine.reservedBytes()).isEqualTo(frozenBytes);
                    snapshot.close();
                    assertThat(kv.machine.stateGuard().isUntidy()).isTrue();

                    settle(kv);

                    assertThat(kv.machine.reservedBytes()).isLessThan(kv.machine.usedBytes() + 4 * MEGABYTE);
                    assertThat(kv.machine.stateHash()).isEqualTo(untouched.machine.stateHash());
                }
            }
        });
    }

    /** Admits and applies a command, as a leader does. */
    private static void lead(final KvHarness kv, final byte[] command) {
        assertThat(canTake(kv, command)).isTrue();
        kv.machine.stateGuard().mark(new UnsafeBuffer(command), 0, command.length);
        kv.apply(command);
    }

    /** Does what an idle node does in its next ticks. */
    private static void settle(final KvHarness kv) {
        kv.machine.onBatchEnd(kv.index());
        final StateGuard guard = kv.machine.stateGuard();
        for (int tick = 0; guard.isUntidy(); tick++) {
            assertThat(tick).isLessThan(1_000);
            guard.tidy();
        }
    }

    @Test
    void shouldRejectWritesWhenThePagesNeedTooMuchHeap() {
        try (KvHarness kv = new KvHarness(VALUE_BYTES, new StoreRoom(() -> 1L << 40, MEGABYTE, 64_000))) {
            kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);

            assertThat(fill(kv, 0, 8_000)).isBetween(300, 500);
            assertThat(log.linesWith("-Xmx")).hasSize(1);
        }
    }

    private static KvHarness limitedTo(final int bytes) {
        final AtomicReference<KvStateMachine> filled = new AtomicReference<>();
        final KvHarness kv = new KvHarness(
                VALUE_BYTES * 2,
                new StoreRoom(() -> bytes - Objects.requireNonNull(filled.get()).reservedBytes(), MEGABYTE));
        filled.set(kv.machine);
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        return kv;
    }

    private static int fillWithLeases(final KvHarness kv) {
        final byte[] grant = KvLeaseLayout.grant(0, 1_000);
        int count = 0;
        for (; canTake(kv, grant); count++) {
            kv.apply(grant);
        }
        return count;
    }

    private static boolean canTake(final KvHarness kv, final byte[] command) {
        return kv.machine.canTake(new UnsafeBuffer(command), 0, command.length, 0);
    }

    @Test
    void shouldAcceptWritesWhenOnlyGarbageFillsTheMemory() {
        final AtomicReference<Object> buffer = new AtomicReference<>(new Object());
        final WeakReference<Object> garbage = new WeakReference<>(buffer.get());
        final StoreRoom room = new StoreRoom(() -> garbage.refersTo(null) ? 3 * MEGABYTE : 0, MEGABYTE);
        try (KvStateMachine machine = new KvStateMachine(room)) {
            buffer.set(null);

            assertThat(canTake(machine, KvRequestLayout.PUT, MEGABYTE / 2, 0)).isTrue();
        }
        assertThat(log.linesWith("no memory to grow")).isEmpty();
    }

    @Test
    void shouldCountOnlyOldVersionsAsKeptByASnapshot() {
        try (KvHarness kv = new KvHarness(1 << 16)) {
            final KvClient client = KvHistoryTest.clientOf(kv);
            kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            client.limitHistory(HistoryLimits.NOTHING);
            IntStream.range(0, 20).forEach(i -> client.put(new byte[] {1, (byte) i}, new byte[100_000]));
            try (StateSnapshot view = kv.machine.beginSnapshot()) {
                IntStream.range(0, 20).forEach(i -> client.put(new byte[] {2, (byte) i}, new byte[100_000]));
                assertThat(view.keptBytes()).isLessThan(100_000);

                IntStream.range(0, 20).forEach(i -> client.put(new byte[] {1, (byte) i}, new byte[100_000]));
                assertThat(view.keptBytes()).isBetween(1_800_000L, 2_200_000L);
            }
        }
    }

    /** Each warning triggers a garbage collection, which stops the whole node. */
    @Test
    void shouldLogOnceThatTheStoreIsFullWhenOnlyManyCommandsExceedIt() {
        final StoreRoom room = new StoreRoom(() -> 3 * MEGABYTE, MEGABYTE);
        try (KvStateMachine machine = new KvStateMachine(room)) {
            for (int i = 0; i < 5; i++) {
                assertThat(canTake(machine, KvRequestLayout.PUT, 1, 2 * MEGABYTE))
                        .isFalse();
                assertThat(canTake(machine, KvRequestLayout.PUT, 1, 0)).isTrue();
            }
        }

        assertThat(log.linesWith("no memory to grow"))
                .singleElement()
                .asString()
                .contains("every node more memory (-XX:MaxDirectMemorySize, and enough"
                        + " RAM for it in the machine or container): usedBytes=81920, limitBytes=");
    }

    @Thorough
    @Test
    void shouldServeReadsAndDeletesAndRestartWhenTheStoreIsFull() throws Exception {
        assertThat(run("-XX:MaxDirectMemorySize=64m", "fill")).contains("refused, then removed and written");
        assertThat(run("-XX:MaxDirectMemorySize=64m", "read")).contains("all is there");
        // This is less memory than the store needs, but committed commands are applied nevertheless.
        assertThat(run("-XX:MaxDirectMemorySize=32m", "read")).contains("all is there");
    }

    /** Under older command versions, a compaction keeps the changes of its own revision. Without a later revision, their memory would never be freed. */
    @Test
    void shouldAcceptOneWriteWhenOnlyTheNewestRevisionFillsTheHistory() {
        try (KvHarness kv = new KvHarness(1 << 16, new StoreRoom(() -> -(1L << 30), 1 << 20))) {
            final KvClient client = KvHistoryTest.clientOf(kv);
            kv.raiseVersion(KvRequestLayout.TRIMS_SINCE - 1);
            client.limitHistory(HistoryLimits.EVERYTHING);
            for (int i = 0; i < 10; i++) {
                client.put(new byte[] {(byte) i}, new byte[100_000]);
            }
            final KvTxn put = KvTxn.create().then(KvPut.of(new byte[1], new byte[1]));
            final UnsafeBuffer command = new UnsafeBuffer(put.toCommand());
            final long deleted = client.transact(KvTxn.create().then(KvDelete.of(KvRange.all())))
                    .revision();
            assertThat(kv.machine.canTake(command, 0, command.capacity(), 0)).isFalse();

            client.compact(deleted);
            assertThat(kv.machine.canTake(command, 0, command.capacity(), 0)).isTrue();
            // Other commands are on their way. They need less than the history would free, but too much of the reserve.
            assertThat(kv.machine.canTake(command, 0, command.capacity(), 100_000))
                    .isFalse();
            final long written = client.transact(put).revision();
            assertThat(kv.machine.canTake(command, 0, command.capacity(), 0)).isFalse();

            client.compact(written);
            assertThat(kv.machine.parts().store.historyBytes()).isLessThan(1 << 18);
            assertThat(kv.machine.canTake(command, 0, command.capacity(), 0)).isFalse();
        }
    }

    private String run(final String memory, final String what) throws Exception {
        final List<String> command =
                ChildJvm.command(List.of("-Xmx256m", memory), StoreMemoryTest.class, what, folder.toString());
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    /** Runs a node with little memory, and fills or reads its store. */
    public static void main(final String[] arguments) {
        final Member self = InProcessNodes.onFreePorts(1).get(0);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(5)
                .nodeId(1)
                .members(self)
                .dataDirectory(Path.of(arguments[1]))
                // A start reads two segments at a time, which must fit into the smallest memory limit of this test.
                .set(NodeSetting.SEGMENT_BYTES, 16 * MEGABYTE)
                .set(NodeSetting.APPEND_BUFFER_BYTES, MEGABYTE)
                .build();
        // Create the client first, because the node leaves no memory for its buffers.
        try (KvClient client = KvClient.open(ClientConfig.of(self.clientAddress()));
                RaftNode node = RaftNode.launch(config, new KvStateMachine())) {
            if (arguments[0].equals("fill")) {
                fill(client);
            } else {
                read(client);
            }
            require(node.failure() == null, "failure=" + node.failure());
        }
    }

    /** Adds keys until the store is full, and returns their number. */
    private static int fill(final KvHarness kv, final int firstKey, final int valueLength) {
        int count = 0;
        for (; canTake(kv.machine, KvRequestLayout.PUT, valueLength, 0); count++) {
            kv.put("key " + (firstKey + count), "v".repeat(valueLength));
        }
        return count;
    }

    private static void fill(final KvClient client) {
        int count = 0;
        while (isWritten(client, count)) {
            count++;
        }
        require(count > 100, "count=" + count);
        for (int i = 0; i < 50; i++) {
            count--;
            client.delete(key(count));
        }
        client.put(key(count), new byte[VALUE_BYTES]);
        client.put("count".getBytes(UTF_8), Integer.toString(count + 1).getBytes(UTF_8));
        read(client);
        System.out.println("refused, then removed and written");
    }

    private static void read(final KvClient client) {
        final byte[] text =
                Objects.requireNonNull(client.get("count".getBytes(UTF_8))).value();
        final int count = Integer.parseInt(new String(text, UTF_8));
        for (int i = 0; i < count; i++) {
            require(Objects.requireNonNull(client.get(key(i))).value().length == VALUE_BYTES, "key=" + i);
        }
        System.out.println("all is there");
    }

    private static boolean isWritten(final KvClient client, final int number) {
        try {
            client.put(key(number), new byte[VALUE_BYTES]);
            return true;
        } catch (final ClientException e) {
            require(String.valueOf(e.getMessage()).contains("not applied"), String.valueOf(e));
            return false;
        }
    }

    private static void require(final boolean holds, final String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }

    private static byte[] key(final int number) {
        return ("key " + number).getBytes(UTF_8);
    }

    private static void write(final RevisionStore store) {
        final UnsafeBuffer value = new UnsafeBuffer(new byte[VALUE_BYTES]);
        for (int i = 0; i < 80; i++) {
            final UnsafeBuffer key = new UnsafeBuffer(key(i));
            store.put(key, 0, key.capacity(), value, 0, VALUE_BYTES, 1, 0);
        }
    }

    private static boolean canTake(
            final KvStateMachine machine, final int operation, final int valueLength, final long pendingBytes) {
        final UnsafeBuffer key = new UnsafeBuffer(key(1));
        final UnsafeBuffer value = new UnsafeBuffer(new byte[valueLength]);
        final UnsafeBuffer request = new UnsafeBuffer(new byte[valueLength + 100]);
        final int length =
                KvRequestEncoder.encode(request, 0, operation, 0, key, 0, key.capacity(), value, 0, valueLength);
        return machine.canTake(request, 0, length, pendingBytes);
    }
}
