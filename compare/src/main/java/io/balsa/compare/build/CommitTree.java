package io.balsa.compare.build;

import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.Git;
import io.balsa.compare.platform.ProcessLock;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A commit, checked out into a temporary work tree that {@link #close} deletes. Other work trees of the repository do not change.
 *
 * <p>If several processes need the same commit, they wait for each other. A lock file beside the work tree ensures this.
 */
public final class CommitTree implements AutoCloseable {
    private final Git git;
    private final Path path;
    private final ProcessLock lock;

    private CommitTree(final Git git, final Path path, final ProcessLock lock) {
        this.git = git;
        this.path = path;
        this.lock = lock;
    }

    /**
     * Checks out a commit. Waits if another process uses the same commit.
     *
     * @param path directory for the work tree; files that a killed process left there are deleted
     * @throws IOException if git fails; the message contains git's output
     */
    public static CommitTree checkOut(final Git git, final String commit, final Path path)
            throws IOException, InterruptedException {
        final CommitTree tree =
                new CommitTree(git, path, ProcessLock.take(path.resolveSibling(path.getFileName() + ".lock")));
        boolean done = false;
        try {
            tree.remove();
            // Git needs --force twice if a killed checkout has left this path registered and locked.
            git.carryOut(
                    "the commit cannot be checked out: commit=" + commit,
                    "worktree",
                    "add",
                    "--detach",
                    "--force",
                    "--force",
                    path.toString(),
                    commit);
            done = true;
            return tree;
        } finally {
            if (!done) {
                tree.close();
            }
        }
    }

    /** Returns the root of the work tree. */
    public Path path() {
        return path;
    }

    private void remove() throws IOException {
        git.ask("worktree", "remove", "--force", "--force", path.toString());
        FileTree.delete(path);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            remove();
        }
    }
}
