package io.balsa.compare.fork;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * One module of a build. Modules may need different versions of a library, so each has its own class path.
 *
 * <p>Build tools and kept builds describe modules as text. An empty line ends a module. A line {@code -NAME VALUE} is an option, with a
 * URL-encoded value. Any other line is an element of the class path.
 *
 * @param options the lines for {@code name}, {@code param.NAME}, and for JMH's settings under the names of Gradle's plugin.
 *     {@code ignored} names a setting of the build that is not followed. {@code library} marks a module without benchmarks
 */
public record BenchmarkModule(List<Path> classPath, List<String> options) {
    /** The entry that describes the modules in the jar of a kept build. */
    public static final String ENTRY = "META-INF/versus-modules";

    /** Marks a library with the classes that the build has compiled, before they were packaged. The value is their folder. */
    public static final String COMPILED = "compiled";

    /** Marks a library with the benchmarks that the other build has lent to this one. */
    public static final String LENT = "lent";

    /** Marks a library that is a Java agent. The value is the path to which the build wrote it. */
    public static final String AGENT = "agent";

    /** The working folder of the forks, relative to the root of the repository. Plain jars and builds of earlier releases lack it. */
    public static final String FOLDER = "folder";

    /** The flags of the JVM in which the project starts JMH. Forks inherit them. */
    public static final String HOST_FLAGS = "hostArgs";

    /** The settings that become options of JMH's command line. */
    private static final Map<String, String> JMH_OPTIONS = new TreeMap<>(Map.of(
            "threads",
            "-t",
            "timeUnit",
            "-tu",
            "threadGroups",
            "-tg",
            "batchSize",
            "-bs",
            "warmupBatchSize",
            "-wbs",
            "operationsPerInvocation",
            "-opi",
            "forceGC",
            "-gc",
            "synchronizeIterations",
            "-si",
            "jmhTimeout",
            "-to"));

    private static final String WARMUP_COUNT = "warmupIterations";
    private static final String WARMUP_TIME = "warmup";

    /** The settings that JMH gets only for single shots. In other modes, the comparison divides the time into its own iterations. */
    private static final Map<String, String> SHOT_OPTIONS =
            new TreeMap<>(Map.of(WARMUP_COUNT, "-wi", WARMUP_TIME, "-w", "iterations", "-i"));

    /** Returns the modules of an arm's jar. An ordinary jar is one module. */
    public static List<BenchmarkModule> of(final Path jar) throws IOException {
        if (Files.isRegularFile(jar)) {
            try (ZipFile file = new ZipFile(jar.toFile())) {
                final ZipEntry entry = file.getEntry(ENTRY);
                if (entry != null) {
                    return parse(new String(file.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8), jar);
                }
            }
        }
        return List.of(new BenchmarkModule(List.of(jar), List.of()));
    }

    /** Reads the text of a file. Relative paths start in the folder of that file. */
    public static List<BenchmarkModule> parse(final String text, final Path file) {
        return Stream.of(text.split("(\r?\n){2,}"))
                .filter(part -> !part.isBlank())
                .map(part -> new BenchmarkModule(
                        part.lines()
                                .filter(line -> !line.startsWith("-"))
                                .map(file::resolveSibling)
                                .toList(),
                        part.lines().filter(line -> line.startsWith("-")).toList()))
                .toList();
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return Stream.concat(options.stream(), classPath.stream().map(Path::toString))
                .collect(Collectors.joining("\n", "", "\n\n"));
    }

