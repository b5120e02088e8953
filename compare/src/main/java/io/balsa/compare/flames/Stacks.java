package io.balsa.compare.flames;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Samples grouped by their stack, in the common format of flame graph tools. A line contains the frames, separated by {@code ;}, outermost
 * first, and then a space and a weight. {@link ProfileEvent#unit} is the unit of the weight.
 *
 * <p>Threading: one owner.
 */
public final class Stacks {
    private final Map<String, Long> weights = new TreeMap<>();

    /** Creates an empty set. */
    public Stacks() {}

    /**
     * Reads the format of {@link #text}.
     *
     * @throws IOException if a line has another format
     */
    public static Stacks parse(final String text) throws IOException {
        final Stacks stacks = new Stacks();
        try (BufferedReader lines = new BufferedReader(new StringReader(text))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                final int blank = line.lastIndexOf(' ');
                try {
                    stacks.add(line.substring(0, Math.max(0, blank)), Long.parseLong(line.substring(blank + 1)));
                } catch (final IllegalArgumentException e) {
                    throw new IOException("expected a stack, a space and a weight: line=" + line, e);
                }
            }
        }
        return stacks;
    }

    /**
     * Adds one or more samples of a stack.
     *
     * @param stack the stack, with at least one frame
     * @param weight weight of the samples, above 0
     */
    public void add(final String stack, final long weight) {
        if (stack.isEmpty() || weight <= 0) {
            throw new IllegalArgumentException("no sample: stack=" + stack + ", weight=" + weight);
        }
        weights.merge(stack, weight, Long::sum);
    }

    /** Adds all samples of another set. */
    public void addAll(final Stacks others) {
        others.weights.forEach(this::add);
    }

    /** Returns the sum of all weights. */
    public long total() {
        return weights.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns weights by stack. */
    public Map<String, Long> weights() {
        return Collections.unmodifiableMap(weights);
    }

    /** Returns the samples whose stack matches a condition. */
    public Stacks having(final Predicate<String> wanted) {
        final Stacks kept = new Stacks();
        weights.forEach((stack, weight) -> {
            if (wanted.test(stack)) {
                kept.add(stack, weight);
            }
        });
        return kept;
    }

    /** Returns all samples, after a function has changed each stack. Samples whose new stacks are equal are added up. */
    public Stacks renamed(final UnaryOperator<String> rename) {
        final Stacks renamed = new Stacks();
        weights.forEach((stack, weight) -> renamed.add(rename.apply(stack), weight));
        return renamed;
    }

    /** Returns one line for each stack, sorted. */
    public String text() {
        final StringBuilder text = new StringBuilder();
        weights.forEach(
                (stack, weight) -> text.append(stack).append(' ').append(weight).append('\n'));
        return text.toString();
    }

    /** Returns a reader of the lines of {@code text()}. */
    Reader reader() {
        return new StringReader(text());
    }

    /**
     * Writes the stacks to a file, one stack per line.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(final Path file) throws IOException {
        Files.writeString(file, text());
    }
}
