package io.balsa.bench.cluster;

/** Where the nodes of a measured cluster run. */
public enum ClusterForm {
    /** Each node is a separate process on this machine, started for the run. */
    PROCESSES("processes"),
    /** All nodes run in the suite's JVM, which also sends the load. */
    IN_PROCESS("in-process"),
    /** The cluster was already running, at the given addresses. */
    ADDRESSES("addresses");

    private final String word;

    ClusterForm(final String word) {
        this.word = word;
    }

    /** Returns the name that settings and reports use. */
    public String word() {
        return word;
    }
}
