package io.balsa.tools;

import io.balsa.disk.Damage;
import io.balsa.log.state.PeerIndexFile;
import io.balsa.log.state.StateFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what would keep this user from running a node on a data directory. It works beside a running node, whose files come and go. */
final class DataAccess {
    private DataAccess() {}

    /** Returns the first folder or file that this user cannot write. The files of snapshots need only be readable. */
    static Optional<Path> firstRefused(final Path dataDirectory) {
        return firstRefused(dataDirectory, Files::isWritable);
    }

    static Optional<Path> firstRefused(final Path dataDirectory, final Predicate<Path> isWritable) {
        final Path snapshots = dataDirectory.resolve(Damage.SNAPSHOT_DIRECTORY);
        final Predicate<Path> isOnlyRead = path -> path.startsWith(snapshots) && Files.isRegularFile(path);
        return partsOf(dataDirectory)
                .flatMap(part -> tree(part.toFile()))
                .filter(path -> !(isOnlyRead.test(path) ? Files.isReadable(path) : isWritable.test(path)))
                .filter(Files::exists)
                .findFirst();
    }

    /** Only the node's own folders and files, because others, such as {@code lost+found}, may belong to anyone. */
    private static Stream<Path> partsOf(final Path dataDirectory) {
        return Stream.of(
                        Stream.of(Damage.LOG_DIRECTORY, Damage.SNAPSHOT_DIRECTORY, Damage.LOOPS_DIRECTORY)
                                .map(dataDirectory::resolve),
                        Stream.of(StateFile.values()).map(file -> file.pathIn(dataDirectory)),
                        Stream.of(PeerIndexFile.pathIn(dataDirectory)))
                .flatMap(Function.identity());
    }

    /** Unlike {@link Files#walk}, does not fail at a folder that is closed or has just been deleted. */
    private static Stream<Path> tree(final File root) {
        return Stream.concat(
                Stream.of(root.toPath()),
                Stream.ofNullable(root.listFiles()).flatMap(Stream::of).flatMap(DataAccess::tree));
    }
}
