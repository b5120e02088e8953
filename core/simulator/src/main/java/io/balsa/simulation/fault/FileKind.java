package io.balsa.simulation.fault;

import io.balsa.simulation.Moment;
import io.balsa.simulation.settings.SimSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Kinds of files on a node's disk. {@code DataDirectory} and {@link io.balsa.snapshot.SnapshotStore} describe their content.
 */
public enum FileKind {
    /** Log segments, including the spare. */
    SEGMENT("/log/\\d+\\.log(\\.cut)?(\\.tmp)?"),
    MARKER("/log/marker(\\.tmp)?"),
    HARD_STATE("/hard-state"),
    CATCH_UP("/catch-up"),
    MEMBERSHIP("/membership"),
    IDENTITY("/node\\.id(\\.tmp)?"),
    /** Forced only for the first value of each member. */
    PEERS("/peers"),
    /** The content is also in the log or known to the other members. */
    ORIGIN("/origin"),
    /** Written and synced under another name, and then renamed. */
    SNAPSHOT("/snapshots/.*\\.snapshot"),
    UNFINISHED_SNAPSHOT("/snapshots/.*\\.unfinished"),
    PARTIAL_SNAPSHOT("/snapshots/.*\\.partial"),
    DATA_DIRECTORY(""),
    LOG_DIRECTORY("/log"),
    SNAPSHOT_DIRECTORY("/snapshots");

    private static final String SNAPSHOTS = "/snapshots";

    private final String nameInDirectory;
    private final Pattern name;

    FileKind(final String nameInDirectory) {
        this.nameInDirectory = nameInDirectory;
        name = Pattern.compile(
                "(\\w:)?" + SimSettings.DIRECTORIES + "\\d+(/loops/\\d+|/groups/\\d+)?" + nameInDirectory);
    }

    /** Returns the kind of a file or directory. Others, such as a lock file, have the kind of their directory. */
    public static FileKind of(final Path path) {
        return Stream.of(values())
                .filter(kind -> kind.includes(path))
                .findFirst()
                .orElseGet(() -> of(Objects.requireNonNull(path.getParent())));
    }

    /** Returns whether a file or directory of any node has this kind. */
    public boolean includes(final Path path) {
        return name.matcher(path.toString().replace(File.separatorChar, '/')).matches();
    }

    /**
     * Returns whether a node will probably write to such a file soon after a moment, so that a fault at that moment has an effect. For
     * this, the leader gets a request for a snapshot.
     */
    boolean isWrittenAt(final Moment moment) {
        return switch (moment) {
            case LEADING -> isOfSnapshots() && this != PARTIAL_SNAPSHOT;
            case SNAPSHOT_OFFERED -> this == PARTIAL_SNAPSHOT;
            case EMPTY_DISK -> !isOfSnapshots();
            default -> true;
        };
    }

    public boolean isOfTheLog() {
        return nameInDirectory.startsWith(LOG_DIRECTORY.nameInDirectory);
    }

    public boolean isOfSnapshots() {
        return nameInDirectory.startsWith(SNAPSHOTS);
    }
}
