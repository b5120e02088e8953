package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.Git;
import io.balsa.compare.platform.Heartbeat;
import io.balsa.compare.platform.Interruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds a work tree or a commit of a project, and keeps the class path of its benchmarks, and the built tree in which they run.
 *
 * <p>Threading: one thread.
 */
public final class ProjectBuilder {
    private static final int KEPT_COMMITS = 20;
    private static final long KEPT_BYTES = 4L << 30;

    private final Path root;
    private final Path top;
    private final Git git;
    private final BuildStore store;
    private final Path trees;
    private final Recipe recipe;
    private final Consumer<String> progress;
    private boolean keepsTrees = true;

    /**
     * Creates a builder.
     *
     * @param root root of the project
     * @param trees parent directory for the temporary work trees of commits
     * @param progress receives progress messages
     */
    public ProjectBuilder(
            final Path root,
            final BuildStore store,
            final Path trees,
            final Recipe recipe,
            final Consumer<String> progress) {
        this.root = root.toAbsolutePath().normalize();
        top = new Commits(root).sources();
        git = new Git(this.root);
        this.store = store;
        this.trees = trees;
        this.recipe = recipe;
        this.progress = progress;
    }

    /** Keeps only class paths, for benchmarks that read no file of their project. */
    public ProjectBuilder withoutTrees() {
        keepsTrees = false;
        return this;
    }

    /**
     * Builds the sources in this work tree. It builds a copy, because old output could keep a deleted class or resource alive. If the copy does not
     * build, the project may need a file that git ignores, or one outside the repository. It is then built in its folder, and the label says so.
     */
    public Build here(final String name) throws IOException, InterruptedException {
        return here(name, "here");
    }

    /** Works as {@link #here(String)}, in a folder that no later build uses. A generated file may contain that path, which must lead to one side. */
    public Build hereToSave(final String name) throws IOException, InterruptedException {
        return here(name, "saved-" + System.currentTimeMillis());
    }

    private Build here(final String name, final String folder) throws IOException, InterruptedException {
        progress.accept("building this work tree");
        final String commit = git.ask("rev-parse", "HEAD").map(String::strip).orElse("unknown");
        final boolean dirty = git.ask("status", "--porcelain")
                .map(changes -> !changes.isBlank())
                .orElse(true);

        try (CommitTree tree = copying(() -> CommitTree.ofWorkTree(
                top, Files.createDirectories(trees).toAbsolutePath().resolve(folder)))) {
            copy(ignoredInputs(), tree);
            return keep(name, tree.path(), project(tree), "this work tree", commit, dirty);
        } catch (final IOException e) {
            progress.accept(
                    "building in the work tree's own folder, because a clean copy of it failed: " + e.getMessage());
            return keep(name, top, root, "this work tree with its old output", commit, dirty);
        }
    }

    /**
     * Returns the build of a commit. Compiles the commit only if there is no saved build of it with the same recipe and dependencies.
     *
     * @param revision a branch, tag or commit
     */
    public Build commit(final String revision) throws IOException, InterruptedException {
        return commit(new Commits(root).base(revision, revision));
    }

    /** Returns the build of the commit with which a change is compared. */
    public Build commit(final Commits.Base base) throws IOException, InterruptedException {
        final String commit = base.commit();
        final String label = base.label();
        final List<Path> resources = ignoredInputs();
        final String name = commit
                + recipe.suffix(resources.stream()
                        .map(file -> top.resolve(file).toFile())
                        .map(file -> file + " " + file.length() + " " + file.lastModified())
                        .toList());
        final Optional<Build> kept = store.reuse(name);
        if (kept.isPresent()) {
            return new Build(kept.get().jar(), label, commit, false);
        }
        progress.accept("building " + label);
        Files.createDirectories(trees);
        try (CommitTree tree = copying(
                () -> CommitTree.checkOut(git, commit, trees.toAbsolutePath().resolve(commit)))) {
            if (store.reuse(name).isPresent()) {
                return commit(base); // Another process has built this commit in the meantime.
            }
            store.limitCommits(KEPT_COMMITS - 1, KEPT_BYTES);
            copy(resources, tree);
            // A project of benchmarks may be newer than its library.
            return keep(
                    name, tree.path(), Files.exists(project(tree)) ? project(tree) : tree.path(), label, commit, false);
        }
    }

    /** Returns the files that git ignores, and that all builds get. */
    private List<Path> ignoredInputs() throws IOException {
        final List<Path> files = new ArrayList<>(SourceFiles.ignoredResources(top));
        files.addAll(BuildFolder.ignoredConfiguration(root.toRealPath(), top.toRealPath()));
        return files;
    }

    private <T> T copying(final Interruption.Work<T> work) throws IOException, InterruptedException {
        return Heartbeat.during(progress, () -> "preparing the files", work);
    }

    private Path project(final CommitTree tree) throws IOException {
        return tree.path()
                .resolve(top.toRealPath().relativize(root.toRealPath()).toString());
    }

    /** A build may generate one of these resources. Through a link, it would overwrite the user's file. */
    private void copy(final List<Path> resources, final CommitTree tree) throws IOException {
        for (final Path resource : resources) {
            FileTree.fill(top.resolve(resource), tree.path().resolve(resource), Long.MAX_VALUE);
        }
    }

    private Build keep(
            final String name,
            final Path tree,
            final Path project,
            final String label,
            final String commit,
            final boolean dirty)
            throws IOException, InterruptedException {
        final Path scratch = Files.createTempDirectory("versus-");
        try {
            final FileTime start = Files.getLastModifiedTime(scratch);
            final List<BenchmarkModule> modules = new ArrayList<>();
            final Path real = tree.toRealPath();
            final BuildFolder place = new BuildFolder(root.toRealPath(), top.toRealPath(), real, project.toRealPath());
            for (final BenchmarkModule module : recipe.build(place, scratch, progress)) {
                // The tree moves after the build. Until a run places it, paths in settings lead to the work tree.
                final Path folder = project.resolve(module.folder())
                        .toFile()
                        .getCanonicalFile()
                        .toPath();
                modules.add(module.with(
                                BenchmarkModule.FOLDER,
                                List.of((folder.startsWith(real) ? real.relativize(folder) : folder).toString()))
                        .replacing(real, top));
            }
            modules.addAll(BuildOutput.in(tree, start, scratch));
            return copying(() -> store.keepModules(
                    name,
                    modules,
                    keepsTrees && !tree.equals(top) ? new BuiltTree(tree, tree) : null,
                    label,
                    commit,
                    dirty));
        } finally {
            FileTree.delete(scratch);
        }
    }
}
