package io.balsa.log.directory;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.PeerIndexFile;
import io.balsa.log.state.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.collections.MutableLong;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the identity, the hard state, the other small files and the log in a data directory. It changes nothing and takes no lock, so it
 * can also inspect a running node; see {@link LogInspector} for the limitations.
 *
 * <p>Threading: stateless. Errors: {@link StorageException} if the directory does not belong to a node. Damage is reported, not thrown.
 */
public final class DirectoryInspector {
    private DirectoryInspector() {}

    /** Returns the identity of the node that owns a data directory. */
    public static StorageIdentity identityOf(final Disk disk, final Path directory) {
        return DirectoryFiles.identityOf(disk, directory);
    }

    /** Returns whether a data directory belongs to a witness. A witness stores no commands in its log, and no state in its snapshots. */
    public static boolean isOfWitness(final Disk disk, final Path directory) {
        try {
            return IdentityFile.read(disk, directory).isWitness();
        } catch (final IOException e) {
            throw StorageException.of("data directory cannot be used", directory, e);
        }
    }

    /** Returns the origin (the identity) of the log, as stored in a data directory, or {@link Origin#NONE}. */
    public static Origin originOf(final Disk disk, final Path directory) {
        return OriginMark.read(disk, directory, DirectoryFiles.identityOf(disk, directory))
                .origin();
    }

    /** Returns the highest log index that other members have reported to the node, 0 for none. */
    public static long othersIndex(final Disk disk, final Path directory) {
        try {
            return PeerIndexFile.highestIndex(
                    disk, PeerIndexFile.pathIn(directory), DirectoryFiles.identityOf(disk, directory));
        } catch (final IOException e) {
            throw StorageException.of(
                    "the file with the log indexes of the other members cannot be read", directory, e);
        }
    }

    /**
     * Inspects a data directory.
     *
     * @param newestSnapshot supplies the newest snapshot; called only if the manifest of the log is lost
     * @param progress called after each log file, with the number of bytes read
     */
    public static DirectoryInspection inspect(
            final Disk disk,
            final Path directory,
            final Supplier<NewestSnapshot> newestSnapshot,
            final LongConsumer progress) {
        final StorageIdentity identity = DirectoryFiles.identityOf(disk, directory);
        final List<@Nullable HardStateSlot> slots = new ArrayList<>();
        String hardStateDamage = null;
        try {
            for (final StateFile.Slot slot : StateFile.HARD_STATE.inspect(disk, directory, identity)) {
                slots.add(slot == null ? null : new HardStateSlot(slot.sequence(), slot.term(), (int) slot.value()));
            }
            if (slots.stream().allMatch(slot -> slot == null)) {
                hardStateDamage = "hard state is damaged: file=" + StateFile.HARD_STATE.pathIn(directory)
                        + ", expected=a term and a vote, found=wrong checksums in both slots; replace this node";
            }
        } catch (final StorageException e) {
            hardStateDamage = e.getMessage();
        }
        final List<String> otherDamage = new ArrayList<>();
        noteDamage(otherDamage, () -> StateFile.MEMBERSHIP.read(disk, directory, identity));
        noteDamage(otherDamage, () -> PeerIndexFile.highestIndex(disk, PeerIndexFile.pathIn(directory), identity));
        long mustCatchUpTo = 0;
        String catchUpDamage = null;
        try {
            mustCatchUpTo = StateFile.CATCH_UP.read(disk, directory, identity).value();
        } catch (final StorageException e) {
            catchUpDamage = e.getMessage();
        }
        return new DirectoryInspection(
                directory,
                identity,
                isOfWitness(disk, directory),
                slots,
                hardStateDamage,
                mustCatchUpTo,
                catchUpDamage,
                otherDamage,
                LogInspector.inspect(disk, DirectoryFiles.logOf(directory), identity, newestSnapshot, progress));
    }

    /**
     * Inspects a damaged log in the same way as a repair: damage is ignored if the newest snapshot covers the damaged entries. The result
     * then describes a log that begins after the damage.
     */
    public static LogInspection inspectBehind(final Disk disk, final Path directory, final NewestSnapshot snapshot) {
        return LogInspector.inspectBehind(
                snapshot, disk, DirectoryFiles.logOf(directory), DirectoryFiles.identityOf(disk, directory));
    }

    /** Returns the highest index that the node with this damaged log may have acknowledged. */
    public static long highestIndex(final Disk disk, final Path directory, final LogInspection damaged) {
        try {
            return LogRepair.highestIndex(disk, damaged);
        } catch (final IOException e) {
            throw StorageException.of("log cannot be read", directory, e);
        }
    }

    /**
     * Returns the term of an entry, or 0 if the log does not contain the entry. The index may also be the one just before the log's
     * first entry.
     */
    public static long termAt(final Disk disk, final LogInspection log, final long index) {
        if (index == log.baseIndex()) {
            return log.baseTerm();
        }
        final MutableLong found = new MutableLong();
        for (final SegmentReport segment : log.usableSegments()) {
            if (index >= segment.firstIndex() && index <= segment.lastIndex()) {
                LogInspector.forEachEntry(disk, segment.file(), (at, term, type, buffer, offset, length) -> {
                    if (at == index) {
                        found.set(term);
                    }
                });
                if (found.get() == 0 && !disk.exists(segment.file())) {
                    throw new StorageException(
                            "the log has changed while it was read: removed=" + segment.file() + "; try again");
                }
            }
        }
        return found.get();
    }

    /** Reads a file in the same way as a starting node. */
    @FunctionalInterface
    private interface Reading {
        void run() throws IOException;
    }

    private static void noteDamage(final List<String> damage, final Reading reading) {
        try {
            reading.run();
        } catch (final IOException | StorageException e) {
            damage.add(String.valueOf(e.getMessage()));
        }
    }
}
