package io.balsa.ranges.tools;

import io.balsa.tools.CommandLines;
import io.balsa.tools.setup.SetupCommand;
import io.balsa.tools.setup.Store;
import java.io.PrintStream;
import picocli.CommandLine;

/** The program of {@code balsa setup} if the arguments have settings that only the range store can check. */
public final class RangesSetup {
    private RangesSetup() {}

    /** Exits with a code of {@link CommandLines}. */
    public static void main(final String[] arguments) {
        System.exit(CommandLines.run(commandLine(System.out), System.out, arguments));
    }

    static CommandLine commandLine(final PrintStream out) {
        return CommandLines.of(new SetupCommand(out, Store.RANGES, LocalSettings::configOf));
    }
}
