package io.balsa.compare.maven;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.comparison.CommitTree;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Compiles a Maven project and its tests, and keeps the class path of its benchmarks.
 *
 * <p>Threading: one thread.
 */
final class MavenBuilder {
    private static final int TOLD_LINES = 15;

    /** Matches the options that can change what is built. */
    private static final Pattern CHOICE = Pattern.compile("-P|-D(?!versus\\.)|--projects|--also-make");

    private final Path root;
    private final Git git;
    private final BuildStore store;
    private final Path trees;
    private final List<String> maven;
    private final Consumer<String> progress;

    /**
     * Creates a builder.
     *
     * @param root root of the Maven project
     * @param trees parent directory for the temporary work trees of commits
     * @param maven the Maven command with its options, without the project
     * @param progress receives progress messages
     */
    MavenBuilder(
            final Path root,
            final BuildStore store,
            final Path trees,
            final List<String> maven,
            final Consumer<String> progress) {
        this.root = root.toAbsolutePath().normalize();
        git = new Git(this.root);
        this.store = store;
        this.trees = trees;
        this.maven = List.copyOf(maven);
        this.progress = progress;
    }

    /** Builds the sources in this work tree. */
    Build here(final String name) throws IOException, InterruptedException {
        progress.accept("building this work tree");
        final String commit = git.ask("rev-parse", "HEAD").map(String::strip).orElse("unknown");
        final boolean dirty = git.ask("status", "--porcelain")
                .map(changes -> !changes.isBlank())
                .orElse(true);
        return store.keep(name, classPath(root), "this work tree", commit, dirty);
    }

    /**
     * Returns the build of a commit. Compiles the commit only if there is no saved build of it with the same profiles, properties and
     * modules.
     *
     * @param revision a branch, tag or commit
     */
    Build commit(final String revision) throws IOException, InterruptedException {
        final String commit = git.ask("rev-parse", "--verify", "--quiet", revision + "^{commit}")
                .map(String::strip)
                .orElseThrow(() -> new IOException("no such branch or commit: name=" + revision + ", repository=" + root
                        + "; git branch -a lists the branches"));
        final String name = commit + way();
        final Optional<Build> kept = store.find(name);
        if (kept.isPresent()) {
            return new Build(kept.get().jar(), revision, commit, false);
        }
        progress.accept("building " + revision);
        final Path top =
                Path.of(git.ask("rev-parse", "--show-toplevel").orElse("").strip());
        Files.createDirectories(trees);
        try (CommitTree tree = CommitTree.checkOut(git, commit, trees.resolve(commit))) {
            final Path project = tree.path()
                    .resolve(top.toRealPath().relativize(root.toRealPath()).toString());
            return store.keep(name, classPath(project), revision, commit, false);
        }
    }

    /** Returns a suffix for the name of the build. The suffix identifies the build's profiles, properties and modules. */
    private String way() {
        final List<String> chosen = maven.stream()
                .filter(word -> CHOICE.matcher(word).lookingAt())
                .sorted()
                .toList();
        return chosen.isEmpty() ? "" : "-" + Integer.toHexString(chosen.hashCode());
    }

    private List<Path> classPath(final Path project) throws IOException, InterruptedException {
        final Path file = Files.createTempFile(Files.createDirectories(trees), "classpath-", ".txt");
        try {
            run(project, file);
            final List<Path> elements = Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                    .distinct()
                    .map(Path::of)
                    .toList();
            if (elements.isEmpty()) {
                throw new IOException("no JMH benchmarks were built: project=" + project
                        + "; check that jmh-generator-annprocess is an annotation processor of the project,"
                        + " and whether the benchmarks need a profile (-P NAME)");
            }
            return elements;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void run(final Path project, final Path file) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(maven);
        command.add("-D" + ClassPathMojo.FILE + "=" + file.toAbsolutePath());
        final Process process = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        try {
            final List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .takeWhile(line -> !line.contains("To see the full stack trace"))
                    .map(line -> line.replaceFirst("^\\[ERROR]", "").strip())
                    .filter(line -> !line.isEmpty() && !line.equals("-> [Help 1]"))
                    .toList();
            if (process.waitFor() != 0) {
                throw new IOException("the build failed: project=" + project + ", output="
                        + String.join(" | ", lines.subList(0, Math.min(TOLD_LINES, lines.size()))));
            }
        } finally {
            process.destroy();
        }
    }
}
