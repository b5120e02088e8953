package io.balsa.typed.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import io.balsa.testing.Slow;
import io.balsa.typed.Codec;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JacksonCodecTest {
    sealed interface Command {}

    record Open(String account) implements Command {}

    record Transfer(String from, String to, long amount) implements Command {
        boolean isLarge() {
            return amount > 1_000;
        }
    }

    private static final Codec<Command> COMMANDS = JacksonCodec.of(Command.class);

    @Test
    void shouldTellTheClassesOfASealedInterfaceApart() {
        final List<Command> commands = List.of(new Open("ana"), new Transfer("ana", "bo", 5_000));

        assertThat(commands)
                .allSatisfy(command ->
                        assertThat(COMMANDS.decode(COMMANDS.encode(command))).isEqualTo(command));
        final Codec<List<Command>> lists = JacksonCodec.of(new TypeReference<List<Command>>() {});
        assertThat(lists.decode(lists.encode(commands))).isEqualTo(commands);
    }

    /** The state of a service can have longer keys and numbers than Jackson reads by default. */
    @Test
    void shouldReadLongNamesAndNumbersThatItWrote() {
        final Codec<TreeMap<String, BigInteger>> codec = JacksonCodec.of(new TypeReference<>() {});
        final TreeMap<String, BigInteger> state = new TreeMap<>(Map.of("k".repeat(60_000), BigInteger.TEN.pow(2_000)));

        assertThat(codec.decode(codec.encode(state))).isEqualTo(state);
    }

    sealed interface Rule {}

    record Always() implements Rule {}

    record Not(Rule rule) implements Rule {}

    /** All nodes would stop at such a command, because their stack is too small to read it. */
    @Test
    void shouldRejectDeeplyNestedObjects() {
        final Codec<Rule> codec = JacksonCodec.of(Rule.class);
        final Rule deepest = nested(199);
        final byte[] tooDeep = ("{\"@type\":\"Not\",\"rule\":".repeat(10_000) + "{\"@type\":\"Always\"}"
                        + "}".repeat(10_000))
                .getBytes(StandardCharsets.UTF_8);

        assertThat(codec.decode(codec.encode(deepest))).isEqualTo(deepest);
        assertThatThrownBy(() -> codec.encode(nested(200))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> codec.decode(tooDeep)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Rule nested(final int levels) {
        Rule rule = new Always();
        for (int i = 0; i < levels; i++) {
            rule = new Not(rule);
        }
        return rule;
    }

    sealed interface Twins {
        record Open(int a) implements Twins {}
    }

    record Others() {
        record Open(int a) implements Twins {}
    }

    /** Objects of one class would be read as objects of the other. */
    @Test
    void shouldRefuseASealedInterfaceWhoseClassesHaveTheSameName() {
        assertThatThrownBy(() -> JacksonCodec.of(Twins.class).encode(new Others.Open(1)))
                .hasStackTraceContaining("two classes of a sealed type have the same name");
    }

    /** This is what the log and the snapshots of running clusters hold. */
    @Test
    void shouldKeepTheFormat() {
        assertThat(text(COMMANDS.encode(new Transfer("ana", "bo", 5))))
                .isEqualTo("{\"@type\":\"Transfer\",\"amount\":5,\"from\":\"ana\",\"to\":\"bo\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"@type\":\"Other\"}",
                "{\"@type\":\"Open\",\"account\":\"ana\",\"limit\":5}",
                "{\"@type\":\"Transfer\",\"amount\":\"\"}",
                "{\"@type\":\"Transfer\",\"amount\":1.5}",
                "{\"@type\":\"Open\",\"account\":\"ana\"} {}"
            })
    void shouldRefuseOtherBytes(final String json) {
        assertThatThrownBy(() -> COMMANDS.decode(json.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    record FirstAccount(String owner, String note) {}

    record LaterAccount(
            String owner,
            String note,
            long limit,
            boolean closed,
            double rate,
            @Nullable List<String> guests) {}

    @Test
    void shouldLetOldBuildsReadObjectsWhoseNewFieldsAreNotUsed() {
        final Codec<FirstAccount> first = JacksonCodec.of(FirstAccount.class);
        final Codec<LaterAccount> later = JacksonCodec.of(LaterAccount.class);
        final FirstAccount account = new FirstAccount("ana", "");
        final LaterAccount unchanged = new LaterAccount("ana", "", 0, false, 0, null);

        assertThat(later.decode(first.encode(account))).isEqualTo(unchanged);
        assertThat(later.encode(unchanged)).isEqualTo(first.encode(account));
        assertThatThrownBy(() -> first.decode(later.encode(new LaterAccount("ana", "", 0, true, 0, null))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    record State(Map<String, Long> balances, Set<Integer> closed, Map<Integer, Set<String>> nested) {}

    @Slow
    @Test
    void shouldEncodeEqualObjectsAlikeWhateverTheOrderOfTheirMapsAndSets() {
        final Codec<State> codec = JacksonCodec.of(State.class);
        // Both strings have the same hash, so the map keeps them in the order in which they came.
        final Map<String, Long> one = new HashMap<>();
        one.put("Aa", 1L);
        one.put("BB", 2L);
        final Map<String, Long> other = new HashMap<>(1 << 10);
        other.put("BB", 2L);
        other.put("Aa", 1L);
        assertThat(one.keySet()).doesNotHaveToString(other.keySet().toString());

        final byte[] bytes = codec.encode(new State(one, new HashSet<>(Set.of(16, 1)), Map.of(1, Set.of("a", "b"))));

        assertThat(codec.encode(new State(
                        other, Set.of(1, 16), new HashMap<>(Map.of(1, new HashSet<>(Set.of("b", "a")))))))
                .isEqualTo(bytes);
        assertThat(text(bytes))
                .isEqualTo("{\"balances\":{\"Aa\":1,\"BB\":2},\"closed\":[1,16],\"nested\":{\"1\":[\"a\",\"b\"]}}");
    }

    /** The state machine may depend on this behaviour. */
    @Test
    void shouldKeepTheOrderOfMapsThatHaveOne() {
        final Codec<Map<String, @Nullable Long>> codec = JacksonCodec.of(new TypeReference<>() {});
        final Map<String, @Nullable Long> map = new LinkedHashMap<>();
        map.put("b", 1L);
        map.put("a", null);

        assertThat(text(codec.encode(map))).isEqualTo("{\"b\":1,\"a\":null}");
        assertThat(text(codec.encode(Collections.unmodifiableMap(map)))).isEqualTo("{\"b\":1,\"a\":null}");
        assertThat(codec.decode(codec.encode(map))).containsExactlyEntriesOf(map);
        assertThat(text(codec.encode(new TreeMap<>(map)))).isEqualTo("{\"a\":null,\"b\":1}");
    }

    record Booking(Instant at, OffsetDateTime local) {}

    @Test
    void shouldKeepTimesWithTheirOffset() {
        final Codec<Booking> codec = JacksonCodec.of(Booking.class);
        final Booking booking = new Booking(
                Instant.parse("2026-01-02T03:04:05.123456789Z"), OffsetDateTime.parse("2026-01-02T03:04:05+02:00"));

        assertThat(codec.decode(codec.encode(booking))).isEqualTo(booking);
    }

    private static String text(final byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }
}
