package io.balsa.snapshot;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link SnapshotInspector} for one file.
 *
 * @param file path of the file
 * @param found description of the snapshot, whose length includes its files, or null if it cannot be read
 * @param damage description of the problem, or null if the file is undamaged
 */
public record SnapshotReport(
        Path file, @Nullable SnapshotFile found, @Nullable String damage) {
    /** Returns whether the file is undamaged and belongs to this node. */
    public boolean isWhole() {
        return damage == null;
    }
}
