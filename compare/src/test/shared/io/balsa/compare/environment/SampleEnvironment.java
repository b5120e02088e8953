package io.balsa.compare.environment;

import io.balsa.compare.environment.Environment.DataDisk;
import io.balsa.compare.environment.Environment.Jvm;
import java.util.List;

/** The environment of an invented machine. */
public final class SampleEnvironment {
    private SampleEnvironment() {}

    /**
     * Returns an environment.
     *
     * @param cpuModel name of the processor
     * @param jvmVersion version of the Java on this machine
     */
    public static Environment of(final String cpuModel, final String jvmVersion) {
        return of(cpuModel, Environment.UNKNOWN, jvmVersion);
    }

    /** Returns an environment with a known generation of the processor. */
    public static Environment of(final String cpuModel, final String cpuGeneration, final String jvmVersion) {
        return new Environment(
                Environment.SCHEMA_VERSION,
                cpuModel,
                cpuGeneration,
                2,
                24L << 30,
                "Some Linux 12",
                "Linux 6.1",
                "none",
                "tsc",
                "madvise",
                0.4,
                new DataDisk("/data", "ext4", "/dev/vda", "rw,relatime"),
                new Jvm("OpenJDK 64-Bit Server VM", "Some Vendor", jvmVersion),
                List.of(),
                List.of(),
                "86efc4900000000000000000000000000000beef",
                false);
    }
}
