package io.balsa.faults;

import io.balsa.faults.Systems.Harshness;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The main class of {@code scripts/faults}. Its help text describes the options. */
public final class FaultsCommand {
    private static final String NAME = "faults";
    private static final int LONGEST_SECONDS = 3_600;

    @Parameters(paramLabel = "SYSTEM")
    private Systems system;

    @Option(names = "--seconds")
    private int seconds = 60;

    @Option(names = "--seed")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(names = "--history")
    private @Nullable Path history;

    @Option(names = "--hard")
    private boolean isHard;

    @Option(names = "--no-placement")
    private boolean lacksPlacement;

    private FaultsCommand() {}

    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run(NAME, arguments, () -> {
            try {
                final FaultsCommand command = new FaultsCommand();
                new CommandLine(command)
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .parseArgs(arguments);
                return command.run();
            } catch (final CommandLine.ParameterException | IOException | UncheckedIOException e) {
                return refuse(NAME, e instanceof FileSystemException ? e.toString() : e.getMessage());
            }
        });
    }

    static int refuse(final String script, final @Nullable String reason) {
        System.err.println(script + ": " + reason + "; see scripts/" + script + " --help");
        return 2;
    }

    private int run() throws IOException {
        if (seconds < 1 || seconds > LONGEST_SECONDS) {
            return refuse(NAME, "out of range: --seconds=" + seconds + ", min=1, max=" + LONGEST_SECONDS);
        }
        if (lacksPlacement && !system.hasHosts()) {
            return refuse(NAME, "--no-placement needs hosts or ranges: system=" + system);
        }
        if (history != null) {
            Files.writeString(history, "");
        }
        final Path folder = Files.createTempDirectory("balsa-" + NAME + "-").toAbsolutePath();
        final String command = "scripts/" + NAME + " " + system + (isHard ? " --hard" : "")
                + (lacksPlacement ? " --no-placement" : "") + " --seconds " + seconds + " --seed " + seed;
        System.out.println(command + ", in " + folder);
        try {
            system.run(
                    folder,
                    seed,
                    Systems.LEAST_VOTERS,
                    isHard ? Harshness.HARD : Harshness.ALL_FAULTS,
                    !lacksPlacement,
                    Duration.ofSeconds(seconds),
                    history == null ? folder.resolve("history.edn") : history);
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
