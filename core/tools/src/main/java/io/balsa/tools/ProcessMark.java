package io.balsa.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.disk.PathText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a process, and distinguishes it from a later one with the same id.
 *
 * <p>Linux reports the start of a process relative to the boot of the machine, and this value never changes. A start time from the system
 * clock can change when the clock is corrected. So the system clock is used only on other systems, and for files written by older releases.
 *
 * @param pid process id
 * @param bootedStart the boot id, and the start time of the process relative to the boot; null if the system does not report them
 * @param startEpochMs start time according to the system clock, in milliseconds since the epoch
 * @param folder folder of the node; empty for files written by older releases
 */
record ProcessMark(long pid, @Nullable String bootedStart, long startEpochMs, String folder) {
    private static final String PID = "pid";
    private static final String START = "start.epoch.ms";
    private static final String BOOTED_START = "start.since.boot";
    private static final String FOLDER = "folder";

    private static final Path PROCESSES = Path.of("/proc");
    private static final Path BOOT = PROCESSES.resolve("sys/kernel/random/boot_id");
    /**
     * Positions of fields in {@code stat}, see proc(5). Position 0 is the first field after the program's name. The name is skipped
     * because it may contain any character, including spaces.
     */
    private static final int STATE_FIELD = 0;

    private static final int START_FIELD = 19;

    /**
     * Accepted difference between two reported start times of the same process. The system computes a start time from the boot time, which
     * changes when the clock is corrected.
     */
    private static final Duration TOLERANCE = Duration.ofSeconds(3);

    /** Returns the data that identifies a running process. {@code folder} is the folder of its node. */
    static ProcessMark of(final ProcessHandle process, final Path folder) {
        return new ProcessMark(
                process.pid(),
                bootedStartOf(process.pid()).orElse(null),
                process.info().startInstant().orElseGet(Instant::now).toEpochMilli(),
                folder.toString());
    }

    /** @throws IllegalArgumentException when the properties do not contain a valid mark */
    static ProcessMark read(final Properties properties) {
        return new ProcessMark(
                Long.parseLong(properties.getProperty(PID)),
                properties.getProperty(BOOTED_START),
                Long.parseLong(properties.getProperty(START)),
                properties.getProperty(FOLDER, ""));
    }

    Properties toProperties() {
        final Properties properties = new Properties();
        properties.setProperty(PID, Long.toString(pid));
        properties.setProperty(START, Long.toString(startEpochMs));
        properties.setProperty(FOLDER, folder);
        if (bootedStart != null) {
            properties.setProperty(BOOTED_START, bootedStart);
        }
        return properties;
    }

    /**
     * Returns whether the given folder is a copy of the node's folder. If so, the process belongs to the original folder. If the
     * original no longer exists, the folder was moved and does not count as a copy.
     */
    boolean isCopyIn(final Path current) {
        final Path original = PathText.parse(folder);
        try {
            return !folder.isEmpty() && Files.exists(original) && !Files.isSameFile(original, current);
        } catch (final IOException e) {
            return true;
        }
    }

    /** Returns the process if it is still running. Does not find a process in another container or on another machine. */
    Optional<ProcessHandle> running() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::isSame);
    }

    private boolean isSame(final ProcessHandle process) {
        if (bootedStart != null) {
            return bootedStartOf(pid).filter(bootedStart::equals).isPresent();
        }
        // A zombie process still has its id and start time, but no command.
        return process.info().command().isPresent()
                && process.info()
                        .startInstant()
                        .filter(start -> Duration.between(Instant.ofEpochMilli(startEpochMs), start)
                                        .abs()
                                        .compareTo(TOLERANCE)
                                <= 0)
                        .isPresent();
    }

    /**
     * Reads the boot id and the start time from files that every user can read. Returns empty if the process has ended, and on systems
     * other than Linux.
     */
    private static Optional<String> bootedStartOf(final long pid) {
        try {
            final String stat =
                    Files.readString(PROCESSES.resolve(Long.toString(pid)).resolve("stat"), ISO_8859_1);
            final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return fields[STATE_FIELD].equals("Z") || fields[STATE_FIELD].equals("X")
                    ? Optional.empty()
                    : Optional.of(Files.readString(BOOT).strip() + "+" + fields[START_FIELD]);
        } catch (final IOException e) {
            return Optional.empty();
        }
    }
}
