package io.balsa.consensus.explorer;

import io.balsa.consensus.ElectionTimeouts;
import io.balsa.consensus.InvariantViolation;
import io.balsa.consensus.simulation.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores every state of a node and every message once, with a number. It also remembers the result of each input in each state. */
final class Cores {
    /** Result of an input: the next state and the messages sent, as numbers. */
    record Outcome(int state, int[] sent, @Nullable Violation violation) {}

    private record Input(int state, long event, int clock) {}

    /**
     * Ignored fields. The random generator has no effect, because the election timeout is fixed. For the tick count, only differences
     * matter.
     */
    private static final Set<String> IGNORED = Set.of("randomState", "nowTick");

    private static final int[] NONE = {};

    private final ObjectGraph graph = new ObjectGraph(IGNORED);
    private final List<ExploredNode> states = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    private final Map<Long, Integer> stateNumbers = new HashMap<>();
    private final Map<Long, Integer> messageNumbers = new HashMap<>();
    private final Map<Input, Outcome> outcomes = new HashMap<>();
    private long runs;

    /** Returns the number of a state. */
    int add(final ExploredNode node) {
        return stateNumbers.computeIfAbsent(graph.fingerprint(node, ElectionTimeouts.now(node.raft())), key -> {
            states.add(node);
            return states.size() - 1;
        });
    }

    /** Returns a node in this state; the caller must not change it. */
    ExploredNode state(final int number) {
        return states.get(number);
    }

    Message message(final int number) {
        return messages.get(number);
    }

    int stateCount() {
        return states.size();
    }

    /** Returns the number of runs of a core. */
    long runs() {
        return runs;
    }

    /** Returns the result of an event. */
    Outcome step(final int state, final Event event, final int clock) {
        final Input input = new Input(state, event.packed(), clock);
        @Nullable Outcome outcome = outcomes.get(input);
        if (outcome == null) {
            outcome = run(graph.copy(states.get(state)), event, clock);
            outcomes.put(input, outcome);
        }
        return outcome;
    }

    private Outcome run(final ExploredNode node, final Event event, final int clock) {
        runs++;
        try {
            happen(node, event, clock);
            node.settle(clock);
        } catch (final Violation violation) {
            return new Outcome(-1, NONE, violation);
        } catch (final InvariantViolation | AssertionError broken) {
            return new Outcome(-1, NONE, new Violation("invariant: " + broken.getMessage()));
        }
        final Message[] taken = node.takeSent();
        final int[] sent = new int[taken.length];
        for (int i = 0; i < sent.length; i++) {
            final Message message = taken[i];
            sent[i] = messageNumbers.computeIfAbsent(graph.fingerprint(message, 0), key -> {
                messages.add(message);
                return messages.size() - 1;
            });
        }
        return new Outcome(add(node), sent, null);
    }

    private void happen(final ExploredNode node, final Event event, final int clock) {
        switch (event.kind()) {
            case DELIVER, DUPLICATE, OVERTAKE -> node.receive(messages.get(event.argument()));
            case PERSIST -> node.persist();
            case CRASH -> node.crash(false);
            case CRASH_WITH_LOG_WRITTEN -> node.crash(true);
            case LOSE_DISK -> node.loseDisk();
            case RESTORE -> node.restore(OldDisk.of(event));
            case COPY_LOG -> node.copyLog();
            case REVERT_LOG -> node.revertLog();
            case REPAIR_LOG -> node.repairLog();
            case INSTALL -> node.install(OldDisk.of(event));
            case MEET -> node.meet(3, OldDisk.of(event));
            case IGNORE_LEASES -> node.ignoreLeases();
            case FORBID_LEASE -> node.forbidLease(clock);
            case CAMPAIGN -> node.raft().campaign();
            case TIMEOUT -> node.timeOut();
            case TICK -> node.tick(clock);
            case PROPOSE -> node.propose();
            case CHANGE ->
                node.proposeMembership(Changes.changeOf(Changes.valueOf(event.argument())), event.argument());
            case AWAIT_LEADER -> node.awaitLeader(true);
            case APPLY_AGAIN -> node.awaitLeader(false);
            case TRANSFER -> node.raft().transferLeadership(event.argument());
            case TRANSFER_WITHOUT_TAIL -> node.raft().transferWithoutTail(event.argument());
            case ALLOW_REST -> node.allowRest();
            case ALLOW_FAILOVER -> node.allowFailover();
            case BACKLOG -> node.fallBehind();
            case KILL -> node.links().kill();
            case REFUSED -> node.onRefused();
            case ALLOW_REJOIN -> node.allowRejoin();
            case BEAT -> node.raft().tick();
            case REST_EARLY -> node.restEarly();
            case ANNOUNCE -> node.raft().rest().announceCommit(node);
            case LONG_MESSAGE -> node.receiveParts();
            case STEP_DOWN -> node.raft().stepDown();
            case ALLOW_LASTING, CUT, NOTICE_CUT, RELINK, SILENCE, CLOG ->
                node.links().happen(event, node.raft());
            case READ, FOLLOWER_READ -> node.read(event.argument(), false, clock);
            case LEASE_READ -> node.read(event.argument(), true, clock);
        }
    }
}
