package io.balsa.simulation.run;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import io.balsa.statemachine.StateHash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A run over links of 1 to 10 Mbit/s, with long commands and with snapshots in parts of the default size. One message then takes longer than an
 * election timeout. In some runs, the nodes and the client are also far apart.
 *
 * <p>A follower may return with a disk that has room for a snapshot only without its old log entries.
 *
 * <p>Nothing else fails, except that followers are away for a while, and that connections break. So the leader must stay, no follower may lose it, and no command may be
 * rejected. Each step must end about as soon as the links allow, which shows that little is sent twice.
 *
 * <p>Threading: one thread.
 */
final class SlowLinkRun implements ReplyHandler {
    private static final String LEADER_STAYS = "a slow network changes no leader";
    private static final String NOTHING_REJECTED = "a slow network makes no node reject a command";
    private static final String IN_TIME = "a slow network is used well";

    private static final String CLIENT_HOST = "10.0.1.1";
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long ROUND_NS = 2_000_000;
    private static final long MEGABIT_BYTES = 125_000;
    private static final int EPISODES = 2;
    private static final int FIRST_COMMANDS = 50;
    /** Fraction of the runs with round trips of more than half a second. */
    private static final double FAR = 0.25;
    /** A step may take this many times as long as the transfer of its bytes. */
    private static final double WASTE = 1.3;
    /** Time to connect, to find the leader, and to compare logs, in seconds and in round trips. */
    private static final int SLACK_SECONDS = 2;

    private static final int SLACK_ROUND_TRIPS = 20;
    /** After a new connection, the leader repeats its first message until the follower has acknowledged it. */
    private static final int REPEATED_MESSAGES = 3;

