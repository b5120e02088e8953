package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KvWatchIndexTest {
    private static final int STEPS = 2_000;

    @Test
    void shouldFindTheWatchesOfEachKeyAndForgetOldBounds() {
        try (KvWatchHub hub = new KvWatchHub(query -> query, 1_000)) {
            Seeds.forEach(KvWatchIndexTest.class, 5, seed -> {
                final Random random = new Random(seed);
                final KvWatchIndex index = new KvWatchIndex();
                final List<KvWatch> watches = new ArrayList<>();
                for (int i = 0; i < STEPS; i++) {
                    if (random.nextInt(20) >= watches.size()) {
                        final KvWatch watch =
                                new KvWatch(hub, range(random), 1, random.nextBoolean(), new IdleWatcher());
                        watch.group = index.add(watch);
                        watches.add(watch);
                    } else {
                        final KvWatch watch = watches.remove(random.nextInt(watches.size()));
                        index.remove(watch, Objects.requireNonNull(watch.group));
                    }
                    final byte[] key = key(random);
                    assertThat(index.find(key).stream().flatMap(group -> group.watches.stream()))
                            .containsExactlyInAnyOrderElementsOf(watches.stream()
                                    .filter(watch -> watch.range().contains(key))
                                    .toList());
                    assertThat(watches)
                            .allMatch(watch -> !watch.range().contains(key)
                                    || index.cover(3, KvRangeSet.ALL).stream().anyMatch(range -> range.contains(key)));
                    assertThat(index.segmentCount()).isLessThanOrEqualTo(2 * watches.size() + 1);
                    assertThat(index.isPreviousWanted())
                            .isEqualTo(watches.stream().anyMatch(KvWatch::withPrevious));
                }
            });
        }
    }

    private record IdleWatcher() implements KvWatcher {
        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            return true;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            // Nothing is watched.
        }
    }

    private static KvRange range(final Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> KvRange.key(key(random));
            case 1 -> KvRange.from(key(random));
            case 2 -> KvRange.prefix(key(random));
            default -> KvRange.between(key(random), key(random));
        };
    }

    private static byte[] key(final Random random) {
        final byte[] key = new byte[1 + random.nextInt(2)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) random.nextInt(5);
        }
        return key;
    }
}
