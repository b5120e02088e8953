package io.balsa.simulation.fault;

import io.balsa.client.ResponseStatus;
import io.balsa.simulation.Moment;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts how often each {@link Effect} occurred. It also records the kinds of faults, their moments, the disk errors and the results
 * reported to clients.
 *
 * <p>Threading: one thread.
 */
public final class Effects {
    /** Results that clients must get for their commands in some run, besides success. */
    private static final ResponseStatus[] TOLD = {
        ResponseStatus.RESPONSE_TOO_LARGE,
        ResponseStatus.OUTCOME_UNKNOWN,
        ResponseStatus.DISK_FULL,
        ResponseStatus.QUERY_FAILED
    };

    private final long[] counts = new long[Effect.values().length];
    private final Set<Object> struck = new HashSet<>();

    /** Counts an effect. */
    public void on(final Effect effect) {
        counts[effect.ordinal()]++;
    }

    /** A client got this result for a command. */
    public void on(final ResponseStatus status) {
        struck.add(status);
    }

    /** A disk had this error. */
    void on(final DiskError error) {
        struck.add(error);
    }

    /** A fault starts. */
    public void onFault(final Fault fault) {
        struck.add(fault.kind());
        struck.add(fault.moment());
    }

    /** Returns whether a fault of this kind has started. */
    public boolean hasStruck(final FaultKind kind) {
        return struck.contains(kind);
    }

    /** Returns whether a disk could not store a snapshot. */
    public boolean hasRefusedSnapshot() {
        return struck.stream()
                .anyMatch(any -> any instanceof DiskError error && error.file().isOfSnapshots());
    }

    /** Adds the effects of another run. */
    public void add(final Effects others) {
        Arrays.setAll(counts, number -> counts[number] + others.counts[number]);
        struck.addAll(others.struck);
    }

    private long of(final Effect effect) {
        return counts[effect.ordinal()];
    }

    /** Returns everything that never occurred: effects, kinds of faults, moments and disk errors. */
    public List<Object> missing() {
        return Stream.of(Effect.values(), FaultKind.values(), Moment.values(), DiskError.ALL.toArray(), TOLD)
                .flatMap(Arrays::stream)
                .filter(any -> any instanceof Effect effect ? of(effect) == 0 : !struck.contains(any))
                .toList();
    }
}
