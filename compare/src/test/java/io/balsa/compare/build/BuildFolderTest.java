package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A commit is built below the work tree, and must not get the work tree's configuration. */
class BuildFolderTest {
    private Path top;
    private Path tree;
    private BuildFolder folder;

    @BeforeEach
    void prepare(@TempDir final Path parent) throws IOException {
        top = parent.toRealPath().resolve("top");
        tree = Files.createDirectories(top.resolve(".versus/trees/old"));
        folder = new BuildFolder(top, top, tree, tree);
        for (final String file : List.of("../outside", "tracked", "ignored", ".versus/trees/old/tracked")) {
            Files.createFile(top.resolve(file));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-s TOP/tracked, -s TREE/tracked",
        "-s tracked, -s tracked",
        "-s ignored, -s TOP/ignored",
        "--init-script=ignored, --init-script=TOP/ignored",
        "-s ../outside, -s TOP/../outside",
        "-Dfile=TOP/tracked, -Dfile=TREE/tracked",
        "-Dfile=TOP/ignored, -Dfile=TOP/ignored",
        "-Pfile=../outside, -Pfile=TOP/../outside",
        "-Dfile=ignored -Dempty= -s jmh, -Dfile=ignored -Dempty= -s jmh",
        "-Dmaven.repo.local=.m2, -Dmaven.repo.local=TOP/.m2"
    })
    void shouldKeepTheMeaningOfAPath(final String given, final String expected) throws IOException {
        assertThat(folder.translate(words(given))).isEqualTo(words(expected));
    }

    private List<String> words(final String line) {
        return List.of(line.split(" ", -1)).stream()
                .map(word -> word.replace("TOP", top.toString()).replace("TREE", tree.toString()))
                .toList();
    }

    @Test
    void shouldRemoveFlagsInWhichMavenHasExpandedItsFolder(@TempDir final Path base) throws IOException {
        Files.writeString(
                Files.createDirectory(base.resolve(".mvn")).resolve("jvm.config"),
                "-Da=${MAVEN_PROJECTBASEDIR}/a\n-Db=$MAVEN_PROJECTBASEDIR\n");
        final Map<String, String> environment = new HashMap<>(Map.of(
                "MAVEN_PROJECTBASEDIR", base.toString(), "MAVEN_OPTS", "-Da=" + base + "/a -Db=" + base + "  -Xmx1g"));

        MavenConfig.removeFrom(environment);

        assertThat(environment.get("MAVEN_OPTS")).isEqualToIgnoringWhitespace("-Xmx1g");
    }

    @Test
    void shouldEndTheSearchForAConfigurationOnlyIfItWouldReachTheWorkTree() throws IOException {
        Files.createDirectory(top.resolveSibling(".mvn"));
        folder.isolate();
        assertThat(tree.toFile().list()).containsExactly("tracked");

        Files.createDirectory(top.resolve(".mvn"));
        Files.createFile(top.resolve("settings.gradle.kts"));
        folder.isolate();
        assertThat(tree.toFile().list()).containsOnly("tracked", ".mvn", "settings.gradle");

        final Path module = Files.createDirectory(tree.resolve("module"));
        new BuildFolder(top, top, tree, module).isolate();
        assertThat(module).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"'-Da=1 -Db=(2)  -Xmx1g -Da=1', -Xmx1g -Da=1", "'-Da=1 -Db=(2) ', ''", "-Xmx1g, -Xmx1g"})
    void shouldPassOnOnlyTheFlagsOfTheUser(final String inherited, final String expected) throws IOException {
        Files.writeString(Files.createDirectory(top.resolve(".mvn")).resolve("jvm.config"), "-Da=1\r\n-Db=(2)\n");
        final Map<String, String> environment = new HashMap<>(Map.of(
                "MAVEN_OPTS", inherited, "MAVEN_PROJECTBASEDIR", top.toString(), "MAVEN_BASEDIR", top.toString()));

        MavenConfig.removeFrom(environment);

        assertThat(environment).isEqualTo(Map.of("MAVEN_OPTS", expected));
    }
}
