package io.balsa.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.result.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeersRecordTest {
    @Test
    void shouldReadARunOfAnEarlierVersion(@TempDir final Path place) throws IOException {
        final PeersRecord run = SamplePeers.write(place).read();
        final String older =
                Json.line(run).replace("\"stalls\"", "\"other\"").replace("\"logMegabytes\":0", "\"another\":0");

        final PeersRecord found = Json.parse(older, PeersRecord.SCHEMA, "older");

        assertThat(older).doesNotContain("logMegabytes");
        assertThat(found.stalls()).isNull();
        assertThat(found.plan()).isEqualTo(run.plan());
        assertThat(found.trials()).isEqualTo(run.trials());
    }

    /** In each load of the sample, the rate times the mean latency is 10. */
    @Test
    void shouldNameOnlyTheClosedLoopsThatTheClientsDidNotFill(@TempDir final Path place) throws IOException {
        assertThat(SamplePeers.write(place).read().unreachedLoads())
                .hasSize(3)
                .allMatch(line ->
                        line.endsWith(": 256 outstanding: the clients kept only 10 outstanding; raise --clients"));
    }
}
