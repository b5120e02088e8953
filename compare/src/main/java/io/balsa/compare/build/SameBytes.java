package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Tells the reader if the chosen benchmarks run the same classes and resources in both builds. */
public final class SameBytes {
    /** With this remark, a benchmark passes as soon as its estimate is within the margin. */
    public static final String UNAFFECTED = "the change does not affect the classes and resources of these benchmarks";

    private static final String EQUAL = "both builds have the same bytes";

    private SameBytes() {}

    /** Returns whether a remark says that the arms have the same bytes. */
    public static boolean isOwn(final String remark) {
        return remark.equals(UNAFFECTED) || remark.equals(EQUAL);
    }

    /**
     * Returns the remark for arms with the same bytes; none if they differ.
     *
     * @param hasEdits whether the sources differ; if not, the user is testing the machine, and gets the usual verdicts
     */
    public static List<String> remarks(
            final Arm then,
            final List<BenchmarkModule> measuredThen,
            final Arm now,
            final List<BenchmarkModule> measuredNow,
            final boolean hasEdits)
            throws IOException {
        return digest(then, measuredThen).equals(digest(now, measuredNow))
                ? List.of(hasEdits ? UNAFFECTED : EQUAL)
                : List.of();
    }

    private static String digest(final Arm arm, final List<BenchmarkModule> measured) throws IOException {
        return BuildDigest.of(Stream.concat(
                        measured.stream(),
                        BenchmarkModule.of(arm.jar()).stream().filter(module -> module.has(BenchmarkModule.AGENT)))
                .toList());
    }
}
