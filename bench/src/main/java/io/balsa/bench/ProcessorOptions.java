package io.balsa.bench;

import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.rig.limits.OwnProcessors;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that limit the processors of a whole command: of the suite, its clients, and the nodes of all systems. */
final class ProcessorOptions {
    private static final double LEAST_QUOTA = 0.1;

    @Option(
            names = "--cores",
            paramLabel = "N",
            description = "Run all processes on this machine on only N of its cores. This helps if a hypervisor pauses"
                    + " the machine whenever all cores are in use. Needs Linux.")
    private @Nullable Integer cores;

    @Option(
            names = "--quota",
            paramLabel = "CORES",
            description = "Give all processes on this machine together only this much processor time, such as 1.5, as a"
                    + " container does. Needs Linux, and the right to create a control group.")
    private @Nullable Double quota;

    /** Limits this process, before it starts any other. */
    void apply(final CommandLine command) {
        final int available = Runtime.getRuntime().availableProcessors();
        if (cores != null && (cores < 1 || cores > available)) {
            throw new ParameterException(command, "--cores: found=" + cores + ", expected=1 to " + available);
        }
        final int most = cores == null ? available : cores;
        if (quota != null && !(quota >= LEAST_QUOTA && quota <= most)) {
            throw new ParameterException(
                    command, "--quota: found=" + quota + ", expected=" + LEAST_QUOTA + " to " + most);
        }
        try {
            if (cores != null) {
                OwnProcessors.confine(cores);
            }
        } catch (final IOException e) {
            throw new ParameterException(command, "--cores needs Linux with taskset: cause=" + e, e);
        }
        try {
            if (quota != null) {
                OwnProcessors.limit(quota);
                EnvironmentReader.noteQuota(
                        BigDecimal.valueOf(quota).stripTrailingZeros().toPlainString());
            }
        } catch (final IOException e) {
            throw new ParameterException(
                    command, "--quota needs a control group: cause=" + e + "; run as root, or use --cores", e);
        }
    }
}
