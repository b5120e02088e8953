package io.balsa.bench.compare;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file that names the fastest commit so far. A comparison with the previous commit accepts a small slowdown each time. Against this
 * commit, those slowdowns add up.
 */
public record FastestCommit(Path file) {
    /** The loads of the comparison: one waiting caller, the usual load, and saturation. */
    public static final String LOADS = "closed-1,closed-256,closed-4096";

    /**
     * Returns the commit.
     *
     * @throws IOException if the file is missing, or contains anything but a hash
     */
    public String read() throws IOException {
        final String text = Files.isRegularFile(file) ? Files.readString(file).strip() : "";
        if (!text.matches("[0-9a-f]{7,64}")) {
            throw new IOException(
                    "the fastest commit is unknown: file=" + file + ", found=" + text.replaceAll("\\s+", " ")
                            + ", expected=the hash of one commit; restore the file from a checkout of Balsa");
        }
        return text;
    }

    /** Names the new build of a comparison in the file, if it has beaten the old one. Returns the result in words. */
    public String update(final ComparisonRecord found) throws IOException {
        final Optional<String> objection = objection(found)
                .or(() -> found.armB().environment().dirty()
                        ? Optional.of("this work tree is faster, but has local changes; commit them, and compare again")
                        : Optional.empty());
        if (objection.isPresent()) {
            return "the fastest commit stays " + found.armA().environment().commit7() + ": " + objection.get();
        }
        Files.writeString(file, found.armB().environment().commit() + "\n");
        return "the fastest commit is now " + found.armB().environment().commit7() + "; commit " + file;
    }

    /** Returns whether the verdicts prove that the new build has beaten the old one. */
    public static boolean isBeaten(final ComparisonRecord found) {
        return objection(found).isEmpty();
    }

    /** A loss within the margin also objects, if it is certain. Otherwise each new holder could trade another figure away. */
    private static Optional<String> objection(final ComparisonRecord found) {
        final Standing standing = Standing.of(found);
        if (standing != Standing.PASS) {
            return Optional.of("the result is " + standing);
        }
        if (found.verdicts().stream().noneMatch(verdict -> verdict.outcome() == Outcome.IMPROVED)) {
            return Optional.of("no figure is proven better by more than the margin");
        }
        final List<String> worse = found.verdicts().stream()
                .filter(verdict -> verdict.estimate() instanceof Estimate estimate && estimate.low() > 0)
                .map(Verdict::key)
                .toList();
        return worse.isEmpty()
                ? Optional.empty()
                : Optional.of("these figures are worse, though within the margin: " + String.join(", ", worse));
    }
}
