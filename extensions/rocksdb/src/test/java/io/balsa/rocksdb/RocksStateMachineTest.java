package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.management.ThreadMXBean;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine.Checkpoint;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.Timers;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;

class RocksStateMachineTest {
    private static final byte[] KEY = {1};

    private final Scripted machine = new Scripted();
    private final UnsafeBuffer record = new UnsafeBuffer(new byte[10_000]);

    @TempDir
    private Path folder;

    @TempDir
    private Path checkpoint;

    @BeforeEach
    void open() throws IOException {
        assertThat(machine.open(folder)).isZero();
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Slow
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void shouldBehaveLikeASortedMapThroughRejectionsAndCrashes(final long seed) throws IOException {
        final Random random = new Random(seed);
        final List<TreeMap<byte[], byte[]>> written = new ArrayList<>(List.of(new TreeMap<>(Arrays::compareUnsigned)));
        TreeMap<byte[], byte[]> model = written.get(0);
        for (int step = 1; step <= 600; step++) {
            final TreeMap<byte[], byte[]> changed = new TreeMap<>(model);
            final Consumer<Batch> command = batch -> changeAndCompare(random, batch, changed);
            if (random.nextInt(4) == 0) {
                reject(command);
            } else {
                machine.run(command);
                model = changed;
            }
            if (random.nextInt(4) == 0) {
                write(written.size());
                written.add(model);
            }
            if (step % 200 == 0) {
                machine.calls.closeDatabase(false);
                final int index = (int) machine.open(folder);
                written.subList(index + 1, written.size()).clear();
                model = written.get(index);
                assertThat(machine.readRecord(index + 1L)).isNull();
            }
        }
        assertThat(written).hasSizeGreaterThan(1);
    }

    private static void changeAndCompare(final Random random, final Batch batch, final TreeMap<byte[], byte[]> model) {
        for (int i = random.nextInt(5); i > 0; i--) {
            final byte[] key = key(random);
            assertThat(batch.get(key)).isEqualTo(model.get(key));
            if (random.nextInt(3) == 0) {
                batch.delete(key);
                model.remove(key);
            } else {
                final byte[] value = new byte[random.nextInt(3) * 3000];
                Arrays.fill(value, (byte) random.nextInt());
                batch.put(key, value);
                model.put(key, value);
            }
        }
        final byte[] from = key(random);
        final byte[] until = random.nextBoolean() ? null : key(random);
        final int limit = random.nextInt(8);
        assertThat(texts(batch.scan(from, until, limit)))
                .isEqualTo(texts(model.tailMap(from).entrySet().stream()
                        .filter(entry -> until == null || Arrays.compareUnsigned(entry.getKey(), until) < 0)
                        .limit(limit)
                        .toList()));
    }

    @Test
    void shouldDiscardTimersAndEventsOfARejectedCommand() {
        final List<String> calls = new ArrayList<>();
        machine.useTimers((Timers) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Timers.class},
                (proxy, method, arguments) -> calls.add(method.getName())));
        machine.useEvents((sessionId, buffer, offset, length) -> calls.add("send") ? 1 : 0);
        final Consumer<Batch> command = batch -> {
            batch.schedule(1, 2);
            batch.send(3, KEY);
            batch.cancel(4);
        };

        reject(command);
        assertThatThrownBy(() -> machine.run(command.andThen(batch -> batch.send(3, new byte[Events.MAX_LENGTH + 1]))))
                .hasMessageContaining("too long");
        assertThatThrownBy(() -> machine.run(command.andThen(batch -> batch.schedule(5, Timers.NOT_SCHEDULED))))
                .hasMessageContaining("timerId=5");
        machine.run(command);

