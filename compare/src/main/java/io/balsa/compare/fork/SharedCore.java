package io.balsa.compare.fork;

import io.balsa.compare.platform.ForeignText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps the benchmark threads of several forks on one core, because each core changes its speed by itself. All other threads of the JVMs stay
 * free. It needs Linux and {@code taskset}, and does nothing without them.
 *
 * <p>A new thread or process inherits the core of its parent. So the forks are freed for good if a benchmark starts one.
 */
final class SharedCore {
    /** The position of the last used core in {@code /proc/PID/stat}, after the name. */
    private static final int CORE_FIELD = 36;

    private final Map<Seat, String> allowedCores = new HashMap<>();

    private boolean wasTried;

    /** Binds or frees the forks, as their latest iterations call for. */
    void update(final List<Seat> forks) throws InterruptedException {
        final boolean fits = forks.size() > 1
                && forks.stream().allMatch(fork -> fork.result.latest().has(TurnReport.ONE_THREAD));
        if (fits && !wasTried) {
            wasTried = true;
            if (!bind(forks)) {
                free();
            }
        } else if (!fits) {
            free();
        }
    }

    private boolean bind(final List<Seat> forks) throws InterruptedException {
        try {
            // The scheduler has chosen this core, so it is probably not the core of another comparison.
            final String stat = ForeignText.read(worker(forks.get(0)).resolve("stat"));
            final String core = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[CORE_FIELD];
            for (final Seat fork : forks) {
                final String allowed = status(worker(fork), "Cpus_allowed_list");
                // A benchmark that has chosen its own core keeps it.
                if (!allowed.equals(status(Path.of("/proc/self"), "Cpus_allowed_list"))
                        || !taskset("-pc", core, worker(fork).getFileName().toString())) {
                    return false;
                }
                allowedCores.put(fork, allowed);
            }
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private void free() throws InterruptedException {
        for (final Map.Entry<Seat, String> fork : allowedCores.entrySet()) {
            final ProcessHandle jvm = fork.getKey().process.toHandle();
            for (final ProcessHandle process : Stream.concat(Stream.of(jvm), jvm.descendants())
                    .filter(ProcessHandle::isAlive)
                    .toList()) {
                taskset("-apc", fork.getValue(), Long.toString(process.pid()));
            }
        }
        allowedCores.clear();
    }

    private static Path worker(final Seat fork) {
        return Path.of("/proc/" + fork.process.pid() + "/task/"
                + (long) fork.result.latest().get(PressureProfiler.WORKER_ID));
    }

    /** Returns the first word of a value in the status of a process or a thread. */
    static String status(final Path task, final String name) throws IOException {
        return ForeignText.lines(task.resolve("status")).stream()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.split("\\s+", -1)[1])
                .findFirst()
                .orElseThrow(() -> new IOException("this kernel does not report a value: missing=" + name));
    }

    private static boolean taskset(final String options, final String cores, final String id)
            throws InterruptedException {
        try {
            return new ProcessBuilder("taskset", options, cores, id)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (final IOException e) {
            return false;
        }
    }
}
