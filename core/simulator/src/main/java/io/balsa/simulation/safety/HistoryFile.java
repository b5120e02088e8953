package io.balsa.simulation.safety;

import io.balsa.simulation.safety.Operation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the operations of clients as a history of Jepsen, so that other checkers can judge them. Each line is an event in EDN:
 *
 * <pre>
 *   {:process 3, :type :invoke, :f :cas, :key 7, :value [12 15], :time 1000}
 *   {:process 3, :type :ok, :f :cas, :key 7, :value [12 15], :time 2000}
 * </pre>
 *
 * <p>Each key is a register that starts with 0. A failed operation has no effect. The effect of an operation with the type {@code :info} is
 * unknown, and its process continues under another number.
 */
public final class HistoryFile {
    /** Difference between two numbers of the same client. */
    private static final int NEXT_PROCESS = 1_000;

    private final List<Event> events = new ArrayList<>();
    private final Map<Integer, Integer> processes = new HashMap<>();

    private record Event(long timeNs, String text) {}

    private HistoryFile() {}

    /** Writes a history. The operations are in the order of their calls. */
    public static void write(final Path file, final List<Operation> operations) throws IOException {
        final HistoryFile history = new HistoryFile();
        operations.forEach(history::add);
        history.events.sort(Comparator.comparingLong(Event::timeNs));
        Files.write(file, history.events.stream().map(Event::text).toList());
    }

    private void add(final Operation operation) {
        final int process = processes.computeIfAbsent(operation.clientId(), client -> client);
        final String type = typeOf(operation);
        add(
                operation,
                process,
                "invoke",
                operation.kind() == Kind.READ ? "nil" : valueOf(operation),
                operation.invokedNs());
        // Without an answer, the time does not matter: the effect is unknown, or there is none.
        final long endNs = operation.isAnswered() ? operation.answeredNs() : operation.invokedNs();
        add(operation, process, type, valueOf(operation), endNs);
        if (type.equals("info")) {
            processes.put(operation.clientId(), process + NEXT_PROCESS);
        }
    }

    private void add(
            final Operation operation, final int process, final String type, final String value, final long timeNs) {
        events.add(new Event(
                timeNs,
                "{:process " + process + ", :type :" + type + ", :f :" + nameOf(operation.kind()) + ", :key "
                        + operation.register() + ", :value " + value + ", :time " + timeNs + "}"));
    }

    private static String nameOf(final Kind kind) {
        return switch (kind) {
            case READ -> "read";
            case WRITE -> "write";
            case SWAP -> "cas";
        };
    }

    private static String valueOf(final Operation operation) {
        return switch (operation.kind()) {
            case READ -> operation.hasResult() ? String.valueOf(operation.result()) : "nil";
            case WRITE -> String.valueOf(operation.id());
            case SWAP -> "[" + operation.expected() + " " + operation.id() + "]";
        };
    }

    private static String typeOf(final Operation operation) {
        final boolean hasFailed = operation.kind() == Kind.SWAP && operation.hasResult() && operation.result() == 0;
        if (operation.isRefused() || hasFailed) {
            return "fail";
        }
        // A swap without a result may have found another value.
        final boolean isKnown = operation.hasResult() || operation.kind() == Kind.WRITE;
        return operation.isAnswered() && isKnown ? "ok" : "info";
    }
}
