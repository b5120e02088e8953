package io.balsa.bench.peers.system;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What an event adds to the record of its load. Times are on the monotonic clock. Threading: one thread. */
public final class EventNotes {
    private final double seconds;
    private final Map<String, Double> facts = new LinkedHashMap<>();
    private final List<long[]> spansNs = new ArrayList<>();

    /** Creates empty notes. */
    public EventNotes(final double seconds) {
        this.seconds = seconds;
    }

    /** Returns the value of {@code --seconds}, for an event that can last any time. */
    public double seconds() {
        return seconds;
    }

    /** Adds a figure. Its name is a row in the report. */
    public void fact(final String name, final double value) {
        facts.put(name, value);
    }

    /** Returns the figures, in the order in which they were added. */
    public Map<String, Double> facts() {
        return facts;
    }

    /** Makes the latencies from the given time until now count. If an event never calls this method, all its latencies count. */
    public void countSince(final long fromNs) {
        spansNs.add(new long[] {fromNs, System.nanoTime()});
    }

    /** Returns whether the latencies of an interval count. It must overlap a counted time by half of the shorter of the two. */
    public boolean counts(final long fromNs, final long untilNs) {
        return spansNs.isEmpty()
                || spansNs.stream()
                        .anyMatch(span -> 2 * (Math.min(untilNs, span[1]) - Math.max(fromNs, span[0]))
                                >= Math.min(untilNs - fromNs, span[1] - span[0]));
    }
}
