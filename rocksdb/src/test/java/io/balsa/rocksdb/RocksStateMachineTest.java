package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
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
    @SuppressWarnings("unchecked")
    void shouldAnswerLaterFromTheStateOfTheQuery() {
        final List<Consumer<ResponseWriter>> open = new ArrayList<>();
        final ResponseWriter response = (ResponseWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ResponseWriter.class},
                (proxy, method, arguments) -> open.add((Consumer<ResponseWriter>) arguments[1]));
        final List<byte[]> seen = new ArrayList<>();
        put(1, KEY);

        machine.later(
                response,
                (state, late) -> seen.addAll(
                        List.of(state.get(KEY), state.scan(KEY, null, 1).get(0).getValue())));
        final List<StateReader> kept = new ArrayList<>();
        machine.later(response, (state, late) -> {
            kept.add(state);
            seen.add(machine.state().get(KEY));
            seen.add(machine.state().scan(KEY, null, 1).get(0).getValue());
        });
        machine.run(batch -> batch.delete(KEY));
        machine.later(response, (state, late) -> seen.add(state.get(KEY)));
        write(2);
        open.forEach(answer -> answer.accept(response));

        assertThat(seen).containsExactly(null, KEY, KEY, KEY, KEY);
        assertThatThrownBy(() -> kept.get(0).get(KEY)).hasMessageContaining("outside its answer");
        assertThatThrownBy(() -> kept.get(0).scan(KEY, null, 1)).hasMessageContaining("outside its answer");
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
        assertThatThrownBy(() -> ((Batch) machine.state()).put(KEY, KEY)).hasMessageContaining("only a command");
        machine.close();
        assertThatThrownBy(() -> machine.state().get(KEY)).hasMessageContaining("not open");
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
        assertThat(machine.state().get(KEY)).isNull();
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
        assertThat(machine.state().get(KEY)).isEqualTo(KEY);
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

    @Test
    void shouldStopWhenAFlushFails() throws IOException {
        put(1, KEY);
        Files.move(folder, checkpoint.resolve("moved"));

        assertThatThrownBy(() -> machine.beginCheckpoint(checkpoint).finish()).hasMessageContaining("failed");
        assertThatThrownBy(() -> write(2)).isInstanceOf(ApplyException.class);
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
        private int version;
        private final CommittedCommand entry = (CommittedCommand) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {CommittedCommand.class},
                (proxy, method, arguments) -> version);

        Scripted() {
            super(1 << 20);
        }

        void run(final Consumer<Batch> command) {
            next = command;
            apply(entry, null);
        }

        @Override
        public int commandVersion() {
            return version;
        }

        @Override
        protected void migrate(final SnapshotSource snapshot, final Batch batch) {
            batch.put(KEY, KEY);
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
                final ResponseWriter response) {}
    }
}
