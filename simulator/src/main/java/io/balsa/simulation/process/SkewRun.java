package io.balsa.simulation.process;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import io.balsa.node.Member;
import io.balsa.node.RaftHost;
import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import io.balsa.simulation.scale.NoState;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how placement evens out a skewed load, on five host processes with default settings. Each host starts with as many replicas
 * as the others. The rate of group i is proportional to 1 / i, and the 200 busiest groups are on the hosts 1 to 3.
 *
 * <p>Commands are sent at fixed times, and their latencies count from these times. Threading: one thread, and one that sends.
 */
public final class SkewRun {
    private static final int HOSTS = 5;
    private static final int GROUPS = 1_000;
    private static final int COMMANDS_PER_SECOND = 2_000;
    private static final int COMMAND_BYTES = 100;
    private static final long SECOND_NS = 1_000_000_000L;

    /** The compilers of five JVMs need this long on few cores. It also covers the wait of placement after the start of a host. */
    private static final int WARM_SECONDS = 120;

    private static final int BEFORE_SECONDS = 30;
    private static final int LOAD_SECONDS = 10;

    private final List<Process> processes = new ArrayList<>();
    private final List<Member> members = IntStream.rangeClosed(1, HOSTS)
            .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
            .toList();
    private final ClientConfig config =
            ClientConfig.of(members.stream().map(Member::clientAddress).collect(Collectors.joining(",")));
    private final HostAdmin admin = HostAdmin.of(config);
    private final AtomicLong failures = new AtomicLong();
    private final int seconds;
    private final PrintStream out;

    /** By the number of the command. One that is not answered keeps the highest value. */
    private final AtomicLongArray latenciesNs;

    private long startNs;

    /** @param seconds time that placement gets */
    public SkewRun(final int seconds, final PrintStream out) {
        this.seconds = seconds;
        this.out = out;
        final long[] unanswered =
                new long[(WARM_SECONDS + BEFORE_SECONDS + seconds + LOAD_SECONDS) * COMMANDS_PER_SECOND];
        Arrays.fill(unanswered, Long.MAX_VALUE);
        latenciesNs = new AtomicLongArray(unanswered);
    }

    /** Runs a host whose groups have no state. */
    public static void main(final String[] arguments) throws IOException {
        final RaftHost host = RaftHost.launch(ProcessNode.config(arguments), groupId -> new NoState());
        ProcessNode.awaitEndOfInput();
        host.close();
    }

    /** Prints the progress and the results. */
    public void run(final Path folder) throws IOException {
        try (GroupClient client = GroupClient.open(config)) {
            for (final Member member : members) {
                start(member, folder);
            }
            out.println("starting " + HOSTS + " hosts with " + GROUPS + " groups");
            // This call fails until its host answers.
            HostOperator.insist(() -> IntStream.rangeClosed(1, HOSTS).forEach(id -> admin.readmit(id, line -> {})));
            admin.pausePlacement(true);
            for (int i = 0; i < HOSTS; i++) {
                admin.create(i * GROUPS / HOSTS, GROUPS / HOSTS, 1 + i, 1 + (i + 1) % HOSTS, 1 + (i + 2) % HOSTS);
            }
            startNs = System.nanoTime();
            final CompletableFuture<Void> load = Background.run(() -> send(client));
            measure();
            load.join();
        } finally {
            processes.forEach(Process::destroyForcibly);
            processes.forEach(process -> process.onExit().join());
        }
    }

    private void start(final Member member, final Path folder) throws IOException {
        final List<String> command = MemberProcess.command(SkewRun.class, "-Xmx512m", "-Xms512m");
        ProcessSettings.identity(
                        member.nodeId(),
                        members.stream().map(Member::toString).collect(Collectors.joining(",")),
                        folder.resolve("host-" + member.nodeId()))
                .forEach((key, value) -> command.add(key + "=" + value));
        Collections.addAll(command, "placement=1", "admin.users=*");
        processes.add(new ProcessBuilder(command)
                .redirectError(
                        folder.resolve("host-" + member.nodeId() + ".txt").toFile())
                .start());
    }

