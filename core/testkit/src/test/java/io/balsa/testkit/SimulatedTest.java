package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.kv.KvStateMachine;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The test kit accepts a correct state machine, and finds the usual mistakes. */
class SimulatedTest {
    private static final Pattern REPLAY = Pattern.compile("replay\\((\\d+)((?:, \\d+)*)\\)");

    @Slow
    @Test
    void shouldGiveAModelTheTimeOfEachCommand() {
        final List<Long> timesMs = new ArrayList<>();

        Simulated.cluster(Ticking::new)
                .commands(random -> "a")
                .timedModel(() -> (name, timeMs) -> {
                    timesMs.add(timeMs);
                    return (long) timesMs.size();
                })
                .replay(1);

        assertThat(timesMs).isSorted().doesNotContain(0L).last().isNotEqualTo(timesMs.get(0));
    }

    @EndToEnd("test kit")
    @Test
    void shouldAcceptACorrectStateMachine() {
        Simulated.cluster(Counters::new)
                .commands(SimulatedTest::name)
                .queries(SimulatedTest::name)
                .model(SimulatedTest::model)
                .runs(5)
                .check();
    }

    @Slow
    @Test
    void shouldAcceptAStateMachineThatWorksWithBuffers() {
        Simulated.clusterOnBuffers(KvStateMachine::new)
                .commands(random -> new byte[random.nextInt(9)])
                .runs(1)
                .check();
    }

    @Thorough
    @Test
    void shouldAcceptATimerThatNeverStops() {
        Simulated.cluster(Ticking::new).commands(SimulatedTest::name).runs(10).check();
    }

    @Test
    void shouldNameTheCommandWhenItsResultIsRandom() {
        final List<String> logged = new ArrayList<>();
        final Logger events = Logger.getLogger("io.balsa");
        events.setFilter(line -> logged.add(line.getMessage()));
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    long step(final String name) {
                        return name.equals("c") ? new Random().nextLong() : 1;
                    }
                })
                .commands(SimulatedTest::name));

        events.setFilter(null);

        assertThat(logged).singleElement().asString().contains("a run has failed", "seed=1", "replicas differ");
        assertThat(report).startsWith("replicas differ after this command: c, index=");
        assertThat(report).contains("\n  node ", ", state hash ", "\nfaults: none needed\n", "replay(1)");
    }

    @Slow
    @Test
    void shouldNameTheSnapshotWhenAFieldIsMissingInIt() {
        final Simulated<String, String, Long> cluster = Simulated.cluster(() -> new Counters() {
                    private long total;

                    @Override
                    long step(final String name) {
                        total++;
                        return total % 1_000 == 0 ? 2 : 1;
                    }

                    @Override
                    public long stateHash() {
                        return super.stateHash() + total;
                    }
                })
                .commands(SimulatedTest::name);
        assertThat(reportAbout(cluster)).startsWith("the state differs after a snapshot was saved and loaded: node=");
    }

    /** In production, the nodes would report replicas that differ. */
    @Slow
    @Test
    void shouldNameTheSnapshotWhenTheQuickHashIsWrongAfterIt() {
        final Simulated<String, String, Long> cluster = Simulated.cluster(() -> new Counters() {
                    private long sum;

                    @Override
                    long step(final String name) {
                        sum += name.hashCode();
                        return 1;
                    }

                    @Override
                    public long quickHash() {
                        return sum;
                    }
                })
                .commands(SimulatedTest::name);
        assertThat(reportAbout(cluster)).startsWith("the state differs after a snapshot was saved and loaded: node=");
    }

    @Slow
    @Test
    void shouldNameTheCommandWhenAFieldIsMissingInSnapshotAndHash() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    private long total;

                    @Override
                    long step(final String name) {
                        total++;
                        return total % 10 == 0 ? 2 : 1;
                    }
                })
                .commands(SimulatedTest::name));

        assertThat(report).startsWith("replicas differ after this command: ");
        assertThat(report).contains("after it loaded a snapshot of the state at index ");
    }

    @Test
    void shouldReportARejectedCommandThatChangesTheState() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    long step(final String name) {
                        counts.merge(name, 1L, Long::sum);
                        throw new CommandRejectedException("too late");
                    }
                })
                .commands(SimulatedTest::name));

        assertThat(report).startsWith("a rejected command has changed the state: ");
    }

    @Slow
    @Test
    void shouldReportWhenNoCommandHasAResult() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    long step(final String name) {
                        throw new IllegalStateException("no such name");
                    }
                })
                .commands(random -> "a"));

        assertThat(report).startsWith("every command was rejected or threw an exception; for example: a, index=");
        assertThat(report).contains(": throws java.lang.IllegalStateException: no such name");
    }

    @Test
    void shouldReportAQueryThatChangesTheState() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    public Long query(final String name) {
                        return counts.merge(name, 1L, Long::sum);
                    }
                })
                .commands(SimulatedTest::name)
                .queries(SimulatedTest::name));

        assertThat(report).startsWith("a query has changed the state: ");
    }

    @Test
    void shouldReportAResultThatDiffersFromTheModel() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    long step(final String name) {
                        return name.equals("b") ? 2 : 1;
                    }
                })
                .commands(SimulatedTest::name)
                .model(SimulatedTest::model));

        assertThat(report).startsWith("the result differs from the model's result: b, index=");
        assertThat(report).containsPattern("node \\d: 2, .*\n  model: 1\n");
    }

    @Thorough
    @Test
    void shouldRepeatTheRunOfAReport() throws Exception {
        final Simulated<String, String, Long> cluster = Simulated.cluster(() -> new Counters() {
                    private long total;

                    @Override
                    long step(final String name) {
                        total++;
                        return total % 10 == 0 ? 2 : 1;
                    }
                })
                .commands(SimulatedTest::name);
        final String report = reportAbout(cluster);
        final Matcher call = REPLAY.matcher(report);
        assertThat(call.find()).isTrue();
        final int[] faults = Pattern.compile(", ")
                .splitAsStream(call.group(2))
                .filter(number -> !number.isEmpty())
                .mapToInt(Integer::parseInt)
                .toArray();

        final AssertionError repeated =
                catchThrowableOfType(AssertionError.class, () -> cluster.replay(Long.parseLong(call.group(1)), faults));

        assertThat(repeated).hasMessage(report);
        final String page = report.substring(report.indexOf("picture: ") + "picture: ".length());
        assertThat(Files.readString(Path.of(page))).startsWith("<!DOCTYPE html>");
    }

    @Test
    void shouldRepeatARunWithoutAProblem() {
        assertThatCode(() -> Simulated.cluster(Counters::new)
                        .commands(SimulatedTest::name)
                        .replay(1, 0))
                .doesNotThrowAnyException();
    }

    private static String name(final Random random) {
        return String.valueOf((char) ('a' + random.nextInt(4)));
    }

    private static Function<String, Long> model() {
        final Map<String, Long> counts = new HashMap<>();
        return name -> counts.merge(name, 1L, Long::sum);
    }

    private static String reportAbout(final Simulated<?, ?, ?> cluster) {
        return String.valueOf(
                catchThrowableOfType(AssertionError.class, cluster::check).getMessage());
    }
}
