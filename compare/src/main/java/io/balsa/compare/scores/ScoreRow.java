package io.balsa.compare.scores;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The same result in several files.
 *
 * @param scores the scores by the index of their file, all in one unit
 */
record ScoreRow(Key key, NavigableMap<Integer, Score> scores) {
    /** The name under which the number of threads counts as a parameter. No field of a benchmark can have this name. */
    private static final String THREADS = "@threads";

    /**
     * What must be equal in two files.
     *
     * @param repeat counts equal results within a file, from 1
     */
    record Key(
            String benchmark, Map<String, String> parameters, String mode, String metric, String baseUnit, int repeat) {
        /** Returns the name without the metric. */
        String name() {
            return benchmark + (parameters.isEmpty() ? "" : parameters) + " " + mode
                    + (repeat > 1 ? " #" + repeat : "");
        }
    }

    /** Matches the scores of files. The package and the threads must be equal only if a file needs them to distinguish its own results. */
    static List<ScoreRow> of(final List<ResultFile> files) {
        final Set<String> needPackage = varying(files, Score.Run::benchmark);
        final Set<String> needThreads = varying(files, Score.Run::threads);
        final Map<Key, ScoreRow> rows = new LinkedHashMap<>();
        for (int file = 0; file < files.size(); file++) {
            final Map<List<Object>, Integer> repeats = new HashMap<>();
            for (final Score score : files.get(file).scores) {
                final Score.Run run = score.run();
                final String shortName = Score.shortName(run.benchmark());
                final String name = needPackage.contains(shortName) ? run.benchmark() : shortName;
                final Map<String, String> parameters = new TreeMap<>(run.parameters());
                if (needThreads.contains(shortName) && run.threads() > 0) {
                    parameters.put(THREADS, Integer.toString(run.threads()));
                }
                // A secondary result belongs to the latest primary one, even if an earlier run lacked it.
                final int runs = repeats.getOrDefault(List.of(name, parameters, run.mode(), ""), 1);
                final int repeat = repeats.compute(
                        List.of(name, parameters, run.mode(), score.metric()),
                        (same, seen) -> Math.max(runs, seen == null ? 1 : seen + 1));
                final ScoreRow row = rows.computeIfAbsent(
                        new Key(name, parameters, run.mode(), score.metric(), Numbers.base(score.unit()), repeat),
                        key -> new ScoreRow(key, new TreeMap<>()));
                row.scores.put(
                        file,
                        row.scores.isEmpty() ? score : score.in(row.first().unit()));
            }
        }
        return List.copyOf(rows.values());
    }

    /** Returns the short names of the benchmarks for which one file has several values of a property. */
    private static Set<String> varying(final List<ResultFile> files, final Function<Score.Run, Object> property) {
        final Set<String> names = new HashSet<>();
        for (final ResultFile file : files) {
            final Map<String, Object> seen = new HashMap<>();
            for (final Score score : file.scores) {
                final String name = Score.shortName(score.run().benchmark());
                final Object value = property.apply(score.run());
                if (!seen.computeIfAbsent(name, none -> value).equals(value)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    Score first() {
        return scores.values().iterator().next();
    }

    /** Returns the class of the benchmark. */
    String owner() {
        return key.benchmark().replaceFirst("\\.[^.]*$", "");
    }

    boolean isPrimary() {
        return key.metric().isEmpty();
    }

    /** Returns the different values of a setting, as far as the files name it. */
    List<String> values(final Function<Score.Run, Integer> setting) {
        return scores.values().stream()
                .map(Score::run)
                .map(setting)
                .filter(count -> count > 0)
                .distinct()
                .map(String::valueOf)
                .toList();
    }

    String name() {
        final String threads = String.join(" against ", values(Score.Run::threads));
        final List<String> batches = values(Score.Run::batchSize);
        return key.name()
                + (threads.matches("1?") || key.parameters().containsKey(THREADS) ? "" : ", " + threads + " threads")
                + (batches.size() > 1 ? ", batches of " + String.join(" against ", batches) : "")
                + (isPrimary() ? "" : ": " + key.metric());
    }
}
