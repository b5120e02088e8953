package io.balsa.ranges.server;

import io.balsa.monitoring.Metric;
import io.balsa.ranges.keeper.Chore;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.keeper.RegisterWork;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.range.Range;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The metrics of the store on one host. Only the leader of a group reports it, so a sum over the hosts describes the store.
 *
 * <p>Threading: any thread.
 */
public final class StoreMetrics {
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(10);

    private final Keeper keeper;
    private final Keeper.Host host;

    public StoreMetrics(final Keeper keeper, final Keeper.Host host) {
        this.keeper = keeper;
        this.host = host;
    }

    private DoubleSupplier ofRegister(final ToLongFunction<RegisterWork> figure) {
        return () -> {
            final RegisterWork work = keeper.registerWork();
            return work != null && System.nanoTime() - work.timeNs() < STALE_NS && host.leads(Route.REGISTER_GROUP)
                    ? figure.applyAsLong(work)
                    : 0;
        };
    }

    private LongStream ofLed(final ToLongFunction<Range> figure) {
        return IntStream.of(host.groups())
                .filter(host::leads)
                .mapToObj(host::range)
                .filter(Objects::nonNull)
                .mapToLong(figure);
    }

    private Metric sum(final String name, final String help, final ToLongFunction<Range> figure) {
        return gauge(name, help, () -> ofLed(figure).sum());
    }

    private static Metric gauge(final String name, final String help, final DoubleSupplier value) {
        return new Metric.Gauge("balsa_ranges_" + name, help, value);
    }

    private Metric counter(final String name, final String help, final Chore chore) {
        return new Metric.Counter("balsa_ranges_" + name + "_total", help, () -> keeper.count(chore));
    }

    public List<Metric> all(final long splitBytes) {
        return List.of(
                sum("led", "Ranges that this host leads.", range -> 1),
                sum(
                        "live_bytes",
                        "Keys and current values in the led ranges.",
                        range -> range.head().liveBytes()),
                sum(
                        "old_bytes",
                        "Old versions in the led ranges, not yet deleted.",
                        range -> range.head().oldBytes()),
                sum(
                        "locks",
                        "Locks of transactions in the led ranges.",
                        range -> range.locks().locks().size()),
                gauge(
                        "largest_bytes",
                        "Keys and current values in the largest led range.",
                        () -> ofLed(range -> range.head().liveBytes()).max().orElse(0)),
                gauge("split_bytes", "Size above which a range splits.", () -> splitBytes),
                gauge("register_up", "1 if this host leads the register, and it answers.", ofRegister(any -> 1)),
                gauge(
                        "version",
                        "Version of the last commit; only on the register's leader.",
                        ofRegister(RegisterWork::version)),
                gauge(
                        "oldest_commit",
                        "Version of the oldest commit whose locks are left, or 0.",
                        ofRegister(work -> work.commits().stream()
                                .mapToLong(Commit::version)
                                .min()
                                .orElse(0))),
                gauge(
                        "oldest_change",
                        "Id of the oldest running split or merge, or 0.",
                        ofRegister(work -> work.changes().stream()
                                .mapToLong(Change::id)
                                .min()
                                .orElse(0))),
                gauge(
                        "snapshots",
                        "Open snapshots; 'ranges status' names their clients.",
                        ofRegister(RegisterWork::pinCount)),
                gauge(
                        "oldest_snapshot_seconds",
                        "Age of the oldest open snapshot, or 0.",
                        ofRegister(work -> work.oldestPin().stream()
                                .mapToLong(pin -> TimeUnit.MILLISECONDS.toSeconds(pin.ageMs()))
                                .sum())),
                counter("splits", "Ranges that this host has split.", Chore.SPLIT),
                counter("merges", "Ranges that this host has merged.", Chore.MERGE),
                counter("sweeps", "Deletions of the old versions of a range.", Chore.SWEEP),
                counter("settled", "Locks of silent clients that this host has resolved.", Chore.SETTLE),
                counter("finished", "Commits that this host has finished for their clients.", Chore.FINISH));
    }
}
