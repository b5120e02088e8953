package io.balsa.compare.maven;

import io.balsa.compare.build.JmhCommand;
import io.balsa.compare.fork.BenchmarkModule;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** The configuration with which Maven's {@code exec} plugin starts JMH. */
record ExecRun(Xpp3Dom configuration) {
    static final String PLUGIN = "exec-maven-plugin";

    /** A word of a command line. Quotes keep spaces. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");

    /** Returns the run of a project; empty if it has none, or several. */
    static Optional<ExecRun> of(final List<Plugin> plugins) {
        final List<ExecRun> runs = plugins.stream()
                .filter(plugin -> plugin.getArtifactId().equals(PLUGIN))
                .flatMap(plugin -> plugin.getExecutions().isEmpty()
                        ? Stream.ofNullable(plugin.getConfiguration())
                        : plugin.getExecutions().stream().map(PluginExecution::getConfiguration))
                .filter(Xpp3Dom.class::isInstance)
                .map(configuration -> new ExecRun((Xpp3Dom) configuration))
                .filter(ExecRun::startsJmh)
                .toList();
        return runs.size() == 1 ? Optional.of(runs.get(0)) : Optional.empty();
    }

    private boolean startsJmh() {
        return (!text("mainClass").isEmpty() || text("executable").matches("(.*[/\\\\])?java(\\.exe)?"))
                && words().anyMatch(word ->
                        word.equals(JmhCommand.MAIN) || word.matches("(?i)[^-].*(jmh|benchmark)[^/\\\\]*\\.jar"));
    }

    boolean usesTests() {
        return text("classpathScope").equals("test");
    }

    /** Returns the working folder, relative to the module's. */
    String folder() {
        return text("workingDirectory");
    }

    /** Returns the options for a {@link BenchmarkModule}. */
    List<String> options() {
        return Stream.concat(
                        Stream.concat(Stream.of(PLUGIN), words())
                                .map(word -> BenchmarkModule.option(JmhCommand.OPTION, word)),
                        children("environmentVariables")
                                .map(one -> BenchmarkModule.option("environment", one.getName() + "=" + text(one))))
                .toList();
    }

    /** Returns the words after {@code java}. Empty ones stay, because they may be the values of options. */
    private Stream<String> words() {
        final Stream<String> properties = children("systemProperties")
                .map(one -> "-D" + text(one.getChild("key")) + "=" + text(one.getChild("value")));
        final Stream<String> arguments = text("commandlineArgs").isEmpty()
                ? children("arguments").map(one -> one.getName().endsWith("path") ? "%classpath" : text(one))
                : WORD.matcher(text("commandlineArgs"))
                        .results()
                        .map(word -> word.group().replaceAll("([\"'])(.*?)\\1", "$2"));
        return Stream.of(properties, Stream.of(text("mainClass")), arguments).flatMap(words -> words);
    }

    private Stream<Xpp3Dom> children(final String name) {
        return Stream.ofNullable(configuration.getChild(name)).flatMap(parent -> Stream.of(parent.getChildren()));
    }

    private String text(final String name) {
        return text(configuration.getChild(name));
    }

    private static String text(final @Nullable Xpp3Dom element) {
        return element == null
                ? ""
                : Objects.requireNonNullElse(element.getValue(), "").strip();
    }
}
