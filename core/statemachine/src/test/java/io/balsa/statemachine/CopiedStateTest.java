package io.balsa.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.apply.StateImage;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedStateTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 255, 256, 257, 300_000})
    void shouldKeepTheBytesOfTheMomentOfTheCall(final int length) {
        final byte[] state = new byte[length];
        new Random(length).nextBytes(state);
        final byte[] expected = state.clone();

        final StateSnapshot copy = StateSnapshot.copyOf(sink -> {
            sink.write(new UnsafeBuffer(state), 0, length / 3);
            sink.write(new UnsafeBuffer(state), length / 3, length - length / 3);
        });
        Arrays.fill(state, (byte) 0);

        assertThat(copy.keptBytes()).isZero();
        assertThat(StateImage.of(copy)).isEqualTo(expected);
    }

    @Test
    void shouldWriteShortPieces() throws IOException {
        try (StateSnapshot copy =
                StateSnapshot.copyOf(sink -> sink.asOutputStream().write(new byte[1 << 20]))) {
            int calls = 1;
            while (copy.write((buffer, offset, length) -> assertThat(length).isBetween(1, CopiedState.PIECE_BYTES))) {
                calls++;
            }
            assertThat(calls).isGreaterThanOrEqualTo(16);
        }
    }

    /** A node stops if an exception has an error as its cause. */
    @Test
    void shouldFailWithoutACauseWhenTheHeapIsFull() {
        assertThatThrownBy(() -> StateSnapshot.copyOf(sink -> {
                    throw new OutOfMemoryError();
                }))
                .hasMessageStartingWith("the heap has no room for a copy of the state")
                .hasNoCause();
    }
}
