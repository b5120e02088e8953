package io.balsa.simulation.fault;

import io.balsa.disk.IoFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A kind of disk error.
 *
 * @param refusal the failing operation: sync or write
 * @param file kind of file
 */
public record DiskError(IoFault refusal, FileKind file) {
    /** All errors that a node can encounter. */
    static final List<DiskError> ALL = all();

    private static List<DiskError> all() {
        final List<DiskError> errors = new ArrayList<>();
        for (final FileKind file : FileKind.values()) {
            errors.add(new DiskError(IoFault.WRITE, file));
            if (file != FileKind.PEERS && file != FileKind.SNAPSHOT) {
                errors.add(new DiskError(IoFault.FORCE, file));
            }
        }
        return List.copyOf(errors);
    }

    /** Returns the error for a fault of type {@link FaultKind#SYNC_ERROR} or {@link FaultKind#WRITE_ERROR}. */
    public static DiskError of(final Fault fault) {
        final IoFault refusal = fault.kind() == FaultKind.SYNC_ERROR ? IoFault.FORCE : IoFault.WRITE;
        final List<DiskError> drawn = ALL.stream()
                .filter(error -> error.refusal == refusal && error.file.isWrittenAt(fault.moment()))
                .toList();
        return drawn.get((int) (fault.parameter() % drawn.size()));
    }

    @Override
    public String toString() {
        return "cannot " + (refusal + " " + file).toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
