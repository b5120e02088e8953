package io.balsa.compare.flames;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the flame graphs of two builds.
 *
 * @param directory existing directory for the pages
 * @param armA the old build
 * @param armB the new build
 */
public record BranchPages(Environment environment, Path directory, Arm armA, Arm armB) {
    /**
     * Writes the differential flame graph, then the flame graph of each build, and returns them in this order.
     *
     * @param name start of the file names
     * @param title what was profiled
     * @param made lines for the head of each page
     * @throws NoSamplesException if there are no samples
     * @throws IOException if a page cannot be written
     */
    public List<Path> write(
            final String name,
            final String title,
            final ProfileEvent event,
            final Stacks stacksA,
            final Stacks stacksB,
            final List<String> made)
            throws IOException {
        final String file = name + "-" + event.word();
        return List.of(
                DiffPage.write(
                        directory.resolve(file + "-diff.html"),
                        PageHead.of(
                                title + ": " + armB.label() + " against " + armA.label(),
                                environment,
                                describe(armA) + " and " + describe(armB),
                                event,
                                made),
                        event,
                        describe(armA),
                        stacksA,
                        describe(armB),
                        stacksB),
                FlamePage.write(directory.resolve(file + "-A.html"), stacksA, head(title, armA, event, made), event),
                FlamePage.write(directory.resolve(file + "-B.html"), stacksB, head(title, armB, event, made), event));
    }

    private PageHead head(final String title, final Arm arm, final ProfileEvent event, final List<String> made) {
        return PageHead.of(title + ": " + arm.label(), environment, describe(arm), event, made);
    }

    /** Describes an arm as text: its commit, its label, and a note if it was built with uncommitted changes. */
    private static String describe(final Arm arm) {
        if (arm.commit().equals(Environment.UNKNOWN)) {
            return arm.label();
        }
        return arm.commit7() + " (" + arm.label() + (arm.dirty() ? ", with local changes)" : ")");
    }
}
