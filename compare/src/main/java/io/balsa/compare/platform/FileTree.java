package io.balsa.compare.platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Copies and deletes directories with their content. */
public final class FileTree {
    /** A larger file is linked instead of copied. It is probably input, which no program changes. */
    private static final long MOST_COPIED_BYTES = 32 << 20;

    private FileTree() {}

    /** Copies a file, or a directory without its repositories. Files that exist at the target stay as they are. Links are not followed. */
    public static void fill(final Path from, final Path to) throws IOException {
        fill(from, to, MOST_COPIED_BYTES);
    }

    /** Copies in the same way, and links only the files above this size. */
    public static void fill(final Path from, final Path to, final long mostCopiedBytes) throws IOException {
        final boolean isMissing = Files.notExists(to, LinkOption.NOFOLLOW_LINKS);
        if (isFolder(from) && (isMissing || isFolder(to))) {
            Files.createDirectories(to);
            for (final Path child : list(from)) {
                fill(child, to.resolve(child.getFileName()), mostCopiedBytes);
            }
        } else if (isMissing && (Files.isSymbolicLink(from) || (Files.isRegularFile(from) && Files.isReadable(from)))) {
            Files.createDirectories(to.getParent());
            if (Files.isSymbolicLink(from) || Files.size(from) <= mostCopiedBytes || !tryLink(from, to)) {
                Files.copy(from, to, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static boolean tryLink(final Path from, final Path to) {
        try {
            Files.createLink(to, from);
            return true;
        } catch (final IOException | UnsupportedOperationException e) {
            return false; // The files are on different disks.
        }
    }

    /** Returns whether a path is a directory, and no link to one. */
    public static boolean isFolder(final Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the entries of a directory, without {@code .git}; none if this user may not read it. */
    public static List<Path> list(final Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.filter(path -> !path.endsWith(".git")).toList();
        } catch (final AccessDeniedException e) {
            return List.of();
        }
    }

    /** Returns the bytes of a file, or of all files in a directory. */
    public static long size(final Path tree) throws IOException {
        long bytes = tree.toFile().length();
        for (final Path child : isFolder(tree) ? list(tree) : List.<Path>of()) {
            bytes += size(child);
        }
        return bytes;
    }

    /** Deletes a directory and its current content at the end of this process, unless the process is killed. */
    public static void deleteOnExit(final Path tree) throws IOException {
        try (Stream<Path> walk = Files.walk(tree)) {
            // The JVM deletes in reverse order of these calls, so files are deleted before their directory.
            walk.forEach(path -> path.toFile().deleteOnExit());
        }
    }

    /**
     * Deletes a directory with its content. Does nothing if the directory does not exist. Links are deleted, not followed.
     *
     * @throws IOException if a file cannot be deleted, or if a file is added in the meantime
     */
    public static void delete(final Path tree) throws IOException {
        final List<Path> paths;
        try (Stream<Path> walk = Files.walk(tree)) {
            paths = walk.sorted(Comparator.reverseOrder()).toList();
        } catch (final NoSuchFileException e) {
            return;
        } catch (final UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        for (final Path path : paths) {
            OperatingSystem.CURRENT.delete(path);
        }
    }
}
