package io.balsa.bench.compare;

import io.balsa.compare.comparison.CommitTree;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Builds the benchmark suite of a commit in a separate Git work tree. Each commit is built only once.
 *
 * <pre>
 *   target/arms/COMMIT.jar     the suite, kept
 *   target/arms/COMMIT/        the work tree while it is built
 *   target/arms/COMMIT.lock    held by the process that builds it
 *   target/arms/here-*.jar     the suite of this work tree, during a comparison
 * </pre>
 */
public final class ArmBuilder {
    /** The revision name for the sources of this work tree, including uncommitted changes. */
    public static final String HERE = ".";

    private static final int TOLD_LINES = 15;
    private static final int SHORT_COMMIT = 7;

    private final Path home;
    private final Git git;
    private final Suite suite;
    private final Consumer<String> progress;

    /**
     * Creates a builder.
     *
     * @param suite the running suite, built from the sources of this work tree
     * @param progress receives progress messages
     */
    public ArmBuilder(final Suite suite, final Consumer<String> progress) {
        home = suite.home().toAbsolutePath().normalize();
        git = new Git(home);
        this.suite = suite;
        this.progress = progress;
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

    /**
     * Builds an arm, which is one of the builds in a comparison.
     *
     * @param name name of the arm in its fork records
     * @param revision a branch, tag or commit, or {@link #HERE}
     * @throws IOException if there is no such commit, or if it does not build
     */
    public Arm build(final String name, final String revision) throws IOException, InterruptedException {
        if (revision.equals(HERE)) {
            return suite.here(name);
        }
        final String commit = resolve(revision);
        final String commit7 = commit.substring(0, SHORT_COMMIT);
        final String label = revision.equals(commit) ? commit7 : revision;
        final Path arms = Suite.arms(home);
        final Path jar = arms.resolve(commit + ".jar");
        if (!Files.isRegularFile(jar)) {
            Files.createDirectories(arms);
            progress.accept("building " + label + (label.equals(commit7) ? "" : " (" + commit7 + ")")
                    + "; this takes about half a minute");
            buildJar(commit, arms.resolve(commit), jar);
        }
        return new Arm(name, label, commit, jar, Suite.jvmArguments(), false);
    }

    private void buildJar(final String commit, final Path place, final Path jar)
            throws IOException, InterruptedException {
        try (CommitTree tree = CommitTree.checkOut(git, commit, place)) {
            if (Files.isRegularFile(jar)) {
                return; // Another process has built this commit in the meantime.
            }
            packageSuite(tree.path(), commit);
            final Path unfinished = jar.resolveSibling(jar.getFileName() + ".tmp");
            Files.copy(suiteOf(tree.path(), commit), unfinished, StandardCopyOption.REPLACE_EXISTING);
            Files.move(unfinished, jar, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void packageSuite(final Path tree, final String commit) throws IOException, InterruptedException {
        final Process maven = new ProcessBuilder(
                        maven(System.getenv()),
                        "-B",
                        "-ntp",
                        "-q",
                        "-pl",
                        "bench",
                        "-am",
                        "package",
                        "-Dmaven.test.skip=true")
                .directory(tree.toFile())
                .redirectErrorStream(true)
                .start();
        maven.getOutputStream().close();
        try {
            final List<String> lines = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            if (maven.waitFor() != 0) {
                throw new IOException("the commit does not build: commit=" + commit + ", output="
                        + String.join(" | ", lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size())));
            }
        } finally {
            maven.destroy();
        }
    }

    private static Path suiteOf(final Path tree, final String commit) throws IOException {
        final Path built = tree.resolve("bench").resolve("target").resolve("benchmarks.jar");
        if (!Files.isRegularFile(built)) {
            throw new IOException("the build produced no benchmark suite: commit=" + commit + ", missing=" + built);
        }
        return built;
    }

    /** Returns the path of {@code mvn} in MAVEN_HOME. If it is not there, returns only the name, so that the PATH is searched. */
    public static String maven(final Map<String, String> environment) {
        final Path own = Path.of(environment.getOrDefault("MAVEN_HOME", "/nonexistent"), "bin", "mvn");
        return Files.isExecutable(own) ? own.toString() : "mvn";
    }
}
