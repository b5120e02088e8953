package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.junit.jupiter.api.Test;

class DiskReserveTest {
    private long freeBytes = 99;

    @Test
    void shouldRejectUntilTheNextCheckFindsATenthFree() {
        final File disk = new File("state") {
            @Override
            public long getUsableSpace() {
                return freeBytes;
            }

            @Override
            public long getTotalSpace() {
                return 1000;
            }
        };
        final DiskReserve reserve = new DiskReserve(disk, 0);

        assertThat(reserve.isIntact(0)).isFalse();
        freeBytes = 100;
        assertThat(reserve.isIntact(1)).isFalse();
        assertThat(reserve.isIntact(DiskReserve.CHECK_INTERVAL_NS)).isTrue();
    }
}
