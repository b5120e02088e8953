package io.balsa.compare.build;

import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.Git;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the sources of a work tree. It leaves out the usual folders for output unless git tracks them, and what git ignores. Ignored resources
 * are copied, because benchmarks often download their data there.
 */
final class SourceFiles {
    private static final Set<String> OUTPUT = Set.of("target", "build", "out", ".gradle", Workplace.NAME);

    private final Path top;
    /** The parent of the copy, which may lie within the work tree. */
    private final Path trees;

    private final Git git;
    private final Set<String> ignored;

    private SourceFiles(final Path top, final Path trees) {
        this.top = top;
        this.trees = trees;
        git = new Git(top);
        ignored = Stream.of(git.ask("ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
                        .orElse("")
                        .split("\0", -1))
                .filter(name -> !name.matches("(.*/)?src/[^/]+/(resources/.*)?"))
                .map(name -> name.replaceFirst("/$", ""))
                .collect(Collectors.toSet());
    }

    /** Makes a folder equal to the sources of a work tree. The folder's own repositories stay. */
    static void copy(final Path top, final Path to) throws IOException {
        new SourceFiles(top.toRealPath(), to.resolve("..").normalize().toRealPath()).copyFolder(top.toRealPath(), to);
    }

    private void copyFolder(final Path from, final Path to) throws IOException {
        for (final Path old : list(Files.createDirectories(to))) {
            if (!isFolder(old) || !isFolder(from.resolve(old.getFileName()))) {
                FileTree.delete(old);
            }
        }
        for (final Path source : list(from)) {
            final Path copy = to.resolve(source.getFileName());
            if (ignored.contains(top.relativize(source).toString().replace(File.separatorChar, '/'))
                    || isOutput(source)
                    || source.equals(trees)) {
                continue;
            }
            if (isFolder(source)) {
                (Files.exists(source.resolve(".git")) ? new SourceFiles(source, trees) : this).copyFolder(source, copy);
            } else if (Files.isSymbolicLink(source) || Files.isRegularFile(source)) {
                Files.copy(source, copy, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Below {@code src}, such a name belongs to a package. */
    private boolean isOutput(final Path path) {
        return OUTPUT.contains(path.getFileName().toString())
                && isFolder(path)
                && !("/" + top.relativize(path)).contains("/src/")
                && git.ask("ls-files", "--", path.toString()).orElse("").isEmpty();
    }

    private static boolean isFolder(final Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static List<Path> list(final Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.filter(path -> !path.endsWith(".git")).toList();
        }
    }
}
