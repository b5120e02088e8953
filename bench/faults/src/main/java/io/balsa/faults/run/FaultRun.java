package io.balsa.faults.run;

import io.balsa.rig.ChildFailure;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One run, from the start of the servers to the verdict. Threading: one thread. */
public final class FaultRun {
    /** A short run goes on for up to this many rounds, until everything has happened once. */
    private static final int MOST_EXTRA_ROUNDS = 4;
    /** Under hard conditions, a calm follows this many faults. */
    private static final int FAULTS_BETWEEN_CALMS = 3;

    private final long originNs = System.nanoTime();
    private final Site site;
    private final Subject subject;
    private final FaultSchedule faults;
    private final Calms calms;
    private final Outages outages;
    private final Consumer<String> out;

    /** @param out receives the progress and the summary */
    public FaultRun(final Site site, final Subject subject, final Consumer<String> out) {
        this.site = site;
        this.subject = subject;
        this.out = out;
        faults = new FaultSchedule(site, subject);
        calms = new Calms(site, subject);
        outages = new Outages(site, subject);
    }

    /**
     * Runs for a time, and at least until each kind of fault has taken effect. Under hard conditions, calms take most of the time, and a
     * short run has only some kinds. Closes the subject.
     *
     * @param history the file for other checkers, which is also written if the run fails
     * @throws SimViolation if the system has failed, or the run has not tested it
     */
    public void run(final Duration time, final Path history) throws IOException {
        try (subject;
                calms) {
            start();
            if (site.isHard()) {
                disturbBetweenCalms(time);
            } else {
                loseLeader();
                disturb(time);
            }
            passOutages();
            finish();
            outages.awaitGreen();
            show("all signals are green");
            site.servers().forEach(Server::stop);
            requireNoDeathByMemory();
        } catch (final ChildFailure e) {
            requireNoDeathByMemory();
            throw new SimViolation("crash", String.valueOf(e.getMessage()), e);
        } catch (final SimViolation e) {
            // A wait that has failed may only be the result of such a death.
            requireNoDeathByMemory();
            throw e;
        } catch (final CompletionException e) {
            requireNoDeathByMemory();
            throw e.getCause() instanceof SimViolation violation
                    ? violation
                    : new SimViolation("crash", "a client has failed: " + e.getCause(), e);
        } finally {
            subject.writeHistory(history);
            out.accept("\nfaults            " + faults.counts() + "\nat least          " + subject.counts());
            if (site.isHard()) {
                out.accept(calms.summary());
            }
        }
        out.accept(subject.check());
        if (site.isHard()) {
            calms.check();
        } else {
            SimViolation.require(isCovered(), "coverage", "something has never happened: %s; run for longer", counts());
        }
    }

    private void requireNoDeathByMemory() throws IOException {
        for (final Server server : site.servers()) {
            server.requireNoDeathByMemory();
        }
    }

    private void start() throws IOException {
        show("the servers start");
        for (final Server server : site.servers()) {
            server.start(subject);
        }
        if (site.isHard()) {
            site.servers().get(0).container().gaps().forEach(gap -> show("NOT ENFORCED, " + gap));
        }
        site.servers().forEach(Server::awaitStart);
        subject.begin();
    }

    /** The other faults are repaired before the clients must make progress. So a system that tolerates no fault would pass them. */
    private void loseLeader() throws IOException {
        awaitProgress();
        final AtomicInteger leaderId = new AtomicInteger();
        Patience.await("a server leads", () -> {
            leaderId.set(subject.leaderId());
            return leaderId.get() > 0 ? "" : "see the logs";
        });
        final Server leader = site.servers().get(leaderId.get() - 1);
        show("kill of the leader, server " + leader.id());
        leader.process().requireRunning();
        leader.process().close();
        awaitProgress(
                "while the former leader is down",
                site.servers().stream()
                        .filter(server -> server.id() != leader.id())
                        .toList());
        leader.start(subject);
        leader.awaitStart();
    }

    private void disturb(final Duration time) throws IOException {
        final long startNs = System.nanoTime();
        double share = 0;
        awaitProgress();
        while (share < 1 || (!isCovered() && faults.completedRounds() < MOST_EXTRA_ROUNDS)) {
            faults.strikeNext(share, this::show);
            awaitProgress();
            share = shareOf(time, startNs);
        }
    }

    /** Begins and ends with a calm. */
    private void disturbBetweenCalms(final Duration time) throws IOException {
        final long startNs = System.nanoTime();
        awaitProgress();
        calms.pass(this::show);
        loseLeader();
        for (double share = 0; share < 1; ) {
            for (int i = 0; i < FAULTS_BETWEEN_CALMS; i++) {
                awaitProgress();
                faults.strikeNext(shareOf(time, startNs), this::show);
            }
            awaitProgress();
            calms.pass(this::show);
            share = shareOf(time, startNs);
        }
        calms.close();
    }

    private void passOutages() throws IOException {
        for (final Fault outage : outages.all()) {
            show(outage.name());
            subject.beforeFault(outage, 1);
            final boolean hasStopped = outage.action().strike(site.servers().get(0), 0);
            show(hasStopped ? "no write succeeded, and all signals were red" : "the writes went on");
            subject.afterFault(outage);
            awaitProgress();
        }
    }

    /** Under hard conditions, the ranges are too large to merge within a run. */
    private void finish() throws IOException {
        final Life life = subject instanceof GroupSubject hosts && !site.isHard()
                ? new Life(site, hosts, outages, this::show)
                : null;
        if (life != null) {
            life.replaceHosts();
            awaitProgress();
        }
        show("the faults end");
        subject.finish();
        if (life != null) {
            life.passCalm();
        }
    }

    private static double shareOf(final Duration time, final long startNs) {
        return Math.min(1, (double) (System.nanoTime() - startNs) / time.toNanos());
    }

    private void awaitProgress() {
        awaitProgress("without a fault", site.servers());
    }

    private void awaitProgress(final String when, final List<Server> running) {
        final long nowNs = System.nanoTime();
        Patience.await("the clients make progress " + when, () -> {
            running.forEach(server -> server.process().requireRunning());
            return subject.hasProgressSince(nowNs) ? "" : "see the logs";
        });
        for (final Server server : site.servers()) {
            server.checkLog();
        }
    }

    private boolean isCovered() {
        return !counts().containsValue(0L);
    }

    private Map<String, Long> counts() {
        final Map<String, Long> all = new TreeMap<>(faults.counts());
        all.putAll(subject.counts());
        return all;
    }

    private void show(final String step) {
        out.accept("%4d s %s   %s"
                .formatted(
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - originNs),
                        new TreeMap<>(subject.counts())
                                .entrySet().stream()
                                        .map(count -> "%6d %s".formatted(count.getValue(), count.getKey()))
                                        .collect(Collectors.joining(" ")),
                        step));
    }
}
