package io.balsa.compare.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kept build does not change, even if the folder with the original build does. */
class BuildStoreTest {
    @TempDir
    private Path folder;

    private Path classes;
    private BuildStore store;

    @BeforeEach
    void build() throws IOException {
        classes = Files.createDirectories(folder.resolve("my project/classes"));
        Files.writeString(classes.resolve("what.txt"), "old");
        store = new BuildStore(folder.resolve("kept builds"));
    }

    private static String read(final Build build) throws IOException {
        try (URLClassLoader loader =
                        new URLClassLoader(new URL[] {build.jar().toUri().toURL()}, null);
                InputStream text = loader.getResourceAsStream("what.txt")) {
            return text == null ? "" : new String(text.readAllBytes(), UTF_8);
        }
    }

    @Test
    void shouldNotChangeWhenTheProjectIsBuiltAgain() throws IOException {
        store.keep("main", List.of(classes), "a label", "abc", true);
        Files.writeString(classes.resolve("what.txt"), "new");

        final Build found = store.find("main").orElseThrow();

        assertThat(read(found)).isEqualTo("old");
        assertThat(found.label()).isEqualTo("a label");
        assertThat(found.dirty()).isTrue();
        assertThat(store.names()).containsExactly("main");
    }

    @Test
    void shouldRemainWhenTheBuildItWasCopiedFromIsDeleted() throws IOException {
        final Build now = store.keep(".now", List.of(classes), "now", "abc", false);
        final Build kept = store.keep("main", List.of(now.jar()), "main", "abc", false);
        store.remove(".now");

        assertThat(read(kept)).isEqualTo("old");
    }

    private Path library(final String name, final String origin) throws IOException {
        final Path jar = folder.resolve(name);
        Files.writeString(
                folder.resolve("_remote.repositories"), "#a comment\n" + jar.getFileName() + ">" + origin + "=\n");
        try (JarOutputStream entries = new JarOutputStream(Files.newOutputStream(jar))) {
            entries.putNextEntry(new ZipEntry("what.txt"));
            entries.write("old".getBytes(UTF_8));
        }
        return jar;
    }

    @Test
    void shouldNotChangeWhenALibraryIsInstalledAgain() throws IOException {
        final Path jar = library("lib-1.0.jar", "");
        final Build build = store.keep("main", List.of(jar), "main", "abc", false);
        Files.delete(jar);

        assertThat(read(build)).isEqualTo("old");
    }

    @Test
    void shouldNotCopyALibraryThatMavenDownloaded() throws IOException {
        final Build build = store.keep("main", List.of(library("lib-1.0.jar", "central")), "main", "abc", false);

        assertThat(read(build)).isEqualTo("old");
        try (Stream<Path> files = Files.walk(folder.resolve("kept builds"))) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(build.jar());
        }
    }

    @Test
    void shouldHaveAnotherDigestWhenOnlyALibraryDiffers() throws IOException {
        final Path older = library("lib-1.0.jar", "central");
        final Path newer = library("lib-1.1.jar", "central");

        final String first = BuildDigest.of(
                store.keep("a", List.of(classes, older), "a", "abc", false).jar());

        assertThat(BuildDigest.of(store.keep("b", List.of(classes, older), "b", "abc", false)
                        .jar()))
                .isEqualTo(first);
        assertThat(BuildDigest.of(store.keep("c", List.of(classes, newer), "c", "abc", false)
                        .jar()))
                .isNotEqualTo(first);
    }

    @Test
    void shouldReplaceTheEarlierBuildWhenTheNameIsTheSame() throws IOException {
        store.keep("main", List.of(classes), "one", "abc", false);
        Files.writeString(classes.resolve("what.txt"), "new");
        store.keep("main", List.of(classes), "two", "abc", false);

        assertThat(read(store.find("main").orElseThrow())).isEqualTo("new");
        assertThat(folder.resolve("kept builds"))
                .isDirectoryNotContaining(file -> file.toString().endsWith(".tmp"));
        assertThat(folder.resolve("kept builds").toFile().list()).hasSize(2);
    }

    @Slow
    @Test
    void shouldDeleteInternalBuildsWhenTheProcessEnds() throws Exception {
        final Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Keeper.class.getName(),
                        folder.resolve("kept builds").toString(),
                        classes.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(process.inputReader().readLine()).isEqualTo("kept");

        process.destroy();
        process.waitFor();

        assertThat(store.names()).containsExactly("main");
        assertThat(folder.resolve("kept builds").toFile().list()).hasSize(2);
    }

    /** Keeps an internal and a named build, and waits. */
    static final class Keeper {
        private Keeper() {}

        public static void main(final String[] arguments) throws Exception {
            final BuildStore store = new BuildStore(Path.of(arguments[0]));
            store.keep("main", List.of(Path.of(arguments[1])), "main", "abc", false);
            store.keep(".now", List.of(Path.of(arguments[1])), "now", "abc", false);
            System.out.println("kept");
            Thread.currentThread().join();
        }
    }

    @Test
    void shouldFailWhenTheJarIsMissing() {
        assertThatThrownBy(() -> store.keep("main", List.of(folder.resolve("gone.jar")), "x", "abc", false))
                .hasMessageContaining("gone.jar");
    }

    @Test
    void shouldNameTheFileWhenItIsNoJar() throws IOException {
        final Path text = Files.writeString(folder.resolve("scores.json"), "[]");

        assertThatThrownBy(() -> store.keep("main", List.of(text), "x", "abc", false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("not a jar: file=" + text);
    }
}
