package io.balsa.kv;

/** Main class of {@code scripts/log}. */
public final class LogCommand {
    private LogCommand() {}

    /** Runs the command that the arguments name, then exits the JVM. */
    public static void main(final String[] arguments) {
        System.exit(Programs.run("io.balsa.kv.tools.data.StoreLog", arguments));
    }
}
