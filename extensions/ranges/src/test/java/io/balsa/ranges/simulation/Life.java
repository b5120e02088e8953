package io.balsa.ranges.simulation;

import io.balsa.client.SteppedAdmin;
import io.balsa.kv.tools.cluster.CheckedHosts;
import io.balsa.monitoring.HttpPage;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.RaftHost;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The life of a store after the faults of a {@link HostsRun}. Groups end in a calm, a running host may be drained, and groups end twice while a host is dead. The first host returns,
 * and the second one is drained. The real check, probes and metrics must turn green each time, without a repair.
 */
final class Life {
    /** The groups from this id on are no ranges. Their service removes them. */
    static final int FIRST_SERVICE_ID = 1_000_000;

    private static final int ROWS = 4;
    private static final int ROW_BYTES = HostsRun.SPLIT_BYTES * 3 / 4;
    private static final int PATIENCE_SECONDS = 60;
    private static final long STEP_NS = 200_000;
    private static final Pattern ALERT = Pattern.compile(
            "balsa_(impaired_seconds|groups_(rejecting_writes|without_leader|failed|lacking_voter))\\{.*} [1-9].*");

    /** The ranges of a table, and one group of a service. */
    private record Spares(Span table, List<Integer> rangeIds, int serviceId) {}

    private final SimCluster cluster;
    private final Overseer overseer;
    private final Caller caller;
    private final SimRandom random;
    private int tables;

    Life(final SimCluster cluster, final Overseer overseer, final Caller caller) {
        this.cluster = cluster;
        this.overseer = overseer;
        this.caller = caller;
        random = cluster.random("life", 0);
    }

    void run() {
        awaitGreen("after the faults");
        passCalm();
        if (random.happens(0.5)) {
            drainRunningHost();
        }
        final SimMachine returning = loseHost();
        if (random.happens(0.7)) {
            overseer.count("new disks");
            returning.startEmpty();
        } else {
            overseer.count("old disks");
            returning.comeBack();
        }
        await(() -> returning.host() == null ? "the host does not start" : null);
        awaitGreen("after the return of host " + returning.nodeId());
        final int goneId = loseHost().nodeId();
        await(() -> admin().drain(goneId));
        awaitGreen("after the drain of host " + goneId);
    }

    /** The host must stay empty while ranges split, and while placement looks for room. */
    private void drainRunningHost() {
        final SimMachine drained = anyHolderOf(Route.REGISTER_GROUP);
        await(() -> admin().drain(drained.nodeId()));
        await(() -> hostOf(drained).groups().length == 0 ? null : admin().drain(drained.nodeId()) + "; not empty");
        addTable();
        awaitGreen("beside the drained host " + drained.nodeId());
        overseer.judge.require(hostOf(drained).groups().length == 0, Invariant.GREEN, () -> "a drained host is filled");
        admin().readmit(drained.nodeId());
        overseer.count("drains of running hosts");
    }

    private void passCalm() {
        final Spares spares = addSpares();
        end(spares);
        await(() -> {
            final String problem = first(running().map(this::whyNotReady));
            overseer.judge.require(
                    problem == null, Invariant.GREEN, () -> "while " + spares + " end without a fault: " + problem);
            overseer.count("rounds of probes");
            return leftOf(spares);
        });
    }

    /** Returns a dead host that has missed splits, and the end of some of its groups. */
    private SimMachine loseHost() {
        final Spares spares = addSpares();
        final SimMachine target = anyHolderOf(spares.rangeIds.get(0));
        target.retire();
        addTable();
        end(spares);
        await(() -> leftOf(spares));
        return target;
    }

    private Spares addSpares() {
        final Span table = addTable();
        final Spares spares = new Spares(table, rangesIn(table), FIRST_SERVICE_ID + tables);
        awaitGreen("after splits");
        final int[] hostIds = holdersOf(spares.rangeIds.get(0))
                .mapToInt(SimMachine::nodeId)
                .limit(3)
                .toArray();
        IntStream.of(hostIds).forEach(id -> join(hostOf(cluster.machine(id)).create(spares.serviceId, hostIds)));
        awaitGreen("after the creation of a group");
        return spares;
    }