    /** Returns the values of an option. */
    public List<String> values(final String option) {
        return options.stream()
                .filter(line -> line.startsWith("-" + option + " "))
                .map(line -> URLDecoder.decode(line.substring(option.length() + 2), StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns the value of {@link #FOLDER}; empty if the module names none. */
    public String folder() {
        return String.join("", values(FOLDER));
    }

    /** Returns whether the module has benchmarks of its own. */
    public boolean hasBenchmarks() {
        return !has("library");
    }

    /** Returns whether the module has an option. */
    public boolean has(final String option) {
        return !values(option).isEmpty();
    }

    /** Returns a module without benchmarks, with one option. */
    public static BenchmarkModule library(final Path jar, final String option, final String value) {
        return new BenchmarkModule(List.of(jar), List.of("-library true", option(option, value)));
    }

    /** Returns the line for an option. */
    public static String option(final String name, final String value) {
        return "-" + name + " " + encode(value);
    }

    /** Returns a copy whose options name another folder. */
    public BenchmarkModule replacing(final Path folder, final Path other) {
        // A short folder, such as /app, also occurs within other paths and in URLs.
        final Pattern start = Pattern.compile(
                "(?<![\\w.-]|:/)" + Pattern.quote(folder.normalize().toString()));
        return new BenchmarkModule(
                classPath,
                options.stream()
                        .map(line -> line.split(" ", 2))
                        .map(option -> option[0] + " "
                                + encode(start.matcher(URLDecoder.decode(option[1], StandardCharsets.UTF_8))
                                        .replaceAll(Matcher.quoteReplacement(other.toString()))))
                        .toList());
    }

    private static String encode(final String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Returns the names of the build's settings that a benchmark does not follow. */
    List<String> ignored(final ForkPlan plan, final List<String> requestedModes) {
        final Stream<String> counts = SHOT_OPTIONS.keySet().stream()
                .filter(name -> has(name) && plan.mode() != ForkPlan.Mode.SINGLE_SHOT)
                .filter(name -> plan.warmupMs() == 0 || !name.startsWith(WARMUP_TIME));
        final Stream<String> modes = requestedModes.stream()
                .filter(mode -> ForkPlan.Mode.named(mode) != plan.mode() || mode.equalsIgnoreCase("all"))
                .map(mode -> "benchmarkMode=" + mode);
        return Stream.of(values("ignored").stream(), counts, modes)
                .flatMap(names -> names)
                .toList();
    }

    /** Returns the name of the setting that becomes this option of JMH's command line. */
    public static Optional<String> settingOf(final String jmhOption) {
        return Stream.concat(JMH_OPTIONS.entrySet().stream(), SHOT_OPTIONS.entrySet().stream())
                .filter(setting -> setting.getValue().equals(jmhOption))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the names of all options. */
    public List<String> optionNames() {
        return options.stream()
                .map(line -> line.substring(1, line.indexOf(' ')))
                .distinct()
                .toList();
    }

    /** Returns a copy in which an option has these values. */
    public BenchmarkModule with(final String name, final List<String> values) {
        return new BenchmarkModule(
                classPath,
                Stream.concat(
                                options.stream().filter(line -> !line.startsWith("-" + name + " ")),
                                values.stream().map(value -> option(name, value)))
                        .toList());
    }

    List<String> jmhOptions(final ForkPlan.Mode mode) {
        return Stream.of(JMH_OPTIONS, mode == ForkPlan.Mode.SINGLE_SHOT ? SHOT_OPTIONS : Map.<String, String>of())
                .flatMap(flags -> flags.entrySet().stream())
                .filter(flag -> has(flag.getKey()))
                .flatMap(flag -> Stream.of(flag.getValue(), String.join(",", values(flag.getKey()))))
                .toList();
    }

    /** Returns the counts with which a benchmark runs in a mode. As in JMH, an option replaces the annotation of the same name. */
    Map<String, String> counts(final Map<String, String> annotated, final ForkPlan.Mode mode) {
        final Map<String, String> counts = new TreeMap<>(annotated);
        counts.keySet().removeIf(name -> SHOT_OPTIONS.containsKey(name) && mode != ForkPlan.Mode.SINGLE_SHOT);
        counts.replaceAll((name, value) -> String.join(",", valuesOr(name, List.of(value))));
        return counts;
    }

    /** Returns the variables that the build adds to the environment of its forks. */
    Map<String, String> environment() {
        return values("environment").stream()
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    /** Returns the benchmarks that the options select. As in JMH, an option replaces the annotation of the same name. */
    List<JmhBenchmark> configure(final List<JmhBenchmark> annotated) {
        return annotated.stream()
                .filter(one -> (values("includes").isEmpty() || matches("includes", one)) && !matches("excludes", one))
                .map(this::configure)
                .toList();
    }

    private JmhBenchmark configure(final JmhBenchmark one) {
        final Map<String, List<String>> parameters = new TreeMap<>(one.parameters());
        parameters.replaceAll((name, annotated) -> valuesOr("param." + name, annotated));
        return new JmhBenchmark(
                one.name(),
                parameters,
                valuesOr("jvmArgsPrepend", one.prepended()),
                values("jvmArgs").isEmpty() ? one.own() : values("jvmArgs"),
                valuesOr("jvmArgsAppend", one.appended()),
                valuesOr("benchmarkMode", one.modes()),
                has(WARMUP_COUNT) ? Integer.parseInt(values(WARMUP_COUNT).get(0)) : one.warmupIterations(),
                has(WARMUP_TIME)
                        ? TimeValue.fromString(values(WARMUP_TIME).get(0)).convertTo(TimeUnit.MILLISECONDS)
                        : one.warmupIterationMs());
    }

    private boolean matches(final String option, final JmhBenchmark benchmark) {
        return values(option).stream()
                .anyMatch(regex ->
                        Pattern.compile(regex).matcher(benchmark.name()).find());
    }

    private List<String> valuesOr(final String option, final List<String> annotated) {
        return values(option).isEmpty() ? annotated : values(option);
    }
}
