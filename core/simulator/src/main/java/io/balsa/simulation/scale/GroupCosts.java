package io.balsa.simulation.scale;

import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.HostBeatDecoder;
import io.balsa.codec.sbe.peer.MessageListDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Counts what three hosts with many groups spend on a creation, on a command, on the loss of a host and on a restart. Each count ends only
 * when the hosts are idle again, so it includes all commit indexes and reports that follow. Beats do not count.
 *
 * <p>Threading: one thread.
 */
public final class GroupCosts {
    /** Receives the totals of a step, by the name of the counter, and the number of groups or commands that they belong to. */
    public interface Results {
        void put(String step, Map<String, Long> totals, int count);
    }

    private static final int COMMANDS = 2_000;
    private static final long COMMAND_NS = 50_000;
    /** A step is over when the hosts have had no turn and have sent nothing for this time, which is above an election timeout. */
    private static final int QUIET_MS = 1_000;

    private final ScaleCluster cluster = new ScaleCluster(1, 3, (id, settings) -> settings);
    private final byte[] command = new byte[256];
    private final int groups;
    private final Results results;

    private GroupCosts(final int groups, final Results results) {
        this.groups = groups;
        this.results = results;
    }

    public static void count(final int groups, final Results results) {
        new GroupCosts(groups, results).run();
    }

    private void run() {
        cluster.awaitConnections();
        count("create", groups, () -> {
            IntStream.range(0, groups).forEach(id -> cluster.create(1, 2, 3));
            cluster.awaitCalls();
        });
        // The first command of a group also opens a session.
        for (int id = 0; id < groups; id++) {
            submit(id);
        }
        cluster.awaitCalls();
        awaitQuiet();
        count("write", COMMANDS, () -> {
            IntStream.range(0, COMMANDS).forEach(i -> submit(i * 7 % groups));
            cluster.awaitCalls();
        });
        cluster.stopClient();
        cluster.cutPower(3);
        count("lose-host", groups, () -> {});
        cluster.restart();
        count("restart", groups, () -> {});
    }

    private void submit(final int groupId) {
        cluster.submit(groupId, command);
        cluster.passNs(COMMAND_NS);
    }

    private void count(final String step, final int count, final Runnable action) {
        final Map<String, Long> before = totals();
        action.run();
        cluster.awaitLeaders();
        awaitQuiet();
        final Map<String, Long> totals = totals();
        totals.replaceAll((counter, total) -> total - before.getOrDefault(counter, 0L));
        results.put(step, totals, count);
    }

    private void awaitQuiet() {
        Map<String, Long> before;
        do {
            before = totals();
            cluster.passMs(QUIET_MS);
        } while (!totals().equals(before));
    }

    private Map<String, Long> totals() {
        final long lists = cluster.sent(MessageListDecoder.TEMPLATE_ID);
        final Map<String, Long> totals = new LinkedHashMap<>();
        totals.put("turns", cluster.sum(host -> host.counter("balsa_group_turns_total")));
        totals.put("core-inputs", cluster.sum(host -> host.counter("balsa_group_core_inputs_total")));
        totals.put("messages", cluster.sentInAll() - cluster.sent(HostBeatDecoder.TEMPLATE_ID) - lists);
        totals.put("messages.vote", cluster.sent(VoteRequestDecoder.TEMPLATE_ID));
        totals.put("messages.heartbeat", cluster.sent(HeartbeatDecoder.TEMPLATE_ID));
        totals.put("lists", lists);
        return totals;
    }
}
