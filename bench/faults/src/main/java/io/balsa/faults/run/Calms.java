package io.balsa.faults.run;

import io.balsa.faults.hard.Greed;
import io.balsa.faults.hard.Judge;
import io.balsa.faults.hard.MachineProbe;
import io.balsa.faults.hard.Term;
import io.balsa.rig.limits.ContainerUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Leaves a system alone with its greedy clients, and gives the {@link Judge} its evidence. Threading: the thread of the run. */
final class Calms implements AutoCloseable {
    /** For this long after the clients have made progress, a repaired fault still explains an election. A catch-up may take longer. */
    private static final long SETTLE_MS = 5_000;
    /** Twice the timeout of a call, so that calls can time out within one calm. */
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(20);
    /** A successor logs its hand-over a moment after the term has risen. */
    private static final long LOG_DELAY_MS = 500;

    private static final long STEP_MS = 100;

    private final Site site;
    private final Subject subject;
    private final Judge judge;
    private final Greed greed;
    private boolean isGreedy;

    Calms(final Site site, final Subject subject) {
        this.site = site;
        this.subject = subject;
        judge = site.judge();
        greed = new Greed(judge, site.seed());
    }

    /** Lets one calm pass. The first one starts the greedy clients. */
    void pass(final Consumer<String> report) throws IOException {
        awaitLeaders();
        Patience.letPass(SETTLE_MS);
        takeHandOvers();
        final Map<Integer, Term> firstTerms = terms();
        final List<ContainerUse> before = uses();
        final long beginNs = System.nanoTime();
        judge.beginCalm(beginNs, firstTerms);
        for (int number = 0; !isGreedy && number < Greed.CLIENTS; number++) {
            greed.add(subject.greedyClient(number));
        }
        isGreedy = true;
        try (MachineProbe machine = new MachineProbe(site.folder())) {
            while (System.nanoTime() - beginNs < CALM_NS) {
                Patience.letPass(STEP_MS);
                site.servers().forEach(server -> server.process().requireRunning());
                greed.requireRunning();
            }
            final Map<Integer, Term> lastTerms = terms();
            Patience.letPass(LOG_DELAY_MS);
            final String judged = judge.endCalm(System.nanoTime(), lastTerms, takeHandOvers());
            report.accept(judged + "; throttled " + throttledSince(before) + "; " + machine.finish());
        }
    }

    /** The progress of the clients shows only that one group has recovered. After a blackout, others may still be replaying their logs. */
    private void awaitLeaders() {
        final Set<Integer> unled = new TreeSet<>(terms().keySet());
        Patience.await("each group has had a leader", () -> {
            final Map<Integer, Term> now = terms();
            unled.retainAll(now.keySet());
            now.forEach((groupId, term) -> {
                if (term.hasLeader()) {
                    unled.remove(groupId);
                }
            });
            return unled.isEmpty() ? "" : "groups=" + unled;
        });
    }

    private Map<Integer, Term> terms() {
        final AtomicReference<Map<Integer, Term>> terms = new AtomicReference<>(Map.of());
        Patience.insist("the servers tell their terms", () -> {
            site.servers().forEach(server -> server.process().requireRunning());
            terms.set(subject.terms());
        });
        return Objects.requireNonNull(terms.get());
    }

    private List<Integer> takeHandOvers() {
        return site.servers().stream()
                .flatMap(server -> server.takeHandOvers().stream())
                .toList();
    }

    private List<ContainerUse> uses() throws IOException {
        final List<ContainerUse> uses = new ArrayList<>();
        for (final Server server : site.servers()) {
            uses.add(server.container().use());
        }
        return uses;
    }

    private String throttledSince(final List<ContainerUse> before) throws IOException {
        final List<ContainerUse> after = uses();
        final List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < after.size(); i++) {
            seconds.add(TimeUnit.NANOSECONDS.toSeconds(
                    after.get(i).throttledNs() - before.get(i).throttledNs()));
        }
        return seconds + " s";
    }

    /** Returns how much was judged, and what each server has used. */
    String summary() throws IOException {
        final StringBuilder text = new StringBuilder(judge.summary() + "\ngreed             " + greed.summary());
        for (final Server server : site.servers()) {
            final ContainerUse use = server.container().use();
            text.append(String.format(
                    Locale.ROOT,
                    "\nserver %-10d peak memory %d MiB without the page cache, throttled %.0f s",
                    server.id(),
                    use.peakMemoryBytes() >> 20,
                    use.throttledNs() / 1e9));
            server.container()
                    .gaps()
                    .forEach(gap -> text.append("\nNOT ENFORCED      ").append(gap));
        }
        return text.toString();
    }

    void check() {
        judge.check();
        greed.check();
    }

    /** Ends the greedy clients. */
    @Override
    public void close() {
        // If a failure has ended a calm, the calls that the close cuts short are no findings.
        judge.stopJudging(System.nanoTime());
        greed.close();
    }
}
