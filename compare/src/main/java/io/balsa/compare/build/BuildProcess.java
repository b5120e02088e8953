package io.balsa.compare.build;

import io.balsa.compare.platform.ForeignText;
import io.balsa.compare.platform.Heartbeat;
import io.balsa.compare.platform.Interruption;
import io.balsa.compare.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the command of a build, and reports what it is doing. */
final class BuildProcess {
    private static final int TOLD_LINES = 15;
    private static final String UNKNOWN_STEP = "still building";

    /** Maven and Gradle announce each step. */
    private static final Pattern STEP = Pattern.compile("\\[INFO] --- (.*) ---|> Task (\\S+).*");

    private static final Pattern ROUTINE =
            Pattern.compile("|-> \\[Help 1]|(\\[(INFO|WARNING)]|> Task |Picked up JAVA_TOOL_OPTIONS).*");

    private final Path project;
    private final Path log;
    private final Consumer<String> progress;

    BuildProcess(final Path project, final Path log, final Consumer<String> progress) {
        this.project = project;
        this.log = log;
        this.progress = progress;
    }

    /** Runs a command with more environment variables. If it fails, the exception has the end of its output. */
    void run(final List<String> command, final Map<String, String> variables) throws IOException, InterruptedException {
        final ProcessBuilder builder = OperatingSystem.CURRENT
                .process(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        MavenConfig.removeFrom(builder.environment());
        builder.environment().putAll(variables);
        final Process process = builder.start();
        process.getOutputStream().close();
        try {
            Heartbeat.during(progress, this::step, process::waitFor);
        } finally {
            process.destroy();
        }
        if (process.exitValue() != 0) {
            Interruption.waitIfEnding(true);
            final List<String> lines = lines().takeWhile(
                            line -> !line.contains("To see the full stack trace") && !line.equals("* Try:"))
                    .filter(ROUTINE.asMatchPredicate().negate())
                    .toList();
            throw new IOException("the build failed: project=" + project + ", output="
                    + String.join(" | ", lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size())));
        }
    }

    private String step() {
        try {
            return lines().map(STEP::matcher)
                    .filter(Matcher::matches)
                    .map(step -> step.replaceFirst("$1$2"))
                    .reduce(UNKNOWN_STEP, (earlier, later) -> later);
        } catch (final IOException e) {
            return UNKNOWN_STEP;
        }
    }

    private Stream<String> lines() throws IOException {
        return ForeignText.lines(log).stream()
                .map(line -> line.replaceAll("\\e\\[[\\d;]*m", "")
                        .replaceFirst("^\\[ERROR]", "")
                        .strip());
    }
}
