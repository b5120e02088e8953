package io.balsa.tools;

import io.balsa.disk.Damage;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what would keep this user from running a node on a data directory. It works beside a running node, whose files come and go. */
final class DataAccess {
    private DataAccess() {}

    /** Returns the first folder that this user cannot write, or the first file that this user cannot read. */
    static Optional<Path> firstRefused(final Path dataDirectory) {
        return firstRefused(
                dataDirectory, path -> Files.isDirectory(path) ? Files.isWritable(path) : Files.isReadable(path));
    }

    /** Looks only at the node's own folders, because others, such as {@code lost+found}, may belong to anyone. */
    static Optional<Path> firstRefused(final Path dataDirectory, final Predicate<Path> isAllowed) {
        return Stream.of(Damage.LOG_DIRECTORY, Damage.SNAPSHOT_DIRECTORY, Damage.LOOPS_DIRECTORY)
                .flatMap(name -> tree(dataDirectory.resolve(name).toFile()))
                .filter(path -> !isAllowed.test(path) && Files.exists(path))
                .findFirst();
    }

    /** Unlike {@link Files#walk}, does not fail at a folder that is closed or has just been deleted. */
    private static Stream<Path> tree(final File root) {
        return Stream.concat(
                Stream.of(root.toPath()),
                Stream.ofNullable(root.listFiles()).flatMap(Stream::of).flatMap(DataAccess::tree));
    }
}
