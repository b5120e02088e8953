package io.balsa.rig.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The folder of a control group. This class knows the files of both versions.
 *
 * @param isUnified true for version 2, where one group has all controllers
 */
record ControlGroup(Path folder, boolean isUnified) {
    /** The period of Docker and Kubernetes. */
    private static final long PERIOD_US = 100_000;
    /** The group gets its quota even on a busy machine, because it weighs as much as this many other processes. */
    private static final int WEIGHT = 16;

    /** What a group can limit, with its names in the two versions. */
    enum Controller {
        MEMORY("memory", "memory"),
        PROCESSOR("cpu", "cpu"),
        DISK("blkio", "io");

        private final String firstName;
        private final String unifiedName;

        Controller(final String firstName, final String unifiedName) {
            this.firstName = firstName;
            this.unifiedName = unifiedName;
        }
    }

    /**
     * Returns the group of a process, if new groups below it get a controller.
     *
     * @param process its folder in {@code /proc}
     * @throws IOException with the reason, if they do not
     */
    static ControlGroup of(final Path process, final Controller controller) throws IOException {
        final ControlGroup group = containing(process, controller);
        if (group.isUnified
                && !has(Files.readString(group.folder.resolve("cgroup.subtree_control")), controller.unifiedName)) {
            throw new IOException("the group of this process passes no such controller on: group=" + group.folder
                    + ", controller=" + controller.unifiedName + "; start it in the root group");
        }
        return group;
    }

    /** Returns the group in which a controller counts a process. */
    static ControlGroup containing(final Path process, final Controller controller) throws IOException {
        // Each line is ID:CONTROLLERS:PATH. That of version 2 names no controller.
        final List<String[]> lines = Files.readAllLines(process.resolve("cgroup")).stream()
                .map(line -> line.split(":", 3))
                .toList();
        for (final String[] line : lines) {
            if (has(line[1], controller.firstName)) {
                return new ControlGroup(mounted(process, "cgroup", controller.firstName, Path.of(line[2])), false);
            }
        }
        for (final String[] line : lines) {
            if (line[1].isEmpty()) {
                return new ControlGroup(mounted(process, "cgroup2", "rw", Path.of(line[2])), true);
            }
        }
        throw new IOException("the kernel has no such controller: controller=" + controller.firstName);
    }

    /** In a container, a mount may show only a part of the tree. */
    private static Path mounted(final Path process, final String type, final String option, final Path group)
            throws IOException {
        // Each line is ID PARENT DEVICE ROOT MOUNT_POINT ... - TYPE SOURCE OPTIONS.
        for (final String line : Files.readAllLines(process.resolve("mountinfo"))) {
            final String[] fields = line.split(" ", -1);
            if (fields[fields.length - 3].equals(type)
                    && has(fields[fields.length - 1], option)
                    && group.startsWith(fields[3])
                    && group.normalize().equals(group)) {
                return Path.of(fields[4]).resolve(Path.of(fields[3]).relativize(group));
            }
        }
        throw new IOException("the group of this process is not mounted: group=" + group + ", type=" + type);
    }

    private static boolean has(final String names, final String name) {
        return List.of(names.split("[,\\s]", -1)).contains(name);
    }

    ControlGroup child(final String name) {
        return new ControlGroup(folder.resolve(name), isUnified);
    }

    void limitMemory(final long bytes) throws IOException {
        write(isUnified ? "memory.max" : "memory.limit_in_bytes", bytes);
        // A kernel that does not count swap lacks this file.
        final String swap = isUnified ? "memory.swap.max" : "memory.memsw.limit_in_bytes";
        if (Files.exists(folder.resolve(swap))) {
            write(swap, isUnified ? 0 : bytes);
        }
    }

    void limitProcessor(final double cores) throws IOException {
        final long quotaUs = Math.round(cores * PERIOD_US);
        if (isUnified) {
            write("cpu.max", quotaUs + " " + PERIOD_US);
            write("cpu.weight", WEIGHT * 100);
        } else {
            write("cpu.cfs_period_us", PERIOD_US);
            write("cpu.cfs_quota_us", quotaUs);
            write("cpu.shares", WEIGHT * 1024);
        }
    }

    /** @param device as MAJOR:MINOR */
    void limitDisk(final String device, final long bytesPerSecond) throws IOException {
        if (isUnified) {
            write("io.max", device + " rbps=" + bytesPerSecond + " wbps=" + bytesPerSecond);
        } else {
            write("blkio.throttle.read_bps_device", device + " " + bytesPerSecond);
            write("blkio.throttle.write_bps_device", device + " " + bytesPerSecond);
        }
    }

    /** Moves a process here, with all its threads. */
    void add(final long pid) throws IOException {
        write("cgroup.procs", pid);
    }

    long memoryKills() throws IOException {
        return counter(isUnified ? "memory.events" : "memory.oom_control", "oom_kill");
    }

    long throttledNs() throws IOException {
        return isUnified ? 1_000 * counter("cpu.stat", "throttled_usec") : counter("cpu.stat", "throttled_time");
    }

    private void write(final String file, final Object value) throws IOException {
        Files.writeString(folder.resolve(file), value.toString());
    }

    private long counter(final String file, final String name) throws IOException {
        for (final String line : Files.readAllLines(folder.resolve(file))) {
            if (line.startsWith(name + " ")) {
                return Long.parseLong(line.substring(name.length() + 1));
            }
        }
        throw new IOException("a counter is missing: file=" + folder.resolve(file) + ", name=" + name);
    }
}
