package io.balsa.compare;

import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.comparison.AllocationChange;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@link CompareVerb}. */
final class CompareOptions {

    @Option(
            names = "--base",
            paramLabel = "BRANCH",
            description = "Compare this work tree with its merge base, or with a tag or commit.")
    @Nullable
    String base;

    @Option(names = "--benchmarks", paramLabel = "REGEX", description = "The same as REGEX. Repeatable.")
    List<String> wanted = new ArrayList<>();

    @Option(names = "--exclude", paramLabel = "REGEX", description = "Leave these benchmarks out. Repeatable.")
    List<String> unwanted = new ArrayList<>();

    @Option(names = "--list", description = "Only print the selected benchmarks of the new build.")
    boolean lists;

    @Option(names = "--new-benchmarks", description = "Run the new build's benchmarks against the old library, too.")
    boolean sharesBenchmarks;

    @Option(
            names = "--allow-identical",
            description = "Compare, although a benchmark runs a copy of changed code that lacks the change.")
    boolean allowsIdentical;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "Time limit for measuring. Default: 10, or more if the benchmarks are too many for that.")
    @Nullable
    Double minutes;

    @Option(
            names = "--margin",
            paramLabel = "PERCENT",
            defaultValue = "5",
            description = "The slowdown that you accept. Default: ${DEFAULT-VALUE}.")
    double margin;

    @Option(
            names = "--allocation-margin",
            paramLabel = "PERCENT",
            defaultValue = AllocationChange.DEFAULT_MARGIN,
            description = "The increase of allocated bytes that you accept. Default: ${DEFAULT-VALUE}.")
    double allocationMargin;

    @Option(
            names = "--allocation",
            paramLabel = "fail|report",
            description = "What a larger increase does. Default: fail.")
    String allocation = "fail";

    @Option(names = "--resume", description = "Continue the latest comparison of the same two builds.")
    boolean resumes;

    @Option(names = "--save", paramLabel = "NAME", description = "Keep the new build under this name.")
    @Nullable
    String save;

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "Compare with the build that was kept under this name.")
    @Nullable
    String baseline;

    @Option(
            names = "--warmup-iterations",
            paramLabel = "N",
            defaultValue = "14",
            description = "Minimum number of unmeasured iterations in each fork. Default: ${DEFAULT-VALUE}.")
    int warmupIterations;

    @Option(
            names = "--iterations",
            paramLabel = "N",
            defaultValue = "10",
            description = "Measured iterations in each fork. Default: ${DEFAULT-VALUE}.")
    int iterations;

    @Option(
            names = "--iteration-ms",
            paramLabel = "MS",
            defaultValue = "100",
            description = "Length of each iteration. Default: ${DEFAULT-VALUE}.")
    int iterationMs;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            defaultValue = Workplace.NAME,
            description = "Folder for reports and kept builds. Default: ${DEFAULT-VALUE}.")
    Path output;

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description = "Shell command that builds the project. Default: Maven or Gradle.")
    @Nullable
    String build;

    @Option(
            names = "--jar",
            paramLabel = "PATH",
            description = "The jar that --build writes, as a relative path or a pattern with *.")
    @Nullable
    String builtJar;

    @Option(names = "--build-arg", paramLabel = "ARG", description = "An argument for Maven or Gradle. Repeatable.")
    List<String> buildArguments = new ArrayList<>();

    @Option(names = "--flames", description = "Draw differential flame graphs of the benchmarks that became worse.")
    boolean explains;

    @Option(
            names = "--event",
            paramLabel = "EVENT",
            defaultValue = "cpu",
            description = "For flame: cpu, wall, alloc or lock. Default: ${DEFAULT-VALUE}.")
    String event;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "5",
            description = "For flame: sampling time of each fork. Default: ${DEFAULT-VALUE}.")
    double seconds;

    @Option(names = "--old-jdk", paramLabel = "DIR", description = "The JDK of the old build. Default: this one.")
    @Nullable
    Path oldJdk;

    @Option(names = "--old-jvm-arg", paramLabel = "FLAG", description = "A JVM flag for the old build. Repeatable.")
    List<String> oldFlags = new ArrayList<>();

    @Option(names = "--new-jdk", paramLabel = "DIR", description = "The JDK of the new build. Default: this one.")
    @Nullable
    Path newJdk;

    @Option(names = "--new-jvm-arg", paramLabel = "FLAG", description = "A JVM flag for the new build. Repeatable.")
    List<String> newFlags = new ArrayList<>();

    /** Whether a Maven goal has set the options. */
    boolean isMaven;

    /** Refuses values that are unusable or contradict each other. */
    void check() {
        if ((minutes != null && !(minutes > 0 && Double.isFinite(minutes)))
                || !(seconds > 0)
                || !(margin > 0 && margin < 100)
                || !(allocationMargin >= 0 && Double.isFinite(allocationMargin))
                || warmupIterations < 0
                || iterations < 1
                || iterationMs < 1) {
            throw new IllegalArgumentException("a number is out of range: "
                    + (minutes == null ? "" : "minutes=" + minutes + ", ") + "margin=" + margin + ", allocation-margin="
                    + allocationMargin + ", warmup-iterations=" + warmupIterations + ", iterations=" + iterations
                    + ", iteration-ms=" + iterationMs + ", seconds=" + seconds);
        }
        require(allocation.matches("fail|report"), "--allocation: found=" + allocation + ", expected=fail or report");
        require(base == null || baseline == null, "--base and --baseline both name the old build; use one of them");
        require(!lists || save == null, "--list keeps nothing, so it takes no --save");
        require(
                build == null
                        ? builtJar == null
                        : builtJar != null && !new File(builtJar).isAbsolute() && buildArguments.isEmpty(),
                "--build needs --jar with a relative path and takes no --build-arg, and --jar needs --build");
        checkName("--save", save);
        checkName("--baseline", baseline);
    }

    private static void checkName(final String option, final @Nullable String name) {
        require(
                name == null || BuildStore.isName(name),
                option + ": not a valid name: found=" + name + ", expected=letters, digits, '.', '_', '-'");
    }

    static void require(final boolean holds, final String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
