package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits a small project, and asks Versus which benchmarks run the edit. All cases share the build of the base, and its traces. */
@Timeout(600)
class ChosenBenchmarksTest {
    private static final String LIBRARY = "src/demo/Library.java";
    private static final String BENCH = "src/demo/Bench.java";
    private static final Map<String, String> FILES = Map.of(
            ".gitignore",
            "build\nlocal.txt",
            "README.md",
            "one",
            "spec.md",
            "one",
            "input.csv",
            "one",
            "resources/table.txt",
            "one",
            LIBRARY,
            """
            package demo;
            class Library {
                static final int SIZE = 64;
                static long shared() { return 11; }
                static Object first() { return new byte[1000]; } // a comment
                static long second(int size) { return size > 1 ? large() : SIZE; }
                static long large() { return 22; }
                static long unused() { return 33; }
                static long open() { return 44 + "spec.md".length(); }
            }
            class Shape { long area() { return 1; } }
            class Square extends Shape { /* nothing */ }
            class Log {
                final long due = System.nanoTime() + 3_000_000_000L;
                long append() { return System.nanoTime() > due ? Disk.flush() : 0; }
            }
            class Disk { static long flush() { return new Cache().size() + new Buffer().size() + 55; } }
            class Store { long size() { return 0; } }
            class Cache extends Store { long size() { return 66; } }
            class Buffer extends Store { /* empty */ }
            class Hidden { static long value() { return 77; } }
            class Worker implements Runnable { volatile long sum; public void run() { while (true) { sum += 88; java.util.concurrent.locks.LockSupport.parkNanos(1_000_000); } } }""",
            BENCH,
            """
            package demo;
            import org.openjdk.jmh.annotations.*;
            public class Bench {
                @State(Scope.Thread) public static class Sized { @Param({"1", "2"}) int size; }
                @State(Scope.Thread) public static class Opened { Shape shape = new Square(); @Setup public void open() throws Exception {
                    Library.open();
                    java.lang.invoke.MethodHandles.lookup().defineHiddenClass(Bench.class.getResourceAsStream("Hidden.class").readAllBytes(), true, java.lang.invoke.MethodHandles.Lookup.ClassOption.STRONG);
                    Worker work = new Worker();
                    Thread worker = new Thread(work);
                    worker.setDaemon(true);
                    worker.start();
                    while (work.sum == 0) { Thread.yield(); }
                    if (new java.io.File("local.txt").exists()) { Library.large(); }
                } }
                @State(Scope.Thread) public static class Logged { Log log = new Log(); }
                @Benchmark public Object first() { Library.shared(); return Library.first(); }
                @Benchmark public long second(Sized state) { return Library.shared() + Library.second(state.size); }
                @Benchmark public long area(Opened state) { return state.shape.area(); }
                @Benchmark public long append(Logged state) { return state.log.append(); }
            }""");

    @TempDir
    private static Path folder;

    @TempDir
    private static Path outside;

    private static SampleProject project;

    private String output = "";

    @BeforeAll
    static void commit() throws Exception {
        final SampleRepository repository = SampleRepository.in(folder);
        project = new SampleProject(folder, outside);
        restore();
        final List<String> jars = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(name -> name.matches(".*(jmh-core|jopt-simple|commons-math3).*"))
                .toList();
        final String jmh = jars.stream()
                .filter(name -> name.contains("jmh-core"))
                .findFirst()
                .orElseThrow();
        Files.writeString(
                outside.resolve("manifest"), jars.stream().collect(Collectors.joining(" \n ", "Class-Path: ", "\n")));
        project.write("build.sh", """
                set -e
                '%1$s/bin/javac' -J-XX:TieredStopAtLevel=1 -processor org.openjdk.jmh.generators.BenchmarkProcessor -d build/classes -cp '%2$s' src/demo/*.java
                '%1$s/bin/jar' -J-XX:TieredStopAtLevel=1 cfm build/app.jar '%3$s' -C build/classes . -C resources .
                """.formatted(
                        System.getProperty("java.home"),
                        jmh + File.pathSeparator + jmh.replace("jmh-core", "jmh-generator-annprocess"),
                        outside.resolve("manifest")));
        repository.git().carryOut("not added", "add", "--all");
        repository.commit("base");
    }

    private static void restore() throws IOException {
        for (final Map.Entry<String, String> file : FILES.entrySet()) {
            project.write(file.getKey(), file.getValue());
        }
    }

    @AfterEach
    void undo() throws IOException {
        restore();
    }

    @Slow
    @Test
    void shouldMeasureOnlyTheCallerAndNameTheUncalledMethod() throws Exception {
        edit(LIBRARY, "new byte[1000]", "new byte[9000]");
        edit(LIBRARY, "return 33", "return 34");

        final int exitCode = versus("--margin=99", "--warmup-iterations=0", "--iterations=2", "--iteration-ms=20");

        assertThat(exitCode).as(output).isEqualTo(Standing.REGRESSED.exitCode());
        assertThat(project.latest(".").readForks()).allMatch(fork -> fork.key().equals("Bench.first"));
        assertThat(output)
                .contains("1 of 5 benchmarks ran", "none of them called these changed methods: demo.Library.unused()");
        versus("--list");
        assertThat(output)
                .contains("Bench.first\tit calls demo.Library.first()")
                .doesNotContain("trial run");
    }