        assertThat(calls).containsExactly("schedule", "send", "cancel");
    }

    @Test
    void shouldListTimersWithTheChangesOfTheRunningCommand() {
        machine.useTimers((Timers) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Timers.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "ids" -> new long[] {1, 2};
                    case "expiryMs" -> 100 * (long) arguments[0];
                    case "timeMs" -> 50L;
                    default -> true;
                }));
        final List<Map<Long, Long>> seen = new ArrayList<>();

        machine.run(batch -> {
            batch.cancel(1);
            batch.schedule(3, 300);
            batch.schedule(4, 0);
            seen.add(batch.timers());
        });
        machine.ask(state -> seen.add(state.timers()));

        assertThat(seen).containsExactly(Map.of(2L, 200L, 3L, 300L, 4L, 51L), Map.of(1L, 100L, 2L, 200L));
    }

    @Test
    @SuppressWarnings("unchecked")
    void shouldAnswerLaterFromTheStateOfTheQuery() {
        final List<Consumer<ResponseWriter>> open = new ArrayList<>();
        final ResponseWriter response = (ResponseWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ResponseWriter.class},
                (proxy, method, arguments) -> open.add((Consumer<ResponseWriter>) arguments[1]));
        final List<byte[]> seen = new ArrayList<>();
        put(1, KEY);

        final List<StateReader> kept = new ArrayList<>();
        machine.ask(outer -> machine.later(response, (state, late) -> {
            kept.add(state);
            for (final StateReader each : List.of(state, outer, machine.state())) {
                seen.add(each.get(KEY));
                seen.add(each.scan(KEY, null, 1).get(0).getValue());
                onOtherThread(() -> assertThatThrownBy(() -> each.get(KEY)).hasMessageContaining("another thread"));
            }
        }));
        machine.run(batch -> batch.delete(KEY));
        machine.ask(outer -> machine.later(response, (state, late) -> seen.add(state.get(KEY))));
        write(2);
        open.forEach(answer -> answer.accept(response));

        assertThat(seen).containsExactly(null, KEY, KEY, KEY, KEY, KEY, KEY);
        assertThatThrownBy(() -> kept.get(0).get(KEY)).hasMessageContaining("outside its answer");
        assertThatThrownBy(() -> kept.get(0).scan(KEY, null, 1)).hasMessageContaining("outside its answer");
    }

    @Test
    void shouldRefuseTheStateOnAnotherThreadAndAfterItsCall() {
        final List<StateReader> kept = new ArrayList<>(List.of(machine.state()));
        final Consumer<StateReader> call = state -> {
            assertThat(state.get(KEY)).isEqualTo(KEY);
            onOtherThread(() -> assertRefuses((Batch) state));
            kept.add(state);
        };
        put(1, KEY);

        machine.run(call::accept);
        machine.ask(call);
        machine.canTake(record, 0, 0, 0);
        machine.checkAdministrator("", KEY);

        assertThat(kept).hasSize(5).allSatisfy(state -> assertRefuses((Batch) state));
    }

    private void assertRefuses(final Batch batch) {
        Stream.<Runnable>of(
                        () -> batch.get(KEY),
                        () -> batch.scan(KEY, null, 1),
                        batch::timeMs,
                        () -> batch.put(KEY, KEY),
                        () -> batch.delete(KEY),
                        () -> batch.schedule(1, 2),
                        () -> batch.cancel(1),
                        () -> batch.send(1, KEY),
                        () -> machine.later(null, (state, late) -> {}))
                .forEach(use -> assertThatThrownBy(use::run).hasMessageContaining("outside its callback"));
    }

    private static void onOtherThread(final Runnable task) {
        final FutureTask<Void> result = new FutureTask<>(task, null);
        new Thread(result).start();
        assertThatCode(result::get).doesNotThrowAnyException();
    }

    @Test
    void shouldHashOnlyWholeCommandsForAnotherThread() {
        final long emptyHash = machine.stateHash();
        final CompletableFuture<Long> hash = new CompletableFuture<>();
        final Thread other = new Thread(() -> hash.complete(machine.stateHash()));

        machine.run(batch -> {
            batch.put(KEY, KEY);
            other.start();
            Spin.until(() -> other.getState() != Thread.State.RUNNABLE);
            batch.delete(KEY);
        });

        assertThat(Spin.join(hash)).isEqualTo(emptyHash);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMigrateInPartsAndReportAnUnfinishedMigration(final boolean isFinished) throws IOException {
        machine.next = batch -> {
            for (int i = 0; i < 100; i++) {
                batch.put(new byte[] {(byte) i}, new byte[10_000]);
            }
        };

        machine.loadSnapshot(null);
        assertThat(files(".sst")).isNotEmpty();
        if (isFinished) {
            write(7);
            // A command is never written in parts.
            reject(batch -> List.of(1, 2).forEach(any -> batch.put(KEY, new byte[100_000])));
        }
        machine.calls.closeDatabase(false);

        assertThat(machine.open(folder)).isEqualTo(isFinished ? 7 : -1);
        machine.ask(state -> assertThat(state.scan(new byte[0], null, 200)).hasSizeBetween(isFinished ? 100 : 1, 100));
    }

    @Test
    void shouldDeleteEachRecordOnlyOnce() throws IOException {
        machine.deleteRecords(10);
        // No node writes below a deletion. This record shows whether the next deletion overlaps the first.
        write(5);
        write(15);
        write(20);

        machine.deleteRecords(20);

        assertThat(machine.readRecord(0)).hasSize(5);
        assertThat(machine.readRecord(6)).hasSize(20);
    }

    @Test
    void shouldHaveEqualHashesWhenOnlyOneNodeHasMigrated(@TempDir final Path other) throws IOException {
        try (Scripted migrated = new Scripted()) {
            migrated.open(other);
            migrated.next = batch -> batch.put(KEY, KEY);
            migrated.loadSnapshot(null);
            put(1, KEY);
            put(2, KEY);
            migrated.version = 1;
            machine.version = 1;

            for (int i = 0; i < 3; i++) {
                assertThat(migrated.stateHash()).isEqualTo(machine.stateHash());
                assertThat(migrated.quickHash()).isEqualTo(machine.quickHash());
                List.of(machine, migrated).forEach(each -> each.run(batch -> batch.delete(KEY)));
            }
            put(3, KEY);
            assertThat(migrated.quickHash()).isNotEqualTo(machine.quickHash());
        }
    }

    @Test
    void shouldExplainMisuse() {
        assertThatThrownBy(() -> machine.run(batch -> batch.schedule(1, 2)))
                .hasMessageContaining("implements TimedStateMachine");
        assertThatThrownBy(() -> machine.ask(state -> ((Batch) state).put(KEY, KEY)))
                .hasMessageContaining("only a command");
        machine.close();
        assertThatThrownBy(() -> machine.ask(state -> state.get(KEY))).hasMessageContaining("not open");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 300})
    void shouldLeaveLaterWritesOutOfACheckpoint(final int laterWrites) throws IOException {
        put(1, KEY);
        final List<Long> hashes = List.of(machine.quickHash(), machine.stateHash());

        final Checkpoint started = machine.beginCheckpoint(checkpoint);
        for (int i = 0; i < laterWrites; i++) {
            put(2 + i, new byte[4000]);
        }
        started.finish();
        machine.run(batch -> batch.delete(KEY));

        assertThat(hashes).doesNotContain(machine.quickHash(), machine.stateHash());
        assertThat(machine.restore(checkpoint)).isEqualTo(1);
        assertThat(hashes).containsExactly(machine.quickHash(), machine.stateHash());
        assertThat(machine.readRecord(2)).isNull();
        final Path table = files(".sst").get(0);
        assertThat(Files.isSameFile(table, checkpoint.resolve(table.getFileName())))
                .isTrue();
    }

    @Test
    void shouldFailACheckpointWhenTheStateIsReplacedFirst() throws IOException {
        put(1, KEY);
        final Checkpoint started = machine.beginCheckpoint(checkpoint);

        assertThat(machine.restore(checkpoint)).isZero();

        assertThatThrownBy(started::finish).hasMessageContaining("closed");
        machine.ask(state -> assertThat(state.get(KEY)).isNull());
    }

    @Test
    void shouldKeepOnlyWrittenBatchesWhenClosed() throws IOException {
        put(3, KEY);
        put(300, KEY);
        put(9000, KEY);
        machine.deleteRecords(300);
        machine.run(batch -> batch.delete(KEY));
        assertThat(files(".log")).allSatisfy(log -> assertThat(log).isEmptyFile());

        machine.close();

        assertThat(machine.open(folder)).isEqualTo(9000);
        machine.ask(state -> assertThat(state.get(KEY)).isEqualTo(KEY));
        assertThat(machine.readRecord(0)).hasSize(300);
        assertThat(machine.readRecord(301)).hasSize(9000);
    }

    @Test
    void shouldStopWhenTheServiceHidesADiskError() throws IOException {
        put(1, KEY);
        machine.beginCheckpoint(checkpoint).finish();
        for (final Path table : files(".sst")) {
            Files.write(table, new byte[8], StandardOpenOption.WRITE);
        }

        assertThatThrownBy(() -> machine.run(batch -> {
                    throw new CommandRejectedException("hidden: " + catchThrowable(() -> batch.get(KEY)));
                }))
                .isInstanceOf(ApplyException.class)
                .hasMessageContaining(folder.toString());
        assertThatThrownBy(() -> write(2)).isInstanceOf(ApplyException.class);
    }

    @Slow
    @Test
    void shouldStopWhenAFlushFails() throws IOException {
        put(1, KEY);
        Files.move(folder, checkpoint.resolve("moved"));

        assertThatThrownBy(() -> machine.beginCheckpoint(checkpoint).finish()).hasMessageContaining("failed");
        assertThatThrownBy(() -> write(2)).isInstanceOf(ApplyException.class);
    }

    @Slow
    @Test
    void shouldWaitForSlowFlushesWithoutAllocation() throws Exception {
        new Random(1).nextBytes(record.byteArray());
        try (RateLimiter speed = new RateLimiter(1 << 20, 10_000);
                Scripted slow = new Scripted()) {
            slow.tuning = options -> options.setRateLimiter(speed);
            slow.open(checkpoint);
            final AtomicLong index = new AtomicLong();
            final long roundBytes = Allocation.leastBytesPerRound(() -> {
                for (int write = 0; write < 200; write++) {
                    slow.writeBatch(index.incrementAndGet(), record, 0, 4000);
                }
            });
            assertThat(roundBytes).isZero();
        }
    }

    @Test
    void shouldWriteWithoutAllocation() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Consumer<Batch> command = batch -> batch.put(KEY, KEY);
        long beforeBytes = 0;
        for (int index = 1; index <= 4000; index++) {
            if (index == 2000) {
                beforeBytes = threads.getCurrentThreadAllocatedBytes();
            }
            machine.run(command);
            machine.writeBatch(index, record, 0, 8);
        }
        assertThat((threads.getCurrentThreadAllocatedBytes() - beforeBytes) / 2000)
                .isZero();
    }

    private void reject(final Consumer<Batch> command) {
        final long hash = machine.quickHash();
        assertThatThrownBy(() -> machine.run(command.andThen(batch -> {
                    throw new CommandRejectedException("no");
                })))
                .isInstanceOf(CommandRejectedException.class);
        assertThat(machine.quickHash()).isEqualTo(hash);
    }

    private void put(final int index, final byte[] value) {
        machine.run(batch -> batch.put(KEY, value));
        write(index);
    }

    /** The length of each record is its index. */
    private void write(final int index) {
        machine.writeBatch(index, record, 0, index);
    }

    private List<Path> files(final String suffix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    private static byte[] key(final Random random) {
        final byte[] key = new byte[random.nextInt(3)];
        Arrays.fill(key, (byte) (random.nextInt(6) - 3));
        return key;
    }

    private static List<String> texts(final Collection<Map.Entry<byte[], byte[]>> entries) {
        return entries.stream()
                .map(entry -> Arrays.toString(entry.getKey()) + Arrays.hashCode(entry.getValue()))
                .toList();
    }

    private static final class Scripted extends RocksStateMachine {
        private Consumer<Batch> next;
        private Consumer<StateReader> reading;
        private int version;
        private final CommittedCommand entry = (CommittedCommand) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {CommittedCommand.class},
                (proxy, method, arguments) -> version);

        private Consumer<Options> tuning = options -> {};

        Scripted() {
            super(1 << 20);
        }

        @Override
        protected void configure(final Options options) {
            tuning.accept(options);
        }

        void run(final Consumer<Batch> command) {
            next = command;
            apply(entry, null);
        }

        void ask(final Consumer<StateReader> query) {
            reading = query;
            query(null, 0, 0, null);
        }

        @Override
        protected boolean canTake(
                final DirectBuffer command,
                final int offset,
                final int length,
                final long pendingBytes,
                final StateReader state) {
            reading.accept(state);
            return true;
        }

        @Override
        protected void checkAdministrator(final String user, final byte[] credentials, final StateReader state) {
            reading.accept(state);
        }

        @Override
        public int commandVersion() {
            return version;
        }

        @Override
        protected void migrate(final SnapshotSource snapshot, final Batch batch) {
            next.accept(batch);
        }

        @Override
        protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
            next.accept(batch);
        }

        @Override
        protected void query(
                final DirectBuffer query,
                final int offset,
                final int length,
                final StateReader state,
                final ResponseWriter response) {
            reading.accept(state);
        }
    }
}
