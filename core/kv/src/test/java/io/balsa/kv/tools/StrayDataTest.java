package io.balsa.kv.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.CommandReplay;
import io.balsa.backup.ReplayedState;
import io.balsa.disk.FileDisk;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeRestore;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives wrong data directories to a node, to a host, and to {@code --check}. */
@Slow
class StrayDataTest {
    @TempDir
    static Path root;

    private final StringWriter printed = new StringWriter();

    @BeforeAll
    static void createData() throws IOException {
        final FileDisk disk = new FileDisk();
        final Path backup = place("backups/monday");
        try (ReplayedState state = CommandReplay.of(disk, new KvStateMachine(), 6, commands -> {}, bytes -> {})) {
            state.write(backup);
        }
        NodeRestore.restore(disk, backup, place("volume/restored/node-1/data"), 8, 1, List.of(1), bytes -> {});
        RaftHost.launch(config("hosts/host-1"), id -> new KvStateMachine()).close();
        final byte[] bolt = HexFormat.of().parseHex("00".repeat(16) + "edda0ced");
        Files.write(place("etcd/member/snap/db"), bolt);
        Files.write(place("saved/any-name"), bolt);
        Files.write(place("fresh/lost+found/#12"), bolt);
        for (final String name : List.of(
                "packed/etcd.db.gz",
                "deep/monday/etcd.db.gz",
                "sealed/etcd.db.gpg",
                "fresh/README.gz",
                "fresh/etcd-certs.tar.gz",
                "fresh/own/pictures.zip",
                "tables/000012.sst",
                "fresh/README",
                "fresh/gc.log.1.gz",
                "fresh/own/000012.sst")) {
            Files.writeString(place(name), "text");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, data of etcd",
        "etcd/member, data of etcd",
        "saved, any-name",
        "backups, monday",
        "packed, etcd.db.gz",
        "deep, etcd.db.gz",
        "sealed, etcd.db.gpg",
        "tables, 000012.sst",
        "volume, node.id",
        "volume/restored/node-1, node.id",
        "volume/restored/node-1/data/log, inside an existing one",
        "volume/restored/node-1/data/data, inside an existing one",
        "hosts, node.id",
        "hosts/host-1/groups/7, inside an existing one"
    })
    void shouldNameWhatItFoundAndWriteNothing(final String directory, final String found) {
        assertThatThrownBy(() ->
                        RaftNode.launch(config(directory), new KvStateMachine()).close())
                .hasMessageContaining(found);
        assertThatThrownBy(() -> RaftHost.launch(config(directory), id -> new KvStateMachine())
                        .close())
                .hasMessageContaining(found);
        assertThat(check(directory)).isEqualTo(2);
        assertThat(printed.toString()).contains(found);
        assertThat(root.resolve(directory).resolve("LOCK")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"hosts/host-1, belongs to a host", "volume/restored/node-1/data, belongs to another cluster"})
    void shouldFailTheCheckWhenTheDirectoryHasAnotherOwner(final String directory, final String found) {
        assertThat(check(directory)).isEqualTo(2);
        assertThat(printed.toString()).contains(found);
    }

    @Test
    void shouldStartBesideHarmlessFilesAndRestartBesideABackup() throws IOException {
        assertThat(check("etcd/balsa")).isZero();
        assertThat(check("fresh")).isZero();
        RaftNode.launch(config("fresh"), new KvStateMachine()).close();
        try (DataDirectory directory = open("fresh")) {
            // The node may have stopped before its first election.
            directory.state().store(9, 0);
            directory.state().force();
        }

        Files.copy(root.resolve("backups/monday"), root.resolve("fresh/monday"));

        assertThat(check("fresh")).isZero();
        RaftNode.launch(config("fresh"), new KvStateMachine()).close();
    }

    @Test
    void shouldSearchAgainWhileTheNodeHasSeenNoElection() {
        open("early").close();
        assertThat(check("early")).isZero();

        final Path copy = root.resolve("early/data");
        NodeRestore.restore(new FileDisk(), root.resolve("backups/monday"), copy, 7, 1, List.of(1), bytes -> {});

        assertThat(check("early")).isEqualTo(2);
        assertThatThrownBy(() ->
                        RaftNode.launch(config("early"), new KvStateMachine()).close())
                .hasMessageContaining(copy.resolve("node.id").toString());
    }

    /** Closing such a file would release the application's locks on it. */
    @Test
    @OnlyOnLinux("/proc")
    void shouldNotOpenAFileThatTheApplicationHasOpen() throws IOException {
        final Path database = Files.copy(root.resolve("saved/any-name"), place("application/own.db"));
        try (FileChannel channel = FileChannel.open(database, StandardOpenOption.WRITE)) {
            channel.lock();

            assertThat(check("application")).isZero();
        }
        assertThat(check("application")).isEqualTo(2);
    }

    private static DataDirectory open(final String directory) {
        return DataDirectory.open(new FileDisk(), root.resolve(directory), 7, 1, 1, LogConfig.defaults());
    }

    private int check(final String directory) {
        final PrintWriter out = new PrintWriter(printed, true);
        return ServerProgram.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(
                        "--check",
                        "--cluster-id=7",
                        "--node-id=1",
                        "--members=1=127.0.0.1:7001:8001",
                        "--data-dir=" + root.resolve(directory));
    }

    private static NodeConfig config(final String directory) {
        return SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(InProcessNodes.onFreePorts(1).get(0))
                .dataDirectory(root.resolve(directory))
                .build();
    }

    private static Path place(final String name) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return root.resolve(name);
    }
}
