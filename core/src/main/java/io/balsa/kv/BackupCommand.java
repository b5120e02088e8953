package io.balsa.kv;

import io.balsa.kv.tools.BackupProgram;

/** Main class of {@code scripts/backup}. */
public final class BackupCommand {
    private BackupCommand() {}

    /** Runs the command that the arguments name, then exits the JVM. */
    public static void main(final String[] arguments) {
        CommandLineLibrary.require();
        BackupProgram.main(arguments);
    }
}
