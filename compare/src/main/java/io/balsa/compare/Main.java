package io.balsa.compare;

import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The command line. */
public final class Main {
    private static final int EXIT_INVALID = 3;
    private static final int EXIT_USAGE = 64;
    private static final int USAGE_WIDTH = 100;

    private Main() {}

    /** Runs the command and exits with its code. */
    public static void main(final String[] arguments) {
        Locale.setDefault(Locale.ROOT); // Format numbers in the same way on every machine.
        System.exit(run(commandLine(), arguments));
    }

    /** Returns the version of this program, from the manifest of its jar. */
    public static String version() {
        return Objects.requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "without a version");
    }

    static CommandLine commandLine() {
        return commandLine(new CompareVerb(Path.of(""), null));
    }

    static CommandLine commandLine(final Object verb) {
        final CommandLine command = new CommandLine(verb)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpWidth(USAGE_WIDTH)
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(Main::onBadArgument)
                .setExecutionExceptionHandler(Main::onFailure);
        command.getCommandSpec().version("versus " + version());
        return command;
    }

    /**
     * Runs the command and returns its exit code. This method also catches an {@code Error}. Otherwise the JVM would exit with 1, which is the
     * code for a regression.
     */
    static int run(final CommandLine command, final String... arguments) {
        final String folder = System.getProperty("user.dir");
        if (!isPath(folder)) {
            command.getErr()
                    .println("versus: Java cannot use the name of this folder: folder=" + folder
                            + ", encoding of the locale=" + System.getProperty("sun.jnu.encoding")
                            + "; set LC_ALL=C.UTF-8");
            return EXIT_INVALID;
        }
        try {
            // Only the first word is a verb, because a benchmark may have the same name.
            final Object verb = switch (arguments.length == 0 ? "" : arguments[0]) {
                case "report" -> new ReportVerb();
                case "history" -> new HistoryVerb(Path.of(""));
                default -> null;
            };
            return verb == null
                    ? command.execute(arguments)
                    : commandLine(verb)
                            .setOut(command.getOut())
                            .setErr(command.getErr())
                            .execute(Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (final Error e) {
            command.getErr().println("versus: " + e);
            return EXIT_INVALID;
        }
    }

    /** Returns whether the locale's encoding can represent all characters in a folder name. */
    private static boolean isPath(final String name) {
        try {
            return Path.of(name).isAbsolute();
        } catch (final InvalidPathException e) {
            return false;
        }
    }

    private static int onBadArgument(final ParameterException error, final String[] arguments) {
        error.getCommandLine().getErr().println("versus: " + error.getMessage() + "; see --help");
        return EXIT_USAGE;
    }

    private static int onFailure(
            final Exception error, final CommandLine command, final CommandLine.ParseResult arguments) {
        final String message = error.getMessage();
        if (error instanceof IllegalArgumentException) {
            return onBadArgument(new ParameterException(command, String.valueOf(message)), new String[0]);
        }
        final boolean isFileAlone = error instanceof FileSystemException refusal && refusal.getReason() == null;
        command.getErr().println("versus: " + (message == null || isFileAlone ? error.toString() : message));
        return EXIT_INVALID;
    }
}
