package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadTest {
    @ParameterizedTest(name = "{3}")
    @CsvSource(textBlock = """
        9 9,              6,   true,  two differences show no noise
        -1 -1 -1,         100, false, below the least margin
        -3 -3 -3,         6,   true,  just above the least margin
        -13 -1 -7 5,      6,   false, 4% in a noise of 9%
        -13 -1 -7 5,      100, true,  the same with far more blocks
        -4.5 -3.5 -4 -4,  6,   true,  4% on a quiet machine
        -39 -27 -33 -21,  6,   true,  30% in a noise of 9%
        -30 -31 200 -29,  6,   true,  one disturbed trial
        5 6 4 5,          100, false, behind the profile
        """)
    void shouldWinOnlyWhenTheLeadCanExceedTheNoise(
            final String percents, final int blocks, final boolean canWin, final String name) {
        final Lead lead = new Lead(Stream.of(percents.split(" "))
                .map(percent -> Double.parseDouble(percent) / 100)
                .toList());

        assertThat(lead.canWin(blocks)).as(name).isEqualTo(canWin);
    }

    @Test
    void shouldAddOnlyCompleteBlocks() {
        final Figures figures = new Figures(1_000, 1, 1, 1, 1);
        final List<Confirmation.Block> blocks = List.of(
                new Confirmation.Block(figures, figures, figures), new Confirmation.Block(figures, figures, null));

        assertThat(new Lead(List.of(-0.1)).with(Objective.THROUGHPUT, blocks).differences())
                .containsExactly(-0.1, 0.0);
    }
}
