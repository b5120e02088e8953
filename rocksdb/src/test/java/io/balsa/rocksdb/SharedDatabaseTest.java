package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDatabaseTest {
    private final List<Group> opened = new ArrayList<>();

    @TempDir
    private Path folder;

    private SharedDatabase database;

    @BeforeEach
    void open() throws IOException {
        database = SharedDatabase.open(folder.resolve("db"), 1 << 20);
    }

    @AfterEach
    void close() {
        opened.forEach(Group::close);
        database.close();
    }

    @Test
    void shouldKeepKeysRecordsAndIndexesOfGroupsApart() throws IOException {
        new Group(0).put("", "a").write(5);
        new Group(1).put("", "b").write(9);
        new Group(Integer.MAX_VALUE).put("c").write(2).put("unwritten");
        close();
        open();

        final Group first = new Group(0);
        final Group second = new Group(1);
        assertThat(first.index).isEqualTo(5);
        assertThat(first.keys()).containsExactly("", "a");
        assertThat(first.readRecord(6)).isNull();
        first.deleteRecords(100);
        assertThat(second.readRecord(1)).hasSize(9);
        assertThat(new Group(Integer.MAX_VALUE).keys()).containsExactly("c");
    }

    @Test
    void shouldRestoreOnlyOneGroupAsItWasWhenItsCheckpointBegan() throws IOException {
        final Group group = new Group(1).put("a").write(1);
        final long hash = group.quickHash();
        final Path files = folder.resolve("checkpoint");
        final DiskStateMachine.Checkpoint checkpoint = group.beginCheckpoint(files);
        group.put("later").write(2);
        checkpoint.finish();
        final byte[] table = Files.readAllBytes(files.resolve("keys.sst"));
        final Group other = new Group(2).put("b").write(1);

        for (int round = 0; round < 2; round++) {
            assertThat(group.put("unwritten").restore(files)).isOne();
            assertThat(group.keys()).containsExactly("a");
            assertThat(group.quickHash()).isEqualTo(hash);
            assertThat(group.readRecord(2)).isNull();
        }
        assertThat(files.resolve("keys.sst")).hasBinaryContent(table);
        assertThatThrownBy(() -> other.restore(files)).hasMessageContaining("not from this group");
        assertThat(group.restore(Files.createDirectory(folder.resolve("empty"))))
                .isZero();
        assertThat(group.keys()).isEmpty();
        assertThat(other.keys()).containsExactly("b");
    }

    @Test
    void shouldMoveARangeWithItsUnwrittenChanges() throws IOException {
        final Group parent = new Group(1).put("a", "m", "n", "x").write(1).put("o");
        parent.run(batch -> {
            batch.split(2, bytes("m"), bytes("x"), List.of(entry("z"), entry(""), entry("m")));
            batch.delete(bytes("n"));
        });
        parent.part.write(folder.resolve("part"));
        parent.write(2);

        final Group child = new Group(2);
        assertThat(child.restore(folder.resolve("part"))).isEqualTo(2);
        assertThat(child.keys()).containsExactly("", "m", "o", "z");
        child.run(batch -> assertThat(batch.get(bytes("m"))).isEqualTo(bytes("extra")));
        assertThat(parent.keys()).containsExactly("a", "x");
        assertThat(parent.put("n").write(3).keys()).containsExactly("a", "n", "x");
    }

    @Test
    void shouldUndoTheCommandWhenTheNodeRefusesItsSplit() throws IOException {
        final Group parent = new Group(1).put("a");

        assertThatThrownBy(() -> parent.run(batch -> {
                    batch.put(bytes("b"), bytes("b"));
                    batch.split(-1, bytes(""), null, List.of());
                }))
                .isInstanceOf(CommandRejectedException.class);

        assertThat(parent.write(1).keys()).containsExactly("a");
    }

    @Test
    void shouldDeleteTheKeysOfAGroupThatWasRemovedOrHasLostItsFolder() throws IOException {
        new Group(1).put("a").write(1).delete();
        new Group(2).put("b").write(1).close();
        new Group(3).put("c").write(1);
        new Group(4).put("d").write(1);
        IoUtil.delete(folder.resolve("2").toFile(), false);
        assertThat(new Group(2).keys()).isEmpty();
        close();
        Files.move(folder.resolve("3"), folder.resolve("away"));
        open();
        Files.move(folder.resolve("away"), folder.resolve("3"));

        assertThat(new Group(1).keys()).isEmpty();
        assertThat(new Group(3).keys()).isEmpty();
        assertThat(new Group(4).keys()).containsExactly("d");
    }

    @Test
    void shouldSurviveCallsInTheWrongOrder() throws IOException {
        final Group group = new Group(1);
        assertThatThrownBy(() -> new Group(1)).hasMessageContaining("another state machine");
        database.close();
        assertThatThrownBy(() -> new Group(2)).hasMessageContaining("closed");

        final DiskStateMachine.Checkpoint late = group.put("a").write(1).beginCheckpoint(folder.resolve("late"));
        group.close();

        assertThatThrownBy(late::finish).hasMessageContaining("closed");
    }

    private static byte[] bytes(final String text) {
        return Codec.STRING.encode(text);
    }

    private static Map.Entry<byte[], byte[]> entry(final String key) {
        return Map.entry(bytes(key), bytes("extra"));
    }

    private final class Group extends RocksStateMachine {
        private long index;
        private Consumer<Batch> next;
        private Part part;

        Group(final int id) throws IOException {
            super(database, id);
            index = open(Files.createDirectories(folder.resolve(String.valueOf(id))));
            opened.add(this);
        }

        void run(final Consumer<Batch> command) {
            next = command;
            apply(
                    (CommittedCommand) Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {CommittedCommand.class},
                            (proxy, method, arguments) -> answer(method.getName(), arguments)),
                    null);
        }

        private Object answer(final String method, final Object[] arguments) {
            if (method.equals("splitFiles")) {
                if ((int) arguments[0] < 0) {
                    throw new CommandRejectedException("refused");
                }
                part = (Part) arguments[1];
            }
            return method.equals("index") ? (Object) (index + 1) : (Object) 0;
        }

        Group put(final String... keys) {
            run(batch -> List.of(keys).forEach(key -> batch.put(bytes(key), bytes(key))));
            return this;
        }

        Group write(final int newIndex) {
            index = newIndex;
            writeBatch(index, new UnsafeBuffer(new byte[newIndex]), 0, newIndex);
            return this;
        }

        List<String> keys() {
            final List<String> keys = new ArrayList<>();
            run(batch ->
                    batch.scan(new byte[0], null, 100).forEach(row -> keys.add(Codec.STRING.decode(row.getKey()))));
            return keys;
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
            throw new UnsupportedOperationException();
        }
    }
}
