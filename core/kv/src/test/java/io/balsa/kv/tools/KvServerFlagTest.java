package io.balsa.kv.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.balsa.kv.BackupCommand;
import io.balsa.kv.ClusterCommand;
import io.balsa.kv.KvServer;
import io.balsa.kv.LogCommand;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a message names the missing flag, library or variable when the JVM was started without it. */
@Slow
class KvServerFlagTest {
    @TempDir
    private Path directory;

    @Test
    void shouldNameTheFlagInOneLineWhenTheJvmRunsWithoutIt() throws Exception {
        final List<String> command = ChildJvm.command(
                List.of(),
                KvServer.class,
                "--node-id=1",
                "--cluster-id=1",
                "--members=1=127.0.0.1:1:2",
                "--data-dir=" + directory);
        command.removeIf(argument -> argument.startsWith("--add-opens") || argument.startsWith("java.base/"));

        assertThat(refusal(new ProcessBuilder(command)))
                .contains("--add-opens java.base/jdk.internal.misc=ALL-UNNAMED");
    }

    @ParameterizedTest
    @ValueSource(classes = {KvServer.class, ClusterCommand.class, BackupCommand.class, LogCommand.class})
    void shouldNameTheLibraryWhenItIsNotOnTheClassPath(final Class<?> program) throws Exception {
        final List<String> command = ChildJvm.command(List.of(), program, "--help");
        final int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, command.get(classPath).replaceAll("picocli-[0-9.]+jar", "missing.jar"));

        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("library=info.picocli:picocli; add this dependency");
        assertThat(process.waitFor()).isNotZero();
    }

    /** Containers, cron and systemd start programs with this locale. */
    @Thorough
    @Test
    void shouldNameTheLocaleInOneLineWhenItCannotEncodeAPath() throws Exception {
        assumeThat(System.getProperty("sun.jnu.encoding")).isEqualTo("UTF-8");
        assumeThat(Path.of("").toRealPath().toString())
                .as("in that locale, Java cannot load classes from another path")
                .isASCII();
        final Path folder = Files.createDirectory(directory.resolve("b\u00fccher"));
        final ProcessBuilder byOption = server("--data-dir=" + folder);
        final ProcessBuilder byFile = server("--config=" + writeSettings(folder));
        final ProcessBuilder byPlace = server("--data-dir=data").directory(folder.toFile());

        for (final ProcessBuilder process : List.of(byOption, byFile, byPlace)) {
            process.environment().put("LC_ALL", "C");
            assertThat(refusal(process)).contains("set LC_ALL=C.UTF-8 in the environment of the process");
        }
    }

    /** A start reads two segments into memory. With less memory, the node would fail to start once its log has two segments. */
    @Thorough
    @Test
    void shouldRejectTheFirstStartWhenMemoryIsTooSmallForLaterOnes() throws Exception {
        final List<String> command = ChildJvm.command(
                List.of("-XX:MaxDirectMemorySize=12m", "-Xmx16m"),
                KvServer.class,
                "--node-id=1",
                "--cluster-id=1",
                "--members=1=127.0.0.1:1:2",
                "--set=segment.bytes=11m",
                "--data-dir=" + directory);

        assertThat(refusal(new ProcessBuilder(command))).contains("start Java with a higher -XX:MaxDirectMemorySize");
    }

    private Path writeSettings(final Path dataDirectory) throws IOException {
        return Files.writeString(directory.resolve("node.properties"), "data.dir=" + dataDirectory);
    }

    private static ProcessBuilder server(final String option) {
        return new ProcessBuilder(ChildJvm.command(
                List.of(), KvServer.class, "--node-id=1", "--cluster-id=1", "--members=1=127.0.0.1:1:2", option));
    }

    private static String refusal(final ProcessBuilder command) throws Exception {
        final Process process = command.redirectErrorStream(true).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isEqualTo(2);
        assertThat(said.lines()).singleElement().asString().startsWith("KvServer: ");
        return said;
    }
}
