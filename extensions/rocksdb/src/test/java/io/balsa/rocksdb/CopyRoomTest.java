package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CopyRoomTest {
    private static final long MIB = 1 << 20;

    private long freeBytes = 1536 * MIB;
    private final CopyRoom room = new CopyRoom(() -> freeBytes, 2048 * MIB, 0);

    @Test
    void shouldGrantHalfOfTheSpareSpaceToAllCommandsTogether() {
        assertThat(room.tryTake(() -> 400 * MIB, 0)).isTrue();
        assertThat(room.tryTake(() -> 200 * MIB, 0)).isFalse();
        assertThat(room.tryTake(() -> 100 * MIB, 0)).isTrue();

        assertThat(room.tryTake(() -> 200 * MIB, CopyRoom.HALF_LIFE_NS)).isTrue();
    }

    @Test
    void shouldPassOnlyWhatCopiesNothingOnAFullDisk() {
        freeBytes = MIB;

        assertThat(room.tryTake(() -> 1, 0)).isFalse();
        assertThat(room.tryTake(() -> 0, 0)).isTrue();
    }

    @Test
    void shouldNotMeasureWhileTheDiskHasAmpleRoom() {
        freeBytes = 8192 * MIB;

        assertThat(room.tryTake(
                        () -> {
                            throw new AssertionError("measured");
                        },
                        0))
                .isTrue();
    }
}
