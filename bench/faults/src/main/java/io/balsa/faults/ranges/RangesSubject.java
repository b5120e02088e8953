package io.balsa.faults.ranges;

import static io.balsa.faults.ranges.Texts.bytes;

import io.balsa.faults.hard.GreedyClient;
import io.balsa.faults.hard.Term;
import io.balsa.faults.run.Fault;
import io.balsa.faults.run.Fault.Reach;
import io.balsa.faults.run.GroupSubject;
import io.balsa.faults.run.HostOperator;
import io.balsa.faults.run.Patience;
import io.balsa.faults.run.RigFaults;
import io.balsa.faults.run.Server;
import io.balsa.faults.run.Site;
import io.balsa.faults.run.SpareGroups;
import io.balsa.ranges.RangeBackup;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.tools.RangesCommand;
import io.balsa.rig.JavaProgram;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;

/** The hosts of {@code scripts/ranges}, and two processes with clients. */
public final class RangesSubject implements GroupSubject {
    private static final int SPARE_ROWS = 5;

    private final long originNs = System.nanoTime();
    private final Journal journal;
    private final Site site;
    private final SimRandom random;
    private final List<ClientMachine> clients;
    private final RangeStore store;
    private final HostOperator operator;
    private final Reshaper reshaper;

    /** @param hasPlacement false if only an operator moves the replicas */
    public RangesSubject(final Site site, final boolean hasPlacement) {
        this.site = site;
        journal = new Journal(site.judge());
        random = site.random("clients", 0);
        clients = IntStream.range(0, ClientMachine.COUNT)
                .mapToObj(index -> new ClientMachine(index, site, journal, originNs))
                .toList();
        store = RangeStore.open(site.clientAddresses());
        operator = new HostOperator(site, hasPlacement);
        reshaper = new Reshaper(store, journal, operator);
    }

    @Override
    public JavaProgram program(final Server server) {
        final SimRandom draws = server.random();
        final Properties settings = new Properties();
        settings.putAll(Map.of(
                "admin.users", "*",
                // The longer faults make placement replace a host.
                "placement.replace.ms", "6000",
                "segment.bytes", "4m",
                "snapshot.entries", Integer.toString(200 << draws.below(5)),
                "log.tail.entries", Integer.toString(20 << draws.below(5)),
                "ranges.memory.bytes", "32m",
                "ranges.split.bytes", Integer.toString(Reshaper.SPLIT_BYTES),
                // With the low rate, busy ranges split. With the high one, even busy ranges merge.
                "ranges.split.rate", draws.happens(0.3) ? "200" : "1000000",
                "ranges.quiet.ms", "1000"));
        if (site.isHard()) {
            // The settings of a user, except that ranges split within a run.
            settings.keySet().retainAll(List.of("admin.users", "placement.replace.ms"));
            settings.setProperty("ranges.split.bytes", "8m");
        }
        if (!operator.hasPlacement()) {
            settings.setProperty("placement", "0");
        }
        return JavaProgram.of(RangesCommand.class, "serve", "--config", server.settingsFile(settings));
    }

    @Override
    public void begin() throws IOException {
        Patience.await(
                "the store opens",
                () -> store.run(tx -> {
                    BankWork.open(tx);
                    return "";
                }));
        for (final ClientMachine client : clients) {
            client.start();
        }
        reshaper.start(site, originNs);
    }

    @Override
    public int leaderId() {
        return operator.leaderOf(Route.REGISTER_GROUP);
    }

    @Override
    public Map<Integer, Term> terms() {
        return operator.terms();
    }

    @Override
    public GreedyClient greedyClient(final int number) {
        return new GreedyStore(RangeStore.open(site.clientAddresses()));
    }

    @Override
    public List<Fault> ownFaults() {
        final RigFaults rig = new RigFaults(site, this);
        return List.of(
                new Fault("client kill", Reach.CLIENT, (server, ms) -> restartInCommit(ms)),
                new Fault(
                        "client pause",
                        Reach.CLIENT,
                        (server, ms) -> RigFaults.pause(inCommit().process(), ms)),
                new Fault(
                        "client partition",
                        Reach.CLIENT,
                        (server, ms) -> rig.isolate(inCommit().machine(), ms)));
    }

