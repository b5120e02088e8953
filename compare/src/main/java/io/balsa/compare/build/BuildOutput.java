package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Finds what a build has written besides its class path: compiled classes and Java agents. This works for every build tool, because it looks
 * only at the files. A class that a build unpacks from another jar keeps its old time, and does not count.
 */
final class BuildOutput extends SimpleFileVisitor<Path> {
    private final Path tree;
    private final FileTime start;
    private final List<BenchmarkModule> modules = new ArrayList<>();

    /** The names of the class files below each root of packages. */
    private final Map<String, List<String>> classes = new TreeMap<>();

    private BuildOutput(final Path tree, final FileTime start) {
        this.tree = tree;
        this.start = start;
    }

    /**
     * Returns the output as modules without benchmarks.
     *
     * @param start the time at which the build began
     * @param scratch a folder for the jars of the modules
     */
    static List<BenchmarkModule> in(final Path tree, final FileTime start, final Path scratch) throws IOException {
        final BuildOutput output = new BuildOutput(tree, start);
        Files.walkFileTree(tree, output);
        for (final Map.Entry<String, List<String>> root : output.classes.entrySet()) {
            final Path jar = Files.createTempFile(scratch, "compiled-", ".jar");
            try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
                out.setLevel(Deflater.BEST_SPEED);
                for (final String name : root.getValue()) {
                    out.putNextEntry(new ZipEntry(name));
                    Files.copy(tree.resolve(root.getKey() + name), out);
                }
            }
            output.modules.add(BenchmarkModule.library(jar, BenchmarkModule.COMPILED, root.getKey()));
        }
        return output.modules;
    }

    @Override
    public FileVisitResult preVisitDirectory(final Path folder, final BasicFileAttributes kind) {
        return !folder.equals(tree) && folder.getFileName().toString().startsWith(".")
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(final Path file, final BasicFileAttributes kind) {
        final String path = tree.relativize(file).toString().replace(File.separatorChar, '/');
        try {
            if (kind.isRegularFile() && kind.lastModifiedTime().compareTo(start) >= 0) {
                add(file, path);
            }
        } catch (final IOException e) {
            // The file only looks like a class or a jar. Tests have such files.
            return FileVisitResult.CONTINUE;
        }
        return FileVisitResult.CONTINUE;
    }

    private void add(final Path file, final String path) throws IOException {
        if (BuildContent.isClass(path)) {
            ClassFiles.texts(Files.readAllBytes(file), path).stream()
                    .map(text -> text + ".class")
                    .filter(name -> ("/" + path).endsWith("/" + name))
                    .max(Comparator.comparingInt(String::length))
                    .ifPresent(name -> classes.computeIfAbsent(
                                    path.substring(0, path.length() - name.length()), root -> new ArrayList<>())
                            .add(name));
        } else if (path.endsWith(".jar") && BuildStore.attributes(file).getValue("Premain-Class") != null) {
            modules.add(BenchmarkModule.library(file, BenchmarkModule.AGENT, path));
        }
    }
}
