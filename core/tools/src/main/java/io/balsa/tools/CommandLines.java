package io.balsa.tools;

import io.balsa.client.ClientException;
import io.balsa.disk.PathText;
import io.balsa.disk.StorageException;
import io.balsa.node.NodeConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Runs the command-line programs: parses arguments, prints errors, and returns the exit code.
 *
 * <p>Exit codes: 0 for success. 1 for a failure. 2 for invalid arguments. 3 if the command succeeded, but its output could not be written.
 * An error message is one line on standard error, and says what to do. Only a bug in Balsa prints a stack trace.
 */
public final class CommandLines {
    /**
     * Exit code if the command succeeded, but its output could not be written. With exit code 1 instead, a script would wrongly conclude
     * that a write to the store did not happen, or that a log is damaged.
     */
    public static final int OUTPUT_LOST = 3;

    private static final int USAGE_WIDTH = 100;
    private static final String ADDRESSES = AddressOption.NAME;

    private static final Path OUTPUT = Path.of("/proc/self/fd/1");

    /** Log format with one line per event. The time includes its zone, so it can be passed to {@code scripts/backup} unchanged. */
    private static final String LOG_FORMAT = "%1$tFT%1$tT.%1$tL%1$tz %4$s %5$s%6$s%n";

    private CommandLines() {}