    /** Returns any client, a moment after it has begun to commit. */
    private ClientMachine inCommit() {
        return clients.get(random.below(clients.size())).awaitCommit(random);
    }

    private boolean restartInCommit(final long ms) throws IOException {
        final int before = journal.killedInCommit();
        final ClientMachine client = inCommit();
        client.process().requireRunning();
        client.close();
        Patience.letPass(ms);
        client.start();
        return journal.killedInCommit() > before;
    }

    @Override
    public void beforeFault(final Fault fault, final double share) {
        if (fault.reach() == Reach.SEVERAL) {
            journal.setOutage(true);
        }
    }

    @Override
    public void afterFault(final Fault fault) {
        if (fault.reach() == Reach.SEVERAL) {
            journal.setOutage(false);
        }
    }

    @Override
    public boolean hasProgressSince(final long timeNs) {
        journal.requireNoProblem();
        clients.forEach(client -> client.process().requireRunning());
        return journal.hasCommitSince(timeNs);
    }

    @Override
    public Map<String, Long> counts() {
        return reshaper.counts();
    }

    @Override
    public HostOperator operator() {
        return operator;
    }

    @Override
    public void stopMoves() {
        reshaper.finish();
    }

    @Override
    public SpareGroups addGroups() {
        return reshaper.addTable(SPARE_ROWS);
    }

    @Override
    public void awaitSplit() {
        reshaper.addTable(1);
    }

    @Override
    public void backUp(final Path folder) throws IOException {
        store.backup(folder, line -> {});
        final long saved = RangeBackup.verify(folder, line -> {}).keys();
        try (Snapshot snapshot = store.snapshot()) {
            final long stored = snapshot.stream(new byte[0], null).count();
            SimViolation.require(saved == stored, "backup", "saved keys=%d, expected=%d", saved, stored);
        }
    }

    /** The last client dies, so the keepers must clear its locks without the help of any caller. */
    @Override
    public void finish() throws IOException {
        stopMoves();
        if (site.isHard()) {
            // The last transaction could not read so much.
            Patience.await(
                    "the values of the greedy clients are deleted",
                    () -> store.run(tx -> {
                        GreedyStore.clear(tx);
                        return "";
                    }));
        }
        clients.get(0).process().endInput().awaitSuccess(Patience.LIMIT);
        clients.get(1).awaitCommit(random).close();
        Patience.await("all ranges are healthy, and have no lock", reshaper::problem);
        final Caller caller = new Caller(store, site.seed(), 0, journal::accept);
        Patience.await("one transaction reads and locks all ranges", () -> readAll(caller) ? "" : journal.summary());
        Patience.await("its locks are gone", reshaper::problem);
    }

    private boolean readAll(final Caller caller) {
        return caller.call(
                List.of(),
                () -> store.run(tx -> {
                    tx.scan(new byte[0], null, Integer.MAX_VALUE);
                    tx.put(bytes("end"), bytes(site.seed()));
                    new BankWork(caller).audit(tx, false);
                    return new ListWork(caller, originNs).readAll(tx);
                }));
    }

    @Override
    public void writeHistory(final Path file) throws IOException {
        ElleHistory.write(file, journal.listCalls());
    }

    @Override
    public String check() {
        journal.requireNoProblem();
        final List<ListCall> calls = journal.listCalls();
        final long committed = ListChecker.check(calls);
        VersionChecker.check(journal.commits(), calls);
        return journal.summary() + "\ncommit versions   " + journal.commits().size()
                + ", in the serial order\ncalls on lists    " + calls.size() + ", strictly serializable; " + committed
                + " without an outcome had committed";
    }

    @Override
    public void close() {
        reshaper.stop();
        clients.forEach(ClientMachine::close);
        store.close();
    }
}
