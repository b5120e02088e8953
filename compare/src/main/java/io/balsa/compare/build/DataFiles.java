package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.platform.FileTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files beside the class path that differ between two {@link Sites}. No log shows which benchmark reads them.
 *
 * <p>Sources, pages, hidden files and the output of build tools differ in most changes, and few benchmarks read them. So they count only if a
 * text in the project's code names the file or its folder. All other files always count.
 */
public final class DataFiles {
    private DataFiles() {}

    /** Returns the files that differ, or that only one build has. It leaves out classes, and the jars from which the class paths were copied. */
    static List<String> differences(final Arm then, final Arm now) throws IOException {
        final List<String> found = new ArrayList<>();
        if (!then.site().root().equals(now.site().root())) {
            compare(then.site().root(), now.site().root(), Path.of(""), found);
        }
        for (final Arm arm : List.of(then, now)) {
            for (final String origin : BuildStore.origins(arm.jar()).values()) {
                found.removeIf(file -> Path.of(origin).endsWith(file));
            }
        }
        return found;
    }

    /** Returns a line for each file of data that differs, with its content in the new build. */
    public static String digest(final Arm then, final Arm now) throws IOException {
        final StringBuilder lines = new StringBuilder();
        for (final String file : differences(then, now)) {
            final Path path = now.site().root().resolve(file);
            if (isData(file)) {
                lines.append(file)
                        .append(' ')
                        .append(Files.isRegularFile(path) ? BuildDigest.checksum(path) : -1)
                        .append('\n');
            }
        }
        return lines.toString();
    }

    /**
     * Returns the name, length and time of each file that a build gets, apart from hidden folders and output. An untracked file can change
     * what a kept build does.
     */
    public static List<String> stamps(final Arm arm) throws IOException {
        final List<String> stamps = new ArrayList<>();
        if (!arm.site().modules().isEmpty()) {
            stamp(arm.site().root(), Path.of(""), stamps);
        }
        return stamps;
    }

    private static void stamp(final Path root, final Path name, final List<String> stamps) throws IOException {
        for (final Path child : new TreeSet<>(FileTree.list(root.resolve(name)))) {
            final Path own = root.relativize(child);
            if (Files.isRegularFile(child)) {
                stamps.add(own + " " + Files.size(child) + " " + Files.getLastModifiedTime(child));
            } else if (FileTree.isFolder(child)
                    && !child.getFileName().toString().startsWith(".")
                    && !SourceFiles.isInOutput(own.toString().replace(File.separatorChar, '/'))) {
                stamp(root, own, stamps);
            }
        }
    }

    private static void compare(final Path one, final Path other, final Path name, final List<String> found)
            throws IOException {
        final Set<Path> children = new TreeSet<>();
        for (final Path side : List.of(one.resolve(name), other.resolve(name))) {
            if (FileTree.isFolder(side)) {
                FileTree.list(side).forEach(child -> children.add(name.resolve(child.getFileName())));
            }
        }
        for (final Path child : children) {
            final String text = child.toString().replace(File.separatorChar, '/');
            if (child.endsWith(Workplace.NAME) || text.endsWith(".class")) {
                continue;
            }
            compare(one, other, child, found);
            final List<Path> files = Stream.of(one.resolve(child), other.resolve(child))
                    .filter(Files::isRegularFile)
                    .toList();
            if (files.size() == 1 || (files.size() == 2 && Files.mismatch(files.get(0), files.get(1)) >= 0)) {
                found.add(text);
            }
        }
    }

    /** Returns whether a file counts, although the code does not name it. */
    static boolean isData(final String file) {
        return Edits.mayBeData(file) && !SourceFiles.isInOutput(file);
    }

    /** Returns whether a text is the end of a file's path, or a folder of it. One word is too common to stand for a package or for output. */
    static boolean names(final String text, final String file) {
        final String path = "/" + text.replaceAll("^(\\.{0,2}/)+|/+$", "");
        final boolean isAmongCode = SourceFiles.isInOutput(file) || ("/" + file).contains("/src/");
        final boolean isOneWord = path.lastIndexOf('/') == 0;
        final boolean isFolder = (isOneWord && isAmongCode) ? path.equals("/src") : ("/" + file).contains(path + "/");
        return isFolder || ("/" + file).endsWith(path);
    }
}
