package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files and settings the forks of each side get. */
class SitesTest {
    /** Stands in for Maven. It generates two files in the module {@code jmh}, and describes that module. */
    private static final String MAVEN = """
        for word; do :; done; cd jmh; mkdir -p target/classes; cp ../tracked target/classes/generated; printf %s "$PWD" >target/origin
        ls src/main/resources >target/resources; printf -- '-folder jmh\\n-threads 4\\n%s' "$0" >"${word#*=}"
        """;

    private final List<String> remarks = new ArrayList<>();

    @TempDir
    private Path folder;

    private Path top;
    private Workplace place;
    private ProjectBuilder builder;
    private Sites sites;

    @BeforeEach
    void prepare() throws Exception {
        top = Files.createDirectory(folder.resolve("project"));
        final SampleRepository repository = SampleRepository.in(top);
        write(".gitignore", "target\ndownloaded*");
        write("tracked", "old");
        write("jmh/src/main/resources/sample", "");
        repository.git().carryOut("not added", "add", "--all");
        repository.commit("first");
        write("tracked", "new");
        place = Workplace.at(top.resolve(Workplace.NAME));
        builder = builder(MAVEN);
        sites = new Sites(top, place, Files.createDirectory(place.folder().resolve("scratch")));
    }

    private ProjectBuilder builder(final String script) throws IOException {
        return place.builder(
                top,
                Recipe.ofMaven(List.of("sh", "-c", script, ForkHelpers.jar().toString()), "1"),
                line -> {});
    }

    private void write(final String file, final String text) throws IOException {
        Files.createDirectories(top.resolve(file).getParent());
        Files.writeString(top.resolve(file), text);
    }

    private static BenchmarkModule module(final Arm arm) {
        return arm.site().modules().values().iterator().next();
    }

