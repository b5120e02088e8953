package io.balsa.faults.run;

import io.balsa.faults.run.Fault.Reach;
import io.balsa.rig.Child;
import io.balsa.rig.network.Network;
import io.balsa.rig.network.RoutedNetwork;
import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The faults that every system meets. The clients still reach a server whose links are disturbed, so it could give them stale answers. */
public final class RigFaults {
    /** They pass the limits of a lease, of a transaction, of a snapshot, and of a stored result. */
    private static final long[] JUMP_SECONDS = {2, 10, 100, 100_000};
    /** A server takes its space in advance, so a full disk needs longer to show. */
    private static final long FULL_DISK_EXTRA_MS = 4_000;

    private static final int DELAYS_PER_FAULT = 20;

    private final Site site;
    private final Network network;
    private final Subject subject;
    private final SimRandom random;

    public RigFaults(final Site site, final Subject subject) {
        this.site = site;
        this.subject = subject;
        network = site.network();
        random = site.random("details", 0);
    }

    /** Returns the faults that the site can make. */
    List<Fault> all() {
        final List<Fault> faults = new ArrayList<>(List.of(
                new Fault("kill", Reach.SERVER, (target, ms) -> crash(List.of(target), false, ms)),
                new Fault("restart", Reach.SERVER, this::restart),
                new Fault("pause", Reach.SERVER, (target, ms) -> pause(target.process(), ms)),
                new Fault("partition", Reach.SERVER, (target, ms) -> isolate(target.id(), ms)),
                new Fault("cut link", Reach.SERVER, this::cutLink),
                new Fault("halves", Reach.SEVERAL, this::halve),
                new Fault("delay", Reach.SERVER, this::delay)));
        if (network instanceof RoutedNetwork routed) {
            faults.add(new Fault("false death", Reach.SERVER, (target, ms) -> reject(routed, target, ms)));
        }
        if (site.servers().get(0).isPrivileged()) {
            faults.addAll(List.of(
                    new Fault("full disk", Reach.SERVER, RigFaults::fill),
                    new Fault("power cut", Reach.SERVER, (target, ms) -> crash(List.of(target), true, ms)),
                    new Fault("blackout", Reach.SEVERAL, (target, ms) -> crash(site.servers(), true, ms)),
                    new Fault("clock jump", Reach.CLOCK, this::jump)));
        }
        return faults;
    }

    private boolean crash(final List<Server> victims, final boolean losesPower, final long ms) throws IOException {
        victims.forEach(server -> server.process().requireRunning());
        victims.forEach(server -> server.process().beginKill());
        for (final Server server : victims) {
            server.process().close();
            if (losesPower) {
                server.disk().cutPower();
            }
        }
        Patience.letPass(ms);
        boolean hasHappened = true;
        for (final Server server : victims) {
            hasHappened &= !losesPower || server.disk().boot();
            server.start(subject);
        }
        victims.forEach(Server::awaitStart);
        return hasHappened;
    }

    private boolean restart(final Server target, final long ms) throws IOException {
        target.stop();
        Patience.letPass(ms);
        target.start(subject);
        target.awaitStart();
        return true;
    }

    public static boolean pause(final Child process, final long ms) throws IOException {
        process.pause(true);
        Patience.letPass(ms);
        process.pause(false);
        return true;
    }

    /** Cuts a machine off from all servers, in one direction or in both. */
    public boolean isolate(final int machine, final long ms) throws IOException {
        final int directions = random.below(4);
        final List<Integer> others = site.serversExcept(List.of(machine));
        network.cut(List.of(machine), directions != 0 ? others : List.of());
        network.cut(others, directions != 1 ? List.of(machine) : List.of());
        return heal(ms);
    }

    /** Both ends still reach all other servers. */
    private boolean cutLink(final Server target, final long ms) throws IOException {
        final List<Integer> others = site.serversExcept(List.of(target.id()));
        return separate(List.of(target.id()), List.of(others.get(random.below(others.size()))), ms);
    }

    private boolean halve(final Server target, final long ms) throws IOException {
        final List<Integer> others = new ArrayList<>(site.serversExcept(List.of(target.id())));
        IntStream.range(1, site.servers().size() / 2).forEach(i -> others.remove(random.below(others.size())));
        return separate(site.serversExcept(others), others, ms);
    }

    private boolean separate(final List<Integer> some, final List<Integer> others, final long ms) throws IOException {
        network.cut(some, others);
        network.cut(others, some);
        return heal(ms);
    }

    private boolean delay(final Server target, final long ms) throws IOException {
        final List<Integer> others = site.serversExcept(List.of(target.id()));
        network.delay(List.of(target.id()), others, ms / DELAYS_PER_FAULT);
        network.delay(others, List.of(target.id()), ms / DELAYS_PER_FAULT);
        return heal(ms);
    }

    /** A firewall tells some or all of the other servers that the process of this one has ended. */
    private boolean reject(final RoutedNetwork routed, final Server target, final long ms) throws IOException {
        final List<Integer> others = site.serversExcept(List.of(target.id()));
        routed.reject(random.happens(0.5) ? others : others.subList(0, 1), List.of(target.id()));
        return heal(ms);
    }

    private boolean heal(final long ms) throws IOException {
        Patience.letPass(ms);
        site.coolDisks();
        return network.heal();
    }

    private static boolean fill(final Server target, final long ms) throws IOException {
        final boolean isFull = target.disk().fill(0);
        Patience.letPass(ms + FULL_DISK_EXTRA_MS);
        target.disk().free();
        return isFull;
    }

    /** The clock jumps in both directions, because it is set right again. */
    private boolean jump(final Server target, final long ms) throws IOException {
        target.shiftClock(JUMP_SECONDS[random.below(JUMP_SECONDS.length)] * (random.happens(0.5) ? 1 : -1));
        Patience.letPass(ms);
        target.shiftClock(0);
        return true;
    }
}
