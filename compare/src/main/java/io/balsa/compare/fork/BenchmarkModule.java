package io.balsa.compare.fork;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * One module of a build. Modules may need different versions of a library, so each has its own class path.
 *
 * <p>Build tools and kept builds describe modules as text. An empty line ends a module. A line {@code -NAME VALUE} is an option, with a
 * URL-encoded value. Any other line is an element of the class path.
 *
 * @param options the lines for {@code name}, {@code jvmArgs}, {@code jvmArgsPrepend}, {@code jvmArgsAppend}, {@code threads}, {@code includes},
 *     {@code excludes} and {@code param.NAME}. The option {@code library} marks a module without benchmarks
 */
public record BenchmarkModule(List<Path> classPath, List<String> options) {
    /** The entry that describes the modules in the jar of a kept build. */
    public static final String ENTRY = "META-INF/versus-modules";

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

    /** Returns whether the module has benchmarks of its own. */
    public boolean hasBenchmarks() {
        return values("library").isEmpty();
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
                one.suffix());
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
