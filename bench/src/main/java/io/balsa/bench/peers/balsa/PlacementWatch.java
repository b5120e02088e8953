package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.EventNotes;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.collections.MutableInteger;

/** Watches the hosts during an event of {@link PlacementSystem}. It asks each second in all events, so all latencies include that cost. */
record PlacementWatch(HostAdmin admin, EventNotes notes) {
    long shortestUptimeMs() {
        return admin.survey(0).hosts().values().stream()
                .mapToLong(HostStatus::uptimeMs)
                .min()
                .orElse(0);
    }

    /** Resumes placement. Only the latencies of the seconds with moves count. */
    void moves(final double seconds) throws InterruptedException {
        admin.pausePlacement(false);
        final MutableInteger count = new MutableInteger();
        watch(seconds, fromNs -> {
            notes.countSince(fromNs);
            count.increment();
        });
        notes.fact("seconds with moves", count.get());
    }

    /** Notes the load of the busiest host, divided by the mean. Commands count for the hosts that have their group at the end. */
    void skew(final double seconds) throws InterruptedException {
        final HostSurvey before = admin.survey();
        watch(seconds, fromNs -> {});
        final HostSurvey now = admin.survey();
        final double[] led = new double[PlacementSystem.HOSTS];
        final double[] applied = new double[PlacementSystem.HOSTS];
        now.groups().forEach((id, replicas) -> {
            final ReplicaReport first = replicas.get(0);
            final long commands = first.commitIndex()
                    - before.groups().getOrDefault(id, replicas).get(0).commitIndex();
            led[first.hostId() - 1] += commands;
            first.voters().forEach(voter -> applied[voter - 1] += commands);
        });
        final double[] cpu = now.hosts().values().stream()
                .mapToDouble(host -> host.cpuNs()
                        - before.hosts().getOrDefault(host.hostId(), host).cpuNs())
                .toArray();
        notes.fact("commands that the busiest host leads, to the mean", skewOf(led));
        notes.fact("commands that the busiest host applies, to the mean", skewOf(applied));
        notes.fact("processor time of the busiest host, to the mean", skewOf(cpu));
    }

    private static double skewOf(final double[] loads) {
        final DoubleSummaryStatistics all = Arrays.stream(loads).summaryStatistics();
        return all.getSum() == 0 ? 1 : all.getMax() / all.getAverage();
    }

    /** @param onMove gets the start of each second in which placement has moved a voter or a leader */
    private void watch(final double seconds, final LongConsumer onMove) throws InterruptedException {
        final long startNs = System.nanoTime();
        String moved = moved("");
        for (int second = 0; second < seconds; second++) {
            final long fromNs = startNs + TimeUnit.SECONDS.toNanos(second);
            TimeUnit.NANOSECONDS.sleep(fromNs + TimeUnit.SECONDS.toNanos(1) - System.nanoTime());
            final String movedNow = moved(moved);
            if (!movedNow.equals(moved)) {
                onMove.accept(fromNs);
            }
            moved = movedNow;
        }
    }

    /** Logs what placement does, and returns its counts of moves. */
    private String moved(final String otherwise) {
        try {
            final Optional<String> activity = admin.survey(0).hosts().values().stream()
                    .flatMap(host -> Stream.ofNullable(host.placement())
                            .filter(report -> report.actingHostId() == host.hostId()))
                    .map(PlacementReport::activity)
                    .findFirst();
            System.err.println("placement " + activity.orElse("has no acting host"));
            return activity.map(text -> text.replaceAll(".*moved so far: ([^;]*).*", "$1"))
                    .orElse(otherwise);
        } catch (final ClientException e) {
            System.err.println("placement does not answer: " + e);
            return otherwise;
        }
    }
}
