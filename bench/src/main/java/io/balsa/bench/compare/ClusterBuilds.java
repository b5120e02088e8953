package io.balsa.bench.compare;

import io.balsa.compare.build.Commits;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Builds the revisions of a project, and turns them into clusters. The project is Balsa itself, or a user's service. */
public interface ClusterBuilds {
    /** Returns the repository of the project. */
    Commits commits();

    /** Returns this machine. */
    Environment environment();

    /**
     * Builds a revision, unless its build is kept.
     *
     * @param name name of the arm in its records
     * @param revision a branch, tag or commit, or {@link Commits#HERE}
     * @throws IOException if there is no such commit, or if it does not build
     */
    Arm build(String name, String revision) throws IOException, InterruptedException;

    /**
     * Builds arm A, with which the revision {@code to} is compared. A branch stands for its merge base; see {@link Commits#base}.
     *
     * @param remarks receives what the reader must know about this choice
     */
    Arm base(String from, String to, List<String> remarks) throws IOException, InterruptedException;

    /** Returns the cluster of a build, with today's harness, workload and profile. */
    LoadArm cluster(Arm build) throws IOException;

    /**
     * The clusters of two revisions.
     *
     * @param remarks what the reader must know about the choice of the old one
     */
    record Pair(LoadArm old, LoadArm young, List<String> remarks) {}

    /** Builds the revision {@code to}, and its {@link #base}. A wrong name is refused before the first build. */
    default Pair pair(final String from, final String to) throws IOException, InterruptedException {
        commits().resolve(from);
        final List<String> remarks = new ArrayList<>();
        // The new build comes first, because it may download snapshots that the old one must use, too.
        final LoadArm young = cluster(build("B", to));
        return new Pair(cluster(base(from, to, remarks)), young, remarks);
    }
}
