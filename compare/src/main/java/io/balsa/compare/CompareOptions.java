package io.balsa.compare;

import io.balsa.compare.build.Workplace;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The options of {@link CompareVerb}. */
final class CompareOptions extends SharedOptions {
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

    /** Whether a Maven goal has set the options. */
    boolean isMaven;

    @Override
    public void check() {
        super.check();
        inRange(seconds > 0, "--seconds", seconds, "above 0");
        require(
                build == null
                        ? builtJar == null
                        : builtJar != null && !new File(builtJar).isAbsolute() && buildArguments.isEmpty(),
                "--build needs --jar with a relative path and takes no --build-arg, and --jar needs --build");
    }

    /** Refuses the options that a verb cannot follow. */
    void checkFor(final String verb) {
        if (verb.equals("flame")) {
            refuse(OF_VERDICT, "flame gives no verdict, so it takes no %s");
            refuse(OF_FORK, "flame takes no %s; --seconds sets the length of its forks");
            refuse(List.of("--minutes", "--resume", "--flames"), "flame takes no %s");
        } else {
            refuse(List.of("--event", "--seconds"), "only flame takes %s");
        }
        if (verb.equals("bisect")) {
            refuse(List.of("--resume", "--list", "--save", "--baseline", "--flames"), "bisect takes no %s");
        }
    }

    void refuseAll(final String message) {
        refuse(spec.options().stream().map(OptionSpec::longestName).toList(), message);
    }
}
