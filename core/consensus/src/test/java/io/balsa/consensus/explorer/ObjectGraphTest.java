package io.balsa.consensus.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.simulation.Message;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ObjectGraphTest {
    private final ObjectGraph graph = new ObjectGraph(Set.of());

    /** Otherwise, one message could be delivered instead of the other, and its effects would never be explored. */
    @Test
    void shouldDistinguishMessagesThatDifferOnlyInTheirKind() {
        assertThat(graph.fingerprint(new Message.ReadReply(1, 2, 1, 1, 1), 0))
                .isNotEqualTo(graph.fingerprint(new Message.Heartbeat(1, 2, 1, 1, 1), 0))
                .isEqualTo(graph.fingerprint(new Message.ReadReply(1, 2, 1, 1, 1), 0));
    }
}
