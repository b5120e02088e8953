package io.balsa.compare.fork;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One side of a comparison.
 *
 * @param name name of the arm, such as {@code A}
 * @param label the name that the user sees: a branch or a commit
 * @param commit full hash, or {@code unknown}
 * @param jar the jar with the benchmarks, or the class path of this process
 * @param jvmArguments JVM flags of the forks, unless a benchmark defines its own
 * @param dirty whether the sources had uncommitted changes
 * @param addedArguments JVM flags that all forks get, in addition to the others
 * @param javaHome the JDK that runs the forks
 * @param site where the forks run
 */
public record Arm(
        String name,
        String label,
        String commit,
        Path jar,
        List<String> jvmArguments,
        boolean dirty,
        List<String> addedArguments,
        Path javaHome,
        Site site) {
    /** Creates an arm that runs on the JDK of this process, without additional flags. */
    public Arm(
            final String name,
            final String label,
            final String commit,
            final Path jar,
            final List<String> jvmArguments,
            final boolean dirty) {
        this(
                name,
                label,
                commit,
                jar,
                jvmArguments,
                dirty,
                List.of(),
                Path.of(System.getProperty("java.home")),
                Site.CURRENT);
    }

    /** Returns a copy with another name and more flags. */
    public Arm as(final String otherName, final String otherLabel, final List<String> furtherArguments) {
        final List<String> all = new ArrayList<>(addedArguments);
        all.addAll(furtherArguments);
        return new Arm(otherName, otherLabel, commit, jar, jvmArguments, dirty, List.copyOf(all), javaHome, site);
    }

    /** Returns a copy that runs on another JDK. */
    public Arm on(final Path otherJavaHome) {
        return new Arm(name, label, commit, jar, jvmArguments, dirty, addedArguments, otherJavaHome, site);
    }

    /** Returns a copy whose forks run at another site. */
    public Arm at(final Site other) {
        return new Arm(name, label, commit, jar, jvmArguments, dirty, addedArguments, javaHome, other);
    }

    /** Returns the first seven digits of the commit. */
    public String commit7() {
        return commit.length() > 7 ? commit.substring(0, 7) : commit;
    }
}
