package io.balsa.faults.ranges;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An append to a list, or a read of a whole list. As text, {@code 3+7} appends 7 to list 3, and {@code 3=5,7} reads it.
 *
 * @param elements the appended element, or what was read
 */
record ListStep(int key, boolean isAppend, List<Long> elements) {
    static ListStep append(final int key, final long element) {
        return new ListStep(key, true, List.of(element));
    }

    /** @param stored the elements, separated by commas; empty if the list does not exist */
    static ListStep read(final int key, final String stored) {
        return new ListStep(
                key,
                false,
                stored.isEmpty()
                        ? List.of()
                        : Arrays.stream(stored.split(",", -1))
                                .map(Long::valueOf)
                                .toList());
    }

    /** Parses steps that are separated by spaces. */
    static List<ListStep> parse(final String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> {
                    final String[] parts = word.split("[+=]", 2);
                    final int key = Integer.parseInt(parts[0]);
                    return word.contains("+") ? append(key, Long.parseLong(parts[1])) : read(key, parts[1]);
                })
                .toList();
    }

    static String textOf(final List<ListStep> steps) {
        return steps.stream().map(ListStep::toString).collect(Collectors.joining(" "));
    }

    long element() {
        return elements.get(0);
    }

    @Override
    public String toString() {
        return key
                + (isAppend ? "+" : "=")
                + elements.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
