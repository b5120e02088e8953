package io.balsa.ranges.faults;

import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Strikes one fault after the other, and repairs each. Every kind comes once in a round, in a random order. */
final class FaultSchedule {
    /** What can happen. */
    enum Strike {
        KILL,
        PAUSE,
        /** A host is cut off from the others, in one direction or in both. */
        PARTITION,
        /** Two hosts are cut off from the other two. */
        HALVES,
        POWER_CUT,
        /** All hosts lose their power at once. */
        BLACKOUT,
        CLOCK_JUMP,
        CLIENT_KILL,
        CLIENT_PAUSE,
        CLIENT_PARTITION
    }

    /** They pass the limits of a transaction, of a snapshot, and of a stored result. */
    private static final long[] JUMP_SECONDS = {2, 10, 100, 100_000};

    private final SimRandom random;
    private final RoutedNetwork network;
    private final List<HostMachine> hosts;
    private final List<ClientMachine> clients;
    private final Journal journal;
    private final List<Strike> round = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private int struck;

    FaultSchedule(
            final long seed,
            final RoutedNetwork network,
            final List<HostMachine> hosts,
            final List<ClientMachine> clients,
            final Journal journal) {
        random = SimRandom.of(seed, "faults", 0);
        this.network = network;
        this.hosts = hosts;
        this.clients = clients;
        this.journal = journal;
        Arrays.stream(Strike.values()).forEach(strike -> counts.put(nameOf(strike), 0));
    }

    private static String nameOf(final Strike strike) {
        return strike.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    boolean hasTriedAllKinds() {
        return struck >= Strike.values().length;
    }

    /** Returns how often each kind has taken effect. */
    Map<String, Integer> counts() {
        return counts;
    }

    /**
     * Strikes the next fault, and returns when it is repaired.
     *
     * @param registerLeader the host that is struck in half of the cases; 0 if none is known
     */
    void strikeNext(final int registerLeader, final Consumer<String> progress) throws IOException {
        if (round.isEmpty()) {
            Collections.addAll(round, Strike.values());
        }
        final Strike strike = round.remove(random.below(round.size()));
        final int anyHost = 1 + random.below(hosts.size());
        final int hostId = random.happens(0.5) && registerLeader > 0 ? registerLeader : anyHost;
        final HostMachine host = hosts.get(hostId - 1);
        final int clientIndex = random.below(clients.size());
        final ClientMachine client = clients.get(clientIndex);
        // Some faults outlast a transaction.
        final long ms = random.happens(0.2) ? random.between(5_000, 8_000) : random.between(200, 3_000);
        progress.accept(nameOf(strike)
                + switch (strike) {
                    case HALVES, BLACKOUT -> "";
                    case CLIENT_KILL, CLIENT_PAUSE, CLIENT_PARTITION -> ", client " + (clientIndex + 1);
                    default -> ", host " + hostId;
                }
                + ", " + ms + " ms");
        final boolean hasHappened =
                switch (strike) {
                    case KILL -> restart(List.of(host), false, ms);
                    case PAUSE -> pause(host.process(), ms);
                    case PARTITION -> isolate(hostId, ms);
                    case HALVES -> outage(() -> halve(hostId, ms));
                    case POWER_CUT -> restart(List.of(host), true, ms);
                    case BLACKOUT -> outage(() -> restart(hosts, true, ms));
                    case CLOCK_JUMP -> jump(host, ms);
                    case CLIENT_KILL -> killInCommit(client, ms);
                    case CLIENT_PAUSE -> {
                        client.awaitCommit(random);
                        yield pause(client.process(), ms);
                    }
                    case CLIENT_PARTITION -> {
                        client.awaitCommit(random);
                        yield isolate(client.machine(), ms);
                    }
                };
        counts.merge(nameOf(strike), hasHappened ? 1 : 0, Integer::sum);
        struck++;
        Shell.letPass(random.below(2_000));
    }

    /** A fault, which returns whether it has taken effect. */
    private interface Action {
        boolean run() throws IOException;
    }

    private boolean outage(final Action action) throws IOException {
        journal.setOutage(true);
        final boolean hasHappened = action.run();
        journal.setOutage(false);
        return hasHappened;
    }

    private static boolean restart(final List<HostMachine> victims, final boolean losesPower, final long ms)
            throws IOException {
        victims.forEach(host -> host.process().requireRunning());
        victims.forEach(host -> host.process().beginKill());
        for (final HostMachine host : victims) {
            host.process().kill();
            if (losesPower) {
                host.cutPower();
            }
        }
        Shell.letPass(ms);
        boolean hasHappened = true;
        for (final HostMachine host : victims) {
            hasHappened &= !losesPower || host.boot();
            host.start();
        }
        victims.forEach(HostMachine::awaitStart);
        return hasHappened;
    }

    private static boolean pause(final JavaProcess process, final long ms) {
        process.pauseFor(ms);
        return true;
    }

    /** The clients still reach a host that is cut off, so it could give them stale answers. */
    private boolean isolate(final int machine, final long ms) throws IOException {
        final int directions = random.below(4);
        return separate(List.of(machine), directions != 0, directions != 1, ms);
    }

    private boolean halve(final int hostId, final long ms) throws IOException {
        return separate(List.of(hostId, 1 + (hostId + random.below(hosts.size() - 1)) % hosts.size()), true, true, ms);
    }

    private boolean separate(final List<Integer> some, final boolean isMute, final boolean isDeaf, final long ms)
            throws IOException {
        final List<Integer> others = IntStream.rangeClosed(1, hosts.size())
                .filter(id -> !some.contains(id))
                .boxed()
                .toList();
        network.cut(some, isMute ? others : List.of());
        network.cut(others, isDeaf ? some : List.of());
        final boolean isSilent = network.isSilent(some.get(0), others.get(0), HostMachine.PEER_PORT);
        Shell.letPass(ms);
        network.heal();
        return isSilent;
    }

    /** The clock jumps in both directions, because it is set right again. */
    private boolean jump(final HostMachine host, final long ms) throws IOException {
        host.shiftClock(JUMP_SECONDS[random.below(JUMP_SECONDS.length)] * (random.happens(0.5) ? 1 : -1));
        Shell.letPass(ms);
        host.shiftClock(0);
        return true;
    }

    /** Kills a client in a commit, and does not start it again. Returns whether a call had really begun to commit. */
    boolean killInCommit(final ClientMachine client) {
        final int before = journal.killedInCommit();
        client.awaitCommit(random);
        client.process().requireRunning();
        client.close();
        return journal.killedInCommit() > before;
    }

    private boolean killInCommit(final ClientMachine client, final long ms) throws IOException {
        final boolean hasHappened = killInCommit(client);
        Shell.letPass(ms);
        client.start();
        return hasHappened;
    }
}
