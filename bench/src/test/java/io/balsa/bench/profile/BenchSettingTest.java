package io.balsa.bench.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchSettingTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            nullValues = "-",
            value = {
                "open.arrivals      | poisson    | uniform",
                "open.seed          | 0          | -1",
                "knee.percentile    | 99.9       | 100",
                "knee.percentile    | 0.1        | 0",
                "knee.objective.ms  | 0          | -0.1",
                "knee.objective.ms  | ''         | soon",
                "knee.from          | 1          | 0",
                "cluster.form       | in-process | addresses",
                "jmh.gate           | true       | yes"
            })
    void shouldTakeOneValueAndRefuseTheOther(final String key, final String good, final String bad)
            throws ProfileException {
        assertThat(BenchSettings.of(Map.of(key, good)).values()).containsEntry(key, good);
        assertThatThrownBy(() -> BenchSettings.of(Map.of(key, bad)))
                .isInstanceOf(ProfileException.class)
                .hasMessageStartingWith("bad value: key=" + key + ", found=" + bad + ", expected=");
    }

    @Test
    void shouldTakeThousandsOfBenchmarks() throws ProfileException {
        final String all = "A.b{size=1};".repeat(10_000) + "A.c@sample";

        assertThat(BenchSettings.of(Map.of("compare.benchmarks", all)).values()).containsValue(all);
    }

    @Test
    void shouldSuggestAKeyWhenOneIsMisspelled() {
        assertThatThrownBy(() -> BenchSettings.of(Map.of("open.rate", "500")))
                .hasMessage("unknown key: key=open.rate; did you mean open.rates?");
    }

    @Test
    void shouldSearchNoKneeWhenThereIsNoObjective() throws ProfileException {
        assertThat(BenchSettings.of(Map.of("knee.objective.ms", "")).number(BenchSetting.KNEE_OBJECTIVE_MS))
                .isZero();
    }

    @Test
    void shouldAcceptAQuestionMarkOnlyAfterARate() {
        for (final String rates : List.of("?", "?5", "5??", "1?0", "0?")) {
            assertThatThrownBy(() -> BenchSettings.of(Map.of("open.rates", rates)))
                    .hasMessageContaining("a final ?");
        }
    }
}
