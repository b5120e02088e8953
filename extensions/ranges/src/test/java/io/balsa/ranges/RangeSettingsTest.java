package io.balsa.ranges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeSettingsTest {
    private static RangeSettings with(final String key, final String value) {
        final Properties properties = new Properties();
        properties.setProperty(key, value);
        return RangeSettings.takeFrom(properties);
    }

    /** All values are in MiB. */
    @ParameterizedTest
    @CsvSource({"512, , 128", "1024, , 256", "2048, , 512", "65536, , 512", "1024, 700m, 700"})
    void shouldFitItsDefaultMemoryIntoTheContainer(final long machine, final String set, final long expected) {
        final Properties properties = new Properties();
        if (set != null) {
            properties.setProperty("ranges.memory.bytes", set);
        }

        assertThat(RangeSettings.takeFrom(properties, machine << 20).memoryBytes())
                .isEqualTo(expected << 20);
    }

    @ParameterizedTest
    @CsvSource({"1664, 1024, false", "1663, 1024, true", "512, 256, true"})
    void shouldWarnWhenTheContainerIsTooSmall(final long machineMb, final long heapMb, final boolean warns) {
        assertThat(RangeSettings.DEFAULTS
                        .memoryWarning(machineMb << 20, heapMb << 20)
                        .isPresent())
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"4096, 4096", "4k, 4096", "64m, 67108864", "'64M ', 67108864", "1g, 1073741824"})
    void shouldReadSizesAsAHostDoes(final String text, final long bytes) {
        assertThat(with("ranges.split.bytes", text).splitBytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({
        "ranges.split.bytes, 64mb, 'k, m or g'",
        "ranges.split.bytes, 2g, out of range",
        "ranges.memory.bytes, 99999999999g, not a number",
        "ranges.quiet.ms, 5m, without a unit"
    })
    void shouldRefuseOtherTexts(final String key, final String text, final String advice) {
        assertThatIllegalArgumentException().isThrownBy(() -> with(key, text)).withMessageContainingAll(key, advice);
    }
}
