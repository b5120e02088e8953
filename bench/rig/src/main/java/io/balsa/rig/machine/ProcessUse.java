package io.balsa.rig.machine;

import org.jspecify.annotations.Nullable;

/**
 * The processor time of a set of processes. Both times are 0 if the system does not report them.
 *
 * @param cpuNs time of all threads
 * @param compilerNs time of the JIT compiler's threads
 * @param seesCompiler whether any such thread was found. Otherwise {@code compilerNs} proves nothing
 */
public record ProcessUse(long cpuNs, long compilerNs, boolean seesCompiler) {
    /** The use of no process. */
    public static final ProcessUse NONE = new ProcessUse(0, 0, false);

    /** Creates the use of processes whose compilers are known. */
    public ProcessUse(final long cpuNs, final long compilerNs) {
        this(cpuNs, compilerNs, true);
    }

    /** Adds the use of other processes. */
    public ProcessUse plus(final ProcessUse other) {
        return new ProcessUse(cpuNs + other.cpuNs, compilerNs + other.compilerNs, seesCompiler || other.seesCompiler);
    }

    /** Returns the use since an earlier reading. */
    public ProcessUse since(final ProcessUse earlier) {
        return new ProcessUse(cpuNs - earlier.cpuNs, compilerNs - earlier.compilerNs, seesCompiler);
    }

    /** Returns the compiler's share of the processor time, from 0 to 1; null if it is unknown. */
    public @Nullable Double compilerShare() {
        return cpuNs <= 0 || !seesCompiler ? null : Math.min(1, compilerNs / (double) cpuNs);
    }
}
