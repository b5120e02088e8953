package io.balsa.compare;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.JvmChoice;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.scores.ResultFile;
import io.balsa.compare.scores.ScoreComparison;
import io.balsa.compare.verdict.Question;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line, which compares two jars with benchmarks. */
@Command(
        name = "versus",
        customSynopsis = {
            "versus [OPTIONS] OLD.jar NEW.jar [REGEX...]",
            "       versus --save NAME JAR",
            "       versus --baseline NAME NEW.jar [REGEX...]",
            "       versus OLD.json NEW.json",
            "       versus flame OLD.jar NEW.jar [REGEX...]     draw differential flame graphs",
            "       versus bisect --build COMMAND --jar PATH GOOD BAD BENCHMARK",
            "       versus history [--help]                     show the results of each commit",
            "       versus report [--help] FILE...              show result files of JMH and HdrHistogram"
        },
        description = {
            "",
            "Is the new build slower? Versus runs the JMH benchmarks of both builds in turns and compares their times.",
            "",
            "REGEX selects benchmarks as in JMH. A benchmark's name, such as Parser.parse, selects only that"
                    + " benchmark. Append {size=64} to the name to use only one value of a parameter."
                    + " Append @sample to compare percentiles as well.",
            ""
        },
        footer = {
            "",
            "Exit codes: 0 not slower; 1 REGRESSED; 2 cannot tell; 3 invalid comparison; 64 wrong command line.",
            "bisect exits with 1 if it found the commit, and with 2 otherwise."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class Main implements Callable<Integer> {
    private static final int EXIT_INVALID = 3;
    private static final int EXIT_USAGE = 64;
    private static final int USAGE_WIDTH = 100;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", arity = "0..*", hidden = true)
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--minutes",
            paramLabel = "M",
            defaultValue = "10",
            description = "Approximate duration. The comparison ends earlier if the result is clear. Default:"
                    + " ${DEFAULT-VALUE}.")
    private double minutes;

    @Option(
            names = "--margin",
            paramLabel = "PERCENT",
            defaultValue = "5",
            description = "The slowdown that you accept. Default: ${DEFAULT-VALUE}.")
    private double margin;

    @Option(names = "--resume", description = "Continue the latest comparison of the same two builds.")
    private boolean resumes;

    @Option(names = "--save", paramLabel = "NAME", description = "Keep the new build under this name.")
    private @Nullable String save;

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "Compare with the build that was kept under this name.")
    private @Nullable String baseline;

    @Option(
            names = "--warmup-iterations",
            paramLabel = "N",
            defaultValue = "14",
            description = "Minimum number of unmeasured iterations in each fork. Default: ${DEFAULT-VALUE}.")
    private int warmupIterations;

    @Option(
            names = "--iterations",
            paramLabel = "N",
            defaultValue = "10",
            description = "Measured iterations in each fork. Default: ${DEFAULT-VALUE}.")
    private int iterations;

    @Option(
            names = "--iteration-ms",
            paramLabel = "MS",
            defaultValue = "100",
            description = "Length of each iteration. Default: ${DEFAULT-VALUE}.")
    private int iterationMs;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            defaultValue = Workplace.NAME,
            description = "Folder for reports and kept builds. Default: ${DEFAULT-VALUE}.")
    private Path output;

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description =
                    "Shell command that builds the project. Then name branches or commits instead of jars; '.' is this work tree.")
    private @Nullable String build;

    @Option(names = "--jar", paramLabel = "PATH", description = "The jar that --build writes, as a relative path.")
    private @Nullable Path builtJar;

    @Option(names = "--flames", description = "Draw differential flame graphs of the benchmarks that became worse.")
    private boolean explains;

    @Option(
            names = "--event",
            paramLabel = "EVENT",
            defaultValue = "cpu",
            description = "For flame: cpu, wall, alloc or lock. Default: ${DEFAULT-VALUE}.")
    private String event;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "5",
            description = "For flame: sampling time of each fork. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(names = "--old-jdk", paramLabel = "DIR", description = "The JDK of the old build. Default: this one.")
    private @Nullable Path oldJdk;

    @Option(names = "--old-jvm-arg", paramLabel = "FLAG", description = "A JVM flag for the old build. Repeatable.")
    private List<String> oldFlags = new ArrayList<>();

    @Option(names = "--new-jdk", paramLabel = "DIR", description = "The JDK of the new build. Default: this one.")
    private @Nullable Path newJdk;

    @Option(names = "--new-jvm-arg", paramLabel = "FLAG", description = "A JVM flag for the new build. Repeatable.")
    private List<String> newFlags = new ArrayList<>();

    private Main() {}

    /** Runs the command and exits with its code. */
    public static void main(final String[] arguments) {
        Locale.setDefault(Locale.ROOT); // Format numbers in the same way on every machine.
        System.exit(run(commandLine(), arguments));
    }

    /** Returns the version of this program, from the manifest of its jar. */
    public static String version() {
        return Objects.requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "without a version");
    }

    static CommandLine commandLine() {
        return commandLine(new Main());
    }

    private static CommandLine commandLine(final Object verb) {
        final CommandLine command = new CommandLine(verb)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpWidth(USAGE_WIDTH)
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(Main::onBadArgument)
                .setExecutionExceptionHandler(Main::onFailure);
        command.getCommandSpec().version("versus " + version());
        return command;
    }

    /**
     * Runs the command and returns its exit code. This method also catches an {@code Error}. Otherwise the JVM would exit with 1, which is the
     * code for a regression.
     */
    static int run(final CommandLine command, final String... arguments) {
        final String folder = System.getProperty("user.dir");
        if (!isPath(folder)) {
            command.getErr()
                    .println("versus: Java cannot use the name of this folder: folder=" + folder
                            + ", encoding of the locale=" + System.getProperty("sun.jnu.encoding")
                            + "; set LC_ALL=C.UTF-8");
            return EXIT_INVALID;
        }
        try {
            // Only the first word is a verb, because a benchmark may have the same name.
            final Object verb =
                    switch (arguments.length == 0 ? "" : arguments[0]) {
                        case "report" -> new ReportVerb();
                        case "history" -> new HistoryVerb(Path.of(""));
                        default -> null;
                    };
            return verb == null
                    ? command.execute(arguments)
                    : commandLine(verb)
                            .setOut(command.getOut())
                            .setErr(command.getErr())
                            .execute(Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (final Error e) {
            command.getErr().println("versus: " + e);
            return EXIT_INVALID;
        }
    }

    /** Returns whether the locale's encoding can represent all characters in a folder name. */
    private static boolean isPath(final String name) {
        try {
            return Path.of(name).isAbsolute();
        } catch (final InvalidPathException e) {
            return false;
        }
    }

    private static int onBadArgument(final ParameterException error, final String[] arguments) {
        error.getCommandLine().getErr().println("versus: " + error.getMessage() + "; see --help");
        return EXIT_USAGE;
    }

    private static int onFailure(
            final Exception error, final CommandLine command, final CommandLine.ParseResult arguments) {
        final String message = error.getMessage();
        final boolean isFileAlone = error instanceof FileSystemException refusal && refusal.getReason() == null;
        command.getErr().println("versus: " + (message == null || isFileAlone ? error.toString() : message));
        return EXIT_INVALID;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkNumbers();
        if (save != null) {
            name("--save", save);
        }
        final String verb = !words.isEmpty() && words.get(0).matches("flame|bisect") ? words.remove(0) : "";
        if ((build == null) != (builtJar == null) || (builtJar != null && builtJar.isAbsolute())) {
            throw wrong("--build needs --jar with a relative path, and --jar needs --build");
        }
        if (verb.isEmpty() && build == null && words.size() >= 2 && isResult(words.get(0)) && isResult(words.get(1))) {
            if (words.size() > 2) {
                throw wrong("result files cannot be filtered; they are compared as a whole: unexpected="
                        + String.join(" ", words.subList(2, words.size())));
            }
            System.out.print(ScoreComparison.read(Path.of(words.get(0)), Path.of(words.get(1)))
                    .render());
            return 0;
        }
        try {
            return verb.equals("bisect") ? bisect() : withBuilds(verb.equals("flame"));
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isResult(final String word) throws IOException {
        return word.endsWith(".json") || (!word.endsWith(".jar") && isFile(word) && ResultFile.isText(Path.of(word)));
    }

    private static boolean isFile(final String word) {
        return new File(word).isFile();
    }

    private int bisect() throws IOException, InterruptedException {
        if (build == null || words.size() < 2 || resumes || save != null || baseline != null) {
            throw wrong("bisect needs --build, --jar and two commits, and takes no --resume, --save or --baseline");
        }
        final Workplace place = Workplace.at(output);
        return comparison(place)
                .bisect(builder(place), words.get(0), words.get(1), words.subList(2, words.size()))
                .exitCode();
    }

    private int withBuilds(final boolean onlyFlames) throws IOException, InterruptedException {
        final ProfileEvent sampled = ProfileEvent.parse(event);
        final int jars = baseline != null || (save != null && words.size() == 1) ? 1 : 2;
        if (words.size() < jars) {
            throw wrong(jars == 1 ? "name a jar with benchmarks" : "name two jars with benchmarks, the old one first");
        }
        words.subList(0, jars).forEach(this::checkJar);
        final Workplace place = Workplace.at(output);
        final BuildStore store = place.builds();
        final String here = ".now-" + ProcessHandle.current().pid();
        final String there = ".then-" + ProcessHandle.current().pid();
        try {
            final Build now = keep(place, here, words.get(jars - 1));
            Standing standing = Standing.PASS;
            if (jars == 2 || baseline != null) {
                final Build then = baseline == null ? keep(place, there, words.get(0)) : saved(store, baseline);
                final List<String> wanted = words.subList(jars, words.size());
                if (onlyFlames) {
                    comparison(place).flames(then, now, wanted, sampled, seconds);
                } else {
                    standing = comparison(place).compare(then, now, wanted);
                }
            }
            if (save != null) {
                store.keep(save, List.of(now.jar()), save, now.commit(), now.dirty());
                System.out.println("kept as " + save + "; to compare with this build, use --baseline " + save);
            }
            return standing.exitCode();
        } finally {
            store.remove(here);
            store.remove(there);
        }
    }

    private BuildComparison comparison(final Workplace place) {
        return new BuildComparison(
                        place,
                        new ForkEffort(warmupIterations, iterations, iterationMs),
                        minutes,
                        Question.ofPercent(margin),
                        Suite.jvmArguments())
                .resuming(resumes)
                .on(new JvmChoice(oldJdk, oldFlags), new JvmChoice(newJdk, newFlags))
                .explaining(explains);
    }

    private ProjectBuilder builder(final Workplace place) {
        return place.builder(
                Path.of(""),
                Recipe.ofJar(List.of("sh", "-c", String.valueOf(build)), String.valueOf(builtJar)),
                System.out::println);
    }

    /** Returns the build that a word names: a jar, or a revision if there is a build command. */
    private Build keep(final Workplace place, final String name, final String word)
            throws IOException, InterruptedException {
        if (build == null) {
            return place.builds().keep(name, List.of(Path.of(word)), word, Environment.UNKNOWN, true);
        }
        return word.equals(Commits.HERE)
                ? builder(place).here(name)
                : builder(place).commit(word);
    }

    private Build saved(final BuildStore store, final String wanted) throws IOException {
        return store.find(name("--baseline", wanted))
                .orElseThrow(() -> wrong("--baseline: no build was kept under this name: found=" + wanted
                        + ", expected=" + names(store) + "; keep a build with --save"));
    }

    private static String names(final BuildStore store) {
        try {
            return String.join(" or ", store.names());
        } catch (final IOException e) {
            return "";
        }
    }

    private String name(final String option, final String given) {
        if (!BuildStore.isName(given)) {
            throw wrong(option + ": not a valid name: found=" + given + ", expected=letters, digits, '.', '_', '-'");
        }
        return given;
    }

    private void checkJar(final String jar) {
        if (build == null && !isFile(jar)) {
            throw wrong("no such file: " + jar);
        }
    }

    private void checkNumbers() {
        if (!(minutes > 0)
                || !(seconds > 0)
                || !(margin > 0 && margin < 100)
                || warmupIterations < 0
                || iterations < 1
                || iterationMs < 1) {
            throw wrong("a number is out of range: minutes=" + minutes + ", margin=" + margin + ", warmup-iterations="
                    + warmupIterations + ", iterations=" + iterations + ", iteration-ms=" + iterationMs + ", seconds="
                    + seconds);
        }
    }

    private ParameterException wrong(final String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
