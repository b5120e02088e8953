package io.balsa.rig.machine;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the processor time of any processes from Linux's {@code /proc}. It recognises the JIT compiler by the names of its threads, so the
 * processes need no flag. A JVM ends idle compiler threads. The meter remembers ended threads and processes, so its sums never fall.
 *
 * <p>Threading: one thread.
 */
public final class ProcessMeter {
    /** HotSpot, Graal and OpenJ9. Linux keeps 15 characters of a name, and from JDK 26 on only the first seven are its start. */
    private static final Pattern COMPILER = Pattern.compile("\\((C[12] Comp|JVMCI|JIT Com)");

    private static final long NS_PER_TICK = 10_000_000;
    /** Position of the user time among the fields after the name. The system time follows it. */
    private static final int USER_TIME_FIELD = 11;

    private final Path proc;
    private final Map<Path, Long> processNs = new HashMap<>();
    private final Map<Path, Long> compilerNs = new HashMap<>();

    /** Creates a meter for this machine. */
    public ProcessMeter() {
        this(Path.of("/proc"));
    }

    ProcessMeter(final Path proc) {
        this.proc = proc;
    }

    /** Returns the processor time of a process on any system; 0 if it has ended. */
    public static long processorNs(final ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** Like {@link #read}, for this process. */
    public ProcessUse readOwn() {
        return read(List.of(ProcessHandle.current().pid()));
    }

    /** Returns the total use of these processes, and of those in earlier calls. */
    public ProcessUse read(final Collection<Long> pids) {
        for (final long pid : pids) {
            final Path process = proc.resolve(Long.toString(pid));
            stat(process).ifPresent(stat -> processNs.merge(process, timeNs(stat), Math::max));
            for (final File thread :
                    Objects.requireNonNullElse(process.resolve("task").toFile().listFiles(), new File[0])) {
                stat(thread.toPath())
                        .filter(COMPILER.asPredicate())
                        .ifPresent(stat -> compilerNs.merge(thread.toPath(), timeNs(stat), Math::max));
            }
        }
        return new ProcessUse(sum(processNs), sum(compilerNs), !compilerNs.isEmpty());
    }

    /** Returns the status line of a process or thread; empty if it has ended. */
    private static Optional<String> stat(final Path folder) {
        try {
            return Optional.of(Files.readString(folder.resolve("stat"), StandardCharsets.ISO_8859_1));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    private static long timeNs(final String stat) {
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[USER_TIME_FIELD + 1])) * NS_PER_TICK;
    }

    private static long sum(final Map<Path, Long> times) {
        return times.values().stream().mapToLong(Long::longValue).sum();
    }
}
