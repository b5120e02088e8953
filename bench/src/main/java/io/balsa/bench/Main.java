package io.balsa.bench;

import io.balsa.bench.profile.ProfileOptions;
import io.balsa.compare.comparison.HardwareMismatchException;
import io.balsa.compare.platform.Interruption;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line of the suite. */
@Command(
        name = "bench",
        description = "Measures Balsa on this machine and writes a report.",
        mixinStandardHelpOptions = true,
        subcommands = {
            RunCommand.class,
            AaCommand.class,
            AllocCommand.class,
            BisectCommand.class,
            DiffFlameCommand.class,
            DoctorCommand.class,
            ElectionsCommand.class,
            FastestCommand.class,
            FlameCommand.class,
            GateCommand.class,
            HistoryCommand.class,
            JmhCommand.class,
            LimitCommand.class,
            LogCommand.class,
            PeersCommand.class,
            ReportCommand.class,
            SnapshotCommand.class,
            StartCommand.class,
            StoreCommand.class,
            TlsCommand.class,
            TuneCommand.class
        },
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {
            "",
            "The default command is 'run'. For its options, see bench run --help",
            "Under mvn -Pbench verify, every exit code except 0 becomes 1."
                    + " Maven prints the original code in its last lines, after 'Exit value'."
        })
public final class Main {
    /**
     * Exit code for a regression or a broken guarantee. For example, a benchmark got slower, or acknowledged commands were lost or applied
     * twice.
     */
    static final int EXIT_REGRESSION = 1;
    /** The measurements are inconclusive. */
    static final int EXIT_UNDECIDED = 2;
    /** A part of the run failed or was not measured as requested. For example, a load did not reach its requested rate. */
    static final int EXIT_INVALID = 3;
    /** The results to compare come from different hardware. */
    static final int EXIT_MISMATCH = 4;
    /** The command line or the profile is invalid. The value is EX_USAGE of sysexits.h. */
    static final int EXIT_USAGE = 64;

    private static final int USAGE_WIDTH = 100;
    private static final String PROCESSORS = "processors";

    /** The list of commands in the help. Empty lines separate its groups. */
    private static final String COMMANDS = """
          run         measure latency, throughput, failover and benchmarks
          compare     is this build slower than a branch or a baseline?
          jmh         run JMH with its own options
          flame       where does the time go?
          tune        which settings suit this machine?
          report      write the report of earlier results again
          history     show the figures of each commit
          doctor      is this machine fit for measuring?

        Checks of a change:
          gate        all checks before a merge
          alloc       does the commit path allocate?
          bisect      which commit made a benchmark or a cluster slower?
          diff-flame  which code became slower?
          fastest     is this build as fast as the fastest commit so far?
          aa          how reliable are comparisons on this machine?

        Studies:
          peers       Balsa against other systems
          elections   election times, as in the Raft paper
          limit       the fastest durable commit on this machine
          log         the log against a bare file
          snapshot    what a snapshot costs the clients
          start       how fast nodes and commands start
          store       what requests cost in a large store
          tls         what TLS costs
        """;

    private Main() {}

    /** Runs a command and exits with its code. */
    public static void main(final String[] arguments) {
        // Numbers are printed in the same format on every machine.
        Locale.setDefault(Locale.ROOT);
        System.exit(run(commandLine(), withDefaultCommand(arguments)));
    }

    /**
     * Runs a command and returns its exit code. The code is not 0 if the output could not be written. This method also catches an
     * {@link Error}, such as an out-of-memory error. Otherwise the JVM would exit with code 1, which means a regression.
     */
    static int run(final CommandLine command, final String... arguments) {
        try {
            final int code = command.execute(arguments);
            if (code != 0 || !System.out.checkError()) {
                return code;
            }
            command.getErr().println(command.getCommandName() + ": the output cannot be written; is its disk full?");
            return EXIT_INVALID;
        } catch (final Error e) {
            command.getErr().println(command.getCommandName() + ": " + e);
            return EXIT_INVALID;
        }
    }

    static CommandLine commandLine() {
        return commandLine(new CommandLine(CompareCommand.class));
    }

