package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.simulation.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of all nodes, all messages in flight, and the used part of the budget. Immutable. */
final class World {
    private final Plan plan;
    private final Cores cores;
    private final int[] states;
    /** Grouped by sender and receiver. Within a group, in the order of sending, or by number if messages may change their order. */
    private final int[] underWay;

    private final byte[] spent;
    private final int clock;
    private final CommitHistory history;

    private World(
            final Plan plan,
            final Cores cores,
            final int[] states,
            final int[] underWay,
            final byte[] spent,
            final int clock,
            final CommitHistory history) {
        this.plan = plan;
        this.cores = cores;
        this.states = states;
        this.underWay = underWay;
        this.spent = spent;
        this.clock = clock;
        this.history = history;
    }

    /** Returns a world with new nodes. */
    static World first(final Plan plan, final Cores cores) {
        final int[] states = new int[plan.nodes()];
        for (int i = 0; i < states.length; i++) {
            states[i] = cores.add(new ExploredNode(plan.configOf(i + 1), plan.membership(), plan.syncs()));
        }
        return new World(plan, cores, states, new int[0], new byte[Kind.values().length], 0, CommitHistory.NONE);
    }

    /** Returns this world with an unused budget. */
    World refreshed() {
        return new World(plan, cores, states, underWay, new byte[spent.length], clock, history);
    }

    ExploredNode node(final int nodeId) {
        return cores.state(states[nodeId - 1]);
    }

    boolean isQuiet() {
        return underWay.length == 0;
    }

    boolean isQuietBetween(final int one, final int other) {
        return Arrays.stream(underWay).noneMatch(message -> isBetween(message, one, other));
    }

    private boolean isBetween(final int message, final int one, final int other) {
        return linkOf(message) == (one << 8 | other) || linkOf(message) == (other << 8 | one);
    }

    /** Returns an event that delivers a message or completes a write, for the time before the exploration. */
    @Nullable
    Event anyProgress() {
        for (int id = 1; id <= states.length; id++) {
            if (node(id).hasWrites()) {
                return new Event(Kind.PERSIST, id, 0);
            }
        }
        return isQuiet() ? null : delivery(Kind.DELIVER, underWay[0]);
    }

    /** Returns the event that delivers the oldest message from one node to another. */
    Event oldest(final int from, final int to) {
        for (final int message : underWay) {
            if (linkOf(message) == (from << 8 | to)) {
                return delivery(Kind.DELIVER, message);
            }
        }
        throw new IllegalStateException("no message is under way: from=" + from + ", to=" + to);
    }

    /** Returns the event that delivers the newest message from one node to another. */
    Event newest(final int from, final int to) {
        return delivery(
                Kind.DELIVER,
                Arrays.stream(underWay)
                        .filter(message -> linkOf(message) == (from << 8 | to))
                        .reduce((older, newer) -> newer)
                        .orElseThrow());
    }

    /** Returns all possible events. */
    List<Event> events() {
        final List<Event> events = new ArrayList<>();
        for (int i = 0; i < underWay.length; i++) {
            if (plan.rests() ? firstOfLink(underWay, i) == i : i == 0 || underWay[i] != underWay[i - 1]) {
                events.add(delivery(Kind.DELIVER, underWay[i]));
                if (mayHappen(Kind.DUPLICATE)) {
                    events.add(delivery(Kind.DUPLICATE, underWay[i]));
                }
            }
        }
        for (int id = 1; id <= states.length; id++) {
            addEventsOf(id, events);
            if (plan.rests()) {
                addRestEventsOf(id, events);
            }
        }
        return events;
    }

    private void addRestEventsOf(final int id, final List<Event> events) {
        final boolean leads = node(id).raft().isLeader();
        addIf(leads && !node(id).isResting(), Kind.BEAT, id, 0, events);
        addIf(leads && !node(id).isResting(), Kind.REST_EARLY, id, 0, events);
        addIf(node(id).raft().rest().owesCommit(), Kind.ANNOUNCE, id, 0, events);
        addIf(!leads && node(id).isResting(), Kind.LONG_MESSAGE, id, 0, events);
        addIf(leads, Kind.STEP_DOWN, id, 0, events);
        addIf(!leads, Kind.FOLLOWER_READ, id, history.committedIndex(), events);
        for (int peerId = 1; peerId <= states.length; peerId++) {
            if (peerId != id) {
                final boolean isCut = node(id).links().isCut(peerId);
                final boolean isCutThere = node(peerId).links().isCut(id);
                addIf(!isCut, isCutThere ? Kind.NOTICE_CUT : Kind.CUT, id, peerId, events);
                final boolean isKilled =
                        node(id).links().isKilled() || node(peerId).links().isKilled();
                addIf(isCut && isCutThere && id < peerId && !isKilled, Kind.RELINK, id, peerId, events);
                addIf(!isCut, Kind.SILENCE, id, peerId, events);
                addIf(!isCut, Kind.CLOG, id, peerId, events);
            }
        }
    }

