package io.balsa.kv.tools.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.kv.ClusterCommand;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.rig.Ports;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests {@code scripts/cluster} as users run it: from one jar that contains everything. */
@Thorough
class PackagedClusterTest {
    @TempDir
    Path directory;

    /** A class path cannot contain a path with a colon. */
    @Test
    void shouldStartNodesWhenTheFolderContainsAColon() throws Exception {
        final Path folder = directory.resolve("trial: one");
        final List<String> command = ChildJvm.command(
                List.of(), ClusterCommand.class, "start", "1", "--base-port=" + Ports.free(), "--dir=" + folder);
        command.set(command.indexOf("-cp") + 1, packageJar().toString());

        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            final String said = new String(process.getInputStream().readAllBytes(), UTF_8);

            assertThat(process.waitFor()).as(said).isZero();
            assertThat(said).contains("node 1 leads");
        } finally {
            ClusterProcesses.find(folder).ifPresent(ClusterProcesses::close);
        }
    }

    /** Packs Balsa and the libraries that a node needs into one jar. */
    private Path packageJar() throws Exception {
        final Path jar = directory.resolve("balsa.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (final Class<?> type :
                    List.of(ClusterCommand.class, Raft.class, DirectBuffer.class, CommandLine.class)) {
                final Path source = Path.of(
                        type.getProtectionDomain().getCodeSource().getLocation().toURI());
                if (Files.isDirectory(source)) {
                    addClasses(out, source);
                } else {
                    try (FileSystem content = FileSystems.newFileSystem(source)) {
                        addClasses(out, content.getPath("/"));
                    }
                }
            }
        }
        return jar;
    }

    private static void addClasses(final JarOutputStream out, final Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (final Path file : (Iterable<Path>) files::iterator) {
                final String name = root.relativize(file).toString();
                if (name.endsWith(".class") && !name.endsWith("module-info.class")) {
                    out.putNextEntry(new ZipEntry(name));
                    Files.copy(file, out);
                }
            }
        }
    }
}
