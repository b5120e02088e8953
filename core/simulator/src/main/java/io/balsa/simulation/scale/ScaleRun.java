package io.balsa.simulation.scale;

import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.CallFrame.Operation;
import io.balsa.codec.sbe.peer.AnnouncementDecoder;
import io.balsa.codec.sbe.peer.HostBeatDecoder;
import io.balsa.codec.sbe.peer.MessageListDecoder;
import io.balsa.network.NetworkCounter;
import io.balsa.simulation.SimRandom;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Takes a cluster through rest, load, failures and growth, and counts the costs. Threading: one thread. */
public final class ScaleRun {
    public static final int LEAST_HOSTS = 3;

    /** More hosts do not fit into the simulator's memory. */
    public static final int MOST_HOSTS = 100;

    private static final int VOTERS = 3;
    private static final int GROUPS_PER_HOST = 10;
    private static final int COMMAND_BYTES = 256;
    private static final int COMMANDS_PER_HOST = 400;

    /** Average time between two commands for one host. */
    private static final double COMMAND_NS = 50_000;

    /** Time in which the last reports are sent, and all groups begin to rest. */
    private static final int SETTLE_MS = 1_500;

    /** A multiple of the time between two beats. */
    private static final int IDLE_MS = 400;

    private final Map<String, String> rows;
    private final List<Runnable> openCounts = new ArrayList<>();
    private final int hosts;
    private final int groups;
    private final SimRandom random;
    private final ScaleCluster cluster;

    private ScaleRun(final long seed, final int hosts, final Map<String, String> rows) {
        this.hosts = hosts;
        this.rows = rows;
        groups = hosts * GROUPS_PER_HOST;
        random = SimRandom.of(seed, "scale", 0);
        cluster = new ScaleCluster(seed, hosts, (id, settings) -> settings);
    }

    /** Prints a Markdown table with a column for each number of hosts. */
    public static void print(
            final long seed, final List<Integer> sizes, final PrintStream out, final PrintStream progress) {
        final Map<String, String> rows = new LinkedHashMap<>();
        final StringBuilder head = new StringBuilder("| hosts |");
        for (final int hosts : sizes) {
            final ScaleRun run = new ScaleRun(seed, hosts, rows);
            final List<Runnable> steps =
                    List.of(run::create, run::rest, run::load, run::loseHost, run::restart, run::grow);
            for (int i = 0; i < steps.size(); i++) {
                progress.println("hosts=" + hosts + " step=" + (i + 1) + "/" + steps.size());
                steps.get(i).run();
            }
            head.append(' ').append(hosts).append(" |");
        }
        out.println(head);
        out.println("|---|" + "--:|".repeat(sizes.size()));
        rows.forEach((name, cells) -> out.println("| " + name + " |" + cells));
    }

    /** Each host gets equally many replicas, and random partners. */
    private void create() {
        final List<Integer> ids =
                new ArrayList<>(IntStream.rangeClosed(1, hosts).boxed().toList());
        for (int id = 0; id < groups; id++) {
            if (id % hosts == 0) {
                Collections.shuffle(ids, new Random(random.nextLong()));
            }
            cluster.create(IntStream.range(id, id + VOTERS)
                    .map(i -> ids.get(i % hosts))
                    .toArray());
        }
        cluster.awaitCalls();
        cluster.awaitLeaders();
        cluster.awaitConnections();
        put("connections per host", cluster.host(1).connections());
    }

    private void rest() {
        cluster.passMs(SETTLE_MS);
        count("idle: messages per host and second", hosts * IDLE_MS / 1e3, () -> total(NetworkCounter.MESSAGES_SENT));
        count("idle: bytes per host and second", hosts * IDLE_MS / 1e3, () -> total(NetworkCounter.BYTES_SENT));
        cluster.passMs(IDLE_MS);
        endCounts();
    }

    private void load() {
        final byte[] command = new byte[COMMAND_BYTES];
        count("new client: messages per group", groups, cluster::clientMessages);
        IntStream.range(0, groups).forEach(id -> cluster.submit(id, command));
        put("new client: ms until all groups have answered", cluster.awaitCalls());
        endCounts();

        final int commands = hosts * COMMANDS_PER_HOST;
        count("load: messages per command", commands, this::messages);
        count("load: socket writes per command", commands, () -> total(NetworkCounter.WRITES));
        count("load: syncs per command", commands, () -> cluster.sum(ScaleHost::syncs));
        for (int i = 0; i < commands; i++) {
            cluster.submit(random.below(groups), command);
            cluster.passNs(random.exponential(COMMAND_NS / hosts));
        }
        cluster.awaitCalls();
        endCounts();
        put("load: MiB of peer buffers per host", cluster.sum(ScaleHost::bufferBytes) / (hosts * 1024.0 * 1024));
        cluster.stopClient();
    }

    private void loseHost() {
        cluster.passMs(SETTLE_MS);
        final int deadId = cluster.leaderOf(0);
        put(
                "one host dies: groups that it led",
                IntStream.range(0, groups)
                        .filter(id -> cluster.leaderOf(id) == deadId)
                        .count());
        cluster.cutPower(deadId);
        count("one host dies: messages of all hosts", 1, this::messages);
        put("one host dies: ms until all groups have leaders", cluster.awaitLeaders());
        endCounts();
    }

    private void restart() {
        cluster.restart();
        count("all restart: messages per host", hosts, this::messages);
        count("all restart: of these, lists", hosts, () -> cluster.sent(MessageListDecoder.TEMPLATE_ID));
        count("all restart: of these, addresses", hosts, () -> cluster.sent(AnnouncementDecoder.TEMPLATE_ID));
        put("all restart: ms until all groups have leaders", cluster.awaitLeaders());
        endCounts();
    }

    private void grow() {
        count("one host joins: addresses that all hosts send", 1, () -> cluster.sent(AnnouncementDecoder.TEMPLATE_ID));
        cluster.start(hosts + 1);
        cluster.awaitConnections();
        cluster.passMs(IDLE_MS);
        endCounts();
        final List<Operation> plan = new BalancePlan(cluster.survey(), Set.of(), true)
                .steps().stream()
                        .flatMap(List::stream)
                        .map(step -> step.call().operation())
                        .toList();
        put("one host joins: voters that `balance` moves", Collections.frequency(plan, Operation.REPLACE));
        put("one host joins: leaders that `balance` moves", Collections.frequency(plan, Operation.LEAD));
    }

    private long total(final NetworkCounter counter) {
        return cluster.sum(host -> host.count(counter));
    }

    /** Counts the messages between hosts, except for the beats that idle hosts send too. */
    private long messages() {
        return total(NetworkCounter.MESSAGES_SENT) - cluster.sent(HostBeatDecoder.TEMPLATE_ID);
    }

    /** Adds a row with the growth of a counter from now until {@link #endCounts}. */
    private void count(final String name, final double divisor, final LongSupplier counter) {
        final long before = counter.getAsLong();
        openCounts.add(() -> put(name, (double) (counter.getAsLong() - before) / divisor));
    }

    private void endCounts() {
        openCounts.forEach(Runnable::run);
        openCounts.clear();
    }

    private void put(final String name, final Number number) {
        final double value = number.doubleValue();
        final boolean isWhole = value >= 10 || value == Math.rint(value);
        rows.merge(name, String.format(Locale.ROOT, isWhole ? " %,.0f |" : " %.2f |", value), String::concat);
    }
}
