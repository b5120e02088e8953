package io.balsa.kv.tools.data;

import io.balsa.kv.tools.StoreErrors;
import io.balsa.tools.CommandLines;
import io.balsa.tools.data.BackupProgram;
import java.io.PrintStream;
import picocli.CommandLine;

/** Runs {@link BackupProgram} with the store. */
public final class StoreBackup {
    private StoreBackup() {}

    /** Runs one command, and returns the exit code. */
    public static int run(final String... arguments) {
        return CommandLines.run(commandLine(System.out), System.out, arguments);
    }

    public static CommandLine commandLine(final PrintStream out) {
        return StoreErrors.reportedBy(BackupProgram.commandLine(new StoreService(), System.in, out));
    }
}
