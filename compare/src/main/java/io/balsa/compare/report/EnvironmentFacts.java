package io.balsa.compare.report;

import io.balsa.compare.environment.Environment;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts an environment to text. */
public final class EnvironmentFacts {
    /** The name of the fact with the commit. */
    public static final String COMMIT = "commit";

    /** The name of the fact with the load of the machine. */
    public static final String LOAD_AVERAGE = "load average before";

    /** The name of the fact with the JVM flags of the nodes. */
    public static final String NODE_FLAGS = "node flags";

    /** The name of the fact with the JVM flags of the measuring program. */
    public static final String BENCH_FLAGS = "bench flags";

    private EnvironmentFacts() {}

    /** Returns the facts of an environment as a map from name to text, in display order. The names are the same for every environment. */
    public static Map<String, String> of(final Environment environment) {
        final Environment.DataDisk disk = environment.dataDisk();
        final Environment.Jvm jvm = environment.jvm();
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("CPU", environment.processor() + ", " + environment.cores() + " cores");
        facts.put("governor, clock", environment.governor() + ", " + environment.clockSource());
        facts.put(
                "memory",
                Format.digits(environment.memoryBytes() / (double) (1 << 30)) + " GiB, huge pages "
                        + environment.hugePages());
        facts.put("system", environment.operatingSystem() + ", " + environment.kernel());
        facts.put(LOAD_AVERAGE, Format.seconds(environment.loadAverage()));
        facts.put("data on", disk.fileSystem() + " on " + disk.device() + " (" + disk.mountOptions() + ")");
        facts.put("JVM", jvm.name() + " " + jvm.version() + " (" + jvm.vendor() + ")");
        facts.put(NODE_FLAGS, String.join(" ", environment.nodeJvmArguments()));
        facts.put(BENCH_FLAGS, String.join(" ", environment.benchJvmArguments()));
        final boolean isEdited = environment.dirty() && !environment.commit().equals(Environment.UNKNOWN);
        facts.put(COMMIT, environment.commit() + (isEdited ? ", with uncommitted changes" : ""));
        return facts;
    }
}
