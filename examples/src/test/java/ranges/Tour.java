package ranges;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.safety.Operation;
import io.balsa.testing.Ports;
import io.balsa.testing.ScriptProgram;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.IoUtil;

/** The program of {@code scripts/ranges}; its help text describes the steps. */
public final class Tour implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int KEYS_PER_RANGE = 200;

    private final List<Member> members = IntStream.rangeClosed(1, 4)
            .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
            .toList();
    private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
    private final ClientConfig config = ClientConfig.builder()
            .members(members.stream().limit(3).map(Member::clientAddress).collect(Collectors.joining(",")))
            .requestTimeout(Duration.ofSeconds(30))
            .build();
    private final HostAdmin admin = HostAdmin.of(config);
    private final Path folder;

    Tour(final Path folder) {
        this.folder = folder;
    }

    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run("ranges", arguments, () -> {
            if (arguments.length > 0) {
                System.err.println("ranges: unexpected argument: " + arguments[0] + "; see scripts/ranges --help");
                return 2;
            }
            final Path folder = Files.createTempDirectory("balsa-ranges-");
            try (Tour tour = new Tour(folder)) {
                Runtime.getRuntime().addShutdownHook(new Thread(tour::close));
                tour.run(12);
            }
            IoUtil.delete(folder.toFile(), true);
            return 0;
        });
    }

    /** Runs all steps, and returns the number of calls without an answer. The fourth host joins at the given number of ranges. */
    int run(final int rangeCount) throws IOException {
        System.out.println("1. Three hosts start with one range, in " + folder);
        for (int hostId = 1; hostId <= 3; hostId++) {
            start(hostId);
        }
        await(survey -> survey.hosts().size() == 3);
        admin.create(Range.FIRST_GROUP, 1, 1, 2, 3);
        try (RangeClient client = new RangeClient(config);
                Callers callers = new Callers(client, KEYS_PER_RANGE * rangeCount)) {
            System.out.println("2. Clients read, write and swap keys, and the ranges split");
            await(survey -> survey.groups().size() >= rangeCount);

            System.out.println("3. Host 4 joins, and takes its share");
            start(4);
            await(survey -> survey.hosts().size() == 4);
            admin.balance(line -> System.out.println("   " + line));
            await(survey -> count(survey, 4, replica -> replica.voters().contains(4)) >= rangeCount / 2);

            System.out.println("4. Host 1 is killed");
            kill(processes.remove(1));
            final int answeredBefore = callers.answeredCount();
            await(survey -> callers.answeredCount() >= answeredBefore + KEYS_PER_RANGE * rangeCount);

            System.out.println("5. Host 1 starts again");
            start(1);
            await(survey -> survey.hosts().size() == 4
                    && survey.groups().keySet().stream()
                            .allMatch(id -> survey.problemOf(id).isEmpty()));

            System.out.println("6. Every key is read, and the history is checked");
            final List<Operation> history = callers.finish();
            LinearizabilityChecker.check(history);
            final int unanswered = history.size() - callers.answeredCount();
            System.out.println("   linearizable: " + history.size() + " calls, " + unanswered + " without an answer");
            return unanswered;
        }
    }

    private void start(final int hostId) throws IOException {
        final Path settings = folder.resolve("host-" + hostId + ".properties");
        try (Writer file = Files.newBufferedWriter(settings)) {
            NodeConfig.builder()
                    .clusterId(9)
                    .nodeId(hostId)
                    .members(members.subList(0, 3).toArray(Member[]::new))
                    .advertise(hostId > 3 ? members.get(hostId - 1).address() : "")
                    .dataDirectory(folder.resolve("host-" + hostId))
                    // These hosts listen only on the loopback address. Elsewhere, use TLS and name the administrators.
                    .adminUsers("*")
                    .set(NodeSetting.SEGMENT_BYTES, 4 << 20)
                    .set(NodeSetting.SNAPSHOT_ENTRIES, 500)
                    .build()
                    .toProperties()
                    .store(file, null);
        }
        final ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                RangeHost.class.getName(),
                settings.toString());
        java.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("host-" + hostId + ".log").toFile()));
        processes.put(hostId, java.start());
    }

    /** Shows the hosts every two seconds, until the condition holds. */
    private void await(final Predicate<HostSurvey> condition) {
        final long startNs = System.nanoTime();
        boolean isDone = false;
        for (int round = 1; !isDone; round++) {
            LockSupport.parkNanos(250_000_000);
            String state;
            try {
                final HostSurvey survey = admin.survey();
                state = describe(survey);
                isDone = condition.test(survey);
            } catch (final ClientException e) {
                state = "no host answers yet";
            }
            if (System.nanoTime() - startNs > PATIENCE_NS
                    || !processes.values().stream().allMatch(Process::isAlive)) {
                throw new IllegalStateException(
                        "a host has ended, or the step takes too long: " + state + "; see the logs in " + folder);
            }
            if (isDone || round % 8 == 0) {
                System.out.println("   " + state);
            }
        }
    }

    private static String describe(final HostSurvey survey) {
        return survey.hosts().keySet().stream()
                .map(id -> "host " + id + " leads " + count(survey, id, replica -> replica.leaderId() == id) + " of "
                        + count(survey, id, replica -> true))
                .collect(Collectors.joining(", ", "ranges: " + survey.groups().size() + "; ", ""));
    }

    private static long count(final HostSurvey survey, final int hostId, final Predicate<ReplicaReport> condition) {
        return survey.hosts().get(hostId).replicas().stream().filter(condition).count();
    }

    private static void kill(final Process host) {
        host.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        processes.values().forEach(Tour::kill);
    }
}
