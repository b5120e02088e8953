package io.balsa.ranges.tools;

import io.balsa.tools.CommandLines;
import picocli.CommandLine.Command;

/** The main class of {@code scripts/ranges}. */
@Command(name = "ranges", synopsisSubcommandLabel = "COMMAND", description = "Runs and uses the range store.")
public final class RangesCommand {
    private RangesCommand() {}

    public static void main(final String[] arguments) {
        System.exit(CommandLines.run(CommandLines.of(new RangesCommand(), new ServeCommand()), System.out, arguments));
    }
}
