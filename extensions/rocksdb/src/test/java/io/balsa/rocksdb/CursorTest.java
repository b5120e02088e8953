package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CursorTest {
    @TempDir
    private Path folder;

    private static String keyIf(final boolean isOnKey, final Cursor cursor) {
        return isOnKey ? Codec.STRING.decode(cursor.key()) : null;
    }

    private static String randomKey(final Random random) {
        return Integer.toString(random.nextInt(64), 4).substring(random.nextInt(2));
    }

    /** Written keys, unwritten changes and the keys of the neighbouring groups all meet in one iterator. */
    @Slow
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldMoveLikeASortedSet(final int seed) throws IOException {
        final Random random = new Random(seed);
        final NavigableSet<String> keys = new TreeSet<>();
        try (SharedDatabase database = SharedDatabase.open(folder.resolve("db"), 8 << 20);
                DrivenMachine before = new DrivenMachine(database, 1).openIn(folder.resolve("1"));
                DrivenMachine after = new DrivenMachine(database, 3).openIn(folder.resolve("3"));
                DrivenMachine machine = (seed % 2 == 0 ? new DrivenMachine() : new DrivenMachine(database, 2))
                        .openIn(folder.resolve("2"))) {
            before.put("", "9").write(1);
            after.put("", "9").write(1);
            for (int round = 1; round < 400; round++) {
                final String added = randomKey(random);
                final String deleted = randomKey(random);
                machine.put(added).run(batch -> batch.delete(bytes(deleted)));
                keys.add(added);
                keys.remove(deleted);
                if (random.nextInt(4) == 0) {
                    machine.write(round);
                }
                final String from = randomKey(random);
                final String until = random.nextInt(3) == 0 ? null : randomKey(random);
                final NavigableSet<String> inRange = new TreeSet<>(keys.tailSet(from));
                inRange.removeIf(key -> until != null && key.compareTo(until) >= 0);
                machine.run(batch -> batch.withCursor(
                        bytes(from), until == null ? null : bytes(until), cursor -> walk(cursor, inRange, random)));
            }
        }
    }

    private static String walk(final Cursor cursor, final NavigableSet<String> keys, final Random random) {
        String at = null;
        for (int step = 0; step < 30; step++) {
            final String key = randomKey(random);
            final int move = random.nextInt(at == null ? 3 : 7);
            final String expected = switch (move) {
                case 0 -> keys.ceiling(key);
                case 1 -> keys.lower(key);
                case 2 -> keys.lower("9");
                case 3, 4 -> keys.higher(at);
                default -> keys.lower(at);
            };
            final boolean isOnKey = switch (move) {
                case 0 -> cursor.seek(bytes(key));
                case 1 -> cursor.seekBefore(bytes(key));
                case 2 -> cursor.seekBefore(null);
                case 3, 4 -> cursor.next();
                default -> cursor.previous();
            };
            assertThat(keyIf(isOnKey, cursor))
                    .as("move %d from %s, key %s, in %s", move, at, key, keys)
                    .isEqualTo(expected);
            at = expected;
        }
        return at;
    }

    @Test
    void shouldRefuseEachUseThatWouldCrashTheProcess() throws IOException {
        try (DrivenMachine machine = new DrivenMachine().openIn(folder)) {
            machine.run(batch -> {
                assertThatThrownBy(() -> batch.withCursor(bytes(""), null, Cursor::key))
                        .hasMessageContaining("on no key");
                assertThatThrownBy(() -> batch.withCursor(bytes(""), null, cursor -> cursor)
                                .seek(bytes("")))
                        .hasMessageContaining("outside withCursor");
                assertThatThrownBy(() -> batch.withCursor(bytes(""), null, cursor -> {
                            batch.delete(bytes("a"));
                            return null;
                        }))
                        .hasMessageContaining("while a cursor is open");
            });
        }
    }
}
