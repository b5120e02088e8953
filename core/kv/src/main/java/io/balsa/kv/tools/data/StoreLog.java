package io.balsa.kv.tools.data;

import io.balsa.kv.tools.StoreErrors;
import io.balsa.tools.CommandLines;
import io.balsa.tools.data.LogProgram;
import java.io.PrintStream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine;

/** Runs {@link LogProgram} with the store. */
public final class StoreLog {
    private StoreLog() {}

    /** Runs one command, and returns the exit code. */
    public static int run(final String... arguments) {
        return CommandLines.run(commandLine(System.out, SystemNanoClock.INSTANCE), System.out, arguments);
    }

    public static CommandLine commandLine(final PrintStream out, final NanoClock clock) {
        return StoreErrors.reportedBy(LogProgram.commandLine(new StoreService(), out, clock));
    }
}
