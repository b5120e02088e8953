package io.balsa.rocksdb;

import static io.balsa.rocksdb.SmallDisk.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.FreePorts;
import io.balsa.client.Impairment;
import io.balsa.client.ReadMode;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftHost;
import io.balsa.rig.Disk;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.NoRoomException;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real hosts, alone or in a cluster of three. Host 3 has a small file system for its data directory and its database. */
@Thorough
class FullHostTest {
    private static final Codecs<Long, Long, Long> CODECS = new Codecs<>(Codec.LONG, Codec.LONG, Codec.LONG);
    private static final long MEMORY_BYTES = 4 << 20;

    private final List<Integer> ports = FreePorts.find(13_100, 6);
    private final ArrayDeque<AutoCloseable> opened = new ArrayDeque<>();
    private int[] hostIds = {3};
    private long count;

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @ParameterizedTest(name = "shared {0}")
    @ValueSource(booleans = {false, true})
    void shouldContinueWithoutARestartWhenTheDiskHasRoomAgain(final boolean isShared) throws Exception {
        final Disk disk = SmallDisk.mount(folder.resolve("3"));
        opened.push(disk);
        hostIds = new int[] {1, 2, 3};
        final List<RaftHost> hosts = List.of(launch(1, isShared), launch(2, isShared), launch(3, isShared));
        hosts.stream().map(host -> host.create(1, 1, 2, 3)).toList().forEach(Spin::join);
        final TypedClient<Long, Long, Long> client = client(hosts.get(0));
        final NodeStatus third = hosts.get(2).group(1).status();
        writeUntil(client, () -> third.snapshotIndex() > 0);

        disk.fill(0);
        writeUntil(client, () -> third.commitIndex() > third.appliedIndex() + 150);
        await(() -> third.impairment() != null);
        assertThat(third.impairment().cause()).isEqualTo(Impairment.Cause.FULL_DISK);
        assertThat(client(hosts.get(2)).query(0L, ReadMode.LOCAL)).isLessThan(count);
        disk.free();

        final long lastIndex = hosts.get(0).group(1).status().commitIndex();
        await(() -> third.appliedIndex() >= lastIndex
                && third.impairment() == null
                && third.snapshotIndex() >= third.failedSnapshotIndex());
        await(() -> client(hosts.get(2)).query(0L, ReadMode.LOCAL) == count);
    }

    @Test
    void shouldOpenADatabaseThatHadNoRoomAtTheStart() throws Exception {
        final Disk disk = SmallDisk.mount(folder.resolve("3"));
        opened.push(disk);
        final RaftHost first = launch(3, false);
        Spin.join(first.create(1, 3));
        writeUntil(client(first), () -> count == 10);
        first.close();
        // RocksDB would get the room of the files that it replaces.
        for (final Path file : DatabaseFiles.list(disk.path().resolve("data/groups/1/state"))) {
            Files.createLink(disk.path().resolve(file.getFileName()), file);
        }
        disk.fill(0);

        final RaftHost host = launch(3, false);
        assertThat(host.group(1).failure()).hasCauseInstanceOf(NoRoomException.class);
        disk.free();

        await(() -> host.group(1).failure() == null);
        assertThat(client(host).query(0L)).isEqualTo(count);
    }

    @Test
    void shouldStartWithASharedDatabaseOnAFullDisk() throws Exception {
        try (Disk disk = SmallDisk.mount(folder.resolve("3"))) {
            RaftHost host = launch(3, true);
            Spin.join(host.create(1, 3));
            writeUntil(client(host), () -> count == 10);

            for (int start = 0; start < 3; start++) {
                close();
                opened.clear();
                disk.fill(0);
                host = launch(3, true);
                assertThat(client(host).query(0L)).isEqualTo(count);
            }

            disk.free();
            await(() -> folder.resolve("3/db/start-room").toFile().length() == StartRoom.BYTES);
            close();
        }
    }

    private void writeUntil(final TypedClient<Long, Long, Long> client, final BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            assertThat(client.command(0L)).isEqualTo(++count);
            assertThat(count).isLessThan(2_000);
        }
    }

    private RaftHost launch(final int hostId, final boolean isShared) throws IOException {
        final SharedDatabase database =
                isShared ? SharedDatabase.open(folder.resolve(hostId + "/db"), MEMORY_BYTES) : null;
        if (isShared) {
            opened.push(database);
        }
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(hostId)
                .members(IntStream.of(hostIds)
                        .mapToObj(id -> new Member(id, "127.0.0.1", ports.get(id - 1), ports.get(id + 2)))
                        .toArray(Member[]::new))
                .dataDirectory(folder.resolve(hostId + "/data"))
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 40)
                .build();
        final RaftHost host = RaftHost.launch(config, id -> isShared ? new Counter(database, id) : new Counter());
        opened.push(host);
        return host;
    }

    private static TypedClient<Long, Long, Long> client(final RaftHost host) {
        return new TypedClient<>(host.group(1).client(), CODECS);
    }

    /** Counts commands. Each also stores a long value, so that the write buffers fill up before the log. */
    private static final class Counter extends TypedRocksStateMachine<Long, Long, Long> {
        private static final byte[] COUNT = {};

        Counter() {
            super(MEMORY_BYTES);
        }

        Counter(final SharedDatabase database, final int groupId) {
            super(database, groupId);
        }

        @Override
        public Codecs<Long, Long, Long> codecs() {
            return CODECS;
        }

        @Override
        protected Long apply(final Long command, final CommittedCommand entry, final Batch batch) {
            final long next = query(command, batch) + 1;
            final byte[] value = new byte[20_000];
            new Random(next).nextBytes(value);
            batch.put(Codec.LONG.encode(next), value);
            batch.put(COUNT, Codec.LONG.encode(next));
            return next;
        }

        @Override
        protected Long query(final Long query, final StateReader state) {
            final byte[] found = state.get(COUNT);
            return found == null ? 0 : Codec.LONG.decode(found);
        }
    }
}
