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

    @ParameterizedTest
    @CsvSource({
        "0.476, 0.645, false, 2.1× faster to 1.6× faster",
        "0.97, 2.5, true, 2.5× slower to 1.03× faster",
        "0.8, 1.25, false, -20.0% to +25.0%",
        "1.25, 1.6, true, -37.5% to -20.0%"
    })
    void shouldGiveBothEndsOfAnIntervalOneForm(
            final double low, final double high, final boolean isRate, final String expected) {
        assertThat(Percent.interval(new Estimate(0, Math.log(low), Math.log(high), 0.99, 1, 4), isRate))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, 0%", "0.01, 0.01%", "2.5, 2.5%", "10, 10%"})
    void shouldShowAMarginWithTheDigitsThatItNeeds(final double percent, final String text) {
        assertThat(Percent.unsigned(Math.log1p(percent / 100))).isEqualTo(text);
    }
}
