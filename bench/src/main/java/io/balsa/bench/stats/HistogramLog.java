package io.balsa.bench.stats;

import io.balsa.compare.fork.LatencyHistogram;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.HdrHistogram.HistogramLogWriter;

/**
 * Reads and writes interval histograms as {@code .hlog} files, the text format of HdrHistogram's own tools.
 *
 * <p>Values are in nanoseconds, except for the plain-text column with the maximum, which is in milliseconds. Each line has a tag. Time
 * stamps are seconds since the start time in the header. Threading: one thread.
 */
public final class HistogramLog implements AutoCloseable {
    private static final double NS_PER_MS = 1_000_000.0;

    private final Path file;
    private final long startMs;
    private final PrintStream stream;
    private final HistogramLogWriter writer;

    /** Creates a file, and writes its header. */
    HistogramLog(final Path file, final long startMs) throws IOException {
        this.file = file;
        this.startMs = startMs;
        stream = new PrintStream(Files.newOutputStream(file), false, StandardCharsets.UTF_8);
        writer = new HistogramLogWriter(stream);
        writer.outputLogFormatVersion();
        writer.outputStartTime(startMs);
        writer.outputBaseTime(startMs);
        writer.outputLegend();
    }

    /** Writes an interval; {@link #close} reports a failure. */
    void append(final Histogram interval) {
        writer.outputIntervalHistogram(
                (interval.getStartTimeStamp() - startMs) / 1000.0,
                (interval.getEndTimeStamp() - startMs) / 1000.0,
                interval,
                NS_PER_MS);
    }

    @Override
    public void close() throws IOException {
        stream.close();
        if (stream.checkError()) {
            throw new IOException("cannot write the histogram log: file=" + file);
        }
    }

    /**
     * Writes intervals in order.
     *
     * @param intervals the histograms, with tags and time stamps, at least one
     * @throws IOException if the file cannot be written
     */
    public static void write(final Path file, final List<Histogram> intervals) throws IOException {
        try (HistogramLog log = new HistogramLog(file, intervals.get(0).getStartTimeStamp())) {
            intervals.forEach(log::append);
        }
    }

    /**
     * Reads the intervals that have the given tag, in order. In a long log, neighbours are added up, so that at most 512 intervals remain.
     *
     * @throws IOException if the file cannot be read
     */
    public static List<Histogram> read(final Path file, final String tag) throws IOException {
        final List<Histogram> intervals = new ArrayList<>();
        try (BufferedReader log = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1);
                HistogramLogReader reader = new HistogramLogReader(linesOf(log, tag))) {
            long joined = 1;
            for (long number = 0; reader.nextIntervalHistogram() instanceof Histogram next; number++) {
                if (number == joined * LatencyTrack.MOST_INTERVALS) {
                    for (int i = 0; i < LatencyTrack.MOST_INTERVALS / 2; i++) {
                        intervals.get(i).add(intervals.remove(i + 1));
                    }
                    joined *= 2;
                }
                if (number % joined == 0) {
                    intervals.add(next);
                } else {
                    intervals.get(intervals.size() - 1).add(next);
                }
            }
        } catch (final NoSuchFileException e) {
            throw new IOException("no such histogram log: file=" + file, e);
        }
        return intervals;
    }

    /** Returns the header and the lines of one tag. Decoding the other tags would take most of the time. */
    private static InputStream linesOf(final BufferedReader log, final String tag) {
        final String start = "Tag=" + tag + ",";
        final Iterator<String> lines = log.lines()
                .filter(line -> line.startsWith("#") || line.startsWith(start))
                .iterator();
        return new SequenceInputStream(new Enumeration<InputStream>() {
            @Override
            public boolean hasMoreElements() {
                return lines.hasNext();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream((lines.next() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** Adds up intervals into one histogram. */
    public static Histogram sum(final List<Histogram> intervals) {
        final Histogram sum = LatencyHistogram.create();
        intervals.forEach(sum::add);
        return sum;
    }
}
