package io.balsa.ranges.faults;

import static io.balsa.ranges.Texts.bytes;

import io.balsa.client.ReplicaReport;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.protocol.Route;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** One run, from the start of the machines to the verdict. Threading: the main thread, which starts all processes. */
final class FaultRun implements AutoCloseable {
    private final long seed;
    private final long originNs = System.nanoTime();
    private final Journal journal = new Journal();
    private final RoutedNetwork network;
    private final List<HostMachine> hosts;
    private final List<ClientMachine> clients;
    private final FaultSchedule faults;
    private final RangeStore store = RangeStore.open(HostMachine.ADDRESSES);
    private final Reshaper reshaper = new Reshaper(store, journal);

    FaultRun(final long seed, final Path folder) {
        this.seed = seed;
        network = new RoutedNetwork(folder);
        hosts = IntStream.rangeClosed(1, HostMachine.COUNT)
                .mapToObj(id -> new HostMachine(id, network, seed, folder))
                .toList();
        clients = IntStream.range(0, ClientMachine.COUNT)
                .mapToObj(index -> new ClientMachine(index, network, journal, seed, folder, originNs))
                .toList();
        faults = new FaultSchedule(seed, network, hosts, clients, journal);
    }

    /**
     * Runs for a time, and at least until each kind of fault was tried.
     *
     * @param history the file for Elle, which is also written if the run fails
     * @throws SimViolation if the store has failed, or the run has not tested it
     */
    void run(final Duration time, final Path history) throws IOException {
        start();
        try {
            disturb(time);
            calmDown();
        } finally {
            clients.forEach(ClientMachine::close);
            ElleHistory.write(history, journal.listCalls());
            System.out.println("\n" + journal.summary() + "\nfaults            " + faults.counts()
                    + "\nranges, at least  " + reshaper.counts());
        }
        journal.requireNoProblem();
        final List<ListCall> calls = journal.listCalls();
        final long committed = ListChecker.check(calls);
        System.out.println("calls on lists    " + calls.size() + ", strictly serializable; " + committed
                + " without an outcome had committed");
        for (final HostMachine host : hosts) {
            host.requireNoLostEntries();
        }
        for (final Map<String, Integer> counts : List.of(faults.counts(), reshaper.counts())) {
            SimViolation.require(
                    !counts.containsValue(0), "coverage", "something has never happened: %s; run for longer", counts);
        }
    }

    private void start() throws IOException {
        show("the hosts start");
        network.start(HostMachine.COUNT + ClientMachine.COUNT);
        for (final HostMachine host : hosts) {
            host.install();
            host.start();
        }
        hosts.forEach(HostMachine::awaitStart);
        Shell.await(
                "the store opens",
                () -> store.run(tx -> {
                    BankWork.open(tx);
                    return "";
                }));
        for (final ClientMachine client : clients) {
            client.start();
        }
        reshaper.start(seed, originNs);
    }

    private void disturb(final Duration time) throws IOException {
        final long endNs = System.nanoTime() + time.toNanos();
        awaitCommit();
        while (System.nanoTime() - endNs < 0 || !faults.hasTriedAllKinds()) {
            final List<ReplicaReport> register = reshaper.survey().groups().get(Route.REGISTER_GROUP);
            faults.strikeNext(register == null ? 0 : register.get(0).leaderId(), this::show);
            awaitCommit();
        }
    }

    private void awaitCommit() {
        final long nowNs = System.nanoTime();
        Shell.await("a transaction commits without a fault", () -> {
            journal.requireNoProblem();
            hosts.forEach(host -> host.process().requireRunning());
            clients.forEach(client -> client.process().requireRunning());
            return journal.hasCommitSince(nowNs) ? "" : "see the logs";
        });
    }

    /** The last client dies, so the keepers must clear its locks without the help of any caller. */
    private void calmDown() throws IOException {
        show("the faults end");
        reshaper.stop();
        reshaper.awaitStop();
        clients.get(0).process().finish();
        faults.killInCommit(clients.get(1));
        Shell.await("all ranges are healthy, and have no lock", reshaper::problem);
        show("one transaction reads and locks all ranges");
        final Caller caller = new Caller(store, seed, 0, journal::accept);
        Shell.await(
                "all keys are served",
                () -> caller.call(
                                List.of(),
                                () -> store.run(tx -> {
                                    tx.scan(new byte[0], null, Integer.MAX_VALUE);
                                    tx.put(bytes("end"), bytes(seed));
                                    new BankWork(caller).audit(tx, false);
                                    return new ListWork(caller, originNs).readAll(tx);
                                }))
                        ? ""
                        : journal.summary());
        Shell.await("its locks are gone", reshaper::problem);
    }

    private void show(final String step) {
        final Map<String, Integer> counts = reshaper.counts();
        System.out.printf(
                "%4d s %7d calls %4d splits %4d merges %4d moves   %s%n",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - originNs),
                journal.succeeded(),
                counts.get("splits"),
                counts.get("merges"),
                counts.get("moves"),
                step);
    }

    @Override
    public void close() {
        reshaper.stop();
        store.close();
        CloseHelper.closeAll(clients);
        CloseHelper.closeAll(hosts);
        network.close();
    }
}
