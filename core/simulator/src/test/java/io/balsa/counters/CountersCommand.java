package io.balsa.counters;

import io.balsa.testing.ScriptProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The program that {@code scripts/counters} starts. */
public final class CountersCommand {
    /** This reference is necessary. Otherwise the logger could be garbage collected, and its level would be lost. */
    private static final Logger NODE_EVENTS = Logger.getLogger("io.balsa");

    private CountersCommand() {}

    /** Runs the program. */
    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run("counters", arguments, () -> runOrExplain(arguments));
    }

    private static int runOrExplain(final String[] arguments) {
        try {
            return run(arguments, CounterTable.file(), System.out);
        } catch (final IOException | RuntimeException | Error e) {
            // Without this, the JVM would end with exit code 1, which means that a counter differs.
            System.err.println("counters: " + e);
            return 3;
        }
    }

    /** Runs the program and returns its exit code. */
    static int run(final String[] arguments, final Path file, final PrintStream out) throws IOException {
        final boolean accept = List.of(arguments).equals(List.of("--accept"));
        if (!accept && arguments.length > 0) {
            System.err.println("counters: unknown option: option=" + arguments[0] + "; see scripts/counters --help");
            return 2;
        }
        NODE_EVENTS.setLevel(Level.OFF);
        final CounterTable now = new CounterTable();
        final CounterRun run = new CounterRun();
        for (final Scenario scenario : Scenario.all()) {
            now.put(scenario.name(), run.count(scenario));
            out.print(now.of(scenario.name()));
        }
        now.putHosts();
        now.scenarios().stream()
                .filter(name -> name.endsWith(CounterTable.HOSTS))
                .map(now::of)
                .forEach(out::print);
        final CounterTable before = CounterTable.read(file);
        now.keepRangesOf(before);
        final List<String> differences = before.differences(now);
        if (differences.isEmpty()) {
            out.println("\nno difference from " + file);
            return 0;
        }
        out.println("\n" + String.join("\n", differences));
        if (accept) {
            now.write(file);
            out.println("\nwritten to " + file + "; commit it and explain the change");
            return 0;
        }
        out.println("\ndifferent from " + file + "; if the change is intended, run scripts/counters --accept");
        return 1;
    }
}
