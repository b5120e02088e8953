package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Seeds;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Responses and state depend only on the log: not on the release, nor on the reads, snapshots and free memory of one replica. */
@Thorough
class KvReplayTest {
    private static final int KEYS = 4_000;
    private static final int COMMANDS = 3_000;
    private static final HistoryLimits[] LIMITS = {
        HistoryLimits.NOTHING, HistoryLimits.EVERYTHING, new HistoryLimits(Long.MAX_VALUE, 200_000, Long.MAX_VALUE)
    };

    /** The expected hash is the result of {@link #replay} in release c8d1c88. */
    @Test
    void shouldApplyAnOldLogLikeTheReleaseThatWroteIt() {
        assertThat(replay(1, 5, kv -> {})).isEqualTo(-4193086999707615789L);
    }

    @Test
    void shouldApplyALogAlikeWhateverElseAReplicaDoes() {
        Seeds.forEach(KvReplayTest.class, 2, seed -> {
            final Random local = new Random(~seed);

            assertThat(replay(seed, KvRequestLayout.COMMAND_VERSION, kv -> disturb(kv, local)))
                    .isEqualTo(replay(seed, KvRequestLayout.COMMAND_VERSION, kv -> {}));
        });
    }

    /** Applies a random log. Returns a hash of all responses, and of some states. */
    private static long replay(final long seed, final int version, final Consumer<KvHarness> afterCommand) {
        final Random random = new Random(seed);
        long hash = 0;
        try (KvHarness kv = new KvHarness(16 * 1024)) {
            for (int i = 0; i < KEYS; i++) {
                kv.raiseVersion(i < KEYS / 4 ? 0 : version);
                kv.put(key(random.nextInt(KEYS)), value(random));
            }
            for (int i = 1; i <= COMMANDS; i++) {
                applyCommand(kv, random, version);
                hash = 31 * hash + Arrays.hashCode(kv.responseBytes()) + (i % 500 == 0 ? kv.machine.stateHash() : 0);
                afterCommand.accept(kv);
            }
        }
        return hash;
    }

    private static void applyCommand(final KvHarness kv, final Random random, final int version) {
        final long revision = kv.machine.parts().store.revision();
        final int kind = random.nextInt(200);
        if (kind < 2) {
            kv.apply(KvHistory.limit(pick(LIMITS, random)));
        } else if (kind < 4) {
            kv.apply(KvHistory.compact(revision - random.nextInt(30)));
        } else if (kind < 30) {
            kv.append(key(random.nextInt(20)), value(random));
        } else if (kind < 100) {
            kv.put(key(random.nextInt(random.nextBoolean() ? 20 : KEYS)), value(random));
        } else {
            final byte[] command = KvTxn.create()
                    .when(condition(random, revision))
                    .then(KvDelete.of(range(random, 10)).withPrevious(), read(random, revision))
                    .orElse(read(random, revision), read(random, revision))
                    .toCommand();
            final boolean defers = version >= KvRequestLayout.BOUNDED_READS_SINCE && kind % 8 == 0;
            final byte[] sent = defers ? KvPagedTxn.deferring(command) : command;
            KvRequestLayout.trimsHistory(
                    new UnsafeBuffer(sent), 0, version >= KvRequestLayout.TRIMS_SINCE && kind > 195);
            kv.apply(sent);
        }
    }

    private static void disturb(final KvHarness kv, final Random random) {
        final int kind = random.nextInt(100);
        if (kind == 0) {
            reload(kv.machine);
        } else if (kind < 3) {
            kv.machine.parts().store.holdChanges();
        } else if (kind < 6) {
            kv.machine.parts().store.release(true);
        } else if (kind < 8) {
            kv.machine.allowWatchLag(random.nextInt(2) << 20);
        } else if (kind < 10) {
            kv.machine.parts().store.memory().shrink();
        } else if (kind < 20) {
            final byte[] query =
                    read(random, kv.machine.parts().store.revision()).toQuery();
            kv.query(new UnsafeBuffer(query), 0, query.length);
        }
    }

    private static void reload(final KvStateMachine machine) {
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = machine.beginSnapshot()) {
            for (boolean more = true; more; ) {
                more = snapshot.write(bytes);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        machine.loadSnapshot(bytes.source());
    }

    private static KvCompare condition(final Random random, final long revision) {
        final KvRange range = range(random, KEYS);
        final KvCompare.Property property = pick(KvCompare.Property.values(), random);
        final KvCompare.Relation relation = pick(KvCompare.Relation.values(), random);
        return property == KvCompare.Property.VALUE
                ? KvCompare.value(range, relation, value(random).getBytes(UTF_8))
                : KvCompare.number(range, property, relation, bound(random, revision));
    }

    private static KvRead read(final Random random, final long revision) {
        final KvRead read = KvRead.of(range(random, KEYS))
                .sortedBy(pick(KvSort.values(), random), random.nextBoolean())
                .limit(random.nextInt(4) * random.nextLong(20))
                .revision(random.nextInt(4) == 0 ? revision - random.nextInt(40) : 0);
        return switch (random.nextInt(6)) {
            case 0 -> read.keysOnly();
            case 1 -> read.countOnly();
            case 2 -> read.after(key(random.nextInt(KEYS + 100)).getBytes(UTF_8));
            case 3 -> read.modRevisions(bound(random, revision), bound(random, revision));
            case 4 -> read.createRevisions(bound(random, revision), bound(random, revision));
            default -> read;
        };
    }

    private static long bound(final Random random, final long revision) {
        return random.nextBoolean() ? random.nextInt(3) : revision - random.nextInt(1 << random.nextInt(11));
    }

    private static KvRange range(final Random random, final int mostKeys) {
        final int from = random.nextInt(random.nextInt(4) == 0 ? 20 : KEYS);
        final int to = from + 1 + (random.nextInt(mostKeys) >> random.nextInt(6));
        return KvRange.between(key(from).getBytes(UTF_8), key(to).getBytes(UTF_8));
    }

    /** The keys are long, so that the tree is high. */
    private static String key(final int number) {
        return "k".repeat(300) + (10_000 + number);
    }

    private static String value(final Random random) {
        return String.valueOf(random.nextInt(10)).repeat(random.nextInt(random.nextInt(30) == 0 ? 20_000 : 4));
    }

    private static <T> T pick(final T[] choices, final Random random) {
        return choices[random.nextInt(choices.length)];
    }
}
