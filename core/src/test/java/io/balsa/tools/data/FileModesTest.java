package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.disk.OwnerOnly;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that nothing with secrets is accessible to other users, even in a folder that is. */
@Slow
final class FileModesTest {
    @TempDir
    private Path folder;

    @Test
    void shouldProtectDataArchivesBackupsAndRestoredClusters() throws IOException {
        final Member member = InProcessNodes.onFreePorts(1).get(0);
        final Properties archive = new Properties();
        archive.setProperty("archive.dir", folder.toString());
        final NodeConfig config = SmallNode.config()
                .properties(archive)
                .clusterId(1)
                .nodeId(1)
                .members(member)
                .dataDirectory(folder.resolve("data"))
                .build();
        final String backup = folder.resolve("backup").toString();
        try (RaftNode node = RaftNode.launch(config, new KvStateMachine());
                KvClient client = KvClient.open(ClientConfig.of(node))) {
            client.put(new byte[1], new byte[1]);
            backup("create", "--to", backup, "--at", member.clientAddress());
        }
        backup("restore", backup, "--to", folder.resolve("restored").toString(), "--cluster-id", "2", "--nodes", "1");

        assertThat(files()).hasSizeGreaterThan(20).allSatisfy(FileModesTest::assertOwnerOnly);
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, rw-r--r--, rwx------", "rwxr-xr-x, rw-rw----, rwxr-xr-x", "rwxr-x---, rw-r--r--, rwxr-x---"
    })
    void shouldCloseADirectoryWhoseFilesEveryoneMayRead(final String mode, final String fileMode, final String result)
            throws IOException {
        final NodeConfig config = SmallNode.config()
                .clusterId(1)
                .nodeId(1)
                .members(InProcessNodes.onFreePorts(1).get(0))
                .dataDirectory(folder)
                .build();
        RaftNode.launch(config, new KvStateMachine()).close();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(mode));
        Files.setPosixFilePermissions(folder.resolve("LOCK"), PosixFilePermissions.fromString(fileMode));

        RaftNode.launch(config, new KvStateMachine()).close();

        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString(result));
    }

    @Thorough
    @Test
    void shouldProtectPrivateKeys() throws IOException {
        new TestAuthority(folder).client(TlsMode.REQUIRED);

        assertThat(files())
                .filteredOn(file -> !file.toString().endsWith(".pem"))
                .hasSize(2)
                .allSatisfy(FileModesTest::assertOwnerOnly);
    }

    @Test
    void shouldWriteToAFileSystemWithoutModes() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", true))) {
            OwnerOnly.createDirectories(zip.getPath("a/b"));
            try (OutputStream out = OwnerOnly.replace(zip.getPath("a/b/c"))) {
                out.write(7);
            }

            assertThat(zip.supportedFileAttributeViews()).doesNotContain("posix");
            assertThat(Files.readAllBytes(zip.getPath("a/b/c"))).containsExactly(7);
        }
    }

    private static void backup(final String... arguments) {
        final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        assertThat(StoreBackup.commandLine(out).execute(arguments)).isZero();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.skip(1).toList();
        }
    }

    private static void assertOwnerOnly(final Path path) throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
    }
}
