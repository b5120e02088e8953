package io.balsa.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Derives Maven's properties from the {@link SharedOptions}. The property of {@code --iteration-ms} is {@code versus.iterationMs}. The most
 * common options have no prefix.
 */
public final class MavenProperties {
    private static final String PREFIX = "versus.";
    private static final String JVM_FLAG = "-jvm-arg";
    private static final Set<String> SHORT =
            Set.of("base", "baseline", "save", "benchmarks", "minutes", "margin", "resume", "profile");

    /** The width of the tables, and the usual property for the version of a plugin. */
    private static final Set<String> NO_OPTIONS = Set.of("versus.columns", "versus.version");

    private static final Pattern FLAG = Pattern.compile("--[a-z]+(-[a-z]+)*");
    private static final Pattern WORD_START = Pattern.compile("-([a-z])");

    /** The flag of each property. */
    private final Map<String, String> flags = new LinkedHashMap<>();

    /** Creates the properties of the shared options, and of some more flags. */
    public MavenProperties(final String... more) {
        Stream.concat(
                        Stream.of(more),
                        CommandSpec.forAnnotatedObject(new SharedOptions()).options().stream()
                                .map(OptionSpec::longestName))
                .forEach(flag -> flags.put(property(flag), flag));
    }

    private static String property(final String flag) {
        final String name = WORD_START
                .matcher(flag.substring(2))
                .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
        return SHORT.contains(name) ? name : PREFIX + name + (flag.endsWith(JVM_FLAG) ? "s" : "");
    }

    /** Returns whether a property sets an option. */
    public boolean has(final String property) {
        return flags.containsKey(property);
    }

    /**
     * Returns the values that the properties set, by flag. An empty property sets nothing.
     *
     * @param notes receives a line for each property that has the prefix of Versus, but is no option. It may be misspelt, or belong to the POM
     */
    public Map<String, String> read(final Properties given, final Consumer<String> notes) {
        for (final String name : given.stringPropertyNames()) {
            if (name.startsWith(PREFIX) && !has(name) && !NO_OPTIONS.contains(name)) {
                notes.accept("not used, unless the POM passes it on: found=-D" + name + ", expected=one of "
                        + String.join(", ", flags.keySet()));
            }
        }
        final Map<String, String> values = new LinkedHashMap<>();
        flags.forEach((name, flag) -> values.put(flag, given.getProperty(name, "")));
        values.values().removeIf(String::isBlank);
        return values;
    }

    /** Returns the command line for values by flag. Spaces separate the flags of a JVM. */
    public static List<String> arguments(final Map<String, String> values) {
        final List<String> arguments = new ArrayList<>();
        values.forEach((flag, value) -> (flag.endsWith(JVM_FLAG) ? Stream.of(value.split("\\s+")) : Stream.of(value))
                .filter(one -> !one.isEmpty())
                .forEach(one -> arguments.add(flag + "=" + one)));
        return arguments;
    }

    /** Replaces the flags in a message with the properties that set them. */
    public String translate(final String message) {
        return FLAG.matcher(message)
                .replaceAll(flag -> flags.containsValue(flag.group()) ? "-D" + property(flag.group()) : flag.group());
    }
}
