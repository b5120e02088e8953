package io.balsa.compare.build;

import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds a work tree or a commit of a project, and keeps the class path of its benchmarks.
 *
 * <p>Threading: one thread.
 */
public final class ProjectBuilder {
    private static final int KEPT_COMMITS = 20;

    private final Path root;
    private final Git git;
    private final BuildStore store;
    private final Path trees;
    private final Recipe recipe;
    private final Consumer<String> progress;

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
        git = new Git(this.root);
        this.store = store;
        this.trees = trees;
        this.recipe = recipe;
        this.progress = progress;
    }

    /** Builds the sources in this work tree. */
    public Build here(final String name) throws IOException, InterruptedException {
        progress.accept("building this work tree");
        final String commit = git.ask("rev-parse", "HEAD").map(String::strip).orElse("unknown");
        final boolean dirty = git.ask("status", "--porcelain")
                .map(changes -> !changes.isBlank())
                .orElse(true);
        return store.keepModules(name, recipe.build(root), "this work tree", commit, dirty);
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
        final String name = commit + recipe.suffix();
        final Optional<Build> kept = store.reuse(name);
        if (kept.isPresent()) {
            return new Build(kept.get().jar(), label, commit, false);
        }
        progress.accept("building " + label);
        final Path top =
                Path.of(git.ask("rev-parse", "--show-toplevel").orElse("").strip());
        Files.createDirectories(trees);
        try (CommitTree tree =
                CommitTree.checkOut(git, commit, trees.toAbsolutePath().resolve(commit))) {
            if (store.reuse(name).isPresent()) {
                return commit(base); // Another process has built this commit in the meantime.
            }
            store.limitCommits(KEPT_COMMITS - 1);
            final Path project = tree.path()
                    .resolve(top.toRealPath().relativize(root.toRealPath()).toString());
            // A project of benchmarks may be newer than its library.
            return store.keepModules(
                    name, recipe.build(Files.exists(project) ? project : tree.path()), label, commit, false);
        }
    }
}
