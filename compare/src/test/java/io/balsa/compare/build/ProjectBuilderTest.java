package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a commit is built, and when an earlier build is used. */
class ProjectBuilderTest {
    /** A shell script in place of Maven. It writes the current folder as the class path to the file that the last argument names. */
    private static final String MAVEN = "for word; do :; done; pwd >\"${word#*=}\"";

    private final List<String> told = new ArrayList<>();

    @TempDir
    private Path folder;

    private SampleRepository repository;
    private BuildStore store;

    @BeforeEach
    void prepare() throws Exception {
        repository = SampleRepository.in(Files.createDirectory(folder.resolve("project")));
        store = new BuildStore(folder.resolve("builds"));
    }

    private Build build(final String... options) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("sh", "-c", MAVEN, "mvn"));
        command.addAll(List.of(options));
        return new ProjectBuilder(
                        repository.path(), store, folder.resolve("trees"), Recipe.ofMaven(command, "1"), told::add)
                .commit("HEAD");
    }

    @Test
    void shouldBuildACommitOnceWhenTheOptionsAreTheSame() throws Exception {
        final Build first = build("-Pfast", "-Da=1", "-Db=2", "-Dversus.iterations=10");
        final Build second = build("-Pfast", "-Db=2", "-Da=1", "-Dversus.iterations=20");

        assertThat(second).isEqualTo(first);
        assertThat(told).containsExactly("building HEAD");
    }

    @Test
    void shouldBuildACommitAgainWhenAProfileOrAPropertyDiffers() throws Exception {
        final Build plain = build();
        final Build profile = build("-Pfast");
        final Build property = build("-Da=1");

        assertThat(List.of(plain.jar(), profile.jar(), property.jar())).doesNotHaveDuplicates();
        assertThat(told).hasSize(3);
        assertThat(store.names()).as("names that a user gave").isEmpty();
    }

    @Test
    void shouldBuildACommitAgainWhenASnapshotHasChanged() throws Exception {
        final Path snapshot = Files.copy(ForkHelpers.jar(), folder.resolve("a library-SNAPSHOT.jar"));
        final Recipe recipe =
                Recipe.ofMaven(List.of("sh", "-c", MAVEN.replace("pwd", "echo \"$0\""), snapshot.toString()), "1");
        final ProjectBuilder builder =
                new ProjectBuilder(repository.path(), store, folder.resolve("trees"), recipe, told::add);
        builder.commit("HEAD");
        builder.commit("HEAD");
        new JarOutputStream(Files.newOutputStream(snapshot), new Manifest()).close();

        assertThat(BuildStore.onlyJar(builder.commit("HEAD"))).hasSameBinaryContentAs(snapshot);
        assertThat(told).hasSize(2);
    }

    @Test
    void shouldKeepNamedBuildsAndTheTwentyCommitsThatWereUsedLast() throws Exception {
        final List<Path> classes = List.of(Files.createDirectory(folder.resolve("classes")));
        final String named = "a".repeat(40);
        final List<Path> jars = new ArrayList<>(
                List.of(store.keep(named, classes, named, "", false).jar(), build().jar()));
        for (int i = 0; i < 19; i++) {
            jars.add(store.keep("%040x".formatted(i), classes, "", "", false).jar());
        }
        for (int i = 0; i < jars.size(); i++) {
            Files.setLastModifiedTime(jars.get(i), FileTime.fromMillis(1000L * i));
        }

        build();
        build("-Pother");

        assertThat(jars).filteredOn(Files::notExists).containsExactly(jars.get(2));
    }

    @Test
    void shouldKeepTheJarOfAnyBuildCommand() throws Exception {
        final Path jar = ForkHelpers.jar();
        final List<String> command = List.of("cp", jar.toString(), "b.jar");
        final Workplace place = Workplace.at(folder);

        assertThat(BuildStore.onlyJar(place.builder(repository.path(), Recipe.ofJar(command, "b*.jar"), told::add)
                        .commit("HEAD")))
                .hasSameBinaryContentAs(jar);
        assertThatThrownBy(() -> place.builder(repository.path(), Recipe.ofJar(command, "c.jar"), told::add)
                        .commit("HEAD"))
                .hasMessageContaining("missing=c.jar");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldBuildOnlyTheSourcesOfAWorkTree(final boolean hasRepository) throws Exception {
        repository.commit("deleted");
        repository.commit("edited");
        Files.delete(repository.path().resolve("deleted"));
        for (final String file : List.of(
                "edited", "src/build/New.java", "src/main/resources/generated", "target/old", "module/build/old")) {
            Files.createDirectories(repository.path().resolve(file).getParent());
            Files.writeString(repository.path().resolve(file), "new");
        }
        if (hasRepository) {
            Files.writeString(repository.path().resolve(".gitignore"), "generated\n");
            Files.writeString(repository.path().resolve("generated"), "old");
        } else {
            FileTree.delete(repository.path().resolve(".git"));
        }

        final Path kept = BuildStore.onlyJar(here(MAVEN));

        assertThat(Stream.of("edited", "src/build/New.java", "src/main/resources/generated")
                        .map(kept::resolve))
                .allSatisfy(file -> assertThat(file).hasContent("new"));
        assertThat(Stream.of("deleted", "target", "module/build", "generated", ".versus")
                        .map(kept::resolve))
                .noneMatch(Files::exists);
        assertThat(repository.path().resolve("target/old")).exists();
    }

    @Slow
    @Test
    void shouldSaySoWhenOnlyTheWorkTreeItselfBuilds() throws Exception {
        Files.createDirectory(folder.resolve("outside"));

        assertThat(here("cd ../outside || exit 1; " + MAVEN).label()).isEqualTo("this work tree with its old output");
    }

    @Test
    void shouldNotLetABuildRunBenchmarks() throws Exception {
        final Path notes = folder.resolve("notes.txt");

        final Build build = here(
                "'%s/bin/java' -cp '%s' -Djmh.ignoreLock=true -Dturns.notes='%s' org.openjdk.jmh.Main TurnsBenchmark.add -f 0 -wi 0 -i 1 || exit 1; %s"
                        .formatted(
                                System.getProperty("java.home"), System.getProperty("java.class.path"), notes, MAVEN));

        assertThat(build.label()).isEqualTo("this work tree");
        assertThat(notes).doesNotExist();
    }

    @Slow
    @Test
    void shouldRunAScriptThatNeedsAPlainEnvironment() throws Exception {
        final List<String> command = List.of(
                "sh",
                "-c",
                "case $JAVA_TOOL_OPTIONS in *idle*) exit 1;; esac; cp \"$0\" b.jar",
                ForkHelpers.jar().toString());

        assertThat(Workplace.at(folder)
                        .builder(repository.path(), Recipe.ofJar(command, "b.jar"), told::add)
                        .commit("HEAD")
                        .jar())
                .exists();
    }

    @Test
    void shouldGiveACommitOnlyTheConfigurationThatGitIgnores() throws Exception {
        Files.createDirectory(repository.path().resolve(".mvn"));
        for (final String file : List.of(".mvn/maven.config", ".mvn/jvm.config", "gradle.properties")) {
            Files.writeString(repository.path().resolve(file), "new");
        }
        Files.writeString(repository.path().resolve(".gitignore"), "jvm.config\ngradle.properties\n");

        final Path kept = BuildStore.onlyJar(build());

        assertThat(kept.resolve(".mvn/jvm.config")).hasContent("new");
        assertThat(kept.resolve("gradle.properties")).hasContent("new");
        assertThat(kept.resolve(".mvn/maven.config")).doesNotExist();
    }

    private Build here(final String script) throws IOException, InterruptedException {
        return Workplace.at(repository.path().resolve(Workplace.NAME))
                .builder(repository.path(), Recipe.ofMaven(List.of("sh", "-c", script), "1"), told::add)
                .here("now");
    }

    @Slow
    @Test
    void shouldReportOnlyTheCauseWhenMavenFails() {
        final String output =
                "printf '\\033[0m[ERROR] %s\\n' 'COMPILATION ERROR : ' '' 'A.java:[3,5] not a statement' '-> [Help 1]' ''"
                        + " 'To see the full stack trace of the errors, use -e' 'http://help'; exit 1";
        final ProjectBuilder builder = new ProjectBuilder(
                repository.path(),
                store,
                folder.resolve("trees"),
                Recipe.ofMaven(List.of("sh", "-c", output), "1"),
                told::add);

        assertThatThrownBy(() -> builder.here("main"))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("output=COMPILATION ERROR : | A.java:[3,5] not a statement");
    }
}
