package io.balsa.faults.ranges;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes calls in EDN, as the checker {@code elle.list-append} of Jepsen reads them: one map for each event, in the order of time. */
final class ElleHistory {
    private record Event(long timeNs, ListCall call, boolean isInvocation) {}

    private ElleHistory() {}

    static void write(final Path file, final List<ListCall> calls) throws IOException {
        // At equal times, invocations come first, so that the calls count as concurrent.
        final List<Event> events = Stream.concat(
                        calls.stream().map(call -> new Event(call.beginNs(), call, true)),
                        calls.stream().map(call -> new Event(call.endNs(), call, false)))
                .sorted(Comparator.comparingLong(Event::timeNs))
                .toList();
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int index = 0; index < events.size(); index++) {
                final Event event = events.get(index);
                final String type = event.isInvocation
                        ? "invoke"
                        : event.call.ending().name().toLowerCase(Locale.ROOT);
                out.write("{:index " + index + ", :time " + (event.timeNs - events.get(0).timeNs) + ", :type :" + type
                        + ", :process " + event.call.process() + ", :f :txn, :value "
                        + vector(event.call.steps().stream().map(step -> edn(step, event.isInvocation))) + "}\n");
            }
        }
    }

    private static String edn(final ListStep step, final boolean isInvocation) {
        if (step.isAppend()) {
            return "[:append " + step.key() + " " + step.element() + "]";
        }
        return "[:r " + step.key() + " "
                + (isInvocation || step.elements().isEmpty() ? "nil" : vector(step.elements().stream())) + "]";
    }

    private static String vector(final Stream<?> items) {
        return items.map(String::valueOf).collect(Collectors.joining(" ", "[", "]"));
    }
}
