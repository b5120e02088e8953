package io.balsa.simulation.liveness;

import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedNode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the load needs all that a leader may send to a member at a time. A learner then gets entries no faster than they are
 * committed. So it cannot catch up, and must not become a voter.
 */
final class LearnerWindow {
    /** By how many entries each learner lagged at the last look, if its window was full. */
    private Map<Integer, Long> lags = Map.of();
    /** By how many entries learners have fallen behind while their windows were full, less those that they have made up. */
    private long fallenBehind;

    private boolean isQueueLonger;

    void look(final @Nullable SteppedNode leader) {
        final Map<Integer, Long> earlier = lags;
        lags = leader == null ? Map.of() : lagsWithFullWindow(leader);
        lags.forEach((learnerId, lag) -> fallenBehind += lag - earlier.getOrDefault(learnerId, lag));
        isQueueLonger =
                leader != null && leader.raft().lastIndex() - leader.raft().commitIndex() > entriesOf(leader);
    }

    /** Entries queue up if commits need the window of a voter. A leader that commits alone outruns its learner instead. */
    boolean isUsedUp() {
        return isQueueLonger || fallenBehind > 0;
    }

    private static Map<Integer, Long> lagsWithFullWindow(final SteppedNode leader) {
        final Map<Integer, Long> lags = new HashMap<>();
        for (final int learnerId : leader.raft().membership().learners()) {
            final Progress progress =
                    leader.raft().progressAt(leader.raft().membership().slotOf(learnerId));
            if (progress.state() == ProgressState.REPLICATE && progress.isInflightFull()) {
                lags.put(learnerId, leader.raft().lastIndex() - progress.matchIndex());
            }
        }
        return lags;
    }

    private static long entriesOf(final SteppedNode leader) {
        final NodeConfig config = leader.node().config();
        return config.get(NodeSetting.INFLIGHT_MAX) * config.get(NodeSetting.APPEND_MAX_ENTRIES);
    }
}
