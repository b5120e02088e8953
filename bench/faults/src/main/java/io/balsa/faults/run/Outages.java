package io.balsa.faults.run;

import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Stops all writes while every server runs, and compares the {@link Signals} with what the clients see. Threading: the thread of the run. */
record Outages(Site site, Subject subject) {
    /** After this time without a write, the clients have an outage. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);
    /** A server takes its space in advance. So if the writes go on for this long, the fault has no effect. */
    private static final long EFFECT_NS = TimeUnit.SECONDS.toNanos(20);
    /** The signals must show an outage within this time. */
    private static final long NOTICE_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long STEP_MS = 500;

    /** Returns the outages that the site can make. They ignore their target and their time. */
    List<Fault> all() {
        final List<Fault> faults = new ArrayList<>();
        faults.add(new Fault("all links cut", Fault.Reach.SEVERAL, (target, ms) -> cutAll()));
        if (site.servers().get(0).isPrivileged()) {
            faults.add(new Fault("all disks full", Fault.Reach.SEVERAL, (target, ms) -> fillAll()));
        }
        return faults;
    }

    private boolean cutAll() throws IOException {
        for (final Server server : site.servers()) {
            site.network().cut(List.of(server.id()), site.serversExcept(List.of(server.id())));
        }
        SimViolation.require(awaitRed(List.of()), "coverage", "the writes go on although all links are cut");
        site.network().heal();
        return true;
    }

    private boolean fillAll() throws IOException {
        final boolean hasStopped = awaitRed(site.servers());
        for (final Server server : site.servers()) {
            server.disk().free();
        }
        return hasStopped;
    }

    /**
     * Returns true when the writes have stopped and all signals say so, or false if the writes go on.
     *
     * @param filled their disks are filled again and again, because a server can live on the space that it frees
     */
    private boolean awaitRed(final List<Server> filled) throws IOException {
        final long startNs = System.nanoTime();
        long writtenNs = startNs;
        while (writtenNs - startNs < EFFECT_NS) {
            for (final Server server : filled) {
                server.disk().fill(0);
                subject.wasteSpace();
            }
            Patience.letPass(STEP_MS);
            site.servers().forEach(server -> server.process().requireRunning());
            final long silentNs = System.nanoTime() - writtenNs;
            if (subject.hasProgressSince(writtenNs)) {
                writtenNs += silentNs;
            } else if (silentNs >= SILENCE_NS) {
                final List<String> green = Signals.of(site).green();
                if (green.isEmpty()) {
                    return true;
                }
                SimViolation.require(
                        silentNs < NOTICE_NS || subject.hasProgressSince(writtenNs),
                        "signals",
                        "no write has succeeded for %d s, but: %s",
                        TimeUnit.NANOSECONDS.toSeconds(silentNs),
                        String.join("; ", green));
            }
        }
        return false;
    }

    /** Waits until no signal reports a problem. No fault may be in effect. */
    void awaitGreen() {
        Patience.await(
                "all signals are green without a fault",
                () -> String.join("; ", Signals.of(site).red()));
    }
}
