package io.balsa.bench.peers.system;

import io.balsa.compare.report.Format;

/**
 * A system with a number of Raft groups. Its name is like {@code jraft@100}.
 *
 * @param groups 0 for the system's form with a single group; the name is then that of the system
 */
public record Contender(String system, int groups) {
    /** Parses a {@link #name}. */
    public static Contender of(final String name) {
        final int at = name.indexOf('@');
        return at < 0
                ? new Contender(name, 0)
                : new Contender(name.substring(0, at), Integer.parseInt(name.substring(at + 1)));
    }

    /** Returns the name in plans, results and file names. */
    public String name() {
        return groups == 0 ? system : system + "@" + groups;
    }

    /** Returns what follows the title of the system. */
    public String suffix() {
        return groups == 0 ? "" : ", " + Format.count(groups) + (groups == 1 ? " group" : " groups");
    }
}
