package io.balsa.compare.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Computes the digest of a build. Two builds are the same if their digests are equal. */
public final class BuildDigest {
    /**
     * Manifest attribute with the digest of a build that {@code BuildStore} has stored. The jar itself contains only a class path, so a
     * digest of the jar would not identify the build.
     */
    static final Attributes.Name NAME = new Attributes.Name("Versus-Digest");

    private BuildDigest() {}

    /** Returns the digest of a jar. For a jar from {@code BuildStore}, this is the digest of everything on its class path. */
    public static String of(final Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            return jar.toString(); // The path is not a file: it stands for the class path of this process.
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            final String noted = file.getManifest() == null
                    ? null
                    : file.getManifest().getMainAttributes().getValue(NAME);
            return noted == null ? of(jar, List.of()) : noted;
        }
    }

    /**
     * Returns the digest of a build.
     *
     * @param tree a file or a directory; the digest covers the names and contents of all files
     * @param releases locations of released libraries. They never change, so the digest covers only their names, not their contents
     */
    static String of(final Path tree, final List<String> releases) throws IOException {
        final List<Path> files;
        try (Stream<Path> walk = Files.walk(tree)) {
            files = walk.filter(Files::isRegularFile).sorted().toList();
        } catch (final UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        final MessageDigest digest = sha256();
        for (final Path file : files) {
            digest.update(tree.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
            try (InputStream bytes = new DigestInputStream(Files.newInputStream(file), digest)) {
                bytes.transferTo(OutputStream.nullOutputStream());
            }
        }
        for (final String release : releases) {
            digest.update(release.getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
