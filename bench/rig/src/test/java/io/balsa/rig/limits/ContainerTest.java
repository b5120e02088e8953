package io.balsa.rig.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.OperatingSystemMXBean;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Shell;
import io.balsa.rig.limits.ControlGroup.Controller;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnlyOnLinux("control groups")
@Slow
class ContainerTest {
    private static final Duration PATIENCE = Spin.LIMIT;
    private static final long MEMORY_BYTES = 96 << 20;
    private static final Limits LIMITS = new Limits(MEMORY_BYTES, 0.5, 125_000_000);
    private static final int KILLED = 137;

    @TempDir
    private Path folder;

    /** Prints the memory that it sees, and then takes more. */
    static final class Glutton {
        public static void main(final String[] arguments) throws IOException {
            System.out.println("sees "
                    + ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getTotalMemorySize());
            final List<byte[]> kept = new ArrayList<>();
            while (kept.size() < (2 * MEMORY_BYTES) >> 20) {
                kept.add(new byte[1 << 20]);
            }
            System.out.println(System.in.read() + kept.size());
        }
    }

    /** Opens a container with a process in it, prints a folder of its groups, and waits. */
    static final class Owner {
        public static void main(final String[] arguments) throws IOException {
            final List<String> command =
                    Container.open(LIMITS, Path.of(arguments[0])).on(List.of("sleep", "1000"));
            new ProcessBuilder(command).start();
            System.out.println("group " + command.get(command.indexOf("--") - 1));
            System.out.println(System.in.read());
        }
    }

    /** The outcome is the same whether this system grants the groups or not. */
    @Test
    void shouldKillAProcessAboveItsMemory() throws IOException {
        try (Container container = Container.open(LIMITS);
                Child child = startGlutton(container)) {
            final long seenBytes = Long.parseLong(child.awaitLine("sees ", PATIENCE));

            assertThat(child.awaitExit(PATIENCE)).isEqualTo(KILLED);
            assertThat(container.use().memoryKills()).isOne();
            assertThat(seenBytes == MEMORY_BYTES).isEqualTo(container.limitsMemory());
        }
    }

    @Test
    void shouldWatchTheMemoryAndSaySoWhenGroupsAreRefused() throws IOException {
        final Path own = unifiedGroup("");
        try (Container container = Container.open(LIMITS, folder);
                Child child = startGlutton(container)) {
            assertThat(child.awaitExit(PATIENCE)).isEqualTo(KILLED);

            assertThat(container.use().memoryKills()).isOne();
            assertThat(container.use().peakMemoryBytes()).isGreaterThan(MEMORY_BYTES);
            assertThat(container.gaps()).hasSize(2).first().asString().contains("only watched", own.toString());
            assertThat(filesIn(own)).containsExactly(own.resolve("cgroup.subtree_control"));
            assertThat(own.resolve("cgroup.subtree_control")).isEmptyFile();
        }
    }

    @Test
    void shouldUseOneGroupBelowItsOwnWithVersionTwo() throws IOException {
        final Path own = unifiedGroup("cpu io memory\n");
        try (Container container = Container.open(LIMITS, folder)) {
            container.limitDisk(Path.of("/"));
            final Path group = filesIn(own).get(0);
            final String pid =
                    Shell.run(container.on(List.of("sh", "-c", "echo $$")).toArray());
            Files.writeString(group.resolve("memory.events"), "oom 3\noom_kill 2\noom_group_kill 0\n");
            Files.writeString(group.resolve("cpu.stat"), "nr_throttled 1\nthrottled_usec 7\n");
            try {
                assertThat(container.gaps()).isEmpty();
                assertThat(filesIn(own)).containsExactly(group, own.resolve("cgroup.subtree_control"));
                assertThat(group.resolve("cgroup.procs")).hasContent(pid);
                assertThat(group.resolve("memory.max")).hasContent("100663296");
                assertThat(group.resolve("cpu.max")).hasContent("50000 100000");
                assertThat(group.resolve("io.max")).content().matches("\\d+:\\d+ rbps=125000000 wbps=125000000");
                assertThat(container.use()).isEqualTo(new ContainerUse(0, 2, 7_000));
            } finally {
                // The files of a real group need no deletion.
                for (final Path file : filesIn(group)) {
                    Files.delete(file);
                }
            }
        }
        assertThat(filesIn(own)).containsExactly(own.resolve("cgroup.subtree_control"));
    }

    @Test
    void shouldFindItsOwnGroupOfVersionOneInAPartOfTheTree() throws IOException {
        Files.writeString(
                folder.resolve("cgroup"), "3:cpuset:/other\n2:cpu,cpuacct:/docker/a/job\n1:memory:/b\n0::/\n");
        Files.writeString(folder.resolve("mountinfo"), """
                1 0 0:1 / /cg/cpuset rw - cgroup cgroup rw,cpuset
                2 0 0:2 /docker/a /cg/cpu rw shared:9 - cgroup cgroup rw,cpu,cpuacct
                3 0 0:3 /docker/a /cg/memory rw - cgroup cgroup rw,memory
                """);

        assertThat(ControlGroup.of(folder, Controller.PROCESSOR))
                .isEqualTo(new ControlGroup(Path.of("/cg/cpu/job"), false));
        assertThatThrownBy(() -> ControlGroup.of(folder, Controller.MEMORY)).hasMessageContaining("not mounted");
    }

    @Test
    void shouldRemoveItsGroupsWhenTheOwnerIsKilled() throws IOException {
        try (Container probe = Container.open(LIMITS)) {
            assumeThat(probe.gaps()).as("needs control groups").isEmpty();
        }
        final Path group;
        try (Child owner = start(JavaProgram.of(Owner.class, "/proc/self").lightCommand())) {
            group = Path.of(owner.awaitLine("group ", PATIENCE));
            assertThat(group).isDirectory();
        }

        Spin.poll(() -> !Files.exists(group));
    }

    private Child startGlutton(final Container container) throws IOException {
        final Child child = start(container.on(JavaProgram.of(Glutton.class).lightCommand("-Xmx512m")));
        container.watch(child.handle());
        return child;
    }

    private Child start(final List<String> command) throws IOException {
        return Child.listenTo(command, folder.resolve("log"), line -> false);
    }

    /** Imitates a process in a group of version 2, and returns the folder of that group. */
    private Path unifiedGroup(final String controllers) throws IOException {
        final Path own = Files.createDirectories(folder.resolve("tree/user.slice"));
        Files.writeString(own.resolve("cgroup.subtree_control"), controllers);
        Files.writeString(folder.resolve("cgroup"), "0::/user.slice\n");
        Files.writeString(folder.resolve("mountinfo"), "1 0 0:1 / " + own.getParent() + " rw - cgroup2 cgroup2 rw\n");
        return own;
    }

    private static List<Path> filesIn(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
