package io.balsa.faults.etcd;

import io.balsa.faults.hard.GreedyClient;
import io.balsa.faults.hard.Term;
import io.balsa.faults.run.Patience;
import io.balsa.faults.run.Server;
import io.balsa.faults.run.Site;
import io.balsa.faults.run.Subject;
import io.balsa.kv.KvServer;
import io.balsa.rig.Background;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.etcd.jetcd.api.Event;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Nodes with the gateway for etcd. For each node, there is a watcher and one caller for each of transactions, leases and locks. */
public final class EtcdSubject implements Subject {
    private static final long PAUSE_MS = 20;
    private static final long COMPACTION_PAUSE_MS = 1_000;
    private static final long KEPT_REVISIONS = 200;
    private static final String PORT = "etcd.port";
    /** A lease may have ended while its client was waiting, and a full node refuses. */
    private static final Set<Status.Code> EXPECTED = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.NOT_FOUND,
            Status.Code.RESOURCE_EXHAUSTED);

    private final Site site;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final EtcdHistory history = new EtcdHistory();
    private final EtcdWork work;
    private final List<List<Event>> watched = new ArrayList<>();
    private final List<CompletableFuture<Void>> watchers = new ArrayList<>();
    private final List<CompletableFuture<Void>> callers = new ArrayList<>();
    private volatile boolean isWorking = true;
    private volatile boolean isClosed;

    public EtcdSubject(final Site site) {
        this.site = site;
        work = new EtcdWork(channels, history, site);
        for (final Server server : site.servers()) {
            server.identity().setProperty(PORT, Integer.toString(Ports.free()));
            channels.add(channelTo(server));
        }
    }

    private static ManagedChannel channelTo(final Server server) {
        return NettyChannelBuilder.forAddress(
                        server.member().host(),
                        Integer.parseInt(server.identity().getProperty(PORT)))
                .usePlaintext()
                // As in etcd's own client. A watcher that is behind gets many events at once.
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .proxyDetector(address -> null)
                .build();
    }

    @Override
    public JavaProgram program(final Server server) {
        final Properties settings = new Properties();
        settings.putAll(Map.of(
                "segment.bytes",
                "4m",
                "snapshot.entries",
                Integer.toString(500 << server.random().below(5)),
                "log.tail.entries",
                Integer.toString(20 << server.random().below(5)),
                "etcd.compaction.keep.revisions",
                "20000"));
        if (site.isHard()) {
            settings.clear();
            settings.setProperty("snapshot.entries", "10000");
        }
        return JavaProgram.of(KvServer.class, "--config", server.settingsFile(settings));
    }

    @Override
    public void begin() {
        final List<AtomicLong> revisions = new ArrayList<>();
        for (int i = 0; i < channels.size(); i++) {
            final List<Event> events = new ArrayList<>();
            watched.add(events);
            final AtomicLong revision = new AtomicLong();
            revisions.add(revision);
            watchers.add(repeat(() -> work.watch(events, revision::set), () -> EtcdWork.indexOfLast(events) < 0));
            List.<Runnable>of(work::transact, work::lease, work::lock)
                    .forEach(call -> callers.add(repeat(call, () -> isWorking)));
        }
        if (site.isHard()) {
            callers.add(repeat(() -> compactBehind(revisions), () -> isWorking));
        }
    }

    /** Under a greedy load, automatic compaction would overtake the watchers, which the check needs. */
    private void compactBehind(final List<AtomicLong> watchedRevisions) {
        Patience.letPass(COMPACTION_PAUSE_MS);
        final long revision =
                watchedRevisions.stream().mapToLong(AtomicLong::get).min().orElseThrow() - KEPT_REVISIONS;
        if (revision > 0) {
            work.compact(revision);
        }
    }

    private CompletableFuture<Void> repeat(final Runnable call, final BooleanSupplier goesOn) {
        return Background.run(() -> {
            while (goesOn.getAsBoolean() && !isClosed) {
                attempt(call);
                Patience.letPass(PAUSE_MS);
            }
        });
    }

    /** Returns why a call has no answer, or an empty text. */
    static String attempt(final Runnable call) {
        try {
            call.run();
            return "";
        } catch (final StatusRuntimeException e) {
            // Only the client's own transport sets a cause. It reports a closed connection as UNKNOWN.
            final boolean isLost = e.getCause() instanceof IOException;
            SimViolation.require(isLost || EXPECTED.contains(e.getStatus().getCode()), "wrong answer", "%s", e);
            return e.toString();
        }
    }

    @Override
    public int leaderId() {
        return site.leaderOfNodes();
    }

    @Override
    public Map<Integer, Term> terms() {
        return site.termOfNodes();
    }

    @Override
    public GreedyClient greedyClient(final int number) {
        return new GreedyChannel(
                channelTo(site.servers().get(number % site.servers().size())));
    }

    @Override
    public void wasteSpace() {
        final GreedyClient client = new GreedyChannel(channels.get(0));
        final SimRandom random = site.random("waste", 0);
        for (int i = 0; i < client.mostOpenCalls(); i++) {
            final CompletableFuture<?> unused = client.send(GreedyClient.Demand.LONG_WRITES, random);
        }
    }

    @Override
    public boolean hasProgressSince(final long timeNs) {
        watchers.forEach(thread -> thread.getNow(null));
        callers.forEach(thread -> thread.getNow(null));
        return history.hasWriteSince(timeNs);
    }

    @Override
    public Map<String, Long> counts() {
        return Map.of(
                "calls", history.callCount(), "expiries", history.expiredCount(), "locks", (long) work.lockedWrites());
    }

    @Override
    public void finish() {
        final Map<String, Long> before = counts();
        Patience.await(
                "a lease ends, and the lock is used",
                () -> counts().entrySet().stream()
                        .filter(count -> count.getValue().equals(before.get(count.getKey())))
                        .map(count -> "no further " + count.getKey())
                        .findFirst()
                        .orElse(""));
        isWorking = false;
        callers.forEach(CompletableFuture::join);
        Patience.await("a last put succeeds", () -> attempt(work::putLast));
        Patience.await(
                "the watchers see it", () -> watchers.stream().allMatch(CompletableFuture::isDone) ? "" : "they wait");
        watchers.forEach(CompletableFuture::join);
    }

    @Override
    public void writeHistory(final Path file) throws IOException {
        history.write(file);
    }

    @Override
    public String check() {
        final int count = watched.stream().mapToInt(EtcdWork::indexOfLast).min().orElseThrow();
        final List<Event> all = watched.get(0).subList(0, count);
        for (final List<Event> events : watched) {
            SimViolation.require(events.subList(0, count).equals(all), "watches", "two watchers have different events");
        }
        history.check(all);
        return "calls             " + history.callCount() + ", linearizable; each watcher has the same " + count
                + " events";
    }

    @Override
    public void close() {
        isClosed = true;
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
