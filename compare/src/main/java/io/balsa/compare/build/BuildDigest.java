package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;

/** Computes the digest of a build. Two builds are the same if their digests are equal. When and where they were packaged does not count. */
public final class BuildDigest {
    /** Manifest attribute with the digest of a build that {@code BuildStore} has stored. */
    static final Attributes.Name NAME = new Attributes.Name("Versus-Digest");

    /** Files in which build tools note the time or the commit, and JMH's lists, which only repeat the annotations. */
    static final Pattern STAMP = Pattern.compile(
            "META-INF/(MANIFEST\\.MF|maven/.*|BenchmarkList|CompilerHints|versus-modules)|(.*/)?(git|build-info)\\.properties");

    private BuildDigest() {}

    /** Returns the digest of a jar, and of everything on its class path. */
    public static String of(final Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            return jar.toString(); // The path is not a file: it stands for the class path of this process.
        }
        final String noted = BuildStore.attributes(jar).getValue(NAME);
        return noted == null ? of(BenchmarkModule.of(jar)) : noted;
    }

    static String of(final List<BenchmarkModule> modules) throws IOException {
        // A parallel build lists its modules in any order.
        final Set<String> digests = new TreeSet<>();
        for (final BenchmarkModule module : modules) {
            final Map<String, Long> files = new TreeMap<>();
            for (final Path element : BuildStore.complete(module.classPath())) {
                final boolean hasVersions = Files.isRegularFile(element)
                        && Boolean.parseBoolean(BuildStore.attributes(element).getValue(Attributes.Name.MULTI_RELEASE));
                final Map<String, Long> own = checksums(element);
                own.keySet()
                        .removeIf(name -> STAMP.matcher(name).matches()
                                || (!hasVersions && name.startsWith("META-INF/versions/")));
                if (BuildStore.isRelease(element)) {
                    files.put(element.toString(), 0L);
                }
                // Only the first class of a name is loaded. All resources may be read, and their order can select a
                // service.
                own.forEach((name, sum) ->
                        files.merge(name, sum, (first, next) -> name.endsWith(".class") ? first : 31 * first + next));
            }
            digests.add(hash(module.options() + " " + files));
        }
        return hash(digests.toString());
    }

    /** Returns the checksum of each file in a jar or a directory, by name. */
    static Map<String, Long> checksums(final Path element) throws IOException {
        final Map<String, Long> files = new TreeMap<>();
        if (Files.isDirectory(element)) {
            try (Stream<Path> walk = Files.walk(element)) {
                for (final Path file : walk.filter(Files::isRegularFile).toList()) {
                    files.put(element.relativize(file).toString().replace(File.separatorChar, '/'), checksum(file));
                }
            }
        } else {
            try (ZipFile jar = new ZipFile(element.toFile())) {
                jar.stream()
                        .filter(entry -> !entry.isDirectory())
                        .forEach(entry -> files.put(entry.getName(), entry.getCrc()));
            }
        }
        return files;
    }

    static long checksum(final Path file) throws IOException {
        try (CheckedInputStream bytes = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            bytes.transferTo(OutputStream.nullOutputStream());
            return bytes.getChecksum().getValue();
        }
    }

    private static String hash(final String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
