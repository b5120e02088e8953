package io.balsa.bench.report.election;

import java.util.List;

/** Texts that explain why the simulated election times differ from the published curves. */
final class ElectionNotes {
    static final List<String> ALL = List.of(
            "A candidate writes its own vote to disk before it requests votes."
                    + " Otherwise it could campaign twice in one term after a crash."
                    + " On the slow disk, its requests leave 11 to 15 ms after the timeout. Under the paper's rules,"
                    + " every node that times out during these milliseconds votes for itself."
                    + " So a candidate wins only if the timeouts differ by more than this delay.",
            "With pre-vote, which Balsa uses, a node first asks whether it could win."
                    + " If the answer is no, the node does not vote for itself, so it can still vote for the first"
                    + " candidate that asks."
                    + " So split votes are rare, even without random timeouts.",
            "Timeouts of 12-24 ms are as short as one write to the slow disk."
                    + " A candidate times out again before it can request votes."
                    + " On such a disk, use timeouts that are several times as long as a write.",
            "On the fast disk, an election takes about 4 ms after the timeout, and not 15 ms as in the paper. So"
                    + " elections end about 11 ms earlier.",
            "Without random timeouts, the paper's cluster took much longer than the simulation with the fast disk. The"
                    + " simulated messages take 0.5 to 1.5 ms, so the timers of the nodes start at different times."
                    + " If all messages took the same time, no candidate would ever win.",
            "Raft Refloated is also a simulation, with different delays. It is slower than the paper's cluster if the"
                    + " range of timeouts is narrow, and a little faster if the timeouts are short.");

    private ElectionNotes() {}
}
