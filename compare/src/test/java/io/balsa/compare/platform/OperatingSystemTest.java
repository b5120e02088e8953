package io.balsa.compare.platform;

import static io.balsa.compare.platform.OperatingSystem.POSIX;
import static io.balsa.compare.platform.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatingSystemTest {
    private static final List<String> ARGUMENTS = List.of(
            "plain", "", "a b", "*", "file=\"C:\\a b\\c\":none", "ends\\ with\\", "\\\"", "(^|\\.)a&b$", "%PATH%");

    /** Prints its arguments. */
    static final class Echo {
        public static void main(final String[] arguments) {
            List.of(arguments).forEach(System.out::println);
        }
    }

    @Test
    void shouldPassEachArgumentUnchangedAfterALongClassPath() throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                ("missing library.jar" + File.pathSeparator).repeat(2_000) + System.getProperty("java.class.path"),
                Echo.class.getName()));
        command.addAll(ARGUMENTS);

        final Process echo = OperatingSystem.CURRENT.process(command).start();

        assertThat(echo.inputReader(StandardCharsets.UTF_8).lines()).containsExactlyElementsOf(ARGUMENTS);
    }

    @Test
    void shouldQuoteTheSpecialCharactersOfABatchFileOnlyOnWindows() throws IOException {
        final List<String> command = List.of("mvn.cmd", "-B", "-Dname=a&b");

        assertThat(WINDOWS.process(command).command()).containsExactly("mvn.cmd", "-B", "\"-Dname=a&b\"");
        assertThat(POSIX.process(command).command()).isEqualTo(command);
    }

    @Test
    void shouldMoveALongClassPathIntoAFileOnWindows() throws IOException {
        final String argument = WINDOWS.process(List.of("java", "-cp", "C:\\a b;".repeat(5_000), "Main"))
                .command()
                .get(2);

        assertThat(argument).startsWith("\"@").endsWith(".args\"");
        assertThat(Path.of(argument.substring(2, argument.length() - 1)))
                .hasContent('"' + "C:\\\\a b;".repeat(5_000) + '"');
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\"&b", "%PATH%", "a\nb"})
    void shouldRefuseAnArgumentThatABatchFileWouldInterpret(final String argument) {
        assertThatThrownBy(() -> WINDOWS.process(List.of("mvn.cmd", argument))).hasMessageContaining(argument);
    }

    @Test
    void shouldDeleteAReadOnlyFile(@TempDir final Path folder) throws IOException {
        final Path tree = Files.createDirectory(folder.resolve("tree"));
        assertThat(Files.createFile(tree.resolve("object")).toFile().setReadOnly())
                .isTrue();

        FileTree.delete(tree);

        assertThat(tree).doesNotExist();
    }

    /** On every system, a folder with a file stands in for a file that another process has open. */
    @Test
    void shouldRepeatARefusedDeletionOnlyOnWindows(@TempDir final Path folder) throws IOException {
        final Path busy = Files.createDirectory(folder.resolve("busy"));
        final File file = Files.createFile(busy.resolve("file")).toFile();
        assertThatThrownBy(() -> POSIX.delete(busy)).isInstanceOf(DirectoryNotEmptyException.class);
        CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS).execute(file::delete);

        WINDOWS.delete(busy);

        assertThat(busy).doesNotExist();
    }
}
