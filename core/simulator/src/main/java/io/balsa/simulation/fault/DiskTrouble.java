package io.balsa.simulation.fault;

import io.balsa.disk.IoFault;
import io.balsa.disk.SimDisk;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets some disk operations fail for a while. This also affects processes that start meanwhile, because many files are only written at a
 * start.
 *
 * <p>Threading: one thread.
 */
public final class DiskTrouble {
    private final Effects effects;
    private final Runnable onUnreadable;
    private final Map<IoFault, DiskError> errors = new EnumMap<>(IoFault.class);
    private final Set<Path> refusedFiles = new HashSet<>();
    private SimDisk disk = new SimDisk();

    /** @param onUnreadable called after a failed read */
    public DiskTrouble(final Effects effects, final Runnable onUnreadable) {
        this.effects = effects;
        this.onUnreadable = onUnreadable;
    }

    /** Called before a process starts on a disk. */
    public void onStart(final SimDisk newDisk) {
        refusedFiles.clear();
        disk = newDisk;
        disk.whenRefusing(this::onRefused);
        apply();
    }

    /** Starts an error. It replaces an earlier error of the same kind of operation. */
    public void begin(final DiskError error) {
        errors.put(error.refusal(), error);
        apply();
    }

    /** Ends the failures of this kind of operation. */
    public void end(final IoFault refusal) {
        errors.remove(refusal);
        apply();
    }

    private void apply() {
        disk.failForceIf(isRefused(errors.get(IoFault.FORCE)));
        disk.failWriteIf(isRefused(errors.get(IoFault.WRITE)));
    }

    private static Predicate<Path> isRefused(final @Nullable DiskError error) {
        return error == null ? path -> false : error.file()::includes;
    }

    /** Returns whether an operation on a file failed for this process. The file may then remain, because it could not be deleted. */
    public boolean hasRefused(final Path file) {
        return refusedFiles.contains(file);
    }

    private void onRefused(final IoFault refusal, final Path path) {
        refusedFiles.add(path);
        if (refusal == IoFault.READ) {
            onUnreadable.run();
        }
        final DiskError error = errors.get(refusal);
        if (error != null) {
            effects.on(error);
        }
        effects.on(
                switch (refusal) {
                    case FORCE -> Effect.FORCE_REFUSED;
                    case WRITE -> Effect.WRITE_REFUSED;
                    case READ -> Effect.READ_REFUSED;
                    case ROOM -> Effect.ROOM_REFUSED;
                });
    }
}
