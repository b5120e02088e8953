package io.balsa.bench.compare;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The code that starts nodes and sends their load. Both sides of a comparison run today's version of it, before their own class path. */
public final class Harness {
    /** A file of this name marks a package of Balsa, with its subpackages, as a part of the harness. It survives shading and renamed jars. */
    private static final String MARK = "harness.txt";

    private Harness() {}

    /** Copies the harness from a class path into a new jar in a folder. The jar is deleted when this process ends. */
    public static Path copy(final List<Path> classPath, final Path folder) throws IOException {
        final Path harness = Files.createTempFile(folder, "harness-", ".jar");
        harness.toFile().deleteOnExit();
        final Set<String> copied = new HashSet<>();
        try (ZipOutputStream jar = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(harness)))) {
            for (final Path entry : classPath) {
                if (Files.isRegularFile(entry)) {
                    try (FileSystem zip = FileSystems.newFileSystem(entry)) {
                        copyFiles(zip.getPath("/"), jar, copied);
                    }
                } else if (Files.isDirectory(entry)) {
                    copyFiles(entry, jar, copied);
                }
            }
        }
        return harness;
    }

    private static void copyFiles(final Path root, final ZipOutputStream jar, final Set<String> copied)
            throws IOException {
        final Path balsa = root.resolve("io/balsa");
        if (!Files.isDirectory(balsa)) {
            return;
        }
        try (Stream<Path> files = Files.walk(balsa)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final String name = root.relativize(file).toString();
                if (Files.exists(
                                balsa.resolve(balsa.relativize(file).getName(0)).resolve(MARK))
                        && copied.add(name)) {
                    jar.putNextEntry(new ZipEntry(name));
                    Files.copy(file, jar);
                }
            }
        }
    }
}
