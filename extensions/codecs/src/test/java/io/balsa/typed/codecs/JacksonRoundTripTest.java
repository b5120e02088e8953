package io.balsa.typed.codecs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.balsa.monitoring.Logs;
import io.balsa.testing.Slow;
import io.balsa.typed.Codec;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JacksonRoundTripTest {
    /** All initial values differ from those that Jackson leaves out. */
    static class Fields {
        boolean isOpen = true;
        byte tiny = 2;
        short small = 2;
        char letter = 'x';
        int seats = 2;
        long large = 2;
        float part = 2;
        double rate = 2;

        @Nullable
        Long boxed = 2L;

        @Nullable
        String name = "a";

        long @Nullable [] array = {2};

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Nullable
        List<String> list = List.of("a");

        void change(final RandomValues random) {
            isOpen = random.nextBoolean();
            tiny = (byte) random.number();
            small = (short) random.number();
            letter = (char) random.number();
            seats = (int) random.number();
            large = random.number();
            part = (float) random.fraction();
            rate = random.fraction();
            boxed = random.nextBoolean() ? null : random.number();
            name = random.nextBoolean() ? null : random.text() + random.oneOf("", "\uD83D", "\uD83Dx", "\uDE00");
            array = random.nextBoolean() ? null : new long[random.nextInt(2)];
            list = random.nextBoolean() ? null : random.oneOf(List.of(), List.of(random.text()));
        }

        @Override
        public String toString() {
            return Arrays.deepToString(new @Nullable Object[] {
                isOpen, tiny, small, letter, seats, large, part, rate, boxed, name, array, list
            });
        }
    }

    sealed interface Part {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    static final class Inherited extends Fields implements Part {}

    static final class Created extends Fields implements Part {
        final int capacity;
        final Set<String> names = new LinkedHashSet<>(List.of("z", "c"));

        @JsonCreator
        Created(@JsonProperty("capacity") final int capacity) {
            this.capacity = capacity;
            seats = capacity;
        }

        @Override
        public String toString() {
            return super.toString() + capacity + names;
        }
    }

    static final class Wrapper implements Part {
        @JsonUnwrapped(prefix = "inner")
        Fields fields = new Fields();

        @Override
        public String toString() {
            return fields.toString();
        }
    }

    record Whole(List<Part> parts, long count, double rate, BigDecimal price, ZonedDateTime time) {}

    @Slow
    @Test
    void shouldKeepRandomValuesWhateverTheInitialOnes() {
        final Codec<Whole> codec = JacksonCodec.of(Whole.class);
        RandomValues.forEachSeed(random -> {
            final Inherited inherited = new Inherited();
            final Created created = new Created(random.nextInt(2));
            final Wrapper wrapper = new Wrapper();
            List.of(inherited, created, wrapper.fields).forEach(fields -> fields.change(random));
            final Whole whole = new Whole(
                    List.of(inherited, created, wrapper),
                    random.number(),
                    random.fraction(),
                    BigDecimal.valueOf(random.number(), random.nextInt(-3, 20)),
                    Instant.ofEpochSecond(random.nextInt(1 << 30), random.nextInt())
                            .atZone(ZoneId.of(random.oneOf("Z", "+02:00", "Europe/Paris"))));

            assertThat(codec.decode(codec.encode(whole))).hasToString(whole.toString());
        });
    }

    static final class Containers {
        Map<String, Long> sorted = new TreeMap<>(Map.of("a", 1L));
        final TreeMap<String, Long> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        final Map<String, Long> byAccess = new LinkedHashMap<>(4, 1, true);
        final Map<String, Long> hashed = new HashMap<>();
        final Map<DayOfWeek, Long> byDay = new EnumMap<>(DayOfWeek.class);
        final Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        final Set<String> linked = new LinkedHashSet<>();
        final Set<String> unordered = new HashSet<>();
        final Collection<String> unique = new HashSet<>();
        final Collection<String> falling = new TreeSet<>(Comparator.reverseOrder());
        final Queue<String> queue = new PriorityQueue<>(Comparator.reverseOrder());

        void change(final String removed, final String added, final DayOfWeek day) {
            for (final Map<String, Long> map : List.of(sorted, anyCase, byAccess, hashed)) {
                map.remove(removed);
                map.merge(added, 1L, Long::sum);
            }
            for (final Collection<String> names : List.of(linked, unordered, unique, falling, queue)) {
                names.remove(removed);
                names.add(added);
            }
            byDay.put(day, 0L);
            days.add(day);
        }
    }

    @Slow
    @Test
    void shouldContinueLikeAStateThatWasNeverDecoded() {
        final Codec<Containers> codec = JacksonCodec.of(Containers.class);
        RandomValues.forEachSeed(random -> {
            final Containers kept = new Containers();
            Containers loaded = new Containers();
            for (int step = 0; step < 10; step++) {
                final String removed = random.text();
                final String added = random.text();
                final DayOfWeek day = random.oneOf(DayOfWeek.values());
                loaded = codec.decode(codec.encode(loaded));

                kept.change(removed, added, day);
                loaded.change(removed, added, day);

                assertThat(codec.encode(loaded)).asString(UTF_8).isEqualTo(new String(codec.encode(kept), UTF_8));
            }
        });
    }

    @Test
    void shouldKeepTheOrderWhenAFieldHeldAnotherKind() {
        final byte[] json = "{\"sorted\":{\"z\":1,\"c\":2},\"falling\":[\"a\",null,\"a\"]}".getBytes(UTF_8);

        final Containers decoded = JacksonCodec.of(Containers.class).decode(json);

        assertThat(decoded.sorted.keySet()).containsExactly("z", "c");
        assertThat(decoded.falling).containsExactly("a", null, "a");
    }

    static final class Grown {
        int seats = 2;
        int added;

        @Nullable
        String note;
    }

    /** Existing logs rely on the first, and rolling upgrades of a service on the second. */
    @Test
    void shouldUseInitialValuesForMissingFieldsAndLeaveOutUnusedOnes() {
        final Codec<Grown> codec = JacksonCodec.of(Grown.class);

        assertThat(codec.encode(codec.decode("{}".getBytes(UTF_8))))
                .asString(UTF_8)
                .isEqualTo("{\"seats\":2}");
    }

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    static final class Person {
        final Set<Person> friends = new LinkedHashSet<>();
    }

    @Test
    void shouldKeepReferencesToLaterObjects() {
        final byte[] json = "[{\"@id\":1,\"friends\":[2]},{\"@id\":2}]".getBytes(UTF_8);

        final Person[] persons = JacksonCodec.of(Person[].class).decode(json);

        assertThat(persons[0].friends).containsExactly(persons[1]);
    }

    /** Counts the steps of the check that follows encoding. */
    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    static final class Town {
        final List<Town> roads = new ArrayList<>();
        final Set<Town> twins = new HashSet<>();
        int number;
        transient AtomicInteger comparisons = new AtomicInteger();

        @Override
        public boolean equals(final Object other) {
            assertThat(comparisons.incrementAndGet()).as("comparisons").isLessThan(50_000);
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    record Country(List<Town> towns, Object size) {}

    @Slow
    @Test
    void shouldCheckEachObjectOnceWhenAllReferToEachOther() {
        final List<Town> towns = towns(20);
        towns.forEach(town -> town.roads.addAll(towns));

        assertThat(warningsAbout(Country.class, new Country(towns, "large"))).isEmpty();
        assertThat(warningsAbout(Country.class, new Country(towns, 1L)))
                .singleElement()
                .asString()
                .contains("value.size was java.lang.Long");
    }

    @Test
    void shouldEndTheCheckWhenPairingTheElementsOfSetsTakesTooLong() {
        final List<Town> towns = towns(20);
        towns.forEach(town -> town.twins.addAll(towns));

        assertThat(warningsAbout(Country.class, new Country(towns, "large"))).isEmpty();
    }

    private static List<Town> towns(final int count) {
        final List<Town> towns = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final Town town = new Town();
            towns.add(town);
            town.number = i;
            town.comparisons = towns.get(0).comparisons;
        }
        return towns;
    }

    record Vague(Object any, Map<String, Long> map, Set<String> set) {}

    @Test
    void shouldWarnOnceWhenTheDeclaredTypeLosesSomething() {
        assertThat(warningsAbout(new Vague("a", Map.of("z", 1L, "c", 2L), Set.of("z", "c"))))
                .isEmpty();
        assertThat(warningsAbout(new Vague(1L, Map.of(), Set.of())))
                .singleElement()
                .asString()
                .contains("value.any was java.lang.Long, and is decoded as java.lang.Integer");
        assertThat(warningsAbout(new Vague("a", new TreeMap<>(), Set.of())))
                .singleElement()
                .asString()
                .contains("value.map was java.util.TreeMap");
        assertThat(warningsAbout(new Vague("a", Map.of(), new LinkedHashSet<>(List.of("z", "c")))))
                .singleElement()
                .asString()
                .contains("value.set[0]", "order");
    }

    private static List<String> warningsAbout(final Vague value) {
        return warningsAbout(Vague.class, value);
    }

    private static <T> List<String> warningsAbout(final Class<T> type, final T value) {
        final Logger log = Logger.getLogger("io.balsa.typed");
        final List<String> warnings = new ArrayList<>();
        Logs.flush();
        log.setFilter(line -> !warnings.add(line.getMessage()));
        try {
            final Codec<T> codec = JacksonCodec.of(type);
            codec.encode(value);
            codec.encode(value);
            Logs.flush();
            return warnings;
        } finally {
            log.setFilter(null);
        }
    }
}