    private void send(final GroupClient client) {
        final double[] sums =
                IntStream.rangeClosed(1, GROUPS).mapToDouble(rank -> 1.0 / rank).toArray();
        Arrays.parallelPrefix(sums, Double::sum);
        final Random random = new Random(1);
        final byte[] command = new byte[COMMAND_BYTES];
        for (int i = 0; i < latenciesNs.length(); i++) {
            final int number = i;
            final long dueNs = startNs + i * SECOND_NS / COMMANDS_PER_SECOND;
            final int found = Arrays.binarySearch(sums, random.nextDouble() * sums[GROUPS - 1]);
            sleepUntil(dueNs);
            final CompletableFuture<byte[]> unused = client.group(found < 0 ? -found - 1 : found)
                    .commandAsync(command)
                    .whenComplete((response, error) -> {
                        if (error == null) {
                            latenciesNs.set(number, System.nanoTime() - dueNs);
                        } else {
                            failures.incrementAndGet();
                        }
                    });
        }
    }

    private void measure() {
        final int resumedAt = WARM_SECONDS + BEFORE_SECONDS;
        final List<Integer> moving = new ArrayList<>();
        String moved = "";
        final NavigableMap<Integer, Loads> loads = new TreeMap<>();
        HostSurvey earlier = admin.survey();
        for (int second = 1; second <= resumedAt + seconds; second++) {
            sleepUntil(startNs + second * SECOND_NS);
            // Also while placement is paused, so that the cost of asking is in all latencies.
            final String activity = activity();
            final String movedNow = activity.replaceAll(".*moved so far: ([^;]*).*", "$1");
            if (second > resumedAt && !movedNow.equals(moved)) {
                moving.add(second - 1);
            }
            moved = movedNow;
            if (second % LOAD_SECONDS == 0) {
                final HostSurvey now = admin.survey();
                loads.put(second, loads(earlier, now));
                out.println("second " + (second - resumedAt) + ": " + loads.get(second) + "; placement " + activity);
                earlier = now;
            }
            if (second == resumedAt) {
                admin.pausePlacement(false);
            }
        }
        sleepUntil(startNs + (resumedAt + seconds + 2) * SECOND_NS);
        final Loads before = Objects.requireNonNull(loads.get(resumedAt));
        final Loads after = loads.lastEntry().getValue();
        out.printf(
                Locale.ROOT,
                """

                | placement | before | during its moves | at the end |
                |---|--:|--:|--:|
                | commands that the busiest host leads, to the mean | %.2f | | %.2f |
                | commands that the busiest host applies, to the mean | %.2f | | %.2f |
                | 99%% latency | %.1f ms | %.1f ms | %.1f ms |

                seconds with moves=%d, failed commands=%d
                """,
                before.led,
                after.led,
                before.applied,
                after.applied,
                p99Ms(IntStream.range(WARM_SECONDS, resumedAt)),
                p99Ms(moving.stream().mapToInt(second -> second)),
                p99Ms(IntStream.range(resumedAt + seconds - LOAD_SECONDS, resumedAt + seconds)),
                moving.size(),
                failures.get());
    }

    private String activity() {
        try {
            return admin.survey(0).hosts().values().stream()
                    .flatMap(host -> Stream.ofNullable(host.placement())
                            .filter(report -> report.actingHostId() == host.hostId()))
                    .map(PlacementReport::activity)
                    .findFirst()
                    .orElse("has no acting host");
        } catch (final ClientException e) {
            return e.toString();
        }
    }

    /** The load of the busiest host, divided by the mean. */
    private record Loads(double led, double applied, double cpu) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "busiest host / mean: led=%.2f, applied=%.2f, cpu=%.2f", led, applied, cpu);
        }
    }

    /** The commands between two surveys count for the hosts that have the groups at the second one. */
    private static Loads loads(final HostSurvey before, final HostSurvey now) {
        final double[] led = new double[HOSTS];
        final double[] applied = new double[HOSTS];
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
        return new Loads(skew(led), skew(applied), skew(cpu));
    }

    private static double skew(final double[] loads) {
        final DoubleSummaryStatistics all = Arrays.stream(loads).summaryStatistics();
        return all.getMax() / all.getAverage();
    }

    private double p99Ms(final IntStream chosenSeconds) {
        final long[] sorted = chosenSeconds
                .flatMap(second -> IntStream.range(second * COMMANDS_PER_SECOND, (second + 1) * COMMANDS_PER_SECOND))
                .mapToLong(latenciesNs::get)
                .sorted()
                .toArray();
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 100 * 99] / 1e6;
    }

    private static void sleepUntil(final long dueNs) {
        while (dueNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNs - System.nanoTime());
        }
    }
}
