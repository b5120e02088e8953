package io.balsa.rig.limits;

import io.balsa.rig.Background;
import io.balsa.rig.Shell;
import io.balsa.rig.limits.ControlGroup.Controller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Confines processes to {@link Limits}, with control groups below those of this process. A JVM sees them as it does in any container.
 *
 * <p>The system may refuse a limit; see {@link #gaps}. If it refuses that of the memory, the container watches the memory of its processes,
 * and kills them above the limit.
 *
 * <p>Threading: any.
 */
public final class Container implements AutoCloseable {
    private static final String ENTER =
            "while [ \"$1\" != -- ]; do echo $$ >\"$1/cgroup.procs\" || exit; shift; done; shift; exec \"$@\"";
    private static final String ANONYMOUS = "RssAnon:";
    private static final long WATCH_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Writes a limit into a new group. */
    @FunctionalInterface
    private interface Setting {
        void apply(ControlGroup group) throws IOException;
    }

    private final String name = "balsa-rig-" + UUID.randomUUID();
    private final Limits limits;
    private final Path self;
    private final Map<Controller, ControlGroup> groups = new EnumMap<>(Controller.class);
    private final Map<Controller, String> gaps = new EnumMap<>(Controller.class);
    private final Map<Path, GroupRemover> removers = new HashMap<>();
    private final List<ProcessHandle> watched = new ArrayList<>();
    private long peakMemoryBytes;
    private long ownKills;
    private volatile boolean isClosed;

    /** @param self the folder of this process in {@code /proc} */
    private Container(final Limits limits, final Path self) {
        this.limits = limits;
        this.self = self;
    }

    /** Creates the groups for the memory and the processor time. For the disk, call {@link #limitDisk}. */
    public static Container open(final Limits limits) {
        return open(limits, Path.of("/proc/self"));
    }

    static Container open(final Limits limits, final Path self) {
        final Container container = new Container(limits, self);
        if (limits.memoryBytes() > 0) {
            container.enforce(
                    Controller.MEMORY, "the memory is only watched", group -> group.limitMemory(limits.memoryBytes()));
        }
        if (limits.cores() > 0) {
            container.enforce(
                    Controller.PROCESSOR,
                    "the processor time has no limit",
                    group -> group.limitProcessor(limits.cores()));
        }
        Background.start("memory", () -> {
            while (!container.isClosed) {
                container.measure();
                LockSupport.parkNanos(WATCH_NS);
            }
        });
        return container;
    }

    /** Limits the speed of the device at a mount point, for the processes that start afterwards. A partition cannot have a limit. */
    public void limitDisk(final Path mountPoint) {
        if (limits.diskBytesPerSecond() > 0) {
            enforce(
                    Controller.DISK,
                    "the disk has no limit",
                    group -> group.limitDisk(Shell.run("mountpoint", "-d", mountPoint), limits.diskBytesPerSecond()));
        }
    }

    private synchronized void enforce(final Controller controller, final String otherwise, final Setting setting) {
        try {
            final ControlGroup group = ControlGroup.of(self, controller).child(name);
            if (!removers.containsKey(group.folder())) {
                removers.put(group.folder(), new GroupRemover(group.folder()));
            }
            Files.createDirectories(group.folder());
            setting.apply(group);
            Shell.run(enter(Stream.of(group), List.of("true")).toArray());
            groups.put(controller, group);
        } catch (final IOException e) {
            gaps.put(controller, otherwise + ": " + e);
        }
    }

    /** Returns a sentence with the reason for each limit that the system has refused. */
    public synchronized List<String> gaps() {
        return List.copyOf(gaps.values());
    }

    /** Returns whether the kernel enforces the limit of the memory. Otherwise a process cannot see it. */
    public synchronized boolean limitsMemory() {
        return groups.containsKey(Controller.MEMORY);
    }

    /** Returns a command that runs another one in this container, with the same process id. Pass the process to {@link #watch}. */
    public synchronized List<String> on(final List<String> command) {
        return enter(groups.values().stream(), command);
    }

    private static List<String> enter(final Stream<ControlGroup> entered, final List<String> command) {
        final List<String> all = new ArrayList<>(List.of("/bin/sh", "-c", ENTER, "enter"));
        entered.map(group -> group.folder().toString()).distinct().forEach(all::add);
        all.add("--");
        all.addAll(command);
        return all;
    }

    /** Measures the memory of a process ten times a second, until it ends. */
    public synchronized void watch(final ProcessHandle process) {
        watched.add(process);
    }

    private synchronized void measure() {
        watched.removeIf(process -> !process.isAlive());
        final long bytes = watched.stream().mapToLong(Container::anonymousBytes).sum();
        peakMemoryBytes = Math.max(peakMemoryBytes, bytes);
        if (gaps.containsKey(Controller.MEMORY) && bytes > limits.memoryBytes()) {
            ownKills += watched.size();
            watched.forEach(ProcessHandle::destroyForcibly);
            watched.clear();
        }
    }

    private static long anonymousBytes(final ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid(), "status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(ANONYMOUS))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .sum();
        } catch (final IOException hasEnded) {
            return 0;
        }
    }

    /** Returns the use so far. */
    public synchronized ContainerUse use() throws IOException {
        final ControlGroup memory = groups.get(Controller.MEMORY);
        final ControlGroup processor = groups.get(Controller.PROCESSOR);
        return new ContainerUse(
                peakMemoryBytes,
                memory == null ? ownKills : memory.memoryKills(),
                processor == null ? 0 : processor.throttledNs());
    }

    /** Kills the processes that are still in the groups, and removes the groups. */
    @Override
    public synchronized void close() {
        isClosed = true;
        groups.clear();
        final List<GroupRemover> all = List.copyOf(removers.values());
        removers.clear();
        CloseHelper.closeAll(all);
    }
}
