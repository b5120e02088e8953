package io.balsa.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds the file system of a file on Linux by its device. {@link java.nio.file.FileStore#type} goes by the mount point instead, and so
 * names the hidden one of two file systems that are mounted there.
 */
final class Mounts {
    private Mounts() {}

    /** Returns the type, such as {@code ext4}, or an empty string if the process sees no mount of the file's device. */
    static String typeOf(final Path file) throws IOException {
        final List<String> mounts = Files.readAllLines(Path.of("/proc/self/mountinfo"), ISO_8859_1);
        return typeOf((Long) Files.getAttribute(file, "unix:dev"), mounts);
    }

    /** The formats are those of {@code makedev(3)} and {@code proc_pid_mountinfo(5)}. */
    static String typeOf(final long device, final List<String> mounts) {
        final String name = ((device >>> 8) & 0xFFF) + ":" + ((device & 0xFF) | ((device >>> 12) & 0xFFF00));
        return mounts.stream()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(fields -> fields.get(2).equals(name))
                .map(fields -> fields.get(fields.indexOf("-") + 1))
                .findFirst()
                .orElse("");
    }
}
