package io.balsa.bench.doctor;

import io.balsa.bench.probe.HiccupProbe;
import io.balsa.bench.probe.StallProbe;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.environment.Environment;
import io.balsa.rig.limits.OwnProcessors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks in a few seconds whether a machine is fit for measurements. */
public final class Doctor {
    private static final double BUSY_SHARE = 0.25;
    private static final double MOST_PRESSURE_PERCENT = 5;
    private static final double LONG_HICCUP_MS = 5;
    private static final double MOST_STALLED = 0.01;
    private static final double PERCENT = 100;
    private static final int FEW_CORES = 4;
    private static final long LEAST_FREE_BYTES = 4L << 30;
    private static final double GIBIBYTE = 1L << 30;
    private static final double NS_PER_MS = 1e6;
    /**
     * Clock sources that are slow, because each read of the clock accesses a device. All other clock sources are read with a processor
     * instruction.
     */
    private static final Set<String> SLOW_CLOCKS = Set.of("hpet", "acpi_pm", "jiffies", "refined-jiffies", "pit");

    private static final Path KERNEL_SYMBOLS = Path.of("/proc/kallsyms");
    private static final int KERNEL_SYMBOLS_READ = 100;

    private final Environment environment;
    private final Path data;
    private final List<Finding> findings = new ArrayList<>();

    private Doctor(final Environment environment, final Path data) {
        this.environment = environment;
        this.data = data;
    }

    /**
     * Examines this machine.
     *
     * @param data an existing directory on the disk that holds the data of the runs
     * @param hiccupNs how long to check whether sleeping threads wake up late
     * @return the findings, in the order in which to show them
     * @throws IOException if the free space cannot be read or the disk fails
     * @throws InterruptedException if the thread is interrupted
     */
    public static List<Finding> examine(final Environment environment, final Path data, final long hiccupNs)
            throws IOException, InterruptedException {
        final Doctor doctor = new Doctor(environment, data);
        doctor.cores();
        doctor.governor();
        doctor.clock();
        doctor.load();
        doctor.pressure("cpu");
        doctor.pressure("io");
        doctor.hiccups(hiccupNs);
        doctor.stalls(hiccupNs);
        doctor.disk();
        doctor.space();
        doctor.profiling();
        return List.copyOf(doctor.findings);
    }

    private void cores() {
        final String found = environment.cores() + " of " + environment.cpuModel();
        findings.add(
                environment.cores() >= FEW_CORES
                        ? Finding.good("cores", found)
                        : Finding.noisy(
                                "cores",
                                found,
                                "the load generator and the nodes share the cores: compare figures only within one"
                                        + " run; to compare two branches, use bench compare"));
    }

    private void governor() {
        final String governor = environment.governor();
        findings.add(
                governor.equals("none") || governor.equals("performance") || governor.equals(Environment.UNKNOWN)
                        ? Finding.good("frequency governor", governor)
                        : Finding.noisy(
                                "frequency governor",
                                governor,
                                "the clock speed of the cores changes with the load: run cpupower frequency-set -g"
                                        + " performance"));
    }

    private void clock() {
        final String source = environment.clockSource();
        findings.add(
                SLOW_CLOCKS.contains(source)
                        ? Finding.noisy(
                                "clock source",
                                source,
                                "reading the time is slow on this machine, so every time stamp costs more")
                        : Finding.good("clock source", source));
    }

    private void load() {
        final String found = String.format(Locale.ROOT, "%.2f over the last minute", environment.loadAverage());
        findings.add(
                environment.loadAverage() <= BUSY_SHARE * environment.cores()
                        ? Finding.good("load of the machine", found)
                        : Finding.noisy(
                                "load of the machine", found, "other programs are running: stop them, or wait"));
    }

    private void pressure(final String resource) {
        final Optional<Double> percent = pressurePercent(resource);
        final String subject = resource + " pressure";
        if (percent.isEmpty()) {
            findings.add(Finding.noisy(
                    subject, "unknown", "this kernel does not report waiting tasks; it was built without CONFIG_PSI"));
            return;
        }
        final String found = String.format(Locale.ROOT, "tasks waited %.1f%% of the last 10 s", percent.get());
        findings.add(
                percent.get() <= MOST_PRESSURE_PERCENT
                        ? Finding.good(subject, found)
                        : Finding.noisy(subject, found, "other programs already compete for this resource"));
    }

