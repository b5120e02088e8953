package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.SnapshotRequest;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.DbPath;

/** RocksDB creates its files with the umask of the process, so their folders must keep other users out. */
@Slow
class FolderModesTest {
    private static final Codecs<String, String, String> CODECS = new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);
    private static final Set<PosixFilePermission> OF_OWNER = PosixFilePermissions.fromString("rwx------");

    @TempDir
    private Path folder;

    @Test
    void shouldCloseTheFoldersOfANode() throws IOException {
        createOpen("data", "data/state", "data/snapshots");
        try (RaftNode node = RaftNode.launch(config(), new Notes());
                BalsaClient client = BalsaClient.open(ClientConfig.of(node))) {
            new TypedClient<>(client, CODECS).command("secret");
            SnapshotRequest.send(ClientConfig.of(node));
            Spin.poll(() -> node.status().snapshotIndex() > 0);
        }

        assertTablesAreInClosedFolders();
    }

    @Test
    void shouldCloseTheFoldersOfASharedDatabase() throws IOException {
        createOpen("data", "shared", "tables");
        final List<DbPath> tables = List.of(new DbPath(folder.resolve("tables"), 1 << 30));
        try (SharedDatabase database =
                        SharedDatabase.open(folder.resolve("shared"), 4 << 20, options -> options.setDbPaths(tables));
                RaftHost host = RaftHost.launch(config(), groupId -> new Notes(database, groupId))) {
            Spin.join(host.create(0, 1));
            new TypedClient<>(host.group(0).client(), CODECS).command("secret");
            SnapshotRequest.send(ClientConfig.of(host));
            Spin.poll(() -> host.group(0).status().snapshotIndex() > 0);
        }

        assertTablesAreInClosedFolders();
        assertThat(Files.getPosixFilePermissions(folder.resolve("shared"))).isEqualTo(OF_OWNER);
    }

    private void createOpen(final String... names) throws IOException {
        for (final String name : names) {
            Files.setPosixFilePermissions(
                    Files.createDirectory(folder.resolve(name)), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private void assertTablesAreInClosedFolders() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(file -> file.toString().endsWith(".sst"))
                            .map(Path::getParent)
                            .distinct())
                    .as("the database and its snapshot")
                    .hasSizeGreaterThan(1)
                    .allSatisfy(parent ->
                            assertThat(Files.getPosixFilePermissions(parent)).isEqualTo(OF_OWNER));
        }
    }

    private NodeConfig config() {
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", Ports.free(), Ports.free()))
                .dataDirectory(folder.resolve("data"))
                .build();
    }

    private static final class Notes extends TypedRocksStateMachine<String, String, String> {
        Notes() {}

        Notes(final SharedDatabase database, final int groupId) {
            super(database, groupId);
        }

        @Override
        public Codecs<String, String, String> codecs() {
            return CODECS;
        }

        @Override
        protected String apply(final String note, final CommittedCommand entry, final Batch batch) {
            batch.put(new byte[1], Codec.STRING.encode(note));
            return "";
        }

        @Override
        protected String query(final String ignored, final StateReader state) {
            return "";
        }
    }
}
