package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.compare.build.BenchmarkCode;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.build.SameBytes;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares small projects. Their library allocates a given number of kilobytes, which shows without noise which version has run. */
@Thorough
@Timeout(600)
class ProjectLayoutsTest {
    @TempDir
    private static Path plugins;

    @TempDir
    private Path folder;

    private SampleRepository repository;

    private SampleProject project;

    @BeforeAll
    static void installPlugin() throws IOException {
        SampleProject.installPlugin(plugins);
    }

    @BeforeEach
    void prepare() throws Exception {
        repository = SampleRepository.in(folder);
        project = new SampleProject(folder, plugins);
        project.write(".gitignore", "target\nbuild\n.gradle");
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
        project.write("lib/src/main/resources/input.txt", "new");

        final ComparisonRecord found = compare("lib", "--new-benchmarks");

        assertDoubled(found, "Bench.work");
        assertThat(Standing.of(found)).isEqualTo(Standing.REGRESSED);
        assertThat(found.remarks()).noneMatch(remark -> remark.startsWith("not measured"));
        assertThat(compare("lib", "--new-benchmarks", "--iteration-ms=600000").verdicts())
                .as("forks beyond the time limit")
                .extracting(Verdict::outcome)
                .containsExactly(Outcome.INCONCLUSIVE);
    }

    /** Only the wrapper names the local repository. */
    @Test
    void shouldUseTheWrapperAndItsOwnPluginAndAcceptARenamedBenchmark() throws Exception {
        project.module(".", SampleProject.JMH);
        library(".", 1);
        benchmark("src/main", "Bench", "");
        final Path repositoryWithoutPlugin = Files.createDirectory(folder.resolve("build"));
        SampleProject.installPlugin(repositoryWithoutPlugin);
        FileTree.delete(repositoryWithoutPlugin.resolve("io"));
        project.write(
                "mvnw",
                "#!/bin/sh\ntouch '%1$s/used'; exec mvn '-Dmaven.repo.local=%1$s' \"$@\""
                        .formatted(repositoryWithoutPlugin));
        assertThat(folder.resolve("mvnw").toFile().setExecutable(true)).isTrue();
        repository.git().carryOut("not added", "add", "--all");
        repository.commit("base");
        Files.delete(folder.resolve("src/main/java/demo/Bench.java"));
        benchmark("src/main", "Renamed", "");
        final String version = Files.readString(Path.of("pom.xml")).split("</?version>", -1)[1];

        final Standing standing = new CompareVerb(
                        folder, Recipe.ofOwnMaven(List.of("-Dmaven.ext.class.path=own.jar"), version))
                .run("--base=HEAD");

        assertThat(standing).isEqualTo(Standing.CANNOT_TELL);
        assertThat(project.latest(".").read().remarks()).anyMatch(one -> one.matches(".*not compared.*Renamed.work"));
        assertThat(repositoryWithoutPlugin.resolve("used")).exists();
        assertThat(repositoryWithoutPlugin.resolve("io/balsa")).doesNotExist();
    }

    @Test
    void shouldNameAChangeThatNoBenchmarkRuns() throws Exception {
        maven();
        library("other", 1);
        benchmark("other/src/main", "Other", "");
        branch();

        assertThat(compare("other").remarks())
                .contains(
                        SameBytes.UNAFFECTED,
                        "not measured, because these edits changed no built file: lib/src/main/java/demo/Library.java");
        benchmark("lib/src/main", "Other", "");
        assertThatThrownBy(() -> compare(".")).hasMessageContaining("several modules have this benchmark");
    }

    /** The second case has the tasks of the JMH plugin, which Maven Central does not offer. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMeasureTheLibraryOfEachCommitWithGradle(final boolean hasBlock) throws Exception {
        assumeTrue(SampleProject.hasGradle());
        project.write("settings.gradle", "include 'lib'");
        project.write("lib/build.gradle", """
     apply plugin: 'java'
     repositories { mavenLocal() }
     sourceSets { jmh }
     dependencies {
         jmhImplementation sourceSets.main.output, 'org.openjdk.jmh:jmh-core:1.37'
         jmhAnnotationProcessor 'org.openjdk.jmh:jmh-generator-annprocess:1.37'
     }
     tasks.register('tool', JavaExec) { args project.property('onlyForThisTask') }
     def search = tasks.register('search', WriteProperties) { destinationFile = file('build/main') }
     tasks.register('boot', JavaExec) { mainClass = search.flatMap { it.destinationFile }.map { it.asFile.text } }
     if (%s) {
         configurations { jmh }
         tasks.register('jmh') { ext.benchmarkParameters = provider { [size: ['7']] }; ext.jvmArgs = ['-Xmx64m -Dblock=true']
             ext.environment = [CODEC: 'a=b']; ext.benchmarkMode = ['thrpt', 'ss']; ext.operationsPerInvocation = 1; ext.fork = 2 }
         tasks.register('jmhCompileGeneratedClasses', JavaCompile) { classpath = sourceSets.jmh.runtimeClasspath; destinationDirectory = file('build/g') }
     }
     """.formatted(hasBlock));
        benchmark(
                "lib/src/jmh",
                "Bench",
                "@Param(\"1\") public int size; { if (Boolean.getBoolean(\"block\") != " + hasBlock
                        + " || \"a=b\".equals(System.getenv(\"CODEC\")) != " + hasBlock + ") throw new Error(); }");
        branch();

        final ComparisonRecord found = compare(".");

        assertDoubled(found, hasBlock ? "Bench.work{size=7}" : "Bench.work{size=1}");
        assertThat(found.remarks().contains("these settings of the build are not followed: fork, benchmarkMode=ss"))
                .isEqualTo(hasBlock);
    }

    private static void assertDoubled(final ComparisonRecord found, final String key) {
        assertThat(found.allocations())
                .extracting(one -> List.of(one.key(), Math.round(one.bytesA() / 1e5), Math.round(one.bytesB() / 1e5))
                        .toString())
                .containsExactly("[" + key + ", 1, 2]");
    }

    private ComparisonRecord compare(final String start, final String... options) throws Exception {
        return project.compare(
                start,
                Stream.concat(
                                Stream.of("--base=trunk --minutes=0.05 --margin=99 --warmup-iterations=0 --iterations=3"
                                        .split(" ")),
                                Stream.of(options))
                        .toList());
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
        project.modules("other", "lib", "jmh");
        project.module("other", SampleProject.JMH);
        project.module("lib", SampleProject.JMH);
        project.module("jmh", SampleProject.JMH + SampleProject.needs("lib", 1));
    }

    private void library(final String module, final int kilobytes) throws IOException {
        project.write(
                module + "/src/main/java/demo/Library.java",
                "package demo; class Library { static byte[] work() { return new byte[" + kilobytes + "000]; } }");
    }

    private void benchmark(final String sources, final String name, final String members) throws IOException {
        project.write(sources + "/java/demo/" + name + ".java", """
     package demo; import org.openjdk.jmh.annotations.*; import static org.openjdk.jmh.infra.Blackhole.*;
     @State(Scope.Thread) public class %s { %s @Benchmark public Object work() { consumeCPU(2_000_000); return Library.work(); } }
     """.formatted(name, members));
    }
}
