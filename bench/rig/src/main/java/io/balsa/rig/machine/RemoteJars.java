package io.balsa.rig.machine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The jars on a host. The name of a jar is the hash of its content, so each build is copied only once. Threading: any. */
final class RemoteJars {
    /** A copy that was cut short never gets the final name. */
    private static final String STORE =
            "umask 077; cat >\"$1.$$\" && [ $(wc -c <\"$1.$$\") -eq $2 ] && mv \"$1.$$\" \"$1\""
                    + " || { rm -f \"$1.$$\"; exit 1; }";

    private final Ssh ssh;
    private final String directory;
    private final Set<String> present;
    private final Map<Path, String> names = new HashMap<>();

    /** @param present names of the files in the directory */
    RemoteJars(final Ssh ssh, final String directory, final List<String> present) {
        this.ssh = ssh;
        this.directory = directory;
        this.present = new HashSet<>(present);
    }

    /** Copies a jar or a class directory unless the host has it, and returns its path there. */
    synchronized String install(final Path classes) throws IOException {
        if (!names.containsKey(classes)) {
            final byte[] jar = Files.isDirectory(classes) ? pack(classes.toRealPath()) : Files.readAllBytes(classes);
            final String name = "balsa-" + UUID.nameUUIDFromBytes(jar) + ".jar";
            if (!present.contains(name)) {
                ssh.run(STORE, List.of(directory + "/" + name, Integer.toString(jar.length)), jar);
                present.add(name);
            }
            names.put(classes, name);
        }
        return directory + "/" + names.get(classes);
    }

    /** The same files always give the same bytes. */
    private static byte[] pack(final Path root) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes);
                Stream<Path> files = Files.walk(root)) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                final ZipEntry entry = new ZipEntry(root.relativize(file).toString());
                entry.setTime(0);
                jar.putNextEntry(entry);
                Files.copy(file, jar);
            }
        }
        return bytes.toByteArray();
    }
}
