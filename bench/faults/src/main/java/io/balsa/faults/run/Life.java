package io.balsa.faults.run;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.rig.Background;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lets groups begin and end while a host is dead, and replaces that host as the manual says. All {@link Signals} must then turn green without
 * a repair. Threading: the thread of the run.
 */
record Life(Site site, GroupSubject subject, Outages outages, Consumer<String> show) {
    private static final long PROBE_PAUSE_MS = 50;

    /** One host gets a new disk. Then one stays dead, and is drained. The workload goes on. */
    void replaceHosts() throws IOException {
        subject.stopMoves();
        Patience.insist("no host is kept empty", subject.operator()::settle);
        final Server emptied = loseHost();
        emptied.start(subject);
        emptied.awaitStart();
        outages.awaitGreen();
        show.accept("all signals are green with the new disk of server " + emptied.id());
        final Server gone = loseHost();
        Patience.insist(
                "the dead host is drained", () -> subject.operator().admin().drain(gone.id(), line -> {}));
        site.retire(gone);
        outages.awaitGreen();
        show.accept("all signals are green after the drain of server " + gone.id());
    }

    /** Returns a host that has lost its disk, and has missed a split and the end of some of its groups. */
    private Server loseHost() throws IOException {
        final SpareGroups spares = subject.addGroups();
        outages.awaitGreen();
        final HostSurvey survey = subject.operator().survey();
        final Server target = site.servers().stream()
                .max(Comparator.comparingLong(server -> spares.ids().stream()
                        .flatMap(id -> survey.groups().getOrDefault(id, List.of()).stream())
                        .filter(replica -> replica.hostId() == server.id())
                        .count()))
                .orElseThrow();
        show.accept("death of server " + target.id() + ", a split, and the end of groups " + spares.ids());
        target.wipe();
        subject.awaitSplit();
        end(spares);
        return target;
    }

    private void end(final SpareGroups spares) {
        Patience.insist("groups are told to end", spares.ending());
        Patience.await("no host keeps a group that has ended", () -> {
            final List<Integer> left = spares.ids().stream()
                    .filter(HostOperator.storedIds(subject.operator().survey())::contains)
                    .toList();
            return left.isEmpty() ? "" : "groups=" + left;
        });
    }

    /** Lets groups end without any fault, which must fail no probe. Then takes a backup. */
    void passCalm() throws IOException {
        final SpareGroups spares = subject.addGroups();
        outages.awaitGreen();
        final CompletableFuture<Void> ending = Background.run(() -> end(spares));
        int probes = 0;
        do {
            for (final Server server : site.servers()) {
                final String problem = Signals.whyNotReady(server);
                SimViolation.require(
                        problem.isEmpty(),
                        "signals",
                        "server %d fails a probe while groups %s end without a fault: %s",
                        server.id(),
                        spares.ids(),
                        problem);
                probes++;
            }
            Patience.letPass(PROBE_PAUSE_MS);
        } while (!ending.isDone());
        ending.join();
        show.accept(probes + " probes passed during the end of groups " + spares.ids());
        try {
            subject.backUp(site.folder().resolve("backup"));
        } catch (final ClientException e) {
            throw new SimViolation("backup", String.valueOf(e.getMessage()), e);
        }
        show.accept("a backup is complete");
    }
}
