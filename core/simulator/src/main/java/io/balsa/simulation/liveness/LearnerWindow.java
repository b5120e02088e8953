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

    void look(final @Nullable SteppedNode leader) {
        if (leader == null) {
            look(Map.of(), 0);
            return;
        }
        final Map<Integer, Progress> learners = new HashMap<>();
        for (final int learnerId : leader.raft().membership().learners()) {
            learners.put(
                    learnerId,
                    leader.raft().progressAt(leader.raft().membership().slotOf(learnerId)));
        }
        look(learners, leader.raft().lastIndex());
    }

    void look(final Map<Integer, Progress> learners, final long lastIndex) {
        final Map<Integer, Long> earlier = lags;
        lags = new HashMap<>();
        learners.forEach((learnerId, progress) -> {
            if (progress.state() == ProgressState.REPLICATE && progress.isInflightFull()) {
                final long lag = lastIndex - progress.matchIndex();
                lags.put(learnerId, lag);
                fallenBehind += lag - earlier.getOrDefault(learnerId, lag);
            }
        });
    }

    /** Entries queue up if commits need the window of a voter. A leader that commits alone outruns its learner instead. */
    boolean isUsedUp(final @Nullable SteppedNode leader) {
        return fallenBehind > 0 || (leader != null && isQueueLongerThanWindow(leader));
    }

    private static boolean isQueueLongerThanWindow(final SteppedNode leader) {
        final NodeConfig config = leader.node().config();
        return leader.raft().lastIndex() - leader.raft().commitIndex()
                > config.get(NodeSetting.INFLIGHT_MAX) * config.get(NodeSetting.APPEND_MAX_ENTRIES);
    }
}
