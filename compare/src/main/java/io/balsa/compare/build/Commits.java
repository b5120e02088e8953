package io.balsa.compare.build;

import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Finds commits in a repository. */
public final class Commits {
    /** The revision name for the sources of this work tree, including uncommitted changes. */
    public static final String HERE = ".";

    private final Path home;
    private final Git git;

    /** Selects the repository that contains a directory. */
    public Commits(final Path home) {
        this.home = home.toAbsolutePath().normalize();
        git = new Git(home);
    }

    /**
     * Resolves a revision to a commit.
     *
     * @param revision a branch, tag or commit, or {@link #HERE}
     * @throws IOException if the revision does not exist
     */
    public String resolve(final String revision) throws IOException {
        return git.ask("rev-parse", "--verify", "--quiet", (revision.equals(HERE) ? "HEAD" : revision) + "^{commit}")
                .map(String::strip)
                .orElseThrow(() -> new IOException("no such branch or commit: name=" + revision + ", repository=" + home
                        + "; git branch -a lists all branches"));
    }

    /**
     * Returns the revision at which the search for a slowdown starts. If {@code from} is an ancestor of {@code to}, the search starts at
     * {@code from}. Otherwise it starts at their latest common ancestor.
     *
     * @throws IOException if a revision does not exist
     */
    public String start(final String from, final String to) throws IOException {
        final String commit = resolve(from);
        return git.ask("merge-base", commit, resolve(to))
                .map(String::strip)
                .filter(ancestor -> !ancestor.equals(commit))
                .orElse(from);
    }

    /**
     * Returns the commits after {@code from}, up to and including {@code to}, oldest first. At a merge, the list follows the first parent.
     * The list omits commits that do not descend from {@code from}. Such a commit could look slower merely because it lacks an optimization
     * that {@code from} has.
     *
     * @throws IOException if the list would be empty
     */
    public List<String> between(final String from, final String to) throws IOException {
        final String range = resolve(from) + ".." + resolve(to);
        final Set<String> descendants = Set.copyOf(commits("--ancestry-path", range));
        final List<String> commits = commits("--first-parent", range).stream()
                .filter(descendants::contains)
                .toList();
        if (commits.isEmpty()) {
            throw new IOException("no commits in this range: from=" + from + ", to=" + to);
        }
        return commits;
    }

    private List<String> commits(final String selection, final String range) {
        return git.ask("rev-list", "--reverse", selection, range)
                .orElse("")
                .lines()
                .toList();
    }

    /** Returns a commit's short name and subject. */
    public String describe(final String commit) {
        return git.ask("log", "-1", "--format=%h %s", commit).orElse(commit).strip();
    }
}
