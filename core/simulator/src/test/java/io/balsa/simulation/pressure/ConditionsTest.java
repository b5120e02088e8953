package io.balsa.simulation.pressure;

import static io.balsa.simulation.pressure.LoadedCaller.GREEDY;
import static io.balsa.simulation.pressure.LoadedCluster.MILLI_NS;

import io.balsa.simulation.pressure.LoadedCluster.Front;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.util.List;
import java.util.Locale;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of conditions for back-pressure. Each cell begins with quick commits and a quick service, changes to its conditions under load,
 * and changes back. After each change, it checks the rate, the wait of a modest client, and the memory.
 */
class ConditionsTest {
    /** Less than a hundredth of the slow service. */
    private static final double MODEST_PER_SECOND = 0.6;

    private static final long MOST_BYTES = 40 << 20;

    enum Commits {
        QUICK(1, 0),
        SLOW_SYNCS(100, 0),
        SLOWEST_SYNCS(600, 0),
        DISTANT(1, 75);

        final int syncMs;
        final int linkMs;

        Commits(final int syncMs, final int linkMs) {
            this.syncMs = syncMs;
            this.linkMs = linkMs;
        }

        int roundMs() {
            return syncMs + 2 * linkMs;
        }
    }

    enum Service {
        QUICK(number -> MILLI_NS / 2),
        SLOW(number -> 10 * MILLI_NS),
        MIXED(number -> number % 50 == 0 ? 50 * MILLI_NS : MILLI_NS / 10);

        final LongUnaryOperator workNs;

        Service(final LongUnaryOperator workNs) {
            this.workNs = workNs;
        }

        double perSecond() {
            return 1e9 / LongStream.range(0, 100).map(workNs).average().orElseThrow();
        }
    }

    enum Clients {
        /** Offers half of the capacity. */
        ONE,
        GREEDY_AND_MODEST,
        HUNDRED_GREEDY,
        /** Like the first, and the modest client keeps a hundred long polls open. */
        LONG_POLLS
    }

    private final SoftAssertions softly = new SoftAssertions();
    private LoadedCluster cluster;
    private List<LoadedCaller> busy;
    private LoadedCaller modest;
    private boolean isGreedy;

    /** The fronts take turns, so that each meets every service with all clients, and with all commits. */
    static Stream<Arguments> cells() {
        return Stream.of(Commits.values())
                .flatMap(commits -> Stream.of(Service.values())
                        .flatMap(service -> Stream.of(Clients.values())
                                .map(clients -> Arguments.of(
                                        Front.values()[
                                                (commits.ordinal() + service.ordinal() + clients.ordinal())
                                                        % Front.values().length],
                                        commits,
                                        service,
                                        clients))));
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("cells")
    void shouldHoldInEachCell(final Front front, final Commits commits, final Service service, final Clients clients) {
        shouldHold(front, commits, service, clients);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"NODE, SLOWEST_SYNCS, MIXED, LONG_POLLS", "HOST, QUICK, SLOW, GREEDY_AND_MODEST"})
    void shouldHold(final Front front, final Commits commits, final Service service, final Clients clients) {
        try (LoadedCluster opened = new LoadedCluster(front)) {
            cluster = opened;
            isGreedy = clients == Clients.GREEDY_AND_MODEST || clients == Clients.HUNDRED_GREEDY;
            busy = cluster.connect(clients == Clients.HUNDRED_GREEDY ? 100 : 1);
            modest = cluster.connect();
            modest.commands.send(MODEST_PER_SECOND, number -> 0);
            modest.queries.send(5, number -> 0);
            if (clients == Clients.LONG_POLLS) {
                modest.polls.mostOpen = 100;
                modest.polls.send(GREEDY, number -> LoadedMember.POLLS);
            }
            final String cell = front + " " + commits + " " + service + " " + clients;
            change(Commits.QUICK, Service.QUICK);
            cluster.run(1);
            // The commands that are in the log at the change cannot leave it, and may now take twenty times as long.
            check(cell, commits, service, service == Service.SLOW ? 18 : 4);
            check(cell + ", afterwards", Commits.QUICK, Service.QUICK, 2 + commits.roundMs() / 200);
            softly.assertThat(cluster.callers)
                    .flatMap(caller -> caller.failures.entrySet())
                    .isEmpty();
        }
        softly.assertAll();
    }

    /** The members decide how long a command takes, so the change also applies to the commands that are under way. */
    private void change(final Commits commits, final Service service) {
        cluster.delay(commits.syncMs, commits.linkMs);
        cluster.members.forEach(member -> member.serviceNs = service.workNs);
        busy.forEach(caller -> caller.commands.send(isGreedy ? GREEDY : (int) service.perSecond() / 2, number -> 0));
    }

    private void check(final String name, final Commits commits, final Service service, final int settlingSeconds) {
        // Answers come in rounds, and one round must not decide the rate.
        final int seconds = 2 + commits.roundMs() / 40;
        change(commits, service);
        cluster.run(settlingSeconds);
        final long firstBytes = cluster.mostBytes;
        final long firstWaitMs = modest.commands.longestMs();
        cluster.run(seconds);
        final long answered = cluster.callers.stream()
                .mapToLong(caller -> caller.commands.answered)
                .sum();
        final double rate =
                answered / (isGreedy ? service.perSecond() : service.perSecond() / 2 + MODEST_PER_SECOND) / seconds;
        final long waitMs = Math.max(modest.commands.longestMs(), modest.queries.longestMs());
        final long bytes = Math.max(firstBytes, cluster.mostBytes);
        System.out.printf(
                Locale.ROOT,
                "%s: rate=%.2f waitMs=%d firstWaitMs=%d unapplied=%d bytes=%d%n",
                name,
                rate,
                waitMs,
                firstWaitMs,
                cluster.mostUnapplied,
                bytes);
        // The modest client waits for some commits, and for one command of each other client.
        final long fairMs = 500 + 3L * commits.roundMs() + (long) (1000 * (busy.size() - 1) / service.perSecond());
        softly.assertThat(rate).as("rate of " + name).isGreaterThan(0.9);
        softly.assertThat(waitMs).as("wait of " + name).isLessThan(fairMs);
        softly.assertThat(firstWaitMs).as("first wait of " + name).isLessThan(5 * fairMs);
        softly.assertThat(bytes).as("memory of " + name).isLessThan(MOST_BYTES);
    }
}
