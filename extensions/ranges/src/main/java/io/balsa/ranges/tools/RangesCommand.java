package io.balsa.ranges.tools;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.balsa.ranges.RangeBackup;
import io.balsa.ranges.RangeStore;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The main class of {@code scripts/ranges}, with the commands that need no class of their own. */
@Command(
        name = "ranges",
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs and uses the range store: sorted keys with transactions, on any number of hosts.",
        footer = {
            "",
            "In a checkout, scripts/ranges without a command gives a tour: hosts in a temporary folder split",
            "their ranges under load, a host joins, one is killed, and the history of all calls is checked.",
            "",
            "Exit codes: 0 done, 1 failed or no such key, 2 wrong arguments, 3 done, but the output is lost."
        })
public final class RangesCommand {
    private static final String JSON = "Print the result as a JSON object.";

    @FunctionalInterface
    private interface BackupWork {
        RangeBackup run(Consumer<String> progress) throws IOException;
    }

    private final PrintStream out;

    @Spec
    private CommandSpec spec;

    private RangesCommand(final PrintStream out) {
        this.out = out;
    }

    public static void main(final String[] arguments) {
        System.exit(CommandLines.run(commandLine(System.out), System.out, arguments));
    }

    static CommandLine commandLine(final PrintStream out) {
        return CommandLines.of(
                new RangesCommand(out),
                new StartCommand(out),
                new ServeCommand(),
                new StatusCommand(out),
                new KeyCommands.Get(out),
                new KeyCommands.Put(),
                new KeyCommands.Delete(),
                new KeyCommands.Scan(out));
    }

    @Command(description = "Stop the cluster on this machine, or one of its hosts. The data stays.")
    void stop(
            @Parameters(paramLabel = "I", arity = "0..1", description = "The host; default: all.")
                    final @Nullable Integer hostId,
            @Option(names = "--dir", paramLabel = "DIR", description = LocalCluster.FOLDER_HELP)
                    final @Nullable Path folder) {
        final LocalCluster cluster = new LocalCluster(folder);
        cluster.stop(hostId == null ? cluster.ids() : List.of(hostId), out::println);
    }

    @Command(
            name = "end-snapshot",
            description = "End a snapshot that its client keeps open. Its further reads may fail.")
    void endSnapshot(
            @Parameters(paramLabel = "SNAPSHOT", description = "As 'status' shows it.") final String name,
            @Mixin final StoreOptions options) {
        try (OpenSnapshots snapshots = new OpenSnapshots(options.config())) {
            snapshots.end(name);
            out.println("the snapshot has ended");
        }
    }

    @Command(description = "Save the store as it is at one moment, while writes continue.")
    void backup(
            @Parameters(paramLabel = "FOLDER", description = "A new or empty folder.") final Path folder,
            @Mixin final StoreOptions options,
            @Option(names = "--json", description = JSON) final boolean isJson) {
        try (RangeStore store = options.open()) {
            report("saved", isJson, progress -> store.backup(folder, progress));
        }
    }

    @Command(description = "Check that a backup is whole. Needs no store.")
    void verify(
            @Parameters(paramLabel = "FOLDER", description = "The backup.") final Path folder,
            @Option(names = "--json", description = JSON) final boolean isJson) {
        report("the backup is whole", isJson, progress -> RangeBackup.verify(folder, progress));
    }

    @Command(description = "Load a backup into an empty store. After an interruption, run this command again.")
    void restore(
            @Parameters(paramLabel = "FOLDER", description = "The backup.") final Path folder,
            @Mixin final StoreOptions options,
            @Option(names = "--json", description = JSON) final boolean isJson) {
        try (RangeStore store = options.open()) {
            report("restored", isJson, progress -> store.restore(folder, progress));
        }
    }

    private void report(final String result, final boolean isJson, final BackupWork work) {
        try {
            final RangeBackup backup = work.run(spec.commandLine().getErr()::println);
            out.println(
                    isJson
                            ? JsonNodeFactory.instance
                                    .objectNode()
                                    .put("version", backup.version())
                                    .put("keys", backup.keys())
                                    .put("bytes", backup.bytes())
                            : result + ": version=" + backup.version() + ", keys=" + backup.keys() + ", bytes="
                                    + backup.bytes());
        } catch (final IOException e) {
            // The message of a subclass is only a path.
            throw new ClusterException(
                    e.getClass() == IOException.class
                            ? String.valueOf(e.getMessage())
                            : "a file is not usable: cause=" + e + "; check the path and its permissions",
                    e);
        }
    }
}