    private final SimScheduler scheduler = new SimScheduler();
    private final SimRandom random;
    private final SimTcp tcp;
    private final long bytesPerSecond;
    private final long delayNs;
    private final List<SlowLinkNode> nodes = new ArrayList<>();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[SlowLinkNode.COMMAND_BYTES]);
    private final PipelinedClient client;
    private SlowLinkNode leader;
    /** Term of the leader; 0 until all nodes follow it. */
    private long term;

    private long sentCount;
    private long sentBytes;
    private long answeredCount;

    SlowLinkRun(final long seed, final int nodeCount) {
        random = SimRandom.of(seed, "slow", 0);
        tcp = new SimTcp(scheduler, SimRandom.of(seed, "slow network", 0));
        bytesPerSecond = random.between(MEGABIT_BYTES, (random.happens(0.5) ? 2 : 10) * MEGABIT_BYTES);
        final boolean isFar = random.happens(FAR);
        delayNs = 1_000_000 * (isFar ? random.between(260, 350) : random.between(0, 20));
        for (int nodeId = 1; nodeId <= nodeCount; nodeId++) {
            nodes.add(new SlowLinkNode(nodeId, nodeCount, isFar, scheduler, tcp, SimRandom.of(seed, "node", nodeId)));
            tcp.slowDown(SimSettings.hostOf(nodeId), CLIENT_HOST, delayNs / 2, Long.MAX_VALUE);
            for (int peerId = 1; peerId < nodeId; peerId++) {
                tcp.slowDown(SimSettings.hostOf(nodeId), SimSettings.hostOf(peerId), delayNs, bytesPerSecond);
            }
        }
        leader = nodes.get(0);
        final ClientConfig config = ClientConfig.builder()
                .members(nodes.stream().map(SlowLinkNode::clientAddress).collect(Collectors.joining(",")))
                .requestTimeout(Duration.ofHours(1))
                .connectionBufferBytes(2 * SlowLinkNode.COMMAND_BYTES)
                .build();
        client = SteppedClients.pipelined(config, this, scheduler::nowNs, tcp.join(CLIENT_HOST, () -> {}));
    }

    /** Runs to the end, or to the first violation. */
    RunResult run() {
        SimViolation violation = null;
        try {
            begin();
            for (int episode = 0; episode < EPISODES; episode++) {
                if (nodes.size() < 3 || random.happens(0.2)) {
                    write(1 + random.below(4), SlowLinkNode.COMMAND_BYTES);
                    await("long commands are applied", 0, () -> 0, this::areAlike);
                } else if (random.happens(0.3)) {
                    interrupt();
                } else {
                    catchUp(random.happens(0.6));
                }
            }
            nodes.forEach(SlowLinkNode::stop);
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException | Error thrown) {
            violation = SimViolation.unexpected(thrown);
        }
        return new RunResult(
                violation,
                StateHash.mix(scheduler.hash(), answeredCount),
                scheduler.nowNs(),
                tcp.frameCount(),
                answeredCount,
                term == 0 ? 0 : 1,
                answeredCount,
                new Effects());
    }

    private void begin() {
        nodes.forEach(SlowLinkNode::start);
        await("a leader is elected", 120 * SECOND_NS, () -> 0, () -> client.isConnected() && areAlike());
        leader = nodes.get(client.nodeId() - 1);
        term = leader.raft().term();
        write(FIRST_COMMANDS, RegisterCommand.LENGTH);
    }

    /** Breaks the connections to all followers while long commands are on their way. */
    private void interrupt() {
        final int count = 1 + random.below(3);
        for (int i = 0; i < count; i++) {
            send(SlowLinkNode.COMMAND_BYTES);
        }
        final long untilNs = scheduler.nowNs() + random.between(0, SECOND_NS);
        await("time has passed", 0, () -> 0, () -> scheduler.nowNs() >= untilNs);
        for (final SlowLinkNode follower : followers()) {
            tcp.reset(SimSettings.hostOf(leader.nodeId()), SimSettings.hostOf(follower.nodeId()));
        }
        await(
                "interrupted commands are applied",
                0,
                () -> (long) (count + REPEATED_MESSAGES) * SlowLinkNode.COMMAND_BYTES + snapshotBytes(),
                () -> answeredCount == sentCount && areAlike());
    }

    private long snapshotBytes() {
        return nodes.stream().anyMatch(SlowLinkNode::hasAwaitedSnapshot) ? SlowLinkNode.STATE_BYTES : 0;
    }

    private List<SlowLinkNode> followers() {
        final List<SlowLinkNode> followers = new ArrayList<>(nodes);
        followers.remove(leader);
        return followers;
    }

    /** A follower misses long commands and returns. In some cases, the leader has no majority without it from then on. */
    private void catchUp(final boolean bySnapshot) {
        final List<SlowLinkNode> followers = followers();
        final SlowLinkNode late = followers.remove(random.below(followers.size()));
        final boolean isDiskSmall = bySnapshot && random.happens(0.3);
        if (isDiskSmall) {
            fillLogs();
        }
        late.stop();
        final long bytesBefore = sentBytes;
        write(3 + random.below(3), SlowLinkNode.COMMAND_BYTES);
        if (bySnapshot) {
            write(SlowLinkNode.TAIL_ENTRIES + 2 * SlowLinkNode.SNAPSHOT_ENTRIES, RegisterCommand.LENGTH);
        }
        await("the others apply the commands", 0, () -> 0, this::areAlike);
        final long missedBytes = sentBytes - bytesBefore;
        late.leaveRoom(isDiskSmall ? SlowLinkNode.STATE_BYTES / 2 : Long.MAX_VALUE);
        late.start();
        await("a follower finds its leader", 0, () -> SlowLinkNode.COMMAND_BYTES, late::hasFollowed);
        if (random.happens(0.5)) {
            followers.subList(0, (nodes.size() - 1) / 2).forEach(SlowLinkNode::stop);
        }
        send(RegisterCommand.LENGTH);
        await(
                "a follower catches up",
                isDiskSmall ? secondAttemptNs() : 0,
                () -> (long) REPEATED_MESSAGES * SlowLinkNode.COMMAND_BYTES
                        + snapshotBytes()
                        + (bySnapshot && late.hasAwaitedSnapshot() ? 0 : missedBytes),
                () -> answeredCount == sentCount && areAlike());
        late.leaveRoom(Long.MAX_VALUE);
        followers.forEach(SlowLinkNode::start);
        await("all nodes are alike", 0, () -> 0, this::areAlike);
    }

    /** Leaves entries in the logs that a snapshot contains, and that use more space than another snapshot needs. */
    private void fillLogs() {
        for (int bytes = 0; bytes < 3 * SlowLinkNode.STATE_BYTES / 2; bytes += SlowLinkNode.COMMAND_BYTES) {
            write(1, SlowLinkNode.COMMAND_BYTES);
        }
        write(3 * SlowLinkNode.SNAPSHOT_ENTRIES / 2, RegisterCommand.LENGTH);
        await(
                "the logs are filled",
                SECOND_NS,
                () -> 0,
                () -> areAlike() && nodes.stream().allMatch(SlowLinkNode::isSnapshotNew));
    }

    /** Returns the time that a node loses if its disk has no room for a snapshot at first. */
    private long secondAttemptNs() {
        return 5 * SECOND_NS + SLACK_ROUND_TRIPS * 2 * delayNs + SlowLinkNode.STATE_BYTES * SECOND_NS / bytesPerSecond;
    }

    /** Sends commands and waits for their answers. */
    private void write(final int count, final int length) {
        for (int i = 0; i < count; i++) {
            send(length);
        }
        final long bytes = (long) count * (length + SlowLinkNode.ENTRY_HEADER_BYTES);
        await("commands are answered", 0, () -> bytes, () -> answeredCount == sentCount);
    }

    private void send(final int length) {
        RegisterCommand.encode(command, 0, ++sentCount, 0, false, 0, Mishap.NONE);
        sentBytes += length + SlowLinkNode.ENTRY_HEADER_BYTES;
        await(
                "the client accepts a command",
                0,
                () -> 4L * SlowLinkNode.COMMAND_BYTES,
                () -> client.offerCommand(command, 0, length) >= 0);
    }

    private boolean areAlike() {
        final List<SlowLinkNode> running =
                nodes.stream().filter(SlowLinkNode::isRunning).toList();
        final long lastIndex = running.stream()
                .mapToLong(node -> node.raft().lastIndex())
                .max()
                .orElseThrow();
        if (!running.stream().allMatch(node -> node.raft().leaderId() != 0 && node.hasApplied(lastIndex))) {
            return false;
        }
        SimViolation.require(
                running.stream().mapToLong(SlowLinkNode::stateHash).distinct().count() == 1,
                "all nodes have the same state",
                "index=%d",
                lastIndex);
        return true;
    }

    /**
     * Lets time pass until a condition holds.
     *
     * @param extraNs additional time for it
     * @param bytes returns the number of bytes that must pass a link until then
     */
    private void await(final String what, final long extraNs, final LongSupplier bytes, final BooleanSupplier isDone) {
        final long startNs = scheduler.nowNs();
        final long slackNs = extraNs + SLACK_SECONDS * SECOND_NS + SLACK_ROUND_TRIPS * 2 * delayNs;
        while (!isDone.getAsBoolean()) {
            final long mostNs = slackNs + (long) (WASTE * (double) bytes.getAsLong() * SECOND_NS / bytesPerSecond);
            if (scheduler.nowNs() - startNs > mostNs) {
                throw new SimViolation(
                        IN_TIME,
                        "it takes too long until " + what + ": mostMs=" + mostNs / 1_000_000 + ", bytes="
                                + bytes.getAsLong() + ", " + link());
            }
            step();
        }
    }

    private void step() {
        scheduler.runUntil(scheduler.nowNs() + ROUND_NS);
        for (final SlowLinkNode node : nodes) {
            node.step();
            if (term != 0
                    && node.hasFollowed()
                    && (node.raft().leaderId() != leader.nodeId() || node.raft().term() != term)) {
                throw new SimViolation(
                        LEADER_STAYS,
                        "node=" + node.nodeId() + " has lost its leader=" + leader.nodeId() + ", " + link());
            }
        }
        client.poll();
    }

    private String link() {
        return "bytesPerSecond=" + bytesPerSecond + ", delayMs=" + delayNs / 1_000_000;
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        SimViolation.require(status == ResponseStatus.OK, NOTHING_REJECTED, "status=%s, %s", status, link());
        answeredCount++;
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        throw new IllegalStateException("no query was sent: sequence=" + sequence);
    }
}
