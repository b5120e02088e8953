package io.balsa.log.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntryAddressesTest {
    @Test
    void shouldGrowAtBothEndsWithIndexesAndPositionsBeyond32Bits() {
        final long middle = 1L << 40;
        final int reach = 20_000;
        final EntryAddresses addresses = new EntryAddresses(new PagePool());

        for (int i = 1; i <= reach; i++) {
            addresses.put(middle + i, middle + i, i);
            addresses.put(middle - i, middle - i, -i);
        }

        assertThat(addresses.get(middle)).isEqualTo(EntryAddresses.NONE);
        assertThat(IntStream.rangeClosed(-reach, reach).filter(i -> i != 0))
                .allMatch(i -> EntryAddresses.placeOf(addresses.get(middle + i)) == i)
                .allMatch(i -> EntryAddresses.positionOf(addresses.get(middle + i), middle + reach) == middle + i);
    }

    @Test
    void shouldNotUseTheLastPageAfterItsRelease() {
        final PagePool pool = new PagePool();
        final EntryAddresses addresses = new EntryAddresses(pool);
        final EntryAddresses others = new EntryAddresses(pool);
        addresses.put(1, 1, 1);

        addresses.keep(2, 1);
        others.put(1, 2, 2);

        assertThat(addresses.get(1)).isEqualTo(EntryAddresses.NONE);
        addresses.put(1, 3, 3);
        assertThat(EntryAddresses.placeOf(others.get(1))).isEqualTo(2);
    }
}
