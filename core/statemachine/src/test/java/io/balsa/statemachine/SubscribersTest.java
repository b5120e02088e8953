package io.balsa.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.apply.StateImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SubscribersTest {
    private final Subscribers subscribers = new Subscribers();

    @Test
    void shouldSendOnceToEachMemberOfTheSet() {
        final Random random = new Random(1);
        final TreeSet<Long> expected = new TreeSet<>();

        for (int step = 0; step < 1_000; step++) {
            final long id = 1L + random.nextInt(60);
            if (random.nextInt(3) > 0) {
                assertThat(subscribers.add(id)).isEqualTo(expected.add(id));
            } else {
                assertThat(subscribers.remove(id)).isEqualTo(expected.remove(id));
            }
            assertThat(receivers(subscribers, 0)).containsExactlyElementsOf(expected.reversed());
        }
    }

    @Test
    void shouldRemoveASessionThatHasEnded() {
        List.of(1L, 2L, 3L).forEach(subscribers::add);

        assertThat(receivers(subscribers, 2)).containsExactly(3L, 2L, 1L);

        assertThat(receivers(subscribers, 0)).containsExactly(3L, 1L);
        assertThat(subscribers.count()).isEqualTo(2);
    }

    @Test
    void shouldReplaceAllSubscribersWithTheSavedOnes() {
        List.of(7L, Long.MAX_VALUE, 3L).forEach(subscribers::add);
        final ByteBuffer image = ByteBuffer.wrap(StateImage.of(StateSnapshot.copyOf(sink -> {
            subscribers.save(sink);
            sink.write(new UnsafeBuffer(new byte[5]), 0, 5);
        })));
        final Subscribers loaded = new Subscribers();
        loaded.add(9);
        assertThat(loaded.hash()).isNotEqualTo(subscribers.hash());

        loaded.load(StateImage.source(image));

        assertThat(receivers(loaded, 0)).containsExactly(Long.MAX_VALUE, 7L, 3L);
        assertThat(loaded.hash()).isEqualTo(subscribers.hash());
        assertThat(image.remaining()).isEqualTo(5);
    }

    @Test
    void shouldRefuseOtherBytes() {
        assertThatThrownBy(() -> subscribers.load(StateImage.source(ByteBuffer.wrap(new byte[] {1, 0, 0, 0, 1}))))
                .hasMessageStartingWith("the snapshot has no subscribers at this position: count=1, remainingBytes=1");
    }

    private static List<Long> receivers(final Subscribers subscribers, final long endedId) {
        final List<Long> receivers = new ArrayList<>();
        final Events events = (sessionId, buffer, offset, length) -> {
            receivers.add(sessionId);
            return sessionId == endedId ? Events.NO_SESSION : 1;
        };
        subscribers.send(events, new UnsafeBuffer(new byte[1]), 0, 1);
        return receivers;
    }
}
