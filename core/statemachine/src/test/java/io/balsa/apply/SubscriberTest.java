package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.Subscriber.Standing;
import io.balsa.codec.EventBatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscriberTest {
    /**
     * "owes N" and "idle N" are N looks, 100 ms apart, with and without events that need an acknowledgement. "reads N" is like "owes N", with
     * an acknowledgement before each look.
     */
    @ParameterizedTest
    @CsvSource({
        "owes 20, NEW",
        "owes 21, STUCK",
        "older 0; owes 20, READING",
        "asks 0; owes 20, READING",
        "asks 0; owes 21, STUCK",
        "asks 0; owes 300, STUCK",
        "asks 0; owes 301, ABSENT",
        "asks 0; idle 999; owes 20, READING",
        "asks 0; owes 15; asks 1; owes 20, READING",
        "asks 1; owes 15; asks 1; owes 6, STUCK",
        "asks 0; owes 999; asks 1; owes 1, READING",
        "asks 0; owes 999; older 0; owes 20, READING",
        "asks 0; owes 1; leaderPauses 60; owes 17, READING",
        "asks 0; owes 1; leaderPauses 60; owes 18, STUCK",
        "asks 0; owes 21; asks 1; owes 21; asks 2; owes 1, STUCK",
        "asks 0; owes 21; asks 1; owes 21; asks 2; owes 301, ABSENT",
        "asks 0; owes 21; asks 1; owes 21; reads 299, STUCK",
        "asks 0; owes 21; asks 1; owes 21; reads 300, READING",
        "asks 0; owes 21; asks 1; owes 21; asks 2; idle 1; owes 20, READING",
        "asks 0; owes 21; asks 1; idle 1; owes 21; asks 2; owes 1, READING",
        "asks 0; owes 21; reads 270; owes 20; asks 999; owes 1, STUCK",
        "asks 0; owes 21; reads 300; owes 20; asks 999; owes 1, READING"
    })
    void shouldJudgeAClientOnlyByTheTimeInWhichItOwesAnAcknowledgement(final String story, final Standing expected) {
        final Subscriber subscriber = new Subscriber();
        Standing standing = null;

        for (final String step : story.split("; ", -1)) {
            final String[] words = step.split(" ", -1);
            final int number = Integer.parseInt(words[1]);
            switch (words[0]) {
                case "older" -> subscriber.onTerm(true);
                case "asks" -> subscriber.onRequest(number);
                case "leaderPauses" -> subscriber.look(EventBatch.ACK_WEIGHT, TimeUnit.SECONDS.toNanos(number));
                default -> {
                    final long weight = EventBatch.ACK_WEIGHT - (words[0].equals("idle") ? 1L : 0L);
                    for (int look = 0; look < number; look++) {
                        if (words[0].equals("reads")) {
                            subscriber.onRequest(10 + look);
                        }
                        standing = subscriber.look(weight, 100_000_000);
                    }
                }
            }
        }

        assertThat(standing).isEqualTo(expected);
    }
}
