package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PercentTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.047    | +4.7%
            1.99     | +99.0%
            2        | 2.0× slower
            9.96     | 10× slower
            28.3     | 28× slower
            4000     | 4,000× slower
            Infinity | ∞× slower
            0.51     | -49.0%
            0.5      | 2.0× faster
            0.133    | 7.5× faster
            """)
    void shouldShowALargeChangeAsAFactor(final double ratio, final String expected) {
        assertThat(Percent.signed(Math.log(ratio))).isEqualTo(expected);
    }
}