    /** Writes rows between the keys of the callers, and waits until no two share a range. */
    private Span addTable() {
        tables++;
        commit(IntStream.range(0, ROWS)
                .mapToObj(row -> caller.steps().put(keyOf(row), new byte[ROW_BYTES]))
                .toArray(Steps.Step[]::new));
        final Span table = new Span(keyOf(0), keyOf(ROWS));
        await(() -> overseer.serving().values().stream()
                                .filter(span -> !span.within(table).isEmpty())
                                .count()
                        >= ROWS
                ? null
                : "a table does not split: " + overseer.serving());
        return table;
    }

    private Key keyOf(final int row) {
        return Key.of(new byte[] {'t', (byte) tables, (byte) row});
    }

    private List<Integer> rangesIn(final Span table) {
        return overseer.serving().entrySet().stream()
                .filter(range -> range.getValue().within(table).equals(range.getValue()))
                .map(range -> range.getKey())
                .toList();
    }

    private void end(final Spares spares) {
        commit(caller.steps().clear(spares.table));
        Futures.ignore(hostOf(anyHolderOf(spares.serviceId)).end(spares.serviceId));
    }

    private String leftOf(final Spares spares) {
        return first(Stream.concat(spares.rangeIds.stream(), Stream.of(spares.serviceId))
                .flatMap(id -> holdersOf(id).map(machine -> "host=" + machine.nodeId() + " still has group=" + id)));
    }

    private void commit(final Steps.Step... steps) {
        await(() -> join(caller.run(steps).handle((none, error) -> Objects.toString(error, null))));
    }

    void awaitGreen(final String when) {
        await(() -> {
            final String problem = first(Stream.of(
                    CheckedHosts.problemOf(admin().survey()),
                    first(running().map(this::whyNotReady)),
                    first(running()
                            .flatMap(machine -> MetricsText.of(
                                            machine.nodeId(), hostOf(machine).metrics())
                                    .lines())
                            .filter(ALERT.asMatchPredicate()))));
            return problem == null ? null : when + ": " + problem;
        });
    }

    private String whyNotReady(final SimMachine machine) {
        final HttpPage page = machine.host().probe(answers -> runUntilDone(answers, 500));
        return page.status() == 200 ? null : "/readyz of host " + machine.nodeId() + " says " + page.text();
    }

    private SteppedAdmin admin() {
        return new SteppedAdmin(
                new TreeSet<>(running().map(SimMachine::nodeId).toList()),
                (hostId, call) -> join(cluster.machine(hostId).host().ask(call)));
    }

    private Stream<SimMachine> running() {
        return cluster.machines().stream().filter(machine -> machine.host() != null);
    }

    private Stream<SimMachine> holdersOf(final int groupId) {
        return running().filter(machine -> machine.host().has(groupId));
    }

    private SimMachine anyHolderOf(final int groupId) {
        final List<SimMachine> holders = holdersOf(groupId).toList();
        return holders.get(random.below(holders.size()));
    }

    private static RaftHost hostOf(final SimMachine machine) {
        return machine.host().host();
    }

    private static String first(final Stream<String> problems) {
        return problems.filter(Objects::nonNull).findFirst().orElse(null);
    }

    private void await(final Supplier<String> awaited) {
        overseer.judge.await(PATIENCE_SECONDS, Invariant.GREEN, awaited);
    }

    private <T> T join(final CompletableFuture<T> future) {
        runUntilDone(future, TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
        SimViolation.require(future.isDone(), Invariant.GREEN.text, "a call is never answered");
        return future.join();
    }

    private void runUntilDone(final CompletableFuture<?> future, final long timeoutMs) {
        final long endNs = cluster.scheduler().nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!future.isDone() && cluster.scheduler().nowNs() < endNs) {
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
    }
}
