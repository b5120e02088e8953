package io.balsa.compare.fork;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The classes that a fork needs in addition to the measured build. These classes use no library except JMH, so a benchmark sees only the
 * libraries of its own build.
 */
public final class ForkHelpers {
    private static final List<Class<?>> CLASSES = List.of(
            AllocationMeter.class,
            ArmListing.class,
            BenchmarkLister.class,
            ForkDetails.class,
            ForkMain.class,
            ForkNotes.class,
            IterationDetails.class,
            IterationMeter.class,
            JmhBenchmark.class,
            PressureProfiler.class,
            ScoreUnit.class,
            StackProfiler.class,
            ThreadCounts.class,
            ThreadNames.class,
            TurnOrder.class,
            TurnProfiler.class,
            TurnReport.class);

    private static @Nullable Path written;

    private ForkHelpers() {}

    /** Returns a jar with the helper classes. It is deleted when this process ends. */
    public static synchronized Path jar() throws IOException {
        // A Maven daemon can outlive its temporary files.
        if (written == null || Files.notExists(written)) {
            final Path jar = Files.createTempFile("versus-helpers-", ".jar");
            jar.toFile().deleteOnExit();
            write(jar);
            written = jar;
        }
        return written;
    }

    private static void write(final Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (final Class<?> type : CLASSES) {
                write(type, out);
                for (final Class<?> part : type.getDeclaredClasses()) {
                    write(part, out);
                }
            }
        }
    }

    private static void write(final Class<?> type, final JarOutputStream out) throws IOException {
        final String file = type.getName().replace('.', '/') + ".class";
        try (InputStream bytes = type.getResourceAsStream("/" + file)) {
            if (bytes == null) {
                throw new IOException("a class file of this program was not found: missing=" + file);
            }
            out.putNextEntry(new JarEntry(file));
            bytes.transferTo(out);
            out.closeEntry();
        }
    }
}