    @Thorough
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a shared method      | src/demo/Library.java | return 11       | return 12                   | first second{size=1} second{size=2}
            one parameter        | src/demo/Library.java | return 22       | return 23                   | second{size=2}
            a setup              | src/demo/Library.java | return 44       | return 45                   | area
            a late flush         | src/demo/Library.java | + 55            | + 56                        | append
            a late new override  | src/demo/Library.java | /* empty */     | long size() { return 1; }   | append
            a late lost override | src/demo/Library.java | long size() { return 66; } | ''               | append
            a hidden class       | src/demo/Library.java | return 77       | return 78                   | area
            a new override       | src/demo/Library.java | /* nothing */   | long area() { return 2; }   | area
            a new field          | src/demo/Library.java | /* nothing */   | long side;                  | area
            a constant           | src/demo/Library.java | SIZE = 64       | SIZE = 65                   | area first second{size=1} second{size=2}
            a resource           | resources/table.txt   | one             | two                         | append area first second{size=1} second{size=2}
            a file of data       | input.csv             | one             | two                         | append area first second{size=1} second{size=2}
            a page that is named | spec.md               | one             | two                         | append area first second{size=1} second{size=2}
            """)
    void shouldListTheBenchmarksThatAnEditCanAffect(
            final String name, final String file, final String before, final String after, final String chosen)
            throws Exception {
        edit(file, before, after);

        assertThat(versus("--list")).as(output).isZero();

        assertThat(listed()).as(output).isEqualTo(chosen);
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"--all", "--new-jvm-arg=-Xss2m"})
    void shouldListAllForAnOption(final String option) throws Exception {
        edit(LIBRARY, "return 22", "return 23");

        versus("--list", option);

        assertThat(listed()).as(output).isEqualTo("append area first second{size=1} second{size=2}");
    }

    @Thorough
    @Test
    void shouldChooseABenchmarkThatStartsAProcessOrFails() throws Exception {
        edit(BENCH, "public class Bench {", """
                public class Bench {
                @Benchmark public int child() throws Exception { return new ProcessBuilder("true").start().waitFor(); }
                @Benchmark public int fails() { throw new IllegalStateException(); }""");
        edit(LIBRARY, "return 22", "return 23");

        versus("--list", "--new-benchmarks");

        assertThat(output).contains("Bench.child\tit starts a process", "Bench.fails\tits trial run failed");
    }

    @Thorough
    @Test
    void shouldCountALoopThatAThreadEntersDuringTheSetup() throws Exception {
        edit(LIBRARY, "sum += 88", "sum += 89");

        versus("--list");

        assertThat(output).contains("Bench.area\tit calls demo.Worker.run()").doesNotContain("not measured");
    }

    @Thorough
    @Test
    void shouldRunTheTrialsAgainWhenAnIgnoredFileAppears() throws Exception {
        edit(LIBRARY, "return 22", "return 23");
        versus("--list");
        assertThat(listed()).isEqualTo("second{size=2}");

        project.write("local.txt", "");
        try {
            versus("--list");
        } finally {
            Files.delete(folder.resolve("local.txt"));
        }

        assertThat(listed()).as(output).isEqualTo("area second{size=2}");
    }

    @Thorough
    @Test
    void shouldNotResumeWhenAFileOfDataHasChanged() throws Exception {
        edit("README.md", "one", "two");
        assertThat(versus()).isZero();
        edit("input.csv", "one", "two");

        assertThat(versus("--resume")).isEqualTo(Standing.INVALID.exitCode());

        assertThat(output).contains("nothing to resume");
    }

    @Slow
    @Test
    void shouldPassWithoutAForkWhenNoCodeHasChanged() throws Exception {
        edit("README.md", "one", "two");
        edit(LIBRARY, "// a comment", "// a longer\n// comment");

        assertThat(versus()).as(output).isZero();

        final ComparisonRecord found = project.latest(".").read();
        assertThat(found.needsNoFork()).isTrue();
        assertThat(project.latest(".").readForks()).isEmpty();
        assertThat(output)
                .contains("PASS", "0 of 5 benchmarks ran; the builds have the same code")
                .doesNotContain("trial run");
    }

    private String listed() {
        return output.lines()
                .filter(line -> line.startsWith("Bench."))
                .map(line -> line.substring("Bench.".length(), line.indexOf('\t')))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static void edit(final String file, final String before, final String after) throws IOException {
        final String text = Files.readString(folder.resolve(file));
        assertThat(text).contains(before);
        project.write(file, text.replace(before, after));
    }

    private int versus(final String... options) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "compare",
                "--base=HEAD",
                "--build=sh build.sh",
                "--jar=build/app.jar"));
        command.addAll(List.of(options));
        final Path log = outside.resolve("log");
        final Process versus = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            final int exitCode = versus.waitFor();
            output = Files.readString(log);
            return exitCode;
        } finally {
            versus.destroy();
        }
    }
}
