package io.balsa.bench.peers.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContenderTest {
    @ParameterizedTest
    @CsvSource({
        "balsa-rocksdb, balsa-rocksdb, 0, 0, '', 1, ''",
        "balsa@3x100, balsa, 3, 100, '', 1, ', 100 machines in 3 groups'",
        "ranges+split, ranges, 0, 0, split, 1, ''",
        "ranges+default+8, ranges, 0, 0, default, 8, ', 8 client processes'"
    })
    void shouldReadAndWriteItsName(
            final String name,
            final String system,
            final int groups,
            final int machines,
            final String variant,
            final int processes,
            final String suffix) {
        final Contender contender = new Contender(system, groups, machines, variant, processes);

        assertThat(Contender.of(name)).isEqualTo(contender);
        assertThat(contender.name()).isEqualTo(name);
        assertThat(contender.suffix()).isEqualTo(suffix);
    }
}
