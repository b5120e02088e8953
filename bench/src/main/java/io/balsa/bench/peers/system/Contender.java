package io.balsa.bench.peers.system;

import io.balsa.compare.report.Format;

/**
 * One form of a system in a run.
 *
 * <pre>
 *   jraft@100        with a number of Raft groups
 *   balsa@3x10000    and a number of state machines
 *   ranges+split     a variant
 *   ranges+split+8   and a number of client processes
 * </pre>
 *
 * @param groups 0 for the system's form with a single group; the name is then that of the system
 * @param machines number of state machines that share the groups; 0 for one in each group
 * @param variant see {@link PeerSystem#variant}; empty for none
 * @param processes number of client processes that share each load; only a variant of a {@link TransferSystem} can have several
 */
public record Contender(String system, int groups, int machines, String variant, int processes) {
    /** Creates a contender without a variant. */
    public Contender(final String system, final int groups, final int machines) {
        this(system, groups, machines, "", 1);
    }

    /** Creates a contender with one state machine in each group. */
    public Contender(final String system, final int groups) {
        this(system, groups, 0);
    }

    /** Parses a {@link #name}. */
    public static Contender of(final String name) {
        final String[] parts = name.split("\\+", -1);
        if (parts.length > 1) {
            return new Contender(parts[0], 0, 0, parts[1], parts.length == 2 ? 1 : Integer.parseInt(parts[2]));
        }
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
        if (!variant.isEmpty()) {
            return system + "+" + variant + (processes == 1 ? "" : "+" + processes);
        }
        return groups == 0 ? system : system + "@" + groups + (machines == 0 ? "" : "x" + machines);
    }

    /** Returns what follows the title of the system. */
    public String suffix() {
        if (groups == 0) {
            return processes == 1 ? "" : ", " + processes + " client processes";
        }
        return ", " + (machines == 0 ? "" : Format.count(machines) + " machines in ") + Format.count(groups)
                + (groups == 1 ? " group" : " groups");
    }
}
