package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds builds that lack their change, for example because they take the library from a repository. Their comparison would always pass. */
public final class SameBytes {
    /** With this remark, a comparison ends after the fewest pairs, and passes whatever the noise shows. */
    public static final String UNAFFECTED = "the change does not affect the measured bytes, so any difference is noise";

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
        try (ClassFiles files = new ClassFiles(measured);
                ClassFiles old = new ClassFiles(BenchmarkModule.of(then.jar()))) {
            final List<String> lost = new ArrayList<>();
            for (final String file : repository.changes(then, now)) {
                final boolean isLost = SOURCE.matcher(file).matches()
                        ? isAllSame || isSame(old, files, classOf(file))
                        : file.contains("resources/") && isSame(old, files, file);
                if (isLost) {
                    lost.add(file);
                }
            }
            refuse(then, now, lost);
        }
    }

    /**
     * Refuses changed sources of a measured library if no class has changed, apart from the benchmarks. An edited benchmark or a time stamp makes
     * two builds differ, even if both contain the same released library.
     */
    public static void refuseOldLibrary(
            final Commits repository, final Arm then, final Arm now, final List<BenchmarkModule> measured)
            throws IOException {
        try (ClassFiles files = new ClassFiles(measured);
                ClassFiles old = new ClassFiles(BenchmarkModule.of(then.jar()))) {
            final Set<String> benchmarks = BenchmarkCode.code(files, "");
            final boolean isOld = files.versions.stream()
                    .filter(file -> file.getKey().endsWith(".class") && !benchmarks.contains(file.getKey()))
                    .allMatch(old.versions::contains);
            if (isOld) {
                refuse(
                        then,
                        now,
                        repository.changes(then, now).stream()
                                .filter(SOURCE.asMatchPredicate())
                                .filter(source -> find(files, classOf(source))
                                        .filter(file -> !benchmarks.contains(file))
                                        .isPresent())
                                .toList());
            }
        }
    }

    private static void refuse(final Arm then, final Arm now, final List<String> lost) throws IOException {
        if (!lost.isEmpty()) {
            throw new IOException("both builds have the same bytes, although their sources differ: old="
                    + then.commit7() + ", new=" + now.commit7() + ", changed="
                    + lost.stream().limit(TOLD_FILES).toList()
                    + "; make the benchmarks depend on the version that these sources build, not on a released or installed one."
                    + " If only comments or unmeasured code changed, use --allow-identical");
        }
    }

    /** Returns the remark for arms with the same bytes. If their sources are the same, too, the user is testing the machine, and gets real verdicts. */
    public static String remark(final Commits repository, final Arm then, final Arm now) {
        return repository.changes(then, now).isEmpty()
                ? "both builds have the same bytes, so any difference is noise"
                : UNAFFECTED;
    }

    /** Returns whether both builds have the same file for a source path. They may differ in a benchmark that the new arm lends to the old one. */
    private static boolean isSame(final ClassFiles then, final ClassFiles now, final String path) throws IOException {
        final Optional<String> file = find(now, path);
        return file.isPresent() && Arrays.equals(then.read(file.get()), now.read(file.get()));
    }

    private static Optional<String> find(final ClassFiles files, final String path) {
        return files.homes.keySet().stream()
                .filter(name -> ("/" + path).endsWith("/" + name))
                .findFirst();
    }

    private static String classOf(final String source) {
        return source.replaceFirst("\\w+$", "class");
    }
}
