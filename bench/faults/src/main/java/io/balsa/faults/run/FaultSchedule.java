package io.balsa.faults.run;

import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Strikes one fault after the other, and repairs each. Every kind comes once in a round, in a random order. */
final class FaultSchedule {
    private static final int LONGEST_LEAD_MS = 30;
    private static final int LONGEST_CALM_MS = 2_000;

    private final Site site;
    private final Subject subject;
    private final SimRandom random;
    private final List<Fault> kinds = new ArrayList<>();
    private final List<Fault> round = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private int struck;

    FaultSchedule(final Site site, final Subject subject) {
        this.site = site;
        this.subject = subject;
        random = site.random("faults", 0);
        kinds.addAll(new RigFaults(site, subject).all());
        kinds.addAll(subject.ownFaults());
        kinds.forEach(kind -> counts.put(kind.name(), 0L));
    }

    int completedRounds() {
        return struck / kinds.size();
    }

    /** Returns how often each kind has taken effect. */
    Map<String, Long> counts() {
        return counts;
    }

    /**
     * Strikes the next fault, and returns when it is repaired.
     *
     * @param share part of the run that has passed
     */
    void strikeNext(final double share, final Consumer<String> progress) throws IOException {
        if (round.isEmpty()) {
            round.addAll(kinds);
        }
        final Fault fault = round.remove(random.below(round.size()));
        final int anyId = 1 + random.below(site.servers().size());
        final int leaderId = subject.leaderId();
        final int targetId = random.happens(0.5) && leaderId > 0 ? leaderId : anyId;
        // Some faults outlast the timeouts of the clients.
        final long ms = random.happens(0.2) ? random.between(5_000, 8_000) : random.between(200, 3_000);
        final boolean hasTarget = fault.reach() == Fault.Reach.SERVER || fault.reach() == Fault.Reach.CLOCK;
        progress.accept(fault.name() + (hasTarget ? ", server " + targetId : "") + ", " + ms + " ms");
        subject.beforeFault(fault, share);
        Patience.letPass(random.below(LONGEST_LEAD_MS));
        counts.merge(fault.name(), fault.action().strike(site.servers().get(targetId - 1), ms) ? 1L : 0, Long::sum);
        subject.afterFault(fault);
        struck++;
        Patience.letPass(random.below(LONGEST_CALM_MS));
    }
}
