package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Finds builds that lack their change, for example because they take the library from a repository. Their comparison would always pass. */
public final class SameBytes {
    private static final Pattern SOURCE = Pattern.compile("(?!(.*/)?src/test/).*\\.(java|kt|scala|groovy|clj)");
    private static final int TOLD_FILES = 5;

    private SameBytes() {}

    /** Returns whether modules have the same content and options. */
    public static boolean in(final List<BenchmarkModule> then, final List<BenchmarkModule> now) throws IOException {
        return BuildDigest.of(then).equals(BuildDigest.of(now));
    }

    /**
     * Refuses changed sources that should have changed the measured modules. A change that went into another module is accepted.
     *
     * @param measured the modules that are the same in both arms
     */
    public static void refuseChanges(
            final Commits repository, final Arm then, final Arm now, final List<BenchmarkModule> measured)
            throws IOException {
        final boolean isAllSame = in(BenchmarkModule.of(then.jar()), BenchmarkModule.of(now.jar()));
        try (ClassFiles files = new ClassFiles(measured)) {
            final List<String> lost = repository.changes(then, now).stream()
                    .filter(file -> SOURCE.matcher(file).matches()
                            ? isAllSame || has(files, file.replaceFirst("\\w+$", "class"))
                            : file.contains("resources/") && has(files, file))
                    .limit(TOLD_FILES)
                    .toList();
            if (!lost.isEmpty()) {
                throw new IOException("both builds have the same bytes, although their sources differ: old="
                        + then.commit7() + ", new=" + now.commit7() + ", changed=" + lost
                        + "; make the benchmarks depend on the version that these sources build, not on a released or installed one."
                        + " If only comments or unmeasured code changed, use --allow-identical");
            }
        }
    }

    private static boolean has(final ClassFiles files, final String path) {
        return files.homes.keySet().stream().anyMatch(name -> ("/" + path).endsWith("/" + name));
    }
}
