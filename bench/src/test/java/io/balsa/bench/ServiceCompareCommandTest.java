package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.verdict.Outcome;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a service with a branch as a user does: in a Maven project with a repository of its own. */
class ServiceCompareCommandTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String SERVICE = "src/main/java/buffers/Sum.java";

    private static final String SOURCE = """
        package buffers;

        import io.balsa.statemachine.*;

        public final class Sum implements StateMachine {
            private long sum;
            private Object last;

            public void apply(CommittedCommand command, ResponseWriter response) {
                %s
                sum += command.buffer().getLong(command.offset());
                query(null, 0, 0, response);
            }

            public void query(org.agrona.DirectBuffer query, int offset, int length, ResponseWriter response) {
                response.buffer().putLong(0, sum);
                response.length(8);
            }

            public StateSnapshot beginSnapshot() {
                return StateSnapshot.copyOf(sink -> sink.asOutputStream().write(io.balsa.typed.Codec.LONG.encode(sum)));
            }

            public void loadSnapshot(io.balsa.snapshot.SnapshotSource source) {
                byte[] bytes = new byte[8];
                source.read(new org.agrona.concurrent.UnsafeBuffer(bytes), 0, 8);
                sum = io.balsa.typed.Codec.LONG.decode(bytes);
            }

            public void close() {}
        }""";

    /** Balsa is not installed in Maven's repository, so the compiler gets it as an argument. */
    private static final String POM = """
        <project><modelVersion>4.0.0</modelVersion><groupId>demo</groupId><artifactId>sum</artifactId><version>1</version>
        <build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version>
        <configuration><release>17</release><proc>none</proc><compilerArgs><arg>-classpath</arg><arg>%s</arg></compilerArgs></configuration>
        </plugin></plugins></build></project>""";

    private static final String WORKLOAD = """
        package buffers;

        public final class SumLoad implements io.balsa.bench.workload.Workload {
            private final org.agrona.DirectBuffer zero = new org.agrona.concurrent.UnsafeBuffer(new byte[8]);

            public java.util.List<String> kinds() {
                return java.util.List.of("add");
            }

            public int next(final io.balsa.bench.workload.Operation operation) {
                operation.command(zero, 0, 8);
                return 0;
            }
        }""";

    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource({
        "compare, the old build is missing",
        "compare a b c, too many builds",
        "--base main other, too many builds",
        "--base main --baseline before, use one of them",
        "--minutes 0 --base=main, --minutes is out of range",
        "compare main --allocation warn, found=warn",
        "compare main --benchmarks Parser, --benchmarks"
    })
    void shouldRefuseAWrongCommandLineBeforeItBuilds(final String line, final String advice) {
        final StringWriter errors = new StringWriter();

        final int code = ServiceBench.commandLine("buffers.Sum", "buffers.SumLoad")
                .setErr(new PrintWriter(errors))
                .execute(ServiceBench.withDefaultCommand(line.split(" ", -1)));

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(errors.toString()).contains("bench compare", advice);
    }

    @Test
    @Thorough
    void shouldFindASlowdownInTheWorkTreeAndAnAllocationOnABranch() throws Exception {
        createProject();

        plant("for (final long fromNs = System.nanoTime(); System.nanoTime() - fromNs < 200_000; ) {}");
        final ComparisonRecord slower = regressed("--base", "main");

        assertThat(slower.verdicts()).anyMatch(verdict -> verdict.outcome() == Outcome.REGRESSED);
        assertThat(slower.allocations())
                .singleElement()
                .matches(change -> !change.outcome().isChange());

        git("checkout", "-b", "garbage");
        plant("last = new Object();");
        git("commit", "-am", "Allocate");
        git("checkout", "main");
        final AllocationChange more = regressed("compare", "main", "garbage", "--margin", "90", "--minutes", "2")
                .allocations()
                .get(0);

        assertThat(more.outcome()).isEqualTo(Outcome.REGRESSED);
        assertThat(more.bytesB() - more.bytesA()).isBetween(12.0, 20.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bisect", "diff-flame"})
    void shouldOfferOnlyTheOptionsForClusters(final String command) {
        assertThat(ServiceBench.commandLine("buffers.Sum", "buffers.SumLoad")
                        .getSubcommands()
                        .get(command)
                        .getCommandSpec()
                        .optionsMap())
                .containsKeys("--load", "--loads", "--build-arg")
                .doesNotContainKeys("--benchmarks", "--iterations");
    }

    @Test
    @Thorough
    @OnlyOnLinux("the profiler")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldNameTheCommitAndTheMethodThatSlowTheService() throws Exception {
        createProject();
        git("tag", "good");
        plant("last = null;");
        git("commit", "-am", "Forget");
        plant("for (int i = 0; i < 100_000; i++) sum = 31 * sum + (sum >>> 7);");
        git("commit", "-am", "Stir");
        write("README.md", "Adds numbers.");
        git("add", "README.md");
        git("commit", "-m", "Describe");

        assertThat(bench(Main.EXIT_REGRESSION, "bisect", "good", "--load"))
                .contains("it does not have the slowdown", "has the same bytes")
                .containsPattern("made it slower: \\w+ Stir");
        assertThat(bench(0, "diff-flame", "good", "--seconds", "2"))
                .containsPattern("leader under closed-256, cpu\\Rgained most.*\\R.* buffers.Sum.apply")
                .contains("closed-256-leader-cpu-diff.html");
    }

    /** The running program keeps the first classes of the service, so only a new build has what is planted. */
    private void createProject() throws Exception {
        write("pom.xml", POM.formatted(CLASS_PATH));
        write(".gitignore", "target/\n");
        write(
                "measurements/profiles/default/bench.properties",
                "warmup.seconds=0.5\ncluster.nodes=1\ncompare.minutes=0.4");
        write("measurements/profiles/default/node.properties", "segment.bytes=4m\nsnapshot.entries=400000");
        write(
                "measurements/profiles/default/jvm.args",
                "-XX:+UseSerialGC\n-Xmx256m\n-XX:MaxDirectMemorySize=4g\n-XX:TieredStopAtLevel=1");
        plant("");
        final Path workload = write("target/SumLoad.java", WORKLOAD);
        compile(project.resolve(SERVICE), "target/classes");
        compile(workload, "target/test-classes");
        git("init", "-b", "main");
        git("add", ".");
        git("commit", "-m", "Add numbers");
    }

    private void plant(final String statement) throws IOException {
        write(SERVICE, SOURCE.formatted(statement));
    }

    private void compile(final Path source, final String folder) {
        final String classes = project.resolve(folder).toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", CLASS_PATH, "-d", classes, source.toString()))
                .isZero();
    }

    private Path write(final String file, final String text) throws IOException {
        Files.createDirectories(project.resolve(file).getParent());
        return Files.writeString(project.resolve(file), text);
    }

    private String bench(final int exitCode, final String... arguments) throws Exception {
        return run(
                exitCode,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        String.join(File.pathSeparator, "target/test-classes", "target/classes", CLASS_PATH),
                        ServiceBench.class.getName(),
                        "buffers.Sum",
                        "buffers.SumLoad"),
                arguments);
    }

    private ComparisonRecord regressed(final String... arguments) throws Exception {
        assertThat(bench(Main.EXIT_REGRESSION, arguments)).contains("start cluster old", "start cluster new");
        try (Stream<Path> all = Files.list(project.resolve("measurements/results/comparisons"))) {
            return ComparisonDirectory.open(all.filter(ComparisonDirectory::isComparison)
                            .max(Comparator.naturalOrder())
                            .orElseThrow())
                    .read();
        }
    }

    private void git(final String... arguments) throws Exception {
        run(0, List.of("git", "-c", "user.name=Test", "-c", "user.email=test@example.com"), arguments);
    }

    private String run(final int exitCode, final List<String> program, final String... arguments) throws Exception {
        final Process process = new ProcessBuilder(
                        Stream.concat(program.stream(), Stream.of(arguments)).toList())
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s", output).isEqualTo(exitCode);
        return output;
    }
}
