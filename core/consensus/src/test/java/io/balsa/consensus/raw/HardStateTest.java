package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HardStateTest {
    @Slow
    @Test
    void shouldKeepTheVoteThatAnEarlierReleaseHasStoredByReflection() throws JsonProcessingException {
        final ObjectMapper json = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

        final HardState state = json.readValue("{\"term\":3,\"vote\":2,\"commit\":1}", HardState.class);

        assertThat(state).isEqualTo(new HardState(3, 2, 1));
        assertThat(json.writeValueAsString(state)).contains("\"vote\":2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, Integer.MAX_VALUE, Integer.MAX_VALUE + 1L, 1L << 32, Long.MIN_VALUE, -1})
    void shouldKeepAnyId(final long id) {
        assertThat(new HardState(3, id, 1).voteId()).isEqualTo(id);
    }

    @Test
    void shouldRejectAVoteInTheWrongComponent() {
        assertThatIllegalArgumentException().isThrownBy(() -> new HardState(3, 2, 1, -1));
        assertThatIllegalArgumentException().isThrownBy(() -> new HardState(3, 0, 1, Integer.MAX_VALUE));
    }
}
