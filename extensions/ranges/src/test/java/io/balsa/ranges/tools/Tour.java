package io.balsa.ranges.tools;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Texts;
import io.balsa.rig.Ports;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.safety.Operation;
import io.balsa.testing.ScriptProgram;
import io.balsa.tools.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** The program of {@code scripts/ranges} without arguments. It uses the commands as a user would. */
public final class Tour implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int KEYS_PER_RANGE = 200;
    /** So many notes fill a range, however fast the clients write. */
    private static final int NOTE_BYTES = 80;

    private final Path folder;
    private final LocalCluster cluster;

    Tour(final Path folder) {
        this.folder = folder;
        cluster = new LocalCluster(folder);
        System.setProperty(
                ServerProcess.PARENT_PROPERTY,
                Long.toString(ProcessHandle.current().pid()));
    }

    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run("ranges", arguments, () -> {
            final Path folder = Files.createTempDirectory("balsa-ranges-");
            try (Tour tour = new Tour(folder)) {
                tour.run(12);
            }
            IoUtil.delete(folder.toFile(), true);
            return 0;
        });
    }

    /** Runs all steps, and returns the number of calls without an answer. The fourth host joins at the given number of ranges. */
    int run(final int rangeCount) {
        System.out.println("1. Three hosts start with one range");
        command(
                "start",
                "--base-port=" + Ports.free(),
                "--set=ranges.split.bytes=" + KEYS_PER_RANGE * NOTE_BYTES,
                "--set=ranges.memory.bytes=67108864",
                "--set=segment.bytes=4194304",
                "--set=placement.replace.ms=30000");
        final ClientConfig config = ClientConfig.builder()
                .members(cluster.prepareClient())
                .requestTimeout(Duration.ofSeconds(30))
                .build();
        try (RangeStore store = RangeStore.open(config);
                Callers callers = new Callers(store, KEYS_PER_RANGE * rangeCount)) {
            System.out.println("2. Clients run transactions, and the ranges split");
            store.run(tx -> {
                IntStream.range(0, KEYS_PER_RANGE * rangeCount)
                        .forEach(key -> tx.put(Texts.bytes("key-" + key + "/note"), new byte[NOTE_BYTES]));
                return true;
            });
            await(survey -> survey.groups().size() > rangeCount);

            System.out.println("3. Host 4 joins, and gets its share");
            command("start", "4");
            await(survey -> count(survey, 4, replica -> replica.voters().contains(4)) >= rangeCount / 2);

            System.out.println("4. Host 1 is killed");
            cluster.process(1).kill();
            final int answeredBefore = callers.answeredCount();
            await(survey -> callers.answeredCount() >= answeredBefore + 50 * rangeCount);

            System.out.println("5. Host 1 starts again, and the store is saved under load");
            command("start");
            await(survey -> survey.hosts().size() == 4
                    && survey.groups().keySet().stream()
                            .allMatch(id -> survey.problemOf(id).isEmpty()));
            command("backup", folder.resolve("backup").toString());

            System.out.println("6. Every key is read, and the history is checked");
            final List<Operation> history = callers.finish();
            command("status");
            LinearizabilityChecker.check(history);
            final int unanswered = history.size() - callers.answeredCount();
            System.out.println("linearizable: " + history.size() + " calls, " + unanswered + " without an answer;"
                    + " each transfer was seen whole");
            return unanswered;
        }
    }

    private void command(final String... words) {
        final String[] arguments =
                Stream.concat(Stream.of(words), Stream.of("--dir=" + folder)).toArray(String[]::new);
        if (RangesCommand.commandLine(System.out).execute(arguments) != 0) {
            throw new IllegalStateException("a command has failed: " + words[0] + "; see the logs in " + folder);
        }
    }

    /** Shows the hosts every two seconds, until the condition holds. */
    private void await(final Predicate<HostSurvey> condition) {
        final HostAdmin admin = HostAdmin.of(ClientConfig.of(cluster.prepareClient()));
        final long startNs = System.nanoTime();
        boolean isDone = false;
        for (int round = 1; !isDone; round++) {
            LockSupport.parkNanos(250_000_000);
            final HostSurvey survey = admin.survey();
            isDone = condition.test(survey);
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                throw new IllegalStateException(
                        "the step takes too long: " + describe(survey) + "; see the logs in " + folder);
            }
            if (isDone || round % 8 == 0) {
                System.out.println("   " + describe(survey));
            }
        }
    }

    private static String describe(final HostSurvey survey) {
        return survey.hosts().keySet().stream()
                .map(id -> "host " + id + " leads " + count(survey, id, ReplicaReport::isLeader) + " of "
                        + count(survey, id, replica -> true))
                .collect(Collectors.joining(", ", "ranges: " + (survey.groups().size() - 1) + "; ", ""));
    }

    private static long count(final HostSurvey survey, final int hostId, final Predicate<ReplicaReport> condition) {
        return Stream.ofNullable(survey.hosts().get(hostId))
                .flatMap(host -> host.replicas().stream())
                .filter(condition)
                .count();
    }

    @Override
    public void close() {
        command("stop");
    }
}
