package io.balsa.ranges;

import static io.balsa.ranges.Texts.bytes;
import static io.balsa.ranges.Texts.number;
import static io.balsa.ranges.Texts.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.ranges.backup.BackupWriter;
import io.balsa.ranges.backup.StoreIdentity;
import io.balsa.ranges.client.ConnectedGroups;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Restore;
import io.balsa.ranges.protocol.Route;
import io.balsa.rig.Background;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class BackupTest {
    private static final Consumer<String> QUIET = line -> {};
    private static final RangeSettings SMALL = new RangeSettings(16 << 20, 32 << 20, 1_000_000, 60_000);
    private static final StoreIdentity SOURCE = new StoreIdentity(7, 1);
    private static final long VERSION = 7L << 32;
    private static final byte[] MARK_KEY = bytes("\0balsa.restore");

    @TempDir
    Path folder;

    private final NavigableMap<byte[], byte[]> content = new TreeMap<>(Arrays::compareUnsigned);

    /** Has what a backup uses, and fails at the scan from one key. */
    private KeyReader reader(final String failingKey) {
        return (KeyReader) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {KeyReader.class}, (self, method, arguments) -> {
                    if (method.getName().equals("version")) {
                        return VERSION;
                    }
                    final byte[] from = (byte[]) arguments[0];
                    if (method.getName().equals("get")) {
                        return content.get(from);
                    }
                    if (Arrays.equals(from, bytes(failingKey))) {
                        throw new ClientException("no leader");
                    }
                    return (arguments[1] == null ? content.tailMap(from) : content.subMap(from, (byte[]) arguments[1]))
                            .entrySet().stream().limit((Integer) arguments[2]).toList();
                });
    }

    private Path save(final String name, final String... cuts) throws IOException {
        final Path backup = folder.resolve(name);
        BackupWriter.write(
                SOURCE, reader("never"), Arrays.stream(cuts).map(Texts::bytes).toList(), backup, QUIET);
        return backup;
    }

    private static List<Map.Entry<byte[], byte[]>> all(final RangeStore store) {
        try (Snapshot moment = store.snapshot()) {
            return moment.scan(new byte[0], null, Integer.MAX_VALUE);
        }
    }

    private static LocalStore successor(final Path place) throws IOException {
        final LocalStore hosts = LocalStore.unstarted(place, 1, SMALL);
        hosts.changes.setProperty("cluster.id", "2");
        hosts.start(1);
        return hosts;
    }

    private static void assertRefused(final Path backup, final String reason) {
        assertThatIOException()
                .isThrownBy(() -> RangeBackup.verify(backup, QUIET))
                .withMessageContaining(reason);
    }

    @Test
    void shouldSaveSumsButNoClearedKeys() throws IOException {
        final Path backup = folder.resolve("backup");
        try (LocalStore hosts = new LocalStore(folder.resolve("first"), 1, SMALL);
                RangeStore store = hosts.open()) {
            store.run(tx -> {
                IntStream.range(0, 30_000).forEach(i -> tx.add(Keys.of(i), i));
                return null;
            });
            store.run(tx -> {
                tx.clear(Keys.of(1), Keys.of(29_999));
                tx.add(Keys.of(29_999), 1);
                return null;
            });
            assertThat(store.backup(backup, QUIET).keys()).isEqualTo(2);
        }
        try (LocalStore hosts = successor(folder.resolve("second"));
                RangeStore store = hosts.open()) {
            store.restore(backup, QUIET);

            assertThat(all(store))
                    .extracting(entry -> Transaction.numberOf(entry.getValue()))
                    .containsExactly(0L, 30_000L);
        }
    }

    @Test
    void shouldNoticeEachChangedByteAndEachOtherLength() throws IOException {
        List.of("a", "b", "x").forEach(key -> content.put(bytes(key), bytes("value")));
        final Path backup = save("backup", "m");
        assertThat(RangeBackup.verify(backup, QUIET)).isEqualTo(new RangeBackup(VERSION, 3, 18));

        for (final String name : List.of("manifest", "part-0", "part-1")) {
            final Path file = backup.resolve(name);
            final byte[] whole = Files.readAllBytes(file);
            for (int i = 0; i < whole.length; i++) {
                final byte[] changed = whole.clone();
                changed[i] ^= (byte) (1 << i % 8);
                Files.write(file, changed);
                assertRefused(backup, i / 4 == 1 ? "another format" : "damaged");
                Files.write(file, Arrays.copyOf(whole, i));
                assertRefused(backup, "an early end");
            }
            Files.write(file, Arrays.copyOf(whole, whole.length + 1));
            assertRefused(backup, "bytes after the end");
            Files.delete(file);
            assertRefused(backup, name);
            Files.write(file, whole);
        }
    }

    @Test
    void shouldRefuseAPartFromAnotherPlace() throws IOException {
        List.of("a", "x").forEach(key -> content.put(bytes(key), bytes("value")));
        final Path backup = save("backup", "m");

        for (final Path other : List.of(save("other", "m").resolve("part-1"), backup.resolve("part-0"))) {
            Files.write(backup.resolve("part-1"), Files.readAllBytes(other));
            assertRefused(backup, "a wrong checksum");
        }
    }

    @Test
    void shouldLeaveNoBackupWhenARangeFails() {
        final Path backup = folder.resolve("backup");

        assertThatThrownBy(() -> BackupWriter.write(SOURCE, reader("m"), List.of(bytes("m")), backup, QUIET))
                .isInstanceOf(ClientException.class);

        assertRefused(backup, "no complete backup");
        assertThatIOException().isThrownBy(() -> save("backup")).withMessageContaining("not empty");
    }

    @Test
    void shouldRestoreEveryKindOfEntryOnlyIntoAnEmptyStore() throws IOException {
        IntStream.range(0, 300).forEach(i -> content.put(bytes(i), bytes(i)));
        content.put(new byte[0], new byte[0]);
        content.put(MARK_KEY, bytes("a value of the user"));
        final byte[] longest = new byte[RangeStore.MAX_KEY_BYTES];
        Arrays.fill(longest, (byte) -1);
        content.put(longest, new byte[RangeStore.MAX_VALUE_BYTES]);
        content.put(Arrays.copyOf(longest, 1), new byte[(128 << 10) - 5_000]);
        // The directory may change while it is read.
        final Path backup = save("backup", "2", "", "1", "2");

        try (LocalStore hosts = new LocalStore(folder, 1, SMALL);
                RangeStore store = hosts.open()) {
            assertThat(store.restore(backup, QUIET).keys()).isEqualTo(content.size());

            assertThat(texts(all(store))).isEqualTo(texts(List.copyOf(content.entrySet())));
            assertThatThrownBy(() -> store.restore(backup, QUIET)).hasMessageContaining("the store has keys");
            assertThat(store.run(Transaction::version)).isGreaterThan(VERSION);
        }
    }

    @Test
    @Thorough
    void shouldNotRepeatTheVersionsOfAnEarlierRestore() throws IOException {
        content.put(bytes(1), bytes(1));
        final Path backup = save("backup");
        long given = VERSION + 1_000;

        for (final String name : List.of("first", "second")) {
            try (LocalStore hosts = new LocalStore(folder.resolve(name), 1, SMALL);
                    RangeStore store = hosts.open()) {
                store.restore(backup, QUIET);

                final long version = store.run(Transaction::version);
                assertThat(version).isGreaterThan(given);
                given = version + 1_000;
            }
        }
    }

    @Test
    @Thorough
    void shouldRefuseClientsUntilAnInterruptedRestoreIsRepeated() throws IOException {
        IntStream.range(0, 300).forEach(i -> content.put(bytes(i), new byte[100_000]));
        final Path backup = save("backup");
        final Path other = save("other");
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL);
                RangeStore early = hosts.open();
                RangeStore store = hosts.open()) {
            assertThat(early.get(MARK_KEY)).isNull();
            final Thread restoring = Thread.currentThread();
            final CompletableFuture<Void> interrupt = Background.run(() -> {
                Spin.until(() -> early.ranges().get(0).liveBytes() > 100_000);
                restoring.interrupt();
            });
            assertThatIOException().isThrownBy(() -> store.restore(backup, QUIET));
            Spin.join(interrupt);
            assertThat(Thread.interrupted()).isTrue();

            hosts.stop(1);
            hosts.start(1);
            final List<Callable<?>> calls = List.of(
                    () -> store.get(bytes(0)),
                    store::snapshot,
                    () -> store.run(tx -> true),
                    () -> Spin.join(store.runAsync(tx -> tx.getAsync(bytes(0)))),
                    () -> early.get(bytes(0)),
                    () -> early.get(bytes("absent")),
                    () -> early.run(tx -> tx.get(bytes(0))),
                    () -> early.backup(folder.resolve("part"), QUIET),
                    () -> store.restore(other, QUIET));
            assertThat(calls).allSatisfy(call -> assertThatThrownBy(call::call).hasMessageContaining("unfinished"));

            store.restore(backup, QUIET);
            assertThat(all(early)).hasSize(content.size());
            assertThat(early.get(bytes(0))).hasSize(100_000);
        }
    }

    @Test
    void shouldNotCommitATransactionFromBeforeARestoreDuringIt() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL);
                RangeStore early = hosts.open();
                ConnectedGroups groups = new ConnectedGroups(ClientConfig.of(hosts.addresses()))) {
            LocalStore.awaitFormatTwo(early);
            final StoreClient restorer = new StoreClient(groups, groups::mayBlock);
            restorer.restore(new Restore(1, 1L << 40, false));

            assertThatThrownBy(() -> early.run(tx -> {
                        restorer.run(first -> {
                            first.put(bytes("restored"), bytes("x"));
                            return null;
                        });
                        tx.put(bytes("early"), bytes("x"));
                        return null;
                    }))
                    .hasMessageContaining("unfinished");
            assertThat(restorer.<byte[]>run(tx -> tx.get(bytes("early")))).isNull();
        }
    }

    @Test
    void shouldWarnOfTornTransactionsWhenAGroupIsRecovered() throws IOException {
        try (LocalStore hosts = LocalStore.unstarted(folder, 2, SMALL)) {
            hosts.changes.setProperty("admin.users", "*");
            hosts.start(1);
            hosts.start(2);
            try (RangeStore store = hosts.open()) {
                LocalStore.awaitFormatTwo(store);
            }
            hosts.stop(2);

            for (final int groupId : new int[] {Route.REGISTER_GROUP, Route.FIRST_GROUP}) {
                Spin.until(() -> hosts.server(1).host().group(groupId).status().leaderId() == 0);
                final List<String> notes = new ArrayList<>();
                GroupBackups.of(ClientConfig.of(hosts.addresses()), notes::add)
                        .recover(groupId, folder.resolve("group-" + groupId), losses -> true);

                assertThat(notes).anyMatch(note -> note.matches("warning: .*parts of transactions.*"));
            }
        }
    }

    @Test
    void shouldRefuseABackupOfItsSingleGroups() throws IOException {
        try (LocalStore hosts = LocalStore.unstarted(folder, 1, SMALL);
                RangeStore store = hosts.open()) {
            hosts.changes.setProperty("admin.users", "*");
            hosts.start(1);
            LocalStore.awaitFormatTwo(store);

            assertThatThrownBy(() -> GroupBackups.of(ClientConfig.of(hosts.addresses()), QUIET)
                            .create(folder.resolve("groups")))
                    .hasMessageContaining("no group could be saved")
                    .hasMessageContaining("balsa ranges backup");
        }
    }

    @Test
    @Thorough
    void shouldSaveOneMomentOfRunningTransfersForAStoreOfAnotherSize() throws IOException {
        final int accounts = 2_000;
        final List<Path> backups = new ArrayList<>();
        final AtomicBoolean isStopped = new AtomicBoolean();
        final AtomicInteger transfers = new AtomicInteger();
        try (LocalStore hosts = new LocalStore(
                        folder.resolve("3"), 3, new RangeSettings(16 << 20, 8 << 10, 1_000_000, 60_000));
                RangeStore store = hosts.open()) {
            store.run(tx -> {
                IntStream.range(0, accounts).forEach(i -> tx.put(bytes(i), bytes(100)));
                return true;
            });
            final CompletableFuture<Void> writer = Background.run(() -> {
                for (final Random random = new Random(1); !isStopped.get(); transfers.incrementAndGet()) {
                    final byte[] from = bytes(random.nextInt(accounts));
                    final byte[] to = bytes(random.nextInt(accounts));
                    store.run(tx -> {
                        tx.put(from, bytes(number(tx.get(from)) - 1));
                        tx.put(to, bytes(number(tx.get(to)) + 1));
                        return true;
                    });
                }
            });
            Spin.poll(() -> store.ranges().size() > 2);
            for (int i = 0; i < 3; i++) {
                final int before = transfers.get();
                Spin.poll(() -> transfers.get() > before + 10);
                backups.add(folder.resolve("backup-" + i));
                assertThat(store.backup(backups.get(i), QUIET).keys()).isEqualTo(accounts);
            }
            isStopped.set(true);
            Spin.join(writer);
        }

        for (final Path backup : backups) {
            try (LocalStore host = successor(Path.of(backup + "-restored"));
                    RangeStore store = host.open()) {
                store.restore(backup, QUIET);

                final List<Long> balances = all(store).stream()
                        .map(entry -> number(entry.getValue()))
                        .toList();
                assertThat(balances).hasSize(accounts).contains(99L);
                assertThat(balances.stream().mapToLong(Long::longValue).sum()).isEqualTo(100L * accounts);
            }
        }
    }
}
