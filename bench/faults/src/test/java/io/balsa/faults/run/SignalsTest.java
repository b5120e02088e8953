package io.balsa.faults.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SignalsTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n\r\n";
    private static final String LEADER = OK + "balsa_is_leader{node_id=\"1\"} 1\nbalsa_writes_rejected{node_id=\"1\"} ";

    @Test
    void shouldNameEachSignalThatDeniesAnOutage() {
        final Signals signals = new Signals("", List.of(OK + "ok"), List.of(LEADER + 0));

        assertThat(signals.green())
                .containsExactly("status --check passes", "/readyz says ok", "no critical alert fires");
        assertThat(signals.red()).isEmpty();
    }

    @Test
    void shouldNameEachSignalThatReportsAProblem() {
        final Signals signals = new Signals("full", List.of(OK + "ok for reads, but writes fail"), List.of(LEADER + 1));

        assertThat(signals.green()).isEmpty();
        assertThat(signals.red()).hasSize(3);
    }

    @Test
    void shouldTakeMissingMetricsNeitherForAnAlertNorForHealth() {
        final Signals signals = new Signals("", List.of(), List.of("no answer"));

        assertThat(signals.green()).contains("no critical alert fires");
        assertThat(signals.red()).containsExactly("no answer");
    }
}
