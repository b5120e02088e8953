package io.balsa.faults;

import io.balsa.faults.Systems.Harshness;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.run.RunSpec;
import io.balsa.testing.ScriptProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The main class of {@code scripts/simulate --processes}: nodes, and then hosts, under the faults that need no privileges. */
public final class ProcessesCommand {
    private static final String NAME = "simulate";

    @Option(names = "--processes", required = true)
    private long seconds;

    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--nodes")
    private int nodes = Systems.LEAST_VOTERS;

    @Option(names = "--pages")
    private Path pages = Path.of(System.getProperty("balsa.home", "."), "target", "simulations");

    private ProcessesCommand() {}

    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run(NAME, arguments, () -> {
            try {
                return CommandLine.populateCommand(new ProcessesCommand(), arguments)
                        .run();
            } catch (final CommandLine.ParameterException e) {
                return FaultsCommand.refuse(NAME, e.getMessage());
            }
        });
    }

    private int run() throws IOException {
        if (seconds < 1 || nodes < Systems.LEAST_VOTERS || nodes > RunSpec.MOST_NODES) {
            return FaultsCommand.refuse(
                    NAME,
                    "--processes needs at least 1 second and " + Systems.LEAST_VOTERS + " to " + RunSpec.MOST_NODES
                            + " nodes: seconds=" + seconds + ", nodes=" + nodes);
        }
        return Math.max(run(Systems.NODE, "processes"), run(Systems.HOSTS, "host-processes"));
    }

    private int run(final Systems system, final String name) throws IOException {
        final Path folder = Files.createDirectories(pages).toRealPath().resolve(name);
        final Path history = folder.resolve("history.edn");
        IoUtil.delete(folder.toFile(), true);
        try {
            system.run(
                    Files.createDirectories(folder),
                    seed,
                    nodes,
                    Harshness.UNPRIVILEGED,
                    false,
                    Duration.ofSeconds(seconds),
                    history);
            System.out.println("done: seconds=" + seconds + " history=" + history);
            return 0;
        } catch (final SimViolation violation) {
            System.out.println("VIOLATED  " + violation.getMessage() + "\nfiles     " + folder);
            return 1;
        }
    }
}
