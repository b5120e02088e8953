package io.balsa.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the <em>stale</em> files of the kept snapshots: the files that the state machine has linked and has since deleted. A database
 * rewrites its files all the time, so each snapshot would soon take as much space as the state.
 *
 * <p>Threading: one thread, which does blocking disk I/O, calls {@link #staleBytes}. Any thread may call {@link #stateBytes}.
 */
public final class CheckpointSpace {
    private record Held(Path path, long length, int linkCount) {}

    private final SnapshotStore store;
    private List<SnapshotFile> snapshots = List.of();
    private Collection<Held> held = List.of();
    private volatile long stateBytes;

    /** Creates an object that has not measured anything yet. */
    public CheckpointSpace(final SnapshotStore store) {
        this.store = store;
    }

    /** Returns the total length of the newest snapshot's files, as of the last call of {@link #staleBytes}. */
    public long stateBytes() {
        return stateBytes;
    }

    /** Returns the total length of the stale files. */
    public long staleBytes() throws IOException {
        if (!snapshots.equals(store.visible())) {
            readLists();
        }
        long bytes = 0;
        for (final Held file : held) {
            bytes += store.disk().linkCount(file.path()) == file.linkCount() ? file.length() : 0;
        }
        return bytes;
    }

    private void readLists() {
        snapshots = store.visible();
        final Map<String, Held> byIdentity = new TreeMap<>();
        List<ListedFile> files = List.of();
        for (final SnapshotFile snapshot : snapshots) {
            files = store.filesListedIn(snapshot.path());
            final Path folder = SnapshotNames.folderOf(snapshot.path(), files);
            files.stream()
                    .filter(ListedFile::isShared)
                    .forEach(file -> byIdentity.merge(
                            file.identity(),
                            new Held(folder.resolve(file.name()), file.length(), 1),
                            (older, newer) -> new Held(newer.path(), newer.length(), older.linkCount() + 1)));
        }
        held = byIdentity.values();
        stateBytes = FileList.bytesOf(files);
    }
}