    /**
     * Creates the command line of a picocli command.
     *
     * @param subcommands further subcommands: objects or methods
     */
    public static CommandLine of(final Object command, final Object... subcommands) {
        final CommandLine commandLine = new CommandLine(command);
        Stream.of(subcommands).forEach(commandLine::addSubcommand);
        commandLine
                .getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .scopeType(ScopeType.INHERIT)
                        .description("Show this help and exit.")
                        .build())
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Show the version and exit.")
                        .build())
                .versionProvider(() -> new String[] {version()});
        return commandLine
                .registerConverter(Path.class, CommandLines::path)
                .setUsageHelpWidth(USAGE_WIDTH)
                .setCaseInsensitiveEnumValuesAllowed(true)
                // Otherwise picocli would treat a value such as @alice as the name of a file with more arguments.
                .setExpandAtFiles(false)
                .setExecutionStrategy(CommandLines::execute)
                .setParameterExceptionHandler(CommandLines::onBadArgument)
                .setExecutionExceptionHandler(CommandLines::onFailure);
    }

    /**
     * Runs the command that the arguments name.
     *
     * @param out standard output of the command
     * @return the exit code; not 0 when the output could not be written, for example on a full disk
     */
    public static int run(final CommandLine commandLine, final PrintStream out, final String... arguments) {
        // Numbers must look the same in every locale.
        Locale.setDefault(Locale.ROOT);
        if (System.getProperty("java.util.logging.SimpleFormatter.format") == null) {
            System.setProperty("java.util.logging.SimpleFormatter.format", LOG_FORMAT);
        }
        final String program = commandLine.getCommandName();
        final int exitCode;
        try {
            PathText.checkWorkingDirectory();
            ClusterTls.useEnvironment();
            checkDecoded(arguments);
            exitCode = commandLine.execute(arguments);
        } catch (final IllegalArgumentException e) {
            commandLine.getErr().println(program + ": " + e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        if (!out.checkError()) {
            return exitCode;
        }
        if (!isPipe()) {
            commandLine.getErr().println(program + ": the output cannot be written; is its disk full?");
        }
        return exitCode == CommandLine.ExitCode.OK ? OUTPUT_LOST : exitCode;
    }

    /**
     * Checks that the value of a numeric option is not too low.
     *
     * @param value value of the option; null if the option was not given
     * @throws IllegalArgumentException if the value is too low
     */
    public static void checkAtLeast(final String option, final @Nullable Number value, final long least) {
        if (value != null && value.longValue() < least) {
            throw new IllegalArgumentException(
                    "out of range: " + option + "=" + value + "; use " + least + " or more, or omit the option");
        }
    }

    /**
     * Refuses a text in which Java has replaced bytes that it could not decode. Two different keys or passwords could otherwise become equal.
     *
     * @param what names the text in the message; the text itself may be a secret
     */
    public static void requireDecoded(final String what, final String text) {
        if (text.contains("\uFFFD")) {
            throw new IllegalArgumentException("a text has undecodable bytes or the character U+FFFD: " + what
                    + ", encoding=" + System.getProperty("native.encoding")
                    + "; set LC_ALL=C.UTF-8 in the environment of the process, and write it in UTF-8");
        }
    }

    private static void checkDecoded(final String... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            requireDecoded("argument number=" + (i + 1), arguments[i]);
        }
    }

    /** An option may also get its value from a prompt or a variable. */
    private static void checkDecoded(final CommandLine.ParseResult arguments) {
        for (final CommandLine command : arguments.asCommandLineList()) {
            for (final CommandLine.Model.OptionSpec option :
                    command.getCommandSpec().options()) {
                final Object value = option.getValue();
                requireDecoded(
                        "option=" + option.longestName(),
                        value instanceof char[] typed ? new String(typed) : String.valueOf(value));
            }
        }
    }

    private static int execute(final CommandLine.ParseResult arguments) {
        try {
            checkDecoded(arguments);
            AddressOption.complete(arguments, System.getenv(AddressOption.VARIABLE));
        } catch (final IllegalArgumentException e) {
            throw new CommandLine.ExecutionException(arguments.commandSpec().commandLine(), e.getMessage(), e);
        }
        return new CommandLine.RunLast().execute(arguments);
    }

    private static String version() {
        return "Balsa "
                + Objects.requireNonNullElse(
                        CommandLines.class.getPackage().getImplementationVersion(), "without a version")
                + ", Java " + Runtime.version();
    }

    private static Path path(final String text) {
        try {
            return PathText.parse(text);
        } catch (final IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }

    /**
     * Returns whether the output is a pipe. The reader of a pipe, such as {@code head}, may stop early. That is normal, so no error is
     * printed.
     */
    private static boolean isPipe() {
        try {
            return Files.readSymbolicLink(OUTPUT).toString().startsWith("pipe:");
        } catch (final IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static int onBadArgument(final CommandLine.ParameterException error, final String[] arguments) {
        final CommandLine command = error.getCommandLine();
        final String name = command.getCommandSpec().qualifiedName();
        command.getErr()
                .println(name + ": " + error.getMessage() + advice(error, arguments) + "; see " + name + " --help");
        return CommandLine.ExitCode.USAGE;
    }

    private static String advice(final CommandLine.ParameterException error, final String[] arguments) {
        final CommandSpec command = error.getCommandLine().getCommandSpec();
        if (command.parent() != null
                && command.findOption(ADDRESSES) == null
                && List.of(arguments).stream().anyMatch(word -> word.startsWith(ADDRESSES))) {
            return "; this command has no " + ADDRESSES + insteadOfAddresses(command);
        }
        if (error instanceof UnmatchedArgumentException unmatched
                && unmatched.getUnmatched().get(0).startsWith(ADDRESSES)
                && command.subcommands().values().stream()
                        .anyMatch(verb -> verb.getCommandSpec().findOption(ADDRESSES) != null)) {
            return "; write " + ADDRESSES + " after the command, not before it";
        }
        if (List.of(arguments).contains("--")) {
            return "; only keys and values may follow '--', so write options before it";
        }
        if (error instanceof UnmatchedArgumentException unmatched) {
            final String word = unmatched.getUnmatched().get(0);
            final String key = word.replaceAll("^--|=.*", "").replace('-', '.');
            if (word.startsWith("--")
                    && command.findOption("--set") != null
                    && NodeConfig.keys().contains(key)) {
                return "; write --set " + key + "=VALUE";
            }
            if (!word.equals("help") && !unmatched.getSuggestions().isEmpty()) {
                return "; did you mean " + String.join(" or ", unmatched.getSuggestions()) + "?";
            }
            if (!word.startsWith("-") && !command.subcommands().isEmpty()) {
                return "; use one of " + String.join(", ", command.subcommands().keySet());
            }
        }
        final boolean looksLikeAnOption =
                List.of(arguments).stream().anyMatch(word -> word.startsWith("-") && !word.startsWith("--"));
        if (looksLikeAnOption) {
            return "; write -- before a key or value that begins with -";
        }
        final boolean isWordTooMany = error instanceof UnmatchedArgumentException unmatched
                && unmatched.getUnmatched().stream().noneMatch(word -> word.startsWith("-"));
        return isWordTooMany ? "; if a key or value contains spaces, put it in quotes" : "";
    }

    private static String insteadOfAddresses(final CommandSpec command) {
        if (command.findOption("--until") != null) {
            return "; to choose a point in time, write --until or --until-index";
        }
        return command.findOption("--dir") == null
                ? ", because it reads files: run it on the machine that has the files"
                : ", because it works only on this machine: start and stop other nodes on their own machines";
    }

    private static int onFailure(
            final Exception error, final CommandLine command, final CommandLine.ParseResult arguments)
            throws Exception {
        if (!(error instanceof ClusterException
                || error instanceof ClientException
                || error instanceof StorageException
                || error instanceof IllegalArgumentException)) {
            throw error;
        }
        command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + error.getMessage());
        return error instanceof IllegalArgumentException ? CommandLine.ExitCode.USAGE : CommandLine.ExitCode.SOFTWARE;
    }
}
