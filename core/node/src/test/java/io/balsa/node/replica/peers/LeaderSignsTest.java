package io.balsa.node.replica.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.sbe.peer.HeartbeatEncoder;
import io.balsa.codec.sbe.peer.SnapshotPartEncoder;
import org.junit.jupiter.api.Test;

class LeaderSignsTest {
    private static final int PART = SnapshotPartEncoder.TEMPLATE_ID;

    private final PeerTranscript core = new PeerTranscript();
    private final LeaderSigns signs = new LeaderSigns(core);

    @Test
    void shouldCountOnlyTheSnapshotPartsOfTheLeader() {
        signs.onMessage(1, HeartbeatEncoder.TEMPLATE_ID);

        for (int from = 1; from <= 2; from++) {
            signs.onArriving(from, PART);
            signs.onMessage(from, PART);
        }

        assertThat(core.lines()).containsExactly("part from=1", "part from=1");
    }

    /** A former leader continues to send its snapshot. */
    @Test
    void shouldCountOnlyAFewPartsAfterEachHeartbeat() {
        for (int heartbeats = 1; heartbeats <= 2; heartbeats++) {
            signs.onMessage(1, HeartbeatEncoder.TEMPLATE_ID);
            for (int i = 0; i < 100; i++) {
                signs.onMessage(1, PART);
            }
            signs.onArriving(1, PART);

            assertThat(core.lines()).hasSize(heartbeats * LeaderSigns.MOST_PARTS);
        }
    }
}
