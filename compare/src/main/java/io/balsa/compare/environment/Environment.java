package io.balsa.compare.environment;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The environment of a measurement, saved as {@code env.json}. A value that the system does not provide is {@value #UNKNOWN}.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increases if a field changes its meaning or is removed
 * @param cpuModel name of the processor, and then the value of {@code --quota} if it was given
 * @param cpuGeneration family and model number of the processor, such as {@code 26-2}; useful if a virtual machine hides the full name
 * @param cores number of processors that the JVM may use
 * @param memoryBytes memory of the machine
 * @param governor frequency governor of the first core; virtual machines usually have none
 * @param hugePages mode of transparent huge pages
 * @param loadAverage load average over one minute, at the start of the run
 * @param benchJvmArguments flags of the JVM that sends the load and runs the benchmarks
 * @param nodeJvmArguments flags of each node's JVM
 * @param commit full hash
 * @param dirty whether the work tree had uncommitted changes outside {@code results}
 */
public record Environment(
        int schemaVersion,
        String cpuModel,
        String cpuGeneration,
        int cores,
        long memoryBytes,
        String operatingSystem,
        String kernel,
        String governor,
        String clockSource,
        String hugePages,
        double loadAverage,
        DataDisk dataDisk,
        Jvm jvm,
        List<String> benchJvmArguments,
        List<String> nodeJvmArguments,
        String commit,
        boolean dirty) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;

    /** Placeholder for a value that the system does not provide. */
    public static final String UNKNOWN = "unknown";

    /**
     * The file system with the data of the nodes.
     *
     * @param fileSystem type of the file system, such as ext4 or tmpfs
     * @param device the underlying device
     * @param mountOptions options as the kernel lists them
     */
    public record DataDisk(String directory, String fileSystem, String device, String mountOptions) {
        /** Returns whether the file system is in memory. A sync then writes to no disk, so results for durable writes are meaningless. */
        public boolean inMemory() {
            return fileSystem.equals("tmpfs") || fileSystem.equals("ramfs");
        }
    }

    /**
     * The JVM of the benchmarks and nodes.
     *
     * @param version version of the JVM, such as 17.0.15+6
     */
    public record Jvm(String name, String vendor, String version) {}

    /** Returns the name of the processor, with its generation if known. */
    public String processor() {
        return cpuGeneration.equals(UNKNOWN) ? cpuModel : cpuModel + " " + cpuGeneration;
    }

    /**
     * Returns a name for the hardware: processor, cores and memory. Two results are comparable only if this name is the same for both. The
     * name is valid as a directory name.
     */
    public String fingerprint() {
        final String model = processor()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return model + "-" + cores + "c-" + Math.round(memoryBytes / (double) (1L << 30)) + "g";
    }

    /**
     * Returns how this environment differs from another one on the same hardware: JVM, kernel, flags, file system and so on. The commit is
     * not compared.
     *
     * @return one line per difference, such as {@code jvm: 17.0.15+6 then, 25.0.1 now}
     */
    public List<String> differencesTo(final Environment now) {
        final List<String> differences = new ArrayList<>();
        compare(differences, "jvm", jvm.vendor() + " " + jvm.version(), now.jvm.vendor() + " " + now.jvm.version());
        compare(differences, "kernel", kernel, now.kernel);
        compare(differences, "operating system", operatingSystem, now.operatingSystem);
        compare(differences, "governor", governor, now.governor);
        compare(differences, "clock source", clockSource, now.clockSource);
        compare(differences, "huge pages", hugePages, now.hugePages);
        compare(differences, "file system", dataDisk.fileSystem(), now.dataDisk.fileSystem());
        compare(differences, "flags", String.join(" ", benchJvmArguments), String.join(" ", now.benchJvmArguments));
        return differences;
    }

    private static void compare(
            final List<String> differences, final String what, final String then, final String now) {
        if (!then.equals(now)) {
            differences.add(what + ": " + then + " then, " + now + " now");
        }
    }

    /** Returns a copy of this environment with another commit and other flags for the benchmark JVM. */
    public Environment of(final String otherCommit, final List<String> jvmArguments, final boolean otherDirty) {
        return new Environment(
                schemaVersion,
                cpuModel,
                cpuGeneration,
                cores,
                memoryBytes,
                operatingSystem,
                kernel,
                governor,
                clockSource,
                hugePages,
                loadAverage,
                dataDisk,
                jvm,
                jvmArguments,
                nodeJvmArguments,
                otherCommit,
                otherDirty);
    }

    /** Returns a copy of this environment with another JVM and other flags for the nodes. */
    public Environment withNodes(final Jvm otherJvm, final List<String> jvmArguments) {
        return new Environment(
                schemaVersion,
                cpuModel,
                cpuGeneration,
                cores,
                memoryBytes,
                operatingSystem,
                kernel,
                governor,
                clockSource,
                hugePages,
                loadAverage,
                dataDisk,
                otherJvm,
                benchJvmArguments,
                jvmArguments,
                commit,
                dirty);
    }

    /** Returns the first seven digits of the commit. */
    public String commit7() {
        return commit.length() > 7 ? commit.substring(0, 7) : commit;
    }
}