    private static Path workingFolder(final Arm arm) {
        return arm.site()
                .root()
                .resolve(module(arm).values(BenchmarkModule.FOLDER).get(0));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveEachSideItsOwnFilesAndBothTheUntrackedOnes(final boolean isCommit) throws Exception {
        builder.commit("HEAD");
        final List<String> shared = List.of(
                "downloaded/a",
                "src/main/resources/downloaded",
                "untracked",
                "target/manual",
                ".cache/a",
                "../../outside");
        for (final String file : shared) {
            write("jmh/" + file, "data");
        }
        write("jmh/target/classes/outdated", "");
        write("tracked", "old");
        place.builds().save("before", isCommit ? builder.commit("HEAD") : builder.hereToSave("then"));
        write("tracked", "new");
        final Build then = place.builds().find("before").orElseThrow();
        final Build now = builder.here("now");

        final Map<String, Arm> arms = Map.of(
                "old",
                sites.ofOld(then.arm("A", List.of()), then, now, remarks),
                "new",
                sites.ofNew(now.arm("B", List.of())));

        for (final Map.Entry<String, Arm> arm : arms.entrySet()) {
            final Path here = workingFolder(arm.getValue());
            assertThat(Stream.of(
                            "../tracked",
                            "tracked",
                            "target/classes/generated",
                            Files.readString(here.resolve("target/origin")) + "/tracked"))
                    .allSatisfy(file -> assertThat(here.resolve(file)).hasContent(arm.getKey()));
            assertThat(shared).allSatisfy(file -> assertThat(here.resolve(file)).hasContent("data"));
            assertThat(here.resolve("target/resources"))
                    .as("what the build saw")
                    .hasContent("downloaded\nsample");
            assertThat(here.resolve("target/classes/outdated")).doesNotExist();
        }
        assertThat(remarks).singleElement().asString().endsWith("add them to git: jmh/.cache/a, jmh/untracked");
        builder.here("again");
        FileTree.delete(place.folder());
        assertThat(shared)
                .as("the user's files")
                .allSatisfy(file -> assertThat(top.resolve("jmh/" + file)).hasContent("data"));
    }

    @Test
    void shouldAlsoFindThePathsThatBeginWhereTheUserHasStarted() throws Exception {
        final List<String> files = List.of("../datasets/words", "src/main/words", "jmh/words");
        for (final String file : files) {
            write(file, file);
        }

        final Path here = workingFolder(sites.ofNew(builder.here("now").arm("B", List.of())));

        assertThat(files).allSatisfy(file -> assertThat(here.resolve(file)).hasContent(file));
        assertThat(top.resolve("datasets")).doesNotExist();
    }

    @Test
    void shouldKeepALargeIgnoredResourceWhenABuildOverwritesIt() throws Exception {
        final Path resource = Files.write(top.resolve("jmh/src/main/resources/downloaded"), new byte[33 << 20]);

        builder(MAVEN + "echo old >src/main/resources/downloaded").commit("HEAD");

        assertThat(resource).hasSize(33 << 20);
    }

    @Test
    void shouldAddNothingToALinkedWorkingFolder() throws Exception {
        write("jmh/.run/data", "");

        sites.ofNew(builder(MAVEN.replace("-folder jmh", "-folder jmh/.run"))
                .commit("HEAD")
                .arm("B", List.of()));

        assertThat(FileTree.list(top.resolve("jmh/.run"))).hasSize(1);
    }

    @Test
    void shouldMoveOnlyThePathsThatBeginWithTheProject() {
        final String flags = "-Da=@/src/application.conf -Db=/opt/app:@/lib -Dc=file://@/x -Dd=http://app/";
        final BenchmarkModule module =
                new BenchmarkModule(List.of(), List.of()).with("jvmArgs", List.of(flags.replace("@", "/app")));

        assertThat(module.replacing(Path.of("/app"), Path.of("/a $copy")).values("jvmArgs"))
                .containsExactly(flags.replace("@", "/a $copy"));
    }

    @Test
    void shouldFindUntrackedFilesWhoseNamesTheLocaleCannotEncode() throws Exception {
        final ProcessBuilder java = new ProcessBuilder(
                "sh",
                "-c",
                "touch \"$(printf 'jmh/src/main/resources/downloaded +\\303\\234')\"; LC_ALL=C \"$0/bin/java\" -cp \"$@\"",
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Finder.class.getName());

        assertThat(java.directory(top.toFile())
                        .redirectErrorStream(true)
                        .start()
                        .inputReader()
                        .lines())
                .endsWith("found: 2");
    }

    static final class Finder {
        private Finder() {}

        public static void main(final String[] arguments) throws IOException {
            final Path top = Path.of("").toAbsolutePath();
            final Stream<Path> found =
                    Stream.concat(SourceFiles.ignoredResources(top).stream(), SourceFiles.untracked(top, top).stream());
            System.out.println("found: " + found.filter(Files::isRegularFile).count());
        }
    }

    @Test
    void shouldRunABuildOfAnEarlierReleaseAsTheNewOne() throws Exception {
        final Path tests = Files.createDirectory(folder.resolve("test-classes"));
        final Build then = place.builds().keep("before", List.of(tests, ForkHelpers.jar()), "before", "", false);

        final Arm old = sites.ofOld(then.arm("A", List.of()), then, builder.here("now"), remarks);

        assertThat(module(old).values("threads")).containsExactly("4");
        assertThat(module(old).classPath()).singleElement().matches(Files::isRegularFile);
        assertThat(workingFolder(old).resolve("target/classes/generated")).hasContent("new");
        assertThat(remarks).singleElement().asString().endsWith("has not recorded them: threads");
    }

    @Test
    void shouldKeepOnlyTheLatestCommitWhenTheTreesAreTooLarge() throws Exception {
        final Path first = builder.commit("HEAD").jar();
        Files.setLastModifiedTime(first, FileTime.fromMillis(0));
        write("jmh/src/main/resources/downloaded", "");
        final Path second = builder.commit("HEAD").jar();

        place.builds().limitCommits(20, 1);

        assertThat(List.of(first, second)).filteredOn(Files::exists).containsExactly(second);
    }

    @Test
    void shouldNotCopyALargeFolderOfData() throws Exception {
        write("jmh/downloaded/small", "data");
        try (RandomAccessFile sparse =
                new RandomAccessFile(top.resolve("jmh/downloaded/large").toFile(), "rw")) {
            sparse.setLength(300 << 20);
        }

        final Path here = workingFolder(sites.ofNew(builder.here("now").arm("B", List.of())));

        assertThat(Files.isSameFile(here.resolve("downloaded/small"), top.resolve("jmh/downloaded/small")))
                .isTrue();
    }
}
