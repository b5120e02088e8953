package io.balsa.bench.election;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One set of curves (lines) for figure 16 of the Raft paper. All curves come from one source: a publication or a simulation.
 *
 * @param name short display name
 * @param source where the times come from
 * @param setup rules and times of the simulation; {@code null} for published curves
 * @param lines one line for each range of timeouts
 */
public record ElectionCurves(
        String name, String source, @Nullable ElectionSetup setup, List<ElectionTimes> lines) {
    /** Returns the line for a range of timeouts; {@code null} if this source has none. */
    public @Nullable ElectionTimes line(final String timeouts) {
        return lines.stream()
                .filter(line -> line.timeouts().equals(timeouts))
                .findFirst()
                .orElse(null);
    }
}
