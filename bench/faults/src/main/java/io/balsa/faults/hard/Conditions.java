package io.balsa.faults.hard;

import io.balsa.rig.limits.Container;
import io.balsa.rig.limits.Limits;
import java.util.ArrayList;
import java.util.List;

/** The container of each server: the least memory that the manual asks for, and the flags that its scripts use. */
public enum Conditions {
    /** A user's own program, for which Java chooses the heap and the collector. */
    SERVICE(512),
    /** As {@code scripts/node}, for 128 MiB of data. */
    STORE(768, "-XX:+UseSerialGC", "-Xmx256m", "-XX:MaxDirectMemorySize=4g"),
    /** As {@code scripts/ranges serve}. */
    RANGE_STORE(2048, "-XX:+UseSerialGC", "-Xmx1g", "-XX:MaxDirectMemorySize=4g");

    /** For all servers together, so that a small machine has time left for the clients. */
    private static final double CORES = 1;

    private static final long DISK_BYTES_PER_SECOND = 125_000_000;

    private final long memoryBytes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> flags;

    Conditions(final long memoryMib, final String... flags) {
        memoryBytes = memoryMib << 20;
        this.flags = List.of(flags);
    }

    /** Returns the limits of one server. */
    public Limits limits(final int serverCount) {
        return new Limits(memoryBytes, CORES / serverCount, DISK_BYTES_PER_SECOND);
    }

    /** Returns the flags of a server. If it cannot see its limit, further flags give it about the sizes that it would choose. */
    public List<String> jvmFlags(final Container container) {
        final List<String> all = new ArrayList<>(flags);
        if (!container.limitsMemory()) {
            all.addAll(List.of("-XX:MaxRAM=" + memoryBytes, "-XX:MaxDirectMemorySize=" + memoryBytes * 3 / 8));
        }
        return all;
    }
}
