package io.balsa.bench;

import io.balsa.compare.build.Recipe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** How to build a user's project. {@link ServiceBench} adds these options to each command that builds commits. */
final class ServiceOptions {
    static final String NAME = "service";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--build-arg",
            paramLabel = "ARG",
            description = "An option for Maven or Gradle in each build, such as --build-arg=-Pfast. Repeatable.")
    private List<String> buildArguments = new ArrayList<>();

    /** Returns the options of a command; empty if it runs in a checkout of Balsa. */
    static Optional<ServiceOptions> of(final CommandSpec command) {
        return Optional.ofNullable(
                (ServiceOptions) command.commandLine().getMixins().get(NAME));
    }

    /** Returns how to build the project in the current folder. */
    Recipe recipe() {
        final Path project = Path.of("").toAbsolutePath();
        return Recipe.ofProject(project, buildArguments, io.balsa.compare.Main.version())
                .orElseThrow(
                        () -> new ParameterException(
                                spec.commandLine(),
                                "no Maven or Gradle project to build: folder=" + project
                                        + "; start the command in the folder of the project, or compare with --save and --baseline"));
    }
}
