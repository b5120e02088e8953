package io.balsa.compare.history;

import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.history.HistoryRecord.Lineage;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds the results of runs, baselines and comparisons to the history. The caller must check that the results are valid. */
public final class HistoryRecorder {
    /** Limits the length of a line. */
    private static final int MOST_ANCESTORS = 200;

    private final Path home;
    private final Path results;
    private final HistoryFile file;

    /**
     * Creates a recorder.
     *
     * @param home root of the repository, whose {@code results} directory holds the history
     */
    public HistoryRecorder(final Path home) {
        this(home, home.resolve("results"));
    }

    /** Creates a recorder that keeps the history of a repository in the given directory. */
    public HistoryRecorder(final Path home, final Path results) {
        this.home = home;
        this.results = results;
        file = new HistoryFile(results);
    }

    /**
     * Adds the results of forks (benchmark JVMs) that were saved as a baseline or compared with a baseline.
     *
     * @param forks forks of one build, all from the commit that the given environment names
     * @return the history file
     */
    public Path addBaseline(
            final ComparisonDirectory directory, final Environment environment, final List<ForkRecord> forks)
            throws IOException {
        return append(
                Kind.BASELINE,
                directory.path(),
                forks.get(0).startedAt(),
                null,
                environment,
                ForkFigures.of(forks),
                null);
    }

    /**
     * Adds both arms (builds) of a comparison. The history file gets one line for each commit. Two arms of the same build count as one
     * measurement. An arm with uncommitted changes is left out. The line of arm B also contains its difference from arm A.
     *
     * @return the history file
     */
    public Path addComparison(final ComparisonDirectory directory, final ComparisonRecord found) throws IOException {
        final List<ForkRecord> all = found.counted(directory.readForks());
        final Map<Environment, List<ForkRecord>> forks = new LinkedHashMap<>();
        for (final ArmRecord arm : List.of(found.armA(), found.armB())) {
            if (!arm.environment().dirty()) {
                forks.computeIfAbsent(arm.environment(), none -> new ArrayList<>())
                        .addAll(all.stream()
                                .filter(fork -> fork.arm().equals(arm.name()))
                                .toList());
            }
        }
        for (final Map.Entry<Environment, List<ForkRecord>> arm : forks.entrySet()) {
            append(
                    Kind.COMPARISON,
                    directory.path(),
                    found.startedAt(),
                    null,
                    arm.getKey(),
                    ForkFigures.of(arm.getValue()),
                    arm.getKey().equals(found.armB().environment()) ? against(found, all) : null);
        }
        return file.path();
    }

    /**
     * Returns the difference between the new build (arm B) and the old build (arm A). Returns {@code null} if arm A has uncommitted
     * changes, is a saved baseline, or has the same commit as arm B.
     */
    private static @Nullable Against against(final ComparisonRecord found, final List<ForkRecord> forks) {
        final Environment other = found.armA().environment();
        return other.dirty()
                        || found.kind() == ComparisonRecord.Kind.BASELINE
                        || other.commit().equals(found.armB().environment().commit())
                ? null
                : ForkFigures.against(found, forks);
    }

    /** Adds one measurement, and returns the history file. {@link HistoryRecord} describes the arguments. */
    public Path append(
            final Kind kind,
            final Path directory,
            final String measuredAt,
            final @Nullable String profile,
            final Environment environment,
            final List<Figure> figures,
            final @Nullable Against against)
            throws IOException {
        file.append(new HistoryRecord(
                HistoryRecord.SCHEMA_VERSION,
                kind,
                nameOf(directory),
                measuredAt,
                profile,
                environment.fingerprint(),
                environment.jvm().version(),
                environment.commit(),
                committedAt(environment.commit()),
                show(environment.commit(), "%s").orElse(Environment.UNKNOWN),
                environment.dirty(),
                figures,
                against,
                lineage(environment.commit(), against)));
        return file.path();
    }

    /**
     * Returns the name under which the history lists a directory. The name is the path relative to the results directory. For a directory
     * in another place, it is only the last part of the path.
     *
     * @throws IOException if the directory does not exist
     */
    public String nameOf(final Path directory) throws IOException {
        final Path real = directory.toRealPath();
        final Path all = results.toRealPath();
        final Path name = real.startsWith(all) ? all.relativize(real) : real.getFileName();
        return name.toString().replace('\\', '/');
    }

    /** In a shallow clone, only the text of a commit still names its parents. */
    private @Nullable Lineage lineage(final String commit, final @Nullable Against against) {
        final Git git = new Git(home);
        final List<String> ancestors = new ArrayList<>();
        if (against != null
                && git.ask("merge-base", "--is-ancestor", against.commit(), commit)
                        .isPresent()) {
            ancestors.add(against.commit());
            git.ask(
                            "rev-list",
                            "--first-parent",
                            "--skip=1",
                            "--max-count=" + MOST_ANCESTORS,
                            against.commit() + ".." + commit)
                    .ifPresent(commits -> ancestors.addAll(commits.lines().toList()));
        }
        return git.ask("cat-file", "commit", commit)
                .map(text -> text.lines()
                        .takeWhile(line -> !line.isEmpty())
                        .filter(line -> line.startsWith("parent "))
                        .map(line -> line.substring("parent ".length()))
                        .toList())
                .map(parents -> new Lineage(parents, ancestors))
                .orElse(null);
    }

    private String committedAt(final String commit) {
        return show(commit, "%cI")
                .map(text -> OffsetDateTime.parse(text).toInstant().toString())
                .orElse(Environment.UNKNOWN);
    }

    private Optional<String> show(final String commit, final String format) {
        return new Git(home).ask("show", "-s", "--format=" + format, commit).map(String::strip);
    }
}
