package io.balsa.compare.build;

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
final class DataFiles {
    private DataFiles() {}

    /** Returns the files that differ, or that only one folder has. Classes and jars belong to the class path. */
    static List<String> differences(final Path one, final Path other) throws IOException {
        final List<String> found = new ArrayList<>();
        if (!one.equals(other)) {
            compare(one, other, Path.of(""), found);
        }
        return found;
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
            if (child.endsWith(Workplace.NAME) || text.matches(".*\\.(class|jar)")) {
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

    /** Returns whether a text is the end of a file's path, or a folder of it. */
    static boolean names(final String text, final String file) {
        final String path = "/" + text.replaceAll("^(\\.{0,2}/)+|/+$", "");
        final boolean isFolder = path.lastIndexOf('/') > 0
                ? ("/" + file).contains(path + "/")
                : ("/" + file).startsWith(path + "/") && !SourceFiles.isInOutput(file);
        return isFolder || ("/" + file).endsWith(path);
    }
}