    private void addEventsOf(final int id, final List<Event> events) {
        final ExploredNode node = node(id);
        final boolean leads = node.raft().isLeader();
        addIf(node.hasWrites(), Kind.PERSIST, id, 0, events);
        addIf(true, Kind.CRASH, id, 0, events);
        addIf(node.hasWrites(), Kind.CRASH_WITH_LOG_WRITTEN, id, 0, events);
        addIf(node.durableLog().lastIndex() > 0, Kind.LOSE_DISK, id, 0, events);
        addIf(!leads && node.raft().commitIndex() == 0, Kind.INSTALL, id, OldDisk.COMMITTED.ordinal(), events);
        addIf(node.hasMarkAfterCopy(), Kind.REVERT_LOG, id, 0, events);
        addIf(node.hasMarkAfterCopy(), Kind.REPAIR_LOG, id, 0, events);
        addIf(true, node.awaitsLeader() ? Kind.APPLY_AGAIN : Kind.AWAIT_LEADER, id, 0, events);
        addIf(!leads, Kind.CAMPAIGN, id, 0, events);
        addIf(true, Kind.TIMEOUT, id, 0, events);
        addIf(!leads, Kind.TICK, id, 0, events);
        if (!leads) {
            addRefusal(node, events);
            return;
        }
        addIf(true, Kind.KILL, id, 0, events);
        addIf(true, Kind.PROPOSE, id, 0, events);
        if (mayHappen(Kind.CHANGE)) {
            final int number = Changes.numberOf(plan.changes().get(spent[Kind.CHANGE.ordinal()]));
            events.add(new Event(Kind.CHANGE, id, number));
        }
        for (int target = 1; target <= states.length; target++) {
            addIf(true, Kind.TRANSFER, id, target, events);
            addIf(target != id, Kind.TRANSFER_WITHOUT_TAIL, id, target, events);
        }
        addIf(true, Kind.READ, id, history.committedIndex(), events);
        addIf(true, Kind.LEASE_READ, id, history.committedIndex(), events);
    }

    /** Without links, a refusal may come at any time, and older messages of the leader may still follow it. */
    private void addRefusal(final ExploredNode node, final List<Event> events) {
        final int leaderId = node.raft().leaderId();
        if (node.hasFailover() && leaderId != 0) {
            final boolean isCut = !plan.rests() || node.links().isCut(leaderId);
            addIf(isCut, Kind.REFUSED, node.id(), 0, events);
        }
    }

    /** Returns how often a kind of event has happened since the prologue. */
    int spent(final Kind kind) {
        return spent[kind.ordinal()];
    }

    private void addIf(
            final boolean possible, final Kind kind, final int id, final int argument, final List<Event> events) {
        if (possible && mayHappen(kind)) {
            events.add(new Event(kind, id, argument));
        }
    }

    private boolean mayHappen(final Kind kind) {
        return spent[kind.ordinal()] < plan.budgetOf(kind);
    }

    private Event delivery(final Kind kind, final int message) {
        return new Event(kind, cores.message(message).to(), message);
    }

    /**
     * Returns the world after an event.
     *
     * @throws Violation if a property is violated there
     */
    World after(final Event event) {
        World next = afterStep(event);
        if (plan.rests()) {
            if (event.kind() == Kind.RELINK) {
                next = next.afterStep(new Event(Kind.RELINK, event.argument(), event.nodeId()));
            }
            next = next.withoutLostMessages();
            Links.check(next, states.length);
        }
        FailoverPlans.check(plan, next);
        return next;
    }

