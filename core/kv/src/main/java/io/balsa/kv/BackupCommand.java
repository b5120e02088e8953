package io.balsa.kv;

/** Main class of {@code scripts/backup}. */
public final class BackupCommand {
    private BackupCommand() {}

    /** Runs the command that the arguments name, then exits the JVM. */
    public static void main(final String[] arguments) {
        System.exit(Programs.run("io.balsa.kv.tools.data.StoreBackup", arguments));
    }
}
