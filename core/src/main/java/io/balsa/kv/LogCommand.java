package io.balsa.kv;

import io.balsa.kv.tools.LogProgram;

/** Main class of {@code scripts/log}. */
public final class LogCommand {
    private LogCommand() {}

    /** Runs the command that the arguments name, then exits the JVM. */
    public static void main(final String[] arguments) {
        CommandLineLibrary.require();
        LogProgram.main(arguments);
    }
}