    private static Optional<Double> pressurePercent(final String resource) {
        try {
            final String some =
                    Files.readAllLines(Path.of("/proc/pressure", resource)).get(0);
            final int from = some.indexOf("avg10=") + "avg10=".length();
            return Optional.of(Double.valueOf(some.substring(from, some.indexOf(' ', from))));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    private void hiccups(final long durationNs) {
        final LatencySummary hiccups = LatencySummary.of(HiccupProbe.run(durationNs));
        final String found = String.format(
                Locale.ROOT,
                "p50 %.2f ms, p99.9 %.2f ms, max %.2f ms",
                hiccups.p50Ns() / NS_PER_MS,
                hiccups.p999Ns() / NS_PER_MS,
                hiccups.maxNs() / NS_PER_MS);
        findings.add(
                hiccups.p999Ns() <= LONG_HICCUP_MS * NS_PER_MS
                        ? Finding.good("wake-up delay", found)
                        : Finding.noisy(
                                "wake-up delay",
                                found,
                                "under load, the highest latencies will be at least as long as this delay"));
    }

    private void stalls(final long durationNs) throws IOException, InterruptedException {
        final long throttledNs = OwnProcessors.throttledNs();
        final StallProbe.Stalls stalls = StallProbe.run(data, durationNs);
        final String found = String.format(
                Locale.ROOT,
                "stalled %.1f%% of the time, longest stall %.0f ms%s",
                PERCENT * stalls.share(),
                stalls.longestNs() / NS_PER_MS,
                stalls.capped() ? ", stalls repeat every 100 ms" : "");
        final String advice = OwnProcessors.throttledNs() > throttledNs
                ? "a quota limits processor time: expect latency peaks whenever a load uses it up"
                : stalls.capped()
                        ? "the hypervisor limits processor time, and this limit will cause latency peaks under load: compare figures"
                                + " only within one run, or leave a core free with --cores"
                        : "threads stall when the cores and the disk are both busy, or because other programs are running:"
                                + " expect latency peaks under load";
        findings.add(
                stalls.share() <= MOST_STALLED
                        ? Finding.good("busy cores and disk", found)
                        : Finding.noisy("busy cores and disk", found, advice));
    }

    private void disk() {
        final Environment.DataDisk disk = environment.dataDisk();
        final String found = disk.fileSystem() + " on " + disk.device();
        findings.add(
                disk.inMemory()
                        ? Finding.unfit(
                                "disk of the data",
                                found,
                                "this file system is in memory: choose a directory on a real disk with --data-dir")
                        : Finding.good("disk of the data", found));
    }

    private void space() throws IOException {
        final long free = Files.getFileStore(data).getUsableSpace();
        final String found = String.format(Locale.ROOT, "%.1f GiB free in %s", free / GIBIBYTE, data);
        findings.add(
                free >= LEAST_FREE_BYTES
                        ? Finding.good("space", found)
                        : Finding.unfit(
                                "space",
                                found,
                                "a run needs 4 GiB: free some space, or choose another disk with --data-dir"));
    }

    private void profiling() {
        try {
            final int level = Integer.parseInt(Files.readString(Path.of("/proc/sys/kernel/perf_event_paranoid"))
                    .strip());
            if (level > 1) {
                findings.add(Finding.noisy(
                        "profiling",
                        "perf events are restricted, level " + level,
                        "flame graphs lack kernel frames: run sysctl kernel.perf_event_paranoid=1"));
            } else if (hidesKernelSymbols(KERNEL_SYMBOLS)) {
                findings.add(Finding.noisy(
                        "profiling",
                        "the kernel hides the addresses of its functions",
                        "flame graphs lack kernel frames: run sysctl kernel.kptr_restrict=0"));
            } else {
                findings.add(Finding.good("profiling", "perf events are allowed, level " + level));
            }
        } catch (final IOException | NumberFormatException e) {
            findings.add(Finding.noisy("profiling", "no perf events here", "flame graphs use timer signals instead"));
        }
    }

    /**
     * Returns whether the kernel hides the addresses of its functions. If this process lacks the permission, the kernel shows every address
     * as zero.
     */
    static boolean hidesKernelSymbols(final Path symbols) {
        try (Stream<String> lines = Files.lines(symbols, StandardCharsets.ISO_8859_1)) {
            return lines.limit(KERNEL_SYMBOLS_READ).allMatch(line -> line.startsWith("0000000000000000 "));
        } catch (final IOException | UncheckedIOException e) {
            return true;
        }
    }
}
