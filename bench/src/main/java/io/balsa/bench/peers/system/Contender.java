package io.balsa.bench.peers.system;

import io.balsa.compare.report.Format;

/**
 * A system with a number of Raft groups. Its name is like {@code jraft@100}, or like {@code balsa@3x10000} with a number of state machines.
 *
 * @param groups 0 for the system's form with a single group; the name is then that of the system
 * @param machines number of state machines that share the groups; 0 for one in each group
 */
public record Contender(String system, int groups, int machines) {
    /** Creates a contender with one state machine in each group. */
    public Contender(final String system, final int groups) {
        this(system, groups, 0);
    }

    /** Parses a {@link #name}. */
    public static Contender of(final String name) {
        final int at = name.indexOf('@');
        if (at < 0) {
            return new Contender(name, 0);
        }
        final String[] counts = name.substring(at + 1).split("x", 2);
        return new Contender(
                name.substring(0, at),
                Integer.parseInt(counts[0]),
                counts.length == 1 ? 0 : Integer.parseInt(counts[1]));
    }

    /** Returns the name in plans, results and file names. */
    public String name() {
        return groups == 0 ? system : system + "@" + groups + (machines == 0 ? "" : "x" + machines);
    }

    /** Returns what follows the title of the system. */
    public String suffix() {
        if (groups == 0) {
            return "";
        }
        return ", " + (machines == 0 ? "" : Format.count(machines) + " machines in ") + Format.count(groups)
                + (groups == 1 ? " group" : " groups");
    }
}
