package io.balsa.disk;

import java.io.IOException;
import java.nio.file.Path;

/** The lock is already held, by this or another process. */
public final class DiskLockedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String holder;

    /** Creates the exception for a lock file and the text that its holder wrote there. */
    public DiskLockedException(final Path file, final String holder) {
        super("locked: file=" + file + ", holder=" + holder);
        this.holder = holder;
    }

    /** Returns the text that identifies the holder. */
    public String holder() {
        return holder;
    }

    /** Returns advice for the user on how to release the lock. Assumes that the holder is a process id. */
    public String advice() {
        // The text says "probably", because a process in another container can have the same id.
        return holder.equals(Long.toString(ProcessHandle.current().pid()))
                ? "this is probably another node of this program: close it first,"
                : "stop that process";
    }
}
