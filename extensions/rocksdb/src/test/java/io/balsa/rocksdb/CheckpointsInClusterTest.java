package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.ArchiveBackup;
import io.balsa.backup.OfflineBackup;
import io.balsa.backup.ReplayedState;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.kv.tools.data.StoreLog;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeRestore;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes send the checkpoints of a database to each other, and to backups. */
@Thorough
class CheckpointsInClusterTest {
    private static final Disk DISK = new FileDisk();
    private static final byte[] ANY = {1};

    private final RaftNode[] nodes = new RaftNode[4];
    private final Random random = new Random(1);
    private int rowCount;

    @TempDir
    private Path folder;

    /** Stores each command as a row. A query counts the rows. */
    private static final class Table extends RocksStateMachine {
        @Override
        protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
            final byte[] row = new byte[command.length()];
            command.buffer().getBytes(command.offset(), row);
            batch.put(Arrays.copyOf(row, 16), row);
        }

        @Override
        protected void query(
                final DirectBuffer query,
                final int offset,
                final int length,
                final StateReader state,
                final ResponseWriter response) {
            response.buffer()
                    .putInt(0, state.scan(new byte[0], null, Integer.MAX_VALUE).size(), ByteOrder.BIG_ENDIAN);
            response.length(Integer.BYTES);
        }
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void shouldKeepTheLogForAnInterruptedCatchUpUntilItEnds() throws IOException {
        final Member[] members = {member(1), member(2), member(3)};
        for (int id = 1; id <= 3; id++) {
            nodes[id] = RaftNode.launch(config("node-" + id, id, members).build(), new Table());
        }
        writeUntil(() -> nodes[3].appliedIndex() > 50 && nodes[1].status().leaderId() == 1);
        nodes[3].close();
        writeUntil(() -> nodes[1].status().firstIndex() > nodes[3].status().lastIndex() + 3_000);

        nodes[3] = RaftNode.launch(nodes[3].config(), new Table());
        writeUntil(() -> Files.exists(folder.resolve("node-3/snapshots/incoming")));
        nodes[3].close();
        final long offeredIndex = nodes[1].status().snapshotIndex();
        writeUntil(() -> nodes[1].status().snapshotIndex() > offeredIndex + 1_000);
        assertThat(nodes[1].status().firstIndex()).isLessThanOrEqualTo(offeredIndex + 1);

        nodes[3] = RaftNode.launch(nodes[3].config(), new Table());
        writeUntil(() ->
                nodes[3].appliedIndex() > rowCount - 100 && nodes[1].status().firstIndex() > offeredIndex + 1_000);
        assertThat(rowsOf(nodes[3])).isEqualTo(rowCount);
    }

    @Test
    void shouldRestoreFromABackupFromTheArchiveAndFromADirectory() throws IOException {
        final Member member = member(1);
        final Path archive = Files.createDirectory(folder.resolve("archive"));
        nodes[1] = RaftNode.launch(config("old", 1, member).build(), new Table());
        writeUntil(() -> nodes[1].status().firstIndex() > 1);
        nodes[1].close();
        // The log is already compacted, so the archive must begin with a checkpoint.
        nodes[1] = RaftNode.launch(
                config("old", 1, member)
                        .archiveDirectory(archive)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 0)
                        .build(),
                new Table());
        writeUntil(() -> Stream.ofNullable(archive.resolve("node-1").toFile().list())
                .flatMap(Stream::of)
                .anyMatch(name -> name.endsWith(".snapshot")));
        final Path online = folder.resolve("online");
        assertThat(StoreBackup.run("create", "--to", online.toString(), "--at", member.clientAddress()))
                .isZero();
        // Without this file, the program does not recognize the node's directory, and uses the client port.
        final Path hidden = Files.move(folder.resolve("old/node.id"), folder.resolve("node.id"));
        final Path remote = folder.resolve("remote");
        assertThat(StoreBackup.run("create", "--to", remote.toString(), "--at", member.clientAddress()))
                .isZero();
        Files.move(hidden, folder.resolve("old/node.id"));
        final int onlineCount = rowCount;
        writeUntil(() -> rowCount > onlineCount);
        nodes[1].close();

        try (ReplayedState state = ArchiveBackup.of(DISK, archive, bytes -> {}).newest(Table::new)) {
            assertRestores(state.write(folder.resolve("archived")).path(), rowCount);
        }
        final OfflineBackup offline = OfflineBackup.of(DISK, List.of(folder.resolve("old")), bytes -> {});
        assertRestores(
                offline.create(Table::new, Long.MAX_VALUE, Long.MAX_VALUE, folder.resolve("offline"))
                        .path(),
                rowCount);
        assertRestores(online, onlineCount);
        assertRestores(remote, onlineCount);
        final long onlineIndex = SnapshotCopy.describe(DISK, online).head().index();
        assertRestores(
                offline.create(Table::new, onlineIndex, Long.MAX_VALUE, folder.resolve("earlier"))
                        .path(),
                onlineCount);
        assertThatThrownBy(() -> offline.replay(KvStateMachine::new, Long.MAX_VALUE, Long.MAX_VALUE))
                .hasMessageContaining("only a DiskStateMachine");
        assertThat(StoreLog.run("verify", folder.resolve("old").toString())).isZero();
        assertThat(StoreLog.run("inspect", folder.resolve("old").toString())).isZero();
        assertThat(StoreBackup.run("verify", archive.toString())).isZero();
    }

    private void assertRestores(final Path backup, final int expectedRows) throws IOException {
        assertThat(StoreBackup.run("verify", backup.toString())).isZero();
        final NodeConfig config = config("from-" + backup.getFileName(), 1, member(1))
                .clusterId(8)
                .build();
        NodeRestore.restore(DISK, backup, config.dataDirectory(), 8, 1, List.of(1), bytes -> {});
        try (RaftNode node = RaftNode.launch(config, new Table())) {
            assertThat(rowsOf(node)).isEqualTo(expectedRows);
        }
    }

    private static int rowsOf(final RaftNode node) {
        return ByteBuffer.wrap(Spin.join(node.query(ANY))).getInt();
    }

    private void writeUntil(final BooleanSupplier isDone) {
        Spin.stepUntil(this::write, isDone);
    }

    private void write() {
        final CompletableFuture<?>[] writes = new CompletableFuture<?>[8];
        for (int i = 0; i < writes.length; i++) {
            final byte[] row = new byte[300];
            random.nextBytes(row);
            writes[i] = nodes[1].submit(row);
        }
        Spin.join(CompletableFuture.allOf(writes));
        rowCount += writes.length;
    }

    private NodeConfig.Builder config(final String name, final int nodeId, final Member... members) {
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(nodeId)
                .members(members)
                .preferredLeaders(1)
                .dataDirectory(folder.resolve(name))
                .set(NodeSetting.SEGMENT_BYTES, 128 << 10)
                .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 300)
                .set(NodeSetting.SNAPSHOT_SEND_BYTES, 1 << 20);
    }

    private static Member member(final int nodeId) throws IOException {
        try (ServerSocket peers = new ServerSocket(0);
                ServerSocket clients = new ServerSocket(0)) {
            return new Member(nodeId, "127.0.0.1", peers.getLocalPort(), clients.getLocalPort());
        }
    }
}
