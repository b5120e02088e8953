package io.balsa.faults.ranges;

import java.util.List;

/**
 * A transaction on lists, as its caller has seen it. All processes of a machine share the clock of these times.
 *
 * @param process a caller, which makes one call at a time, and none after an unknown outcome
 * @param endNs when the caller had its answer, or was dead
 * @param steps only the appends, unless the outcome is {@code OK}
 */
record ListCall(int process, Ending ending, long beginNs, long endNs, List<ListStep> steps) {
    /** The names are those of Jepsen. */
    enum Ending {
        OK,
        FAIL,
        /** The transaction may take effect, also later. */
        INFO
    }

    @Override
    public String toString() {
        return "process " + process + ", " + ending + ", ns " + beginNs + " to " + endNs + ": "
                + ListStep.textOf(steps);
    }
}
