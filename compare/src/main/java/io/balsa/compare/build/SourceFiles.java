package io.balsa.compare.build;

import static io.balsa.compare.platform.FileTree.isFolder;
import static io.balsa.compare.platform.FileTree.list;

import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.Git;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies the sources of a work tree. It leaves out the usual folders for output unless git tracks them, and what git ignores. It also finds
 * the files that belong to no commit, such as downloaded data. All builds get those alike.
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
        ignored = Set.copyOf(others("--ignored", "--exclude-standard", "--directory"));
    }

    /** Makes a folder equal to the sources of a work tree. The folder's own repositories stay. */
    static void copy(final Path top, final Path to) throws IOException {
        new SourceFiles(top.toRealPath(), to.resolve("..").normalize().toRealPath()).copyFolder(top.toRealPath(), to);
    }

    /** Returns the resources that git ignores, relative to the work tree. */
    static List<Path> ignoredResources(final Path top) throws IOException {
        final List<Path> files = new ArrayList<>();
        for (final Path repository : repositories(top)) {
            for (final String name : new SourceFiles(repository, repository).ignored) {
                if (name.matches("(.*/)?src/[^/]+(/resources(/.*)?)?")) {
                    try (Stream<Path> walk = Files.walk(resolve(repository, name))) {
                        walk.filter(file -> !isFolder(file))
                                .map(top::relativize)
                                .filter(file -> file.toString()
                                        .replace(File.separatorChar, '/')
                                        .contains("/resources/"))
                                .forEach(files::add);
                    }
                }
            }
        }
        return files.stream().sorted().distinct().toList();
    }

    /**
     * Returns the files and folders of a work tree that git does not track. Of a folder for output, it returns the entries that a built tree
     * lacks. The user has made those in another way, while the others may be outdated.
     */
    static List<Path> untracked(final Path top, final Path built) throws IOException {
        final List<Path> all = new ArrayList<>();
        for (final Path repository : repositories(top)) {
            final SourceFiles files = new SourceFiles(repository, repository);
            final List<Path> paths = Files.exists(repository.resolve(".git"))
                    ? files.others("--directory").stream()
                            .map(name -> resolve(repository, name))
                            .toList()
                    : list(repository);
            for (final Path path : paths) {
                if (files.isOutput(path) && !path.getFileName().toString().startsWith(".")) {
                    list(path).stream()
                            .filter(entry -> Files.notExists(built.resolve(top.relativize(entry))))
                            .forEach(all::add);
                } else {
                    all.add(path);
                }
            }
        }
        return all;
    }

    /** A URI carries the bytes of a name. A string would fail if the locale cannot encode it, as in many containers. */
    private static Path resolve(final Path folder, final String name) {
        final String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8);
        return Path.of(URI.create(folder.toUri() + encoded.replace("+", "%20").replace("%2F", "/")));
    }

    /** Returns the files that git neither tracks nor ignores, and that a benchmark could only find by their paths. */
    static List<String> newData(final Path top) {
        return new SourceFiles(top, top)
                .others("--exclude-standard").stream()
                        .filter(file -> Edits.mayBeData(file) && !("/" + file).contains("/src/"))
                        .toList();
    }

    private static List<Path> repositories(final Path top) {
        final String submodules = Files.exists(top.resolve(".gitmodules"))
                ? new Git(top)
                        .ask("submodule", "foreach", "--quiet", "--recursive", "echo \"$displaypath\"")
                        .orElse("")
                : "";
        return Stream.concat(Stream.of(top), submodules.lines().map(top::resolve))
                .toList();
    }

    private List<String> others(final String... selection) {
        final String[] command = Stream.concat(Stream.of("ls-files", "-z", "--others"), Stream.of(selection))
                .toArray(String[]::new);
        return Stream.of(git.ask(command).orElse("").split("/?\0", -1))
                .filter(name -> !name.isEmpty())
                .toList();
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

    /** Returns whether a path lies in one of the usual folders for output. */
    static boolean isInOutput(final String file) {
        return Stream.of(file.split("/", -1))
                .takeWhile(part -> !part.equals("src"))
                .anyMatch(OUTPUT::contains);
    }

    /** Below {@code src}, such a name belongs to a package. */
    private boolean isOutput(final Path path) {
        return OUTPUT.contains(path.getFileName().toString())
                && isFolder(path)
                && !("/" + top.relativize(path))
                        .replace(File.separatorChar, '/')
                        .contains("/src/")
                && git.ask("ls-files", "--", path.toString()).orElse("").isEmpty();
    }
}