    private World withoutLostMessages() {
        final int[] left = Arrays.stream(underWay)
                .filter(number -> !node(cores.message(number).to())
                        .links()
                        .isCut(cores.message(number).from()))
                .toArray();
        return new World(plan, cores, states, left, spent, clock, history);
    }

    private World afterStep(final Event event) {
        final int nextClock = clockAt(event);
        final int position = event.nodeId() - 1;
        final Cores.Outcome outcome = cores.step(states[position], event, nextClock);
        if (outcome.violation() != null) {
            throw outcome.violation();
        }
        final int[] nextStates = states.clone();
        nextStates[position] = outcome.state();
        int[] nextUnderWay = event.kind() == Kind.DELIVER ? without(event.argument()) : underWay;
        for (final int message : outcome.sent()) {
            nextUnderWay = with(nextUnderWay, message);
        }
        final byte[] nextSpent = spent.clone();
        if (!Plan.isFree(event.kind())) {
            nextSpent[event.kind().ordinal()]++;
        }
        final ExploredNode[] nodes = new ExploredNode[states.length];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = cores.state(nextStates[i]);
        }
        final boolean isForked = plan.isForked();
        if (isForked && event.kind() != Kind.RESTORE) {
            Forks.check(node(event.nodeId()), nodes[position], nodes);
        }
        if (isForked && event.kind() == Kind.DELIVER) {
            Forks.checkTransfer(node(event.nodeId()), cores.message(event.argument()), nodes[position]);
        }
        final CommitHistory nextHistory =
                isForked || outcome.state() == states[position] ? history : history.after(nodes[position], nodes);
        return new World(plan, cores, nextStates, nextUnderWay, nextSpent, nextClock, nextHistory);
    }

    /** Time passes only when it must, which is the worst case for a lease. */
    private int clockAt(final Event event) {
        return switch (event.kind()) {
            case TIMEOUT -> clock + Plan.ELECTION_TICKS * Plan.TICK_NS;
            case TICK -> (int) Math.max(clock, node(event.nodeId()).nextTickNs());
            default -> clock;
        };
    }

    /** If messages keep their order, the arrival of this one means that earlier ones are lost. */
    private int[] without(final int message) {
        int at = 0;
        while (underWay[at] != message) {
            at++;
        }
        return cut(underWay, plan.reorders() ? at : firstOfLink(underWay, at), at + 1);
    }

    private int[] with(final int[] before, final int message) {
        int at = before.length;
        while (at > 0 && isBefore(message, before[at - 1])) {
            at--;
        }
        final int[] more = Arrays.copyOf(before, before.length + 1);
        System.arraycopy(before, at, more, at + 1, before.length - at);
        more[at] = message;
        final int first = firstOfLink(more, at);
        int last = at;
        while (last + 1 < more.length && linkOf(more[last + 1]) == linkOf(message)) {
            last++;
        }
        return last - first < plan.window() ? more : cut(more, first, first + 1);
    }

    private int firstOfLink(final int[] messages, final int position) {
        int first = position;
        while (first > 0 && linkOf(messages[first - 1]) == linkOf(messages[position])) {
            first--;
        }
        return first;
    }

    private static int[] cut(final int[] messages, final int from, final int to) {
        final int[] rest = Arrays.copyOf(messages, messages.length - (to - from));
        System.arraycopy(messages, to, rest, from, messages.length - to);
        return rest;
    }

    private boolean isBefore(final int message, final int other) {
        final int link = linkOf(message);
        final int otherLink = linkOf(other);
        return link < otherLink || (plan.reorders() && link == otherLink && message < other);
    }

    private int linkOf(final int number) {
        final Message message = cores.message(number);
        return message.from() << 8 | message.to();
    }

    /** Returns a 64-bit fingerprint of the world. */
    long fingerprint() {
        long hash = ObjectGraph.mix(history.fingerprint(), clock);
        for (final int state : states) {
            hash = ObjectGraph.mix(hash, state);
        }
        for (final int message : underWay) {
            hash = ObjectGraph.mix(hash, message);
        }
        for (final byte count : spent) {
            hash = ObjectGraph.mix(hash, count);
        }
        return hash;
    }

    @Override
    public String toString() {
        final StringBuilder out = new StringBuilder();
        for (int id = 1; id <= states.length; id++) {
            out.append(node(id)).append('\n');
        }
        return out.toString();
    }
}