    /** Returns the command line with the given command {@code compare}, which differs between Balsa and a user's project. */
    static CommandLine commandLine(final CommandLine compare) {
        final CommandLine command = new CommandLine(new Main())
                .addSubcommand(compare)
                .setUsageHelpWidth(USAGE_WIDTH)
                .setExpandAtFiles(false)
                .setExecutionStrategy(Main::execute)
                .setParameterExceptionHandler(Main::onBadArgument)
                .setExecutionExceptionHandler(Main::onFailure);
        command.getHelpSectionMap()
                .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commands(command));
        // The modules bench and compare have the same version, and are in one jar.
        final String version = "bench " + io.balsa.compare.Main.version();
        command.getCommandSpec().version(version);
        command.getSubcommands().forEach((name, subcommand) -> {
            subcommand.getCommandSpec().version(version);
            if (name.matches("aa|bisect")) {
                CompareOptions.withoutSides(subcommand.getCommandSpec());
            }
            if (name.equals("gate")) {
                CompareOptions.withoutSides(subcommand.getCommandSpec(), "--resume");
            }
            if (name.matches("run|compare|aa|bisect|peers|tune|flame|diff-flame|doctor")) {
                subcommand.addMixin(PROCESSORS, new ProcessorOptions());
            }
            if (name.equals("peers")) {
                PeersCommand.useProfile(subcommand);
            }
            if (name.equals(JmhCommand.NAME)) {
                subcommand.setUnmatchedOptionsArePositionalParams(true); // All later options are for JMH.
            }
        });
        return command;
    }

    private static int execute(final CommandLine.ParseResult arguments) {
        for (final CommandLine command : arguments.asCommandLineList()) {
            if (command.isUsageHelpRequested() || command.isVersionHelpRequested()) {
                break;
            }
            if (command.getMixins().get(PROCESSORS) instanceof ProcessorOptions processors) {
                processors.apply(command);
            }
            // These commands save no results.
            if (command.getParent() != null && !command.getCommandName().matches("jmh|log|start|store")) {
                chooseHome(command);
            }
        }
        return new CommandLine.RunLast().execute(arguments);
    }

    private static void chooseHome(final CommandLine command) {
        final String home = System.getProperty("balsa.home");
        if (home != null) {
            final Path current = Path.of("");
            final Path output = command.getParseResult().matchedOptionValue("--output", current);
            try {
                System.setProperty(
                        "balsa.home",
                        WorkFolder.choose(Path.of(home), List.of(current, output))
                                .toString());
            } catch (final IOException e) {
                throw new CommandLine.ExecutionException(command, reason(e), e);
            }
        }
    }

    /** Lists the commands that a command line has. {@link ServiceBench} has only some of them. */
    private static String commands(final CommandLine command) {
        final Set<String> names = command.getSubcommands().keySet();
        return names.contains("peers")
                ? COMMANDS
                : COMMANDS.lines()
                        .filter(line -> names.contains(line.strip().split(" ", 2)[0]))
                        .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Adds the command {@code run} if the arguments name no command. A profile with options for {@code peers} is run by that command. */
    static String[] withDefaultCommand(final String... arguments) {
        final List<String> help = List.of("-h", "--help", "-V", "--version");
        final boolean named = arguments.length > 0 && (!arguments[0].startsWith("-") || help.contains(arguments[0]));
        final List<String> completed = new ArrayList<>(named ? List.of() : List.of("run"));
        completed.addAll(List.of(arguments));
        if (completed.get(0).equals("run") && ProfileOptions.isNamedIn(arguments)) {
            completed.set(0, "peers");
        }
        return completed.toArray(new String[0]);
    }

    private static int onBadArgument(final CommandLine.ParameterException error, final String[] arguments) {
        final CommandLine command = error.getCommandLine();
        final String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + error.getMessage() + "; see " + name + " --help");
        return EXIT_USAGE;
    }

    /**
     * Describes an error. If the message of a file system exception is only the file's name, the description also contains the exception's
     * type.
     */
    static String reason(final Exception error) {
        if (error instanceof AccessDeniedException refusal) {
            return "no permission: file=" + refusal.getFile()
                    + "; make it accessible to this user, or work in a checkout or folder of your own";
        }
        final String message = error.getMessage();
        final boolean isFileAlone = error instanceof FileSystemException refusal && refusal.getReason() == null;
        return message == null || isFileAlone ? error.toString() : message;
    }

    private static int onFailure(
            final Exception error, final CommandLine command, final CommandLine.ParseResult arguments) {
        if (Interruption.isEnding()) {
            // Ctrl-C stops the nodes while the run still uses them. Do not report the resulting errors.
            command.getErr()
                    .println(command.getCommandSpec().qualifiedName()
                            + ": interrupted; all nodes are stopped and their data is deleted");
            return EXIT_INVALID;
        }
        command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + reason(error));
        return error instanceof HardwareMismatchException ? EXIT_MISMATCH : EXIT_INVALID;
    }
}
