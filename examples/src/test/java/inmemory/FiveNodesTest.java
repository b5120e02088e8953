package inmemory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.balsa.consensus.membership.Membership;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FiveNodesTest {
    @Test
    void shouldMoveTheWordsToTheNewMembers() {
        final FiveNodes example = new FiveNodes();

        example.run();

        for (long id = 3; id <= 5; id++) {
            final FiveNodes.Node node = example.nodes.get(id);
            assertEquals(List.of("one", "two", "three"), node.words());
            assertEquals(Membership.ofVoters(3, 4, 5), node.raft().status().membership());
        }
        assertEquals(Set.of(1L, 2L), example.stopped);
        assertEquals(List.of("one", "two"), example.nodes.get(1L).words());
        assertEquals(List.of("one", "two"), example.nodes.get(2L).words());
    }
}
