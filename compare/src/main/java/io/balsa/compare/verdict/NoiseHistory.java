package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Earlier measurements that show how much the results of identical code vary. There are two kinds of measurements. A session measures one
 * commit at one time, and is compared with other sessions of that commit. A recording is a long run of identical code. It is cut into parts
 * of the length of a session, and these parts are compared with each other.
 */
public final class NoiseHistory {
    /** An empty history. */
    public static final NoiseHistory NONE = new NoiseHistory(List.of(), List.of());

    /** A recording is split into parts of this many forks. This equals the default number of forks in a baseline. */
    private static final int PIECE = 15;

    private final List<List<ForkRecord>> recordings;
    private final List<Session> sessions;

    private NoiseHistory(final List<List<ForkRecord>> recordings, final List<Session> sessions) {
        this.recordings = recordings;
        this.sessions = sessions;
    }

    /**
     * Creates the history from recordings.
     *
     * @param recordings recordings from different times
     * @param arm name of the arm (one of the compared builds) whose forks are used
     */
    public static NoiseHistory of(final List<List<ForkRecord>> recordings, final String arm) {
        return new NoiseHistory(
                recordings.stream()
                        .map(recording -> recording.stream()
                                .filter(fork -> fork.arm().equals(arm) && ForkPairs.measured(fork))
                                .toList())
                        .toList(),
                List.of());
    }

    /** Returns a copy that has the given sessions and the same recordings. The sessions may belong to different commits. */
    public NoiseHistory with(final List<Session> known) {
        return new NoiseHistory(recordings, known);
    }

    /**
     * Returns how much the results of identical code vary between measuring sessions. If the benchmark has too few recordings, a default
     * value is used in their place.
     */
    public SessionSpread spread(final String key, final Quantity quantity) {
        return SessionSpread.of(
                recordings.stream()
                        .map(recording -> pieces(recording, key, quantity))
                        .toList(),
                byCommit(key + "." + quantity.figure()));
    }

    private static double[] pieces(final List<ForkRecord> recording, final String key, final Quantity quantity) {
        final List<ForkRecord> forks =
                recording.stream().filter(fork -> fork.key().equals(key)).toList();
        final double[] levels = new double[quantity.isIn(forks) ? forks.size() / PIECE : 0];
        for (int i = 0; i < levels.length; i++) {
            levels[i] = quantity.level(forks.subList(i * PIECE, (i + 1) * PIECE));
        }
        return levels;
    }

    private List<double[]> byCommit(final String figure) {
        final Map<String, List<Double>> levels = new LinkedHashMap<>();
        for (final Session session : sessions) {
            final Double level = session.figures().get(figure);
            if (level != null && level > 0) {
                levels.computeIfAbsent(session.commit(), none -> new ArrayList<>())
                        .add(Math.log(level));
            }
        }
        return levels.values().stream()
                .map(own -> own.stream().mapToDouble(Double::doubleValue).toArray())
                .toList();
    }
}
