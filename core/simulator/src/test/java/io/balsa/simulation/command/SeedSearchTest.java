package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeedSearchTest {
    @Test
    void shouldStopAtTheFirstSeedThatFindsTheBug() {
        assertThat(SeedSearch.find(seed -> seed >= 3 ? "durability" : null))
                .isEqualTo(new SeedSearch(3, 1, 3, "durability", true));
    }

    @Test
    void shouldTryFortySeeds() {
        assertThat(SeedSearch.find(seed -> seed == 40 ? "durability" : null).isCaught())
                .isTrue();
        assertThat(SeedSearch.find(seed -> seed == 41 ? "durability" : null).isCaught())
                .isFalse();
    }

    @Test
    void shouldNeedAQuarterOfTheCountedSeeds() {
        assertThat(SeedSearch.count(40, seed -> seed > 30 ? "of seed " + seed : null))
                .isEqualTo(new SeedSearch(40, 10, 31, "of seed 31", true));
        assertThat(SeedSearch.count(40, seed -> seed > 31 ? "of seed " + seed : null))
                .isEqualTo(new SeedSearch(40, 9, 32, "of seed 32", false));
    }
}
