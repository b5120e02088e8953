package io.balsa.bench.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.tls.TlsCost.Turn;
import io.balsa.compare.report.Table;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TlsCostTest {
    @Test
    void shouldCompareEachTurnWithThePlainOneOfItsRound() {
        final TlsCost cost = new TlsCost(List.of(round(100, 90), round(200, 100), round(400, 320)));

        final List<Table.Row> rows = cost.table(256).rows();

        assertThat(rows).hasSize(2);
        assertThat(rows.get(1).cells())
                .startsWith("TLS, JDK", "100", "%.2f (%.2f to %.2f)".formatted(0.8, 0.5, 0.9))
                .contains("%1$.2f (%1$.2f to %1$.2f)".formatted(1.25));
    }

    private static Map<Encryption, Turn> round(final double plainRate, final double tlsRate) {
        return Map.of(Encryption.PLAIN, new Turn(plainRate, 8, 0), Encryption.JDK, new Turn(tlsRate, 10, 50));
    }
}
