package io.balsa.bench.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.gate.AllocationGate;
import io.balsa.bench.jmh.PathOrder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class ShippedProfilesTest {
    private static final Path PROFILES = Path.of("..", "profiles");

    private final ProfileCatalog catalog = new ProfileCatalog(PROFILES);

    @Test
    void shouldBeUnderstoodAndExplainThemselves() throws ProfileException {
        assertThat(catalog.names()).contains("quick", "default", "full", "failover", "soak", "alloc");
        for (final String name : catalog.names()) {
            assertThat(catalog.load(name).name()).isEqualTo(name);
            assertThat(PROFILES.resolve(name).resolve("README.md")).isNotEmptyFile();
        }
    }

    @Test
    void shouldNameEveryKeyWithItsDefaultWhenTheProfileIsQuick() throws IOException, ProfileException {
        final Properties written = new Properties();
        written.load(new StringReader(Files.readString(PROFILES.resolve("quick").resolve("bench.properties"))
                .replaceAll("# default: (.*)\n(\\S+) = .*", "$2 = $1")));

        assertThat(written).isEqualTo(BenchSettings.of(Map.of()).values());
    }

    @Test
    void shouldGateTheBenchmarksOfTheCommitPathWhenTheProfileIsAlloc() throws ProfileException {
        final BenchSettings settings = catalog.load("alloc").settings();

        assertThat(settings.isOn(BenchSetting.JMH_GATE)).isTrue();
        assertThat(settings.text(BenchSetting.JMH_INCLUDE)).isEqualTo(PathOrder.STEADY);
        assertThat(settings.text(BenchSetting.JMH_PARAMETERS)).isEqualTo(AllocationGate.PARAMETERS);
    }

    @Test
    void shouldKillTwentyLeadersOrMoreWhenTheProfileIsFailover() throws ProfileException {
        assertThat(catalog.load("failover").settings().integer(BenchSetting.FAILOVER_KILLS))
                .isGreaterThanOrEqualTo(20);
    }

    @Test
    void shouldDemandNoRateUnlessTheProfileExistsForIt() throws ProfileException {
        for (final String name : catalog.names()) {
            final BenchSettings settings = catalog.load(name).settings();

            assertThat(settings.integers(BenchSetting.OPEN_RATES))
                    .as(name)
                    .allMatch(rate ->
                            settings.isOptional(BenchSetting.OPEN_RATES, rate) != name.matches("campaign|soak"));
        }
    }
}
