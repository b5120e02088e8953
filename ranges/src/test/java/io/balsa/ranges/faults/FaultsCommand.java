package io.balsa.ranges.faults;

import io.balsa.simulation.SimViolation;
import io.balsa.testing.ScriptProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The main class of {@code scripts/ranges-faults}. Its help text describes the options. */
public final class FaultsCommand {
    private static final String NAME = "ranges-faults";
    private static final int LONGEST_SECONDS = 3_600;

    @Option(names = "--seconds")
    private int seconds = 60;

    @Option(names = "--seed")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(names = "--history")
    private Path history;

    private FaultsCommand() {}

    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run(NAME, arguments, () -> {
            try {
                return CommandLine.populateCommand(new FaultsCommand(), arguments)
                        .run();
            } catch (final CommandLine.ParameterException | IOException | UncheckedIOException e) {
                return refuse(e instanceof FileSystemException ? e.toString() : e.getMessage());
            }
        });
    }

    private static int refuse(final String reason) {
        System.err.println(NAME + ": " + reason + "; see scripts/" + NAME + " --help");
        return 2;
    }

    private int run() throws IOException {
        if (seconds < 1 || seconds > LONGEST_SECONDS) {
            return refuse("out of range: --seconds=" + seconds + ", min=1, max=" + LONGEST_SECONDS);
        }
        if (history != null) {
            Files.writeString(history, "");
        }
        final Path folder = Files.createTempDirectory("balsa-" + NAME + "-").toAbsolutePath();
        final String command = "scripts/" + NAME + " --seconds " + seconds + " --seed " + seed;
        System.out.println(command + ", in " + folder);
        try (FaultRun run = new FaultRun(seed, folder)) {
            run.run(Duration.ofSeconds(seconds), history == null ? folder.resolve("history.edn") : history);
        } catch (final SimViolation e) {
            System.out.println("FAILED, " + e.property() + ": " + e.text() + "\nThe logs and the disks are in " + folder
                    + ". For the same faults, run: " + command);
            return 1;
        }
        IoUtil.delete(folder.toFile(), false);
        System.out.println("PASSED");
        return 0;
    }
}
