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

    /** Names the options that a verb has no use for, and refuses those that ask for other work. */
    void checkFor(final String verb) {
        if (verb.equals("flame")) {
            ignore(OF_VERDICT, "flame gives no verdict");
            ignore(OF_FORK, "--seconds sets the length of these forks");
            ignore(List.of("--minutes", "--resume", "--flames"), "flame runs no comparison");
        } else {
            ignore(List.of("--event", "--seconds"), "this command is not flame");
        }
        if (verb.equals("bisect")) {
            refuse(List.of("--resume", "--list", "--save", "--baseline"), "bisect takes no %s");
            ignore(List.of("--flames"), "bisect draws no graphs");
        }
    }

    void ignoreAll(final String reason) {
        ignore(spec.options().stream().map(OptionSpec::longestName).toList(), reason);
    }
}
