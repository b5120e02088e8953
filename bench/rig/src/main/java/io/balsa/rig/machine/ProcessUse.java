package io.balsa.rig.machine;

import org.jspecify.annotations.Nullable;

/**
 * The processor time of a set of processes. Both times are 0 if the system does not report them.
 *
 * @param cpuNs time of all threads
 * @param compilerNs time of the JIT compiler's threads
 */
public record ProcessUse(long cpuNs, long compilerNs) {
    /** The use of no process. */
    public static final ProcessUse NONE = new ProcessUse(0, 0);

    /** Adds the use of other processes. */
    public ProcessUse plus(final ProcessUse other) {
        return new ProcessUse(cpuNs + other.cpuNs, compilerNs + other.compilerNs);
    }

    /** Returns the use since an earlier reading. */
    public ProcessUse since(final ProcessUse earlier) {
        return new ProcessUse(cpuNs - earlier.cpuNs, compilerNs - earlier.compilerNs);
    }

    /** Returns the compiler's share of the processor time, from 0 to 1; null if no time is known. */
    public @Nullable Double compilerShare() {
        return cpuNs <= 0 ? null : Math.min(1, compilerNs / (double) cpuNs);
    }
}
