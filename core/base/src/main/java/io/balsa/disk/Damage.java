package io.balsa.disk;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;

/** Creates the exceptions for damaged storage. Each message says what the operator can do. */
public final class Damage {
    /** Name of the log's subdirectory. Damaged files in it can be repaired. */
    public static final String LOG_DIRECTORY = "log";
    /** Name of the snapshots' subdirectory. If a snapshot in it is damaged, the node may be able to use another snapshot. */
    public static final String SNAPSHOT_DIRECTORY = "snapshots";

    /** Name of the subdirectory of a host with the shared logs. The log of loop 0 is in {@code loops/0/log}. */
    public static final String LOOPS_DIRECTORY = "loops";

    private static final String REPLACE =
            "restore the data directory from a copy taken after the node last stopped, or replace this node";

    private Damage() {}

    /** Returns the exception for bytes with a wrong value. */
    public static StorageException at(final Path file, final long offset, final String expected, final String found) {
        return StorageException.ofDamage(
                "storage is damaged: file=" + file + ", offset=" + offset + ", expected=" + expected + ", found="
                        + found,
                wayOut(file),
                null);
    }

    /**
     * Returns the exception for bytes that the disk cannot read. If the file was closed during the read, for example by an interrupt,
     * the exception does not report damage.
     *
     * @param e the read error, whose message contains the file and the offset
     */
    public static StorageException unreadable(final Path file, final IOException e) {
        if (e.getCause() instanceof ClosedChannelException) {
            return new StorageException("reading was stopped: " + e.getMessage() + "; start the node again", e);
        }
        return StorageException.ofDamage(
                "storage is damaged, the disk cannot read it: " + e.getMessage(), wayOut(file), e);
    }

    /** Returns the exception for a missing file. */
    public static StorageException missing(final Path file, final String found) {
        return StorageException.ofDamage(
                "storage is damaged: a file is missing, expected=" + file + ", found=" + found, wayOut(file), null);
    }

    /**
     * Returns what the operator can do. Only the log can be repaired: {@code scripts/log} removes the damaged entries, and the node gets
     * them again from other members. The hard state cannot be repaired, because no other member knows the vote of this node. A damaged
     * snapshot can only be replaced by another snapshot and the log after it.
     */
    private static String wayOut(final Path file) {
        final Path parent = file.toAbsolutePath().getParent();
        if (parent != null && parent.endsWith(LOG_DIRECTORY)) {
            final boolean isShared = parent.resolve("../..").normalize().endsWith(LOOPS_DIRECTORY);
            return "nothing was changed; the command " + PathText.command("log repair ")
                    + PathText.quoted(
                            parent.resolve(isShared ? "../../.." : "..").normalize())
                    + " removes the damaged part of the log and the entries after it."
                    + " The node then gets the removed entries from the other members";
        }
        return parent != null && parent.endsWith(SNAPSHOT_DIRECTORY)
                ? "the node can start from another, undamaged snapshot if the log has all entries after that snapshot;"
                        + " otherwise "
                        + REPLACE
                : "nothing was changed; " + REPLACE;
    }
}
