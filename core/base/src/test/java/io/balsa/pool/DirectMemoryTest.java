package io.balsa.pool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DirectMemoryTest {
    /** All values are in megabytes. Java has used all of its heap. */
    @ParameterizedTest
    @CsvSource({
        "4096, 256, 16384, 4096",
        "4096, 256, 4096, 3488",
        "4096, 256, 1024, 608",
        "4096, 256, 768, 368",
        "768, 768, 1024, 256",
        "64, 768, 1024, 64",
    })
    void shouldStayBelowTheMemoryOfTheMachine(
            final long set, final long heap, final long machine, final long expected) {
        assertThat(DirectMemory.limit(set << 20, heap << 20, machine << 20, (heap + 96) << 20))
                .isEqualTo(expected << 20);
    }

    @ParameterizedTest
    @CsvSource({"512, 0, 224", "512, 150, 224", "512, 256, 224", "512, 257, 223", "512, 352, 128", "1024, 200, 704"})
    void shouldTakeTheRoomForCodeFromTheUnusedHeapFirst(final long machine, final long java, final long expected) {
        assertThat(DirectMemory.limit(4096L << 20, 256 << 20, machine << 20, java << 20))
                .isEqualTo(expected << 20);
    }

    /** A busy node with the gateway for etcd needs about 115 MiB for code, classes, threads and its compiler, on a machine of any size. */
    @ParameterizedTest
    @ValueSource(longs = {640, 768, 1024, 1536, 2048})
    void shouldLeaveRoomForJavaInASmallContainer(final long machine) {
        final long heap = 256;

        final long limit = DirectMemory.limit(4096L << 20, heap << 20, machine << 20, (heap + 96) << 20) >> 20;

        assertThat(machine - heap - limit).isGreaterThanOrEqualTo(128);
    }
}
