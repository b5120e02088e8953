package io.balsa.compare.flames;

import io.balsa.compare.environment.Environment;
import java.util.ArrayList;
import java.util.List;

/**
 * The header of a flame graph. It names everything that is needed to understand the graph later.
 *
 * @param title subject of the graph
 * @param facts short texts: commit, machine, JVM, event, interval and method
 */
public record PageHead(String title, List<String> facts) {
    /**
     * Creates the header for a profile made on a machine.
     *
     * @param commits the commit, or both commits of a comparison
     * @param further more facts, such as how the profile was made
     */
    public static PageHead of(
            final String title,
            final Environment environment,
            final String commits,
            final ProfileEvent event,
            final List<String> further) {
        final List<String> facts = new ArrayList<>(List.of(
                "commit " + commits,
                environment.cpuModel() + ", " + environment.cores() + " cores",
                environment.jvm().name() + " " + environment.jvm().version(),
                event.word() + ", " + event.interval()));
        facts.addAll(further);
        facts.add("not scored");
        return new PageHead(title, List.copyOf(facts));
    }

    /** Returns the commit of an environment as text. */
    public static String commit(final Environment environment) {
        return environment.commit7() + (environment.dirty() ? " with local changes" : "");
    }

    /** Returns all facts in one line. */
    String line() {
        return String.join(" · ", facts);
    }
}
