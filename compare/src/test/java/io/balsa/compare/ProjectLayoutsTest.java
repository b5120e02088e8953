package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.compare.build.BenchmarkCode;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares small projects. Their library allocates a given number of kilobytes, which shows without noise which version has run. */
@EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
@Timeout(600)
class ProjectLayoutsTest {
    private static final String JMH = """
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>1.37</version></dependency>""";

    @TempDir
    private static Path plugins;

    @TempDir
    private Path folder;

    private SampleRepository repository;

    /** Creates a local repository that has this plugin, and links to the usual repository for all else. */
    @BeforeAll
    static void installPlugin() throws IOException {
        try (Stream<Path> groups = Files.list(Path.of(System.getProperty("localRepository")))) {
            for (final Path group : groups.filter(one -> !one.endsWith("io")).toList()) {
                Files.createSymbolicLink(plugins.resolve(group.getFileName()), group);
            }
        }
        final Path home = Files.createDirectories(plugins.resolve("io/balsa/versus/test"));
        Files.writeString(
                home.resolve("versus-test.pom"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>io.balsa</groupId><artifactId>versus</artifactId><version>test</version></project>");
        final Path classes = Path.of("target/classes");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(home.resolve("versus-test.jar")));
                Stream<Path> files = Files.walk(classes)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                jar.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                jar.write(
                        file.endsWith("plugin.xml")
                                ? Files.readString(file)
                                        .replaceFirst("<version>[^<]*", "<version>test")
                                        .getBytes(StandardCharsets.UTF_8)
                                : Files.readAllBytes(file));
            }
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        repository = SampleRepository.in(folder);
        write(".gitignore", "target\nbuild\n.gradle");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "benchmarks among the tests, lib/src/test, lib",
        "a module of benchmarks, jmh/src/main, .",
        "a project of benchmarks, jmh/src/main, jmh"
    })
    void shouldMeasureTheLibraryOfEachCommitWithMaven(final String layout, final String sources, final String start)
            throws Exception {
        maven();
        // This module comes first, and has a library class of the same name.
        library("other", 1);
        benchmark("other/src/main", "Other", "");
        benchmark(sources, "Bench", "@Param public Kind kind; public enum Kind { OLD }");
        branch();
        benchmark(sources, "Bench", "@Param public Kind kind; public enum Kind { OLD, ADDED }");

        final ComparisonRecord found = compare(start, "--exclude=demo.Other", "--allocation=report");

        assertDoubled(found, "Bench.work{kind=OLD}");
        assertThat(Standing.of(found)).isIn(Standing.PASS, Standing.CANNOT_TELL);
        assertThat(found.armA().label()).isEqualTo("merge base with trunk");
        assertThat(found.remarks())
                .contains(BenchmarkCode.EDITED + "Bench.work")
                .anyMatch(one -> one.endsWith("{kind=ADDED}"));
    }

    @Test
    void shouldRunAFirstBenchmarkAgainstTheOldLibrary() throws Exception {
        maven();
        branch();
        benchmark("lib/src/main", "Bench", "");

        final ComparisonRecord found = compare("lib", "--new-benchmarks");

        assertDoubled(found, "Bench.work");
        assertThat(Standing.of(found)).isEqualTo(Standing.REGRESSED);
        assertThat(compare("lib", "--new-benchmarks", "--iteration-ms=600000").verdicts())
                .as("forks beyond the time limit")
                .extracting(Verdict::outcome)
                .containsExactly(Outcome.INCONCLUSIVE);
    }

    @Test
    void shouldRefuseWhenTheChangeIsInNeitherBuild() throws Exception {
        maven();
        library("other", 1);
        benchmark("other/src/main", "Other", "");
        branch();

        assertThatThrownBy(() -> compare("other"))
                .hasMessageContainingAll("the same bytes", "lib/src/main/java/demo/Library.java");
        benchmark("other/src/main", "Other", "int edited;");
        assertThatThrownBy(() -> compare("other"))
                .hasMessageContaining("changed=[lib/src/main/java/demo/Library.java]");
        benchmark("lib/src/main", "Other", "");
        assertThatThrownBy(() -> compare(".")).hasMessageContaining("several modules have this benchmark");
    }

    /** The second case has the tasks of the JMH plugin, which Maven Central does not offer. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMeasureTheLibraryOfEachCommitWithGradle(final boolean hasBlock) throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v gradle").start().waitFor() == 0);
        write("settings.gradle", "include 'lib'");
        write("lib/build.gradle", """
     apply plugin: 'java'
     repositories { mavenLocal() }
     sourceSets { jmh }
     dependencies {
         jmhImplementation sourceSets.main.output, 'org.openjdk.jmh:jmh-core:1.37'
         jmhAnnotationProcessor 'org.openjdk.jmh:jmh-generator-annprocess:1.37'
     }
     if (%s) {
         configurations { jmh }
         tasks.register('jmh') { ext.benchmarkParameters = provider { [size: ['7']] }; ext.jvmArgs = ['-Xmx64m -Dblock=true'] }
         tasks.register('jmhCompileGeneratedClasses', JavaCompile) { classpath = sourceSets.jmh.runtimeClasspath; destinationDirectory = file('build/g') }
     }
     """.formatted(hasBlock));
        benchmark(
                "lib/src/jmh",
                "Bench",
                "@Param(\"1\") public int size; { if (Boolean.getBoolean(\"block\") != " + hasBlock
                        + ") throw new Error(); }");
        branch();

        assertDoubled(compare("."), hasBlock ? "Bench.work{size=7}" : "Bench.work{size=1}");
    }

    private static void assertDoubled(final ComparisonRecord found, final String key) {
        assertThat(found.allocations())
                .extracting(one -> List.of(one.key(), Math.round(one.bytesA() / 1e5), Math.round(one.bytesB() / 1e5))
                        .toString())
                .containsExactly("[" + key + ", 1, 2]");
    }

    private ComparisonRecord compare(final String start, final String... options) throws Exception {
        final Path root = folder.resolve(start);
        final Recipe recipe = Files.exists(root.resolve("pom.xml"))
                ? Recipe.ofMaven(List.of("mvn", "-Dmaven.repo.local=" + plugins), "test")
                : null;
        new CompareVerb(root, recipe)
                .run(Stream.concat(
                                Stream.of("--base=trunk --minutes=0.05 --margin=99 --warmup-iterations=0 --iterations=3"
                                        .split(" ")),
                                Stream.of(options))
                        .toArray(String[]::new));
        try (Stream<Path> all = Files.list(root.resolve(".versus/comparisons"))) {
            return ComparisonDirectory.open(all.max(Comparator.naturalOrder()).orElseThrow())
                    .read();
        }
    }

    /** Leaves a work tree whose library allocates twice as much as at the merge base. The trunk has moved on. */
    private void branch() throws Exception {
        for (final int kilobytes : List.of(100, 900)) {
            library("lib", kilobytes);
            repository.git().carryOut("not added", "add", "--all");
            repository.commit("size" + kilobytes);
        }
        repository.git().carryOut("no trunk", "branch", "-M", "trunk");
        repository.git().carryOut("no branch", "checkout", "-b", "change", "HEAD~");
        library("lib", 200);
    }

    private void maven() throws IOException {
        pom(
                ".",
                "<packaging>pom</packaging><modules><module>other</module><module>lib</module><module>jmh</module></modules>");
        pom("other", "<dependencies>" + JMH + "</dependencies>");
        pom("lib", "<dependencies>" + JMH + "</dependencies>");
        pom(
                "jmh",
                "<dependencies>" + JMH
                        + "<dependency><groupId>demo</groupId><artifactId>demo-lib</artifactId><version>1</version></dependency></dependencies>");
    }

    private void pom(final String module, final String content) throws IOException {
        write(module + "/pom.xml", """
     <project><modelVersion>4.0.0</modelVersion><groupId>demo</groupId><artifactId>demo-%s</artifactId><version>1</version>%s
     <build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version>
     <configuration><release>17</release><proc>full</proc></configuration></plugin></plugins></build></project>""".formatted(module, content));
    }

    private void library(final String module, final int kilobytes) throws IOException {
        write(
                module + "/src/main/java/demo/Library.java",
                "package demo; class Library { static byte[] work() { return new byte[" + kilobytes + "000]; } }");
    }

    private void benchmark(final String sources, final String name, final String members) throws IOException {
        write(sources + "/java/demo/" + name + ".java", """
     package demo; import org.openjdk.jmh.annotations.*; import static org.openjdk.jmh.infra.Blackhole.*;
     @State(Scope.Thread) public class %s { %s @Benchmark public Object work() { consumeCPU(2_000_000); return Library.work(); } }
     """.formatted(name, members));
    }

    private void write(final String file, final String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }
}
