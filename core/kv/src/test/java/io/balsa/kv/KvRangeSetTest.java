package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.protocol.KvCoverage;
import io.balsa.testing.Seeds;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KvRangeSetTest {
    @Test
    void shouldCoverEachReadableRangeInOnePieceAndNothingUnreadable() {
        Seeds.forEach(KvRangeSetTest.class, 500, seed -> {
            final Random random = new Random(seed);
            final List<KvRange> allowed = ranges(random);
            final KvRangeSet readable = KvRangeSet.of(allowed);
            final List<KvRange> watched = ranges(random);
            watched.forEach(range -> assertThat(readable.contains(range)).isEqualTo(KvCoverage.covers(allowed, range)));
            final KvRangeSet wanted =
                    KvRangeSet.of(watched.stream().filter(readable::contains).toList());
            final int count = 1 + random.nextInt(4);

            final List<KvRange> cover =
                    wanted.widenedTo(count).within(readable, wanted).ranges();

            assertThat(wanted.widenedTo(count).ranges()).hasSizeLessThanOrEqualTo(count);
            assertThat(cover)
                    .allMatch(range -> KvCoverage.covers(allowed, range))
                    .isSortedAccordingTo(Comparator.comparing(KvRange::from, Arrays::compareUnsigned));
            assertThat(watched.stream().filter(readable::contains))
                    .allMatch(range -> cover.stream().anyMatch(piece -> KvCoverage.covers(List.of(piece), range)));
        });
    }

    private static List<KvRange> ranges(final Random random) {
        return Stream.generate(() -> {
                    final byte[] key = {(byte) random.nextInt(8), (byte) random.nextInt(3)};
                    return switch (random.nextInt(20)) {
                        case 0 -> KvRange.from(key);
                        case 1, 2, 3, 4, 5 -> KvRange.between(key, new byte[] {(byte) (key[0] + 1)});
                        case 6, 7, 8, 9, 10 -> KvRange.prefix(new byte[] {key[0]});
                        default -> KvRange.key(key);
                    };
                })
                .limit(1 + random.nextInt(10))
                .toList();
    }
}
