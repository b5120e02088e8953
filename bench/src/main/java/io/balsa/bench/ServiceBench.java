package io.balsa.bench;

import io.balsa.compare.report.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The command line for a user's own project, which needs no checkout of Balsa. Its arguments are the class of the state machine, the class
 * of the workload, and then a command of the suite. Profiles and results are in the folder {@code measurements}.
 */
public final class ServiceBench {
    private static final List<String> COMMANDS =
            List.of("run", "compare", "flame", "diff-flame", "bisect", "tune", "report", "history");
    private static final String PROFILE = "default";

    private ServiceBench() {}

    /** Runs a command and exits with its code. */
    public static void main(final String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        if (arguments.length < 2 || arguments[0].startsWith("-") || arguments[1].startsWith("-")) {
            System.err.println("usage: ServiceBench STATE_MACHINE_CLASS WORKLOAD_CLASS [" + String.join("|", COMMANDS)
                    + "] [--help|OPTION...]");
            System.exit(List.of(arguments).contains("--help") ? 0 : Main.EXIT_USAGE);
        }
        final Path home =
                Path.of(System.getProperty("balsa.home", "measurements")).toAbsolutePath();
        System.setProperty("balsa.home", home.toString());
        try {
            createProfile(home);
        } catch (final IOException e) {
            System.err.println("cannot create the first profile: folder=" + home + ", cause=" + Main.reason(e));
            System.exit(Main.EXIT_INVALID);
        }
        System.exit(Main.run(
                commandLine(arguments[0], arguments[1]),
                withDefaultCommand(Arrays.copyOfRange(arguments, 2, arguments.length))));
    }

    static CommandLine commandLine(final String service, final String workload) {
        final CommandLine command = Main.commandLine(ServiceCompareCommand.commandLine());
        for (final String name : command.getSubcommands().keySet()) {
            if (!COMMANDS.contains(name)) {
                command.getCommandSpec().removeSubcommand(name);
            }
        }
        final Map<String, String> defaults = Map.of("--service", service, "--workload", workload, "--profile", PROFILE);
        for (final String name : List.of("run", "compare", "flame", "diff-flame", "bisect", "tune")) {
            Objects.requireNonNull(command.getSubcommands().get(name))
                    .setDefaultValueProvider(argument ->
                            argument instanceof OptionSpec option ? defaults.get(option.longestName()) : null);
        }
        for (final String name : List.of("compare", "diff-flame", "bisect")) {
            Objects.requireNonNull(command.getSubcommands().get(name))
                    .addMixin(ServiceOptions.NAME, new ServiceOptions());
        }
        for (final String name : List.of("diff-flame", "bisect")) {
            LoadOptions.removeBenchmarkOptions(
                    Objects.requireNonNull(command.getSubcommands().get(name)).getCommandSpec());
        }
        return command;
    }

    /** Without a command, {@code --base} asks for a comparison, as {@code -Dbase} does in Balsa. */
    static String[] withDefaultCommand(final String... arguments) {
        return Stream.of(arguments).anyMatch(word -> word.matches("--base(=.*)?")) && arguments[0].startsWith("-")
                ? Stream.concat(Stream.of("compare"), Stream.of(arguments)).toArray(String[]::new)
                : Main.withDefaultCommand(arguments);
    }

    private static void createProfile(final Path home) throws IOException {
        final Path results = Files.createDirectories(home.resolve("results"));
        if (Files.notExists(results.resolve(".gitignore"))) {
            Files.writeString(results.resolve(".gitignore"), "*\n");
        }
        final Path profile = home.resolve("profiles").resolve(PROFILE);
        if (Files.notExists(profile)) {
            Files.createDirectories(profile);
            for (final String file : List.of("bench.properties", "node.properties", "jvm.args")) {
                Files.writeString(profile.resolve(file), Page.resource(ServiceBench.class, "service/" + file));
            }
            System.out.println(
                    "created a profile; edit it to change the loads, node settings and JVM flags: " + profile);
        }
    }
}
