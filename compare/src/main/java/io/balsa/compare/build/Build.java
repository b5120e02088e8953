package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import java.nio.file.Path;
import java.util.List;

/**
 * A kept build: a stored copy of compiled code. Later builds do not change the copy, so its benchmarks can run at any time.
 *
 * @param jar a jar whose manifest names the whole class path
 * @param label the name that the user sees: a branch, a file, or the name of a baseline
 * @param commit full hash, or {@code unknown}
 * @param dirty whether the sources had uncommitted changes
 */
public record Build(Path jar, String label, String commit, boolean dirty) {
    /** Returns this build as one arm of a comparison. */
    public Arm arm(final String name, final List<String> jvmArguments) {
        return new Arm(name, label, commit, jar, jvmArguments, dirty);
    }
}
