package io.balsa.log.directory;

import io.balsa.disk.StorageIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of {@link DirectoryInspector} for a data directory, without its snapshots.
 *
 * @param path the directory
 * @param identity the node that owns the directory
 * @param isOfWitness whether that node is a witness, whose log and snapshots contain no data
 * @param hardState the slots of the hard state; a damaged one is null. Empty if the file cannot be read at all
 * @param hardStateDamage damage in the hard state that prevents a start, or null
 * @param mustCatchUpTo index that the node must reach again before it votes, 0 for none
 * @param catchUpDamage why the file with {@code mustCatchUpTo} cannot be read, or null
 * @param otherDamage damage in other small files that prevents a start, one line per file
 * @param log result for the log
 */
public record DirectoryInspection(
        Path path,
        StorageIdentity identity,
        boolean isOfWitness,
        List<@Nullable HardStateSlot> hardState,
        @Nullable String hardStateDamage,
        long mustCatchUpTo,
        @Nullable String catchUpDamage,
        List<String> otherDamage,
        LogInspection log) {
    /** Copies the lists. */
    public DirectoryInspection {
        hardState = Collections.unmodifiableList(new ArrayList<>(hardState));
        otherDamage = List.copyOf(otherDamage);
    }

    /** Returns the newer of the two slots of the hard state, or null if both are damaged. */
    public @Nullable HardStateSlot newestHardState() {
        HardStateSlot newest = null;
        for (final HardStateSlot slot : hardState) {
            if (slot != null && (newest == null || slot.sequence() > newest.sequence())) {
                newest = slot;
            }
        }
        return newest;
    }
}
