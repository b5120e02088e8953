package io.balsa.rig.limits;

import io.balsa.rig.Shell;
import io.balsa.rig.limits.ControlGroup.Controller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processors of this process. A limit lasts until the process ends, and its later children share it. Needs Linux. */
public final class OwnProcessors {
    private static final Path SELF = Path.of("/proc/self");
    private static final String ALLOWED = "Cpus_allowed_list:";

    /** Never closed: it must act only after the end of this process. */
    @SuppressWarnings("unused")
    private static @Nullable GroupRemover remover;

    private OwnProcessors() {}

    /** Returns the numbers of the cores on which this process may run, in ascending order. */
    public static List<Integer> allowed() throws IOException {
        return Files.readAllLines(SELF.resolve("status"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith(ALLOWED))
                .flatMap(line -> parse(line.substring(ALLOWED.length())).stream())
                .toList();
    }

    /** Parses a list such as {@code 0-2,5}. */
    static List<Integer> parse(final String list) {
        return Stream.of(list.strip().split(",", -1))
                .map(range -> range.split("-", -1))
                .flatMap(ends -> IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .boxed())
                .toList();
    }

    /** Confines this process to the last of its cores. The first ones usually handle more interrupts. */
    public static void confine(final int cores) throws IOException {
        final List<Integer> all = allowed();
        final String list =
                all.stream().skip(all.size() - cores).map(String::valueOf).collect(Collectors.joining(","));
        Shell.run("taskset", "-a", "-c", "-p", list, ProcessHandle.current().pid());
    }

    /** Limits the processor time, as a container does. See {@link Limits#cores}. */
    public static synchronized void limit(final double cores) throws IOException {
        final ControlGroup group = ControlGroup.of(SELF, Controller.PROCESSOR).child("balsa-rig-" + UUID.randomUUID());
        remover = new GroupRemover(group.folder());
        Files.createDirectories(group.folder());
        group.limitProcessor(cores);
        group.add(ProcessHandle.current().pid());
    }

    /** Returns for how long a quota has stopped the control group of this process, on all cores together; 0 without a quota. */
    public static long throttledNs() {
        try {
            return ControlGroup.containing(SELF, Controller.PROCESSOR).throttledNs();
        } catch (final IOException hasNoCounter) {
            return 0;
        }
    }
}
