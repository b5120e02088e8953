package io.balsa.ranges.server;

import io.balsa.monitoring.Metric;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.keeper.Chore;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.range.Range;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The metrics of the store on one host. Only the leader of a group reports it, so a sum over the hosts describes the store.
 *
 * <p>Threading: one thread calls {@link #tick}. Any thread may read the metrics.
 */
public final class StoreMetrics {
    private static final long ASKING_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(10);

    /** An answer of the register. */
    private record Sample(long timeNs, long version, long oldestCommit, long oldestChange) {}

    private final Groups groups;
    private final RegisterClient register;
    private final Keeper.Host host;
    private CompletableFuture<?> asking = CompletableFuture.completedFuture(true);
    private volatile Sample sample;

    public StoreMetrics(final Groups groups, final Keeper.Host host) {
        this.groups = groups;
        this.host = host;
        register = new RegisterClient(groups);
        sample = new Sample(groups.nanoTime() - STALE_NS, 0, 0, 0);
    }

    public void tick() {
        if (asking.isDone() && groups.nanoTime() - sample.timeNs >= ASKING_NS && host.leads(Route.REGISTER_GROUP)) {
            asking = register.query(Out.of(RegisterOperation.WORK)
                            .number(sample.version)
                            .integer(0))
                    .thenAccept(this::onAnswer);
        }
    }

    private void onAnswer(final In in) {
        sample = new Sample(
                groups.nanoTime(),
                in.number(),
                in.list(Commit::read).stream().mapToLong(Commit::version).min().orElse(0),
                in.list(Change::read).stream().mapToLong(Change::id).min().orElse(0));
    }

    private DoubleSupplier ofRegister(final ToLongFunction<Sample> figure) {
        return () -> groups.nanoTime() - sample.timeNs < STALE_NS && host.leads(Route.REGISTER_GROUP)
                ? figure.applyAsLong(sample)
                : 0;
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

    private static Metric counter(final String name, final String help, final Keeper keeper, final Chore chore) {
        return new Metric.Counter("balsa_ranges_" + name + "_total", help, () -> keeper.count(chore));
    }

    public List<Metric> all(final Keeper keeper, final long splitBytes) {
        return List.of(
                sum("led", "Ranges that this host leads.", range -> 1),
                sum("live_bytes", "Keys and current values in the led ranges.", range -> range.head()
                        .liveBytes()),
                sum("old_bytes", "Old versions in the led ranges, not yet deleted.", range -> range.head()
                        .oldBytes()),
                sum("locks", "Locks of transactions in the led ranges.", range -> range.locks()
                        .locks()
                        .size()),
                gauge(
                        "largest_bytes",
                        "Size of the largest led range.",
                        () -> ofLed(range -> range.head().bytes()).max().orElse(0)),
                gauge("split_bytes", "Size above which a range splits.", () -> splitBytes),
                gauge("register_up", "1 if this host leads the register, and it answers.", ofRegister(any -> 1)),
                gauge(
                        "version",
                        "Committed transactions that wrote; only on the register's leader.",
                        ofRegister(Sample::version)),
                gauge(
                        "oldest_commit",
                        "Version of the oldest commit whose locks are left after a second, or 0.",
                        ofRegister(Sample::oldestCommit)),
                gauge(
                        "oldest_change",
                        "Id of the oldest running split or merge, or 0.",
                        ofRegister(Sample::oldestChange)),
                counter("splits", "Ranges that this host has split.", keeper, Chore.SPLIT),
                counter("merges", "Ranges that this host has merged.", keeper, Chore.MERGE),
                counter("sweeps", "Deletions of the old versions of a range.", keeper, Chore.SWEEP),
                counter("settled", "Locks of silent clients that this host has resolved.", keeper, Chore.SETTLE),
                counter("finished", "Commits that this host has finished for their clients.", keeper, Chore.FINISH));
    }
}
