package io.balsa.compare.scores;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads JMH's text tables, alone or within the log of a build. A log also names the threads, the forks, the batch size and the JDK. */
final class JmhText {
    private static final Pattern HEAD =
            Pattern.compile("Benchmark\\s+((?:\\(\\S+\\)\\s+)*)(Mode)\\s+(?:Cnt|Samples)\\s");
    private static final Pattern PARAMETER = Pattern.compile("\\((\\S+)\\)");
    private static final Pattern FACT =
            Pattern.compile("# (Threads:|Benchmark:|Fork: \\d+ of|VM version: JDK) ([^\\s,]+)");
    private static final Pattern BATCH = Pattern.compile("# Measurement: .*?(?:(\\d{1,9}) calls per op|$)");
    private static final Pattern MODE = Pattern.compile("\\s(thrpt|avgt|sample|ss)\\s+(?=[^a-z\\s])");
    private static final String NUMBER = "-?\\d+(?:[.,]\\d+)?|NaN";

    /** The end of a row. A console with another encoding replaces the signs for "about" and "plus or minus". */
    private static final Pattern RESULT = Pattern.compile(MODE.pattern() + "(?:\\d+\\s+)?(?:(" + NUMBER
            + ")|[^\\w\\s]+ (0|10\\S+))(?:\\s+(?:[^\\w\\s]+\\s*)?(" + NUMBER + "))?\\s+([^\\d\\s±]\\S*)\\s*$");

    private final List<Score> scores;
    private final Map<String, Integer> threads = new HashMap<>();
    private final Map<String, Integer> forks = new HashMap<>();
    private final Map<String, Integer> batchSizes = new HashMap<>();
    private int currentThreads;
    private int currentBatchSize;
    private String currentBenchmark = "";
    private String jdk = "";
    private List<MatchResult> columns = List.of();
    private @Nullable MatchResult head;

    JmhText(final List<Score> scores) {
        this.scores = scores;
    }

    /**
     * Reads a line. Lines of other programs are ignored.
     *
     * @throws IllegalArgumentException if the line is a damaged row
     */
    void accept(final String line) {
        final Matcher fact = FACT.matcher(line);
        final Matcher start = HEAD.matcher(line);
        final Matcher result = RESULT.matcher(line);
        final Matcher batch = BATCH.matcher(line);
        if (batch.find()) {
            currentBatchSize = Integer.parseInt(Objects.toString(batch.group(1), "1"));
        } else if (fact.find()) {
            head = null;
            note(fact.group(1), fact.group(2));
        } else if (start.find()) {
            head = start.toMatchResult();
            columns = PARAMETER
                    .matcher(line)
                    .results()
                    .filter(found -> found.start() > start.start())
                    .toList();
        } else if (head != null && result.find() && result.start() > head.start()) {
            add(line, head, result);
        } else if (head != null && MODE.matcher(line).find()) {
            throw new IllegalArgumentException("the row has no score and unit");
        }
    }

    private void note(final String fact, final String value) {
        switch (fact) {
            case "Threads:" -> currentThreads = Integer.parseInt(value);
            case "VM version: JDK" -> jdk = value;
            case "Benchmark:" -> {
                currentBenchmark = Score.shortName(value);
                threads.put(currentBenchmark, currentThreads);
                batchSizes.put(currentBenchmark, currentBatchSize);
            }
            default -> forks.put(currentBenchmark, Integer.parseInt(value));
        }
    }

    private void add(final String line, final MatchResult heading, final MatchResult result) {
        // Build tools put a prefix such as "[info] " before each line.
        final String[] words =
                line.substring(heading.start(), result.start()).strip().split("\\s+", -1);
        final boolean isOneWordEach = words.length == columns.size() + 1;
        if (!isOneWordEach && result.end(1) != heading.end(2)) {
            throw new IllegalArgumentException("the row does not fit the columns");
        }
        final Map<String, String> parameters = new TreeMap<>();
        final String label = isOneWordEach
                ? words[0]
                : line.substring(heading.start(), result.start())
                        .split("  ", 2)[0]
                        .strip();
        int from = heading.start() + label.length();
        for (int i = 0; i < columns.size(); i++) {
            // A value can contain spaces. It ends where the name of its column ends.
            final int until = Math.max(from, columns.get(i).end());
            parameters.put(
                    columns.get(i).group(1),
                    isOneWordEach ? words[i + 1] : line.substring(from, until).strip());
            from = until;
        }
        parameters.values().removeIf("N/A"::equals);
        final String[] name = label.split(":", 2);
        final String key = Score.shortName(name[0]);
        final Score.Run run = new Score.Run(
                name[0],
                parameters,
                result.group(1),
                threads.getOrDefault(key, 0),
                forks.getOrDefault(key, 0),
                batchSizes.getOrDefault(key, 0),
                jdk);
        final double value = result.group(2) == null ? magnitude(result.group(3)) : Numbers.parse(result.group(2));
        scores.add(Score.of(
                run,
                name.length > 1 ? name[1] : "",
                value,
                Numbers.parse(Objects.toString(result.group(4), "")),
                result.group(5),
                // JMH rounds the logarithm to get a power of ten.
                result.group(2) == null ? (Math.sqrt(10) - 1) * value : Numbers.rounding(result.group(2))));
    }

    /** Reads a value too small for the table, which JMH prints as 0 or as a power of ten with a raised exponent. */
    private static double magnitude(final String text) {
        final String plain = Normalizer.normalize(text, Normalizer.Form.NFKC).replace("10−", "1e-");
        return plain.matches("0|1e-\\d+") ? Double.parseDouble(plain) : Double.NaN;
    }
}
