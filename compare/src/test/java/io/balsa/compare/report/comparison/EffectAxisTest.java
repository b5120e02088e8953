package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class EffectAxisTest {
    @Test
    void shouldShowASmallEffectWhenAnotherIsHuge() {
        final EffectAxis axis = new EffectAxis(1);

        assertThat(axis.at(0)).isEqualTo(0.5);
        assertThat(axis.at(0.03) - axis.at(0)).isGreaterThan(0.07);
        assertThat(axis.at(1)).isOne();
        assertThat(axis.at(-0.5)).isCloseTo(1 - axis.at(0.5), within(1e-12));
    }

    @Test
    void shouldPlaceEffectsOutsideTheAxisAtItsEnd() {
        final EffectAxis axis = new EffectAxis(10);

        assertThat(axis.at(Double.POSITIVE_INFINITY)).isOne();
        assertThat(axis.at(-11)).isZero();
        assertThat(axis.holds(-10)).isTrue();
        assertThat(axis.holds(10.1)).isFalse();
    }

    @Test
    void shouldLabelRoundEffectsThatDoNotOverlap() {
        assertThat(new EffectAxis(0.054).ticks().stream().map(Words::tick))
                .containsExactly("-5%", "-2%", "0", "+2%", "+5%");
        assertThat(new EffectAxis(Math.log(40)).ticks().stream().map(Words::tick))
                .containsExactly("÷10", "÷2", "-20%", "0", "+20%", "×2", "×10");
    }
}
