package io.balsa.compare.build;

import io.balsa.compare.platform.ForeignText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options that a project keeps in its folder {@code .mvn}. */
public final class MavenConfig {
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|[^\\s\"]+)+");
    private static final String BASE = "MAVEN_PROJECTBASEDIR";

    private MavenConfig() {}

    /** Returns the words of a file in a project's {@code .mvn}; none if there is no such file. */
    public static List<String> read(final Path project, final String name) throws IOException {
        return words(text(project, name).replaceAll("(?m)^#.*", ""));
    }

    static List<String> words(final String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> word.group().replace("\"", ""))
                .toList();
    }

    /**
     * Removes from an environment what the script {@code mvn} has put there for the work tree. That script puts {@code jvm.config} before the
     * user's {@code MAVEN_OPTS}. Another build would inherit these flags, and they would overrule its own.
     */
    static void removeFrom(final Map<String, String> environment) throws IOException {
        final String base = environment.get(BASE);
        if (base != null) {
            final String expanded = text(Path.of(base), "jvm.config")
                    .replace("${" + BASE + "}", base)
                    .replace("$" + BASE, base);
            final String flags = Stream.of(expanded.split("\\s+", -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining("\\s*", "^\\s*", "(\\s|$)"));
            environment.computeIfPresent("MAVEN_OPTS", (name, value) -> value.replaceFirst(flags, ""));
        }
        environment.keySet().removeAll(Set.of(BASE, "MAVEN_BASEDIR", "JVM_CONFIG_MAVEN_PROPS"));
    }

    private static String text(final Path project, final String name) throws IOException {
        final Path file = project.resolve(".mvn").resolve(name);
        return Files.isRegularFile(file) ? ForeignText.read(file) : "";
    }
}
