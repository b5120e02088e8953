package io.balsa.bench.tls;

import static io.balsa.compare.history.Parts.median;

import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/**
 * The results of all rounds.
 *
 * @param rounds the rounds, at least one; each has the same kinds of encryption, including {@link Encryption#PLAIN}
 */
public record TlsCost(List<Map<Encryption, Turn>> rounds) {
    /**
     * The results of one load test on one cluster.
     *
     * @param cpuUs processor time of all nodes per command, in microseconds
     * @param allocatedBytes heap that the leader's threads allocated per command
     */
    public record Turn(double commandsPerSecond, double cpuUs, double allocatedBytes) {}

    /**
     * Returns a table with the medians over all rounds. Throughput and processor time are also shown as ratios: the result with encryption,
     * divided by the result without encryption in the same round. The table shows the median and the range of these ratios.
     */
    public Table table(final int outstanding) {
        final Table table = new Table(
                "%d outstanding commands: median of %d rounds (lowest to highest)"
                        .formatted(outstanding, rounds.size()),
                "connections",
                "commands/s",
                "against plain",
                "CPU us/command",
                "against plain",
                "leader B/command");
        for (final Encryption encryption : Encryption.values()) {
            if (rounds.get(0).containsKey(encryption)) {
                table.row(
                        encryption.label(),
                        Format.count(median(values(encryption, Turn::commandsPerSecond))),
                        ratio(encryption, Turn::commandsPerSecond),
                        Format.digits(median(values(encryption, Turn::cpuUs))),
                        ratio(encryption, Turn::cpuUs),
                        Format.digits(median(values(encryption, Turn::allocatedBytes))));
            }
        }
        return table;
    }

    private String ratio(final Encryption encryption, final ToDoubleFunction<Turn> figure) {
        if (encryption == Encryption.PLAIN) {
            return "";
        }
        final double[] ratios = values(encryption, figure);
        final double[] plain = values(Encryption.PLAIN, figure);
        Arrays.setAll(ratios, round -> ratios[round] / plain[round]);
        Arrays.sort(ratios);
        return "%.2f (%.2f to %.2f)".formatted(median(ratios), ratios[0], ratios[ratios.length - 1]);
    }

    private double[] values(final Encryption encryption, final ToDoubleFunction<Turn> figure) {
        return rounds.stream()
                .map(round -> Objects.requireNonNull(round.get(encryption)))
                .mapToDouble(figure)
                .toArray();
    }
}
