package io.balsa.compare.build;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.platform.ForeignText;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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

    /** Returns whether a word names a revision. */
    public boolean has(final String word) {
        return word.equals(HERE)
                || git.ask("cat-file", "-e", word + "^{commit}").isPresent();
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
     * The commit with which a change is compared.
     *
     * @param remarks what the reader of the verdicts must know about this choice
     */
    public record Base(String commit, String label, List<String> remarks) {}

    /**
     * Chooses the commit with which {@code to} is compared. A branch stands for its merge base, so that its later commits neither blame nor clear
     * {@code to}. A tag or a hash stands for itself, and so does a branch that contains {@code to}, unless that is the work tree.
     */
    public Base base(final String from, final String to) throws IOException {
        final String commit = resolve(from);
        final String common =
                git.ask("merge-base", commit, resolve(to)).orElse("").strip();
        final String label = from.equals(commit) ? commit.substring(0, 7) : from;
        if (common.equals(commit)) {
            return new Base(commit, label, List.of());
        }
        final boolean isBranch =
                git.ask("rev-parse", "--symbolic-full-name", from).orElse("").matches("(?s)refs/(heads|remotes)/.*");
        if (isBranch && !common.isEmpty() && (to.equals(HERE) || !common.equals(resolve(to)))) {
            return new Base(common, "merge base with " + from, List.of());
        }
        return new Base(
                commit,
                label,
                List.of(
                        common.isEmpty()
                                ? "no merge base with " + label
                                        + " was found, so its own changes count, too; fetch the whole history"
                                : "the new build lacks commits of " + label + ", so they count, too; the merge base is "
                                        + describe(common)));
    }

    /** Returns what differs between the sources of two builds, including submodules; nothing if the sources are unknown. */
    public Edits edits(final Arm then, final Arm now, final boolean allowsStale) {
        final boolean isKnown = !then.dirty() && !now.commit().equals(Environment.UNKNOWN);
        return new Edits(
                isKnown ? changes(then, now) : List.of(), file -> kind(text(then, file), text(now, file)), allowsStale);
    }

    /**
     * What the build of a commit consists of. It stays usable after the build has been deleted.
     *
     * @param hasFiles whether its benchmarks can read the files of their project
     */
    public record Content(Arm arm, String digest, boolean hasFiles) {}

    /** Returns what a kept build consists of. */
    public Content content(final Arm arm) throws IOException {
        return new Content(
                arm, BuildDigest.of(arm.jar()), BuildStore.tree(arm.jar()).isPresent());
    }

    /** Returns whether the builds of two commits have the same bytes, and differ in no file that a benchmark may read. */
    public boolean runsSame(final Content one, final Content other) {
        return one.digest().equals(other.digest())
                && !(one.hasFiles() && edits(one.arm(), other.arm(), false).mayIncludeData());
    }

    /** A file of a submodule has no text in either commit. */
    private static Edits.Kind kind(final Optional<String> old, final Optional<String> young) {
        if (old.isPresent() && young.isEmpty()) {
            return Edits.Kind.DELETED;
        }
        return old.isPresent() && Edits.hasSameCode(old.get(), young.orElseThrow())
                ? Edits.Kind.COMMENTS
                : Edits.Kind.CODE;
    }

    private Optional<String> text(final Arm arm, final String file) {
        if (!arm.dirty()) {
            return git.ask("show", arm.commit() + ":" + file);
        }
        try {
            return Optional.of(ForeignText.read(top().resolve(file)));
        } catch (final IOException e) {
            return Optional.empty(); // The file was deleted.
        }
    }

    /** Returns the folder with the sources of the project. A repository of personal settings is no reason to take a whole home folder. */
    Path sources() {
        final Path top = top();
        return top.equals(Path.of(System.getProperty("user.home")))
                        && git.ask("ls-files").orElse("").isEmpty()
                ? home
                : top;
    }

    /** Returns the root of the work tree; without a repository, the selected directory. */
    Path top() {
        return git.ask("rev-parse", "--show-toplevel")
                .map(String::strip)
                .map(Path::of)
                .orElse(home);
    }

    private List<String> changes(final Arm then, final Arm now) {
        final String range = then.commit() + (now.dirty() ? "" : ".." + now.commit());
        final Stream<String> edited = git.ask(
                        "-c",
                        "core.quotePath=false",
                        "diff",
                        "--no-ext-diff",
                        "--no-color",
                        "--no-relative",
                        "--submodule=diff",
                        "-U0",
                        range,
                        "--")
                .orElse("")
                .lines()
                .filter(line -> line.startsWith("diff --git "))
                .map(line -> line.replaceFirst(".* (b/)?", ""));
        final String added = now.dirty()
                ? git.ask("ls-files", "--others", "--exclude-standard", "--full-name", ":/")
                        .orElse("")
                : "";
        return Stream.concat(edited, added.lines()).toList();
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
