package io.balsa.consensus.explorer;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Describes an exploration: the cluster, and how often each event may happen.
 *
 * @param nodes number of nodes
 * @param membership first membership
 * @param changes membership changes that are proposed, in order
 * @param warm whether the exploration starts with node 1 as leader and no message in flight
 * @param prologue events before the exploration; the argument of a delivery is the sender of its oldest message
 * @param syncs whether a write becomes durable only after some time; otherwise, it is durable at once
 * @param reorders whether messages between two nodes may change their order; otherwise, an overtaken message is lost
 * @param window most messages in flight between two nodes; beyond that, the oldest ones are lost
 * @param leases whether leases are enabled; elections then start through timeouts
 * @param preVotes whether candidates first ask for pre-votes
 * @param budget how often each kind of event may happen; kinds that are missing never happen
 */
record Plan(
        String name,
        int nodes,
        Membership membership,
        List<MembershipChange> changes,
        boolean warm,
        List<Event> prologue,
        boolean syncs,
        boolean reorders,
        int window,
        boolean leases,
        boolean preVotes,
        Map<Kind, Integer> budget) {
    static final int ELECTION_TICKS = 3;
    static final int TICK_NS = 100;
    /** A tick of a clock that is one percent faster than the clock of the lease. */
    static final int FAST_TICK_NS = 99;

    /** Only node 1 has an entry, and node 3 is the leader of the next term with a different entry. */
    static final List<Event> DIVIDED = List.of(
            new Event(Kind.PROPOSE, 1, 0),
            new Event(Kind.CAMPAIGN, 3, 0),
            new Event(Kind.DELIVER, 2, 3),
            new Event(Kind.DELIVER, 3, 2));

    /** Elections, with every possible loss of unsynced writes. */
    static Plan election(final int nodes) {
        return new Plan(
                "election",
                nodes,
                all(nodes),
                List.of(),
                false,
                List.of(),
                true,
                true,
                2,
                false,
                false,
                budget(2, 0, 1, 1));
    }

    /** Entries are written, overwritten and written again, with late syncs. */
    static Plan storage(final int nodes) {
        return new Plan(
                "storage",
                nodes,
                all(nodes),
                List.of(),
                true,
                List.of(),
                true,
                false,
                1,
                false,
                false,
                budget(1, 1, 1, 0));
    }

    /** Leaders of several terms, each with its own entries (paper, from figure 8 (b) on). */
    static Plan replication(final int nodes) {
        return new Plan(
                "replication",
                nodes,
                all(nodes),
                List.of(),
                true,
                DIVIDED,
                false,
                false,
                1,
                false,
                false,
                budget(2, 0, 0, 0));
    }

    /** A node loses its disk between the leaders of two terms. */
    static Plan loss(final int nodes) {
        final Map<Kind, Integer> budget = budget(1, 0, 1, 0);
        budget.put(Kind.LOSE_DISK, 1);
        return new Plan("loss", nodes, all(nodes), List.of(), true, DIVIDED, false, false, 1, false, false, budget);
    }

    /** A joint membership whose halves have no node in common. */
    static Plan joint(final int nodes) {
        final int[] others = new int[nodes - 1];
        for (int i = 0; i < others.length; i++) {
            others[i] = i + 2;
        }
        final Membership membership = Membership.of(new int[] {1}, others, new int[0], new int[0], true);
        return new Plan(
                "joint",
                nodes,
                membership,
                List.of(),
                false,
                List.of(),
                false,
                false,
                2,
                false,
                false,
                budget(3, 1, 0, 1));
    }

    /** Nodes join and leave, one at a time and several together, with a read through a round of messages. */
    static Plan membership(final int nodes) {
        final Map<Kind, Integer> budget = budget(2, 0, 1, 0);
        budget.put(Kind.CHANGE, 2);
        budget.put(Kind.READ, 1);
        final int[] voters = new int[nodes - 1];
        for (int i = 0; i < voters.length; i++) {
            voters[i] = i + 1;
        }
        final List<MembershipChange> changes = List.of(
                MembershipChange.of(MembershipChange.Operation.ADD_VOTER, nodes),
                MembershipChange.builder().remove(1).addLearner(2).build());
        return new Plan(
                "membership",
                nodes,
                Membership.ofVoters(voters),
                changes,
                true,
                List.of(),
                false,
                false,
                1,
                false,
                false,
                budget);
    }

    /** Two of three voters are removed, one after the other, while a node applies nothing and may still campaign. */
    static Plan awaiting() {
        final Map<Kind, Integer> budget =
                Map.of(Kind.AWAIT_LEADER, 1, Kind.APPLY_AGAIN, 1, Kind.CHANGE, 2, Kind.CAMPAIGN, 1, Kind.PROPOSE, 1);
        final List<MembershipChange> changes = List.of(
                MembershipChange.of(MembershipChange.Operation.REMOVE, 3),
                MembershipChange.of(MembershipChange.Operation.REMOVE, 2));
        return new Plan("awaiting", 3, all(3), changes, true, List.of(), false, false, 1, false, false, budget);
    }

    /** Leadership transfers, and reads through leases. */
    static Plan lease(final int nodes) {
        final Map<Kind, Integer> budget = budget(0, 0, 0, 0);
        budget.put(Kind.TIMEOUT, 1);
        budget.put(Kind.TRANSFER, 2);
        budget.put(Kind.LEASE_READ, 1);
        return new Plan("lease", nodes, all(nodes), List.of(), true, List.of(), false, false, 2, true, false, budget);
    }

    /** A lease runs out tick by tick, while the followers time out. Without pre-votes, each would vote for itself. */
    static Plan expiry(final int nodes) {
        final Map<Kind, Integer> budget = Map.of(Kind.TICK, (nodes / 2 + 1) * ELECTION_TICKS, Kind.LEASE_READ, 1);
        return new Plan("expiry", nodes, all(nodes), List.of(), true, List.of(), false, false, 1, true, true, budget);
    }

    /** A majority restarts during a lease. */
    static Plan restart(final int nodes) {
        final Map<Kind, Integer> budget = Map.of(Kind.CRASH, nodes / 2 + 1, Kind.CAMPAIGN, 1, Kind.LEASE_READ, 1);
        return new Plan("restart", nodes, all(nodes), List.of(), true, List.of(), false, false, 1, true, false, budget);
    }

    /**
     * Five nodes in three terms. Node 1 is still in term 2, and an append from the leader of term 3 is on its way to it. The leader of term
     * 4 has committed a different entry with the same index.
     */
    static Plan stale() {
        final List<Event> prologue = new ArrayList<>();
        addElection(2, 1, 3, prologue);
        prologue.add(new Event(Kind.DELIVER, 1, 2));
        addRefusal(5, 3, prologue);
        addElection(5, 3, 4, prologue);
        addRefusal(2, 3, prologue);
        addElection(2, 3, 4, prologue);
        for (final int follower : new int[] {3, 5}) {
            // A rejection, and an append for each term.
            addExchange(2, follower, prologue);
            addExchange(2, follower, prologue);
            addExchange(2, follower, prologue);
        }
        return new Plan(
                "stale", 5, all(5), List.of(), true, prologue, false, false, 1, false, true, budget(1, 0, 0, 0));
    }

    /** A node asks another one for its vote, is rejected and learns of a later term. */
    private static void addRefusal(final int candidate, final int voter, final List<Event> events) {
        events.add(new Event(Kind.CAMPAIGN, candidate, 0));
        addExchange(candidate, voter, events);
    }

    /** Two nodes elect another one, after a pre-vote. */
    private static void addElection(final int leader, final int voter, final int other, final List<Event> events) {
        events.add(new Event(Kind.CAMPAIGN, leader, 0));
        for (final int asked : new int[] {voter, other, voter, other}) {
            addExchange(leader, asked, events);
        }
    }

    /** Delivers the oldest message from one node to another, and the answer. */
    static void addExchange(final int from, final int to, final List<Event> events) {
        events.add(new Event(Kind.DELIVER, to, from));
        events.add(new Event(Kind.DELIVER, from, to));
    }

    /** Returns all plans. */
    static List<Plan> all() {
        final List<Plan> plans = new ArrayList<>(List.of(
                election(3),
                storage(3),
                replication(3),
                loss(3),
                joint(3),
                membership(3),
                lease(3),
                expiry(3),
                restart(3),
                stale(),
                awaiting()));
        plans.addAll(RecoveryPlans.all());
        plans.addAll(RestPlans.all());
        plans.addAll(FailoverPlans.all());
        return plans;
    }

    /** Returns the plan with a name, for this number of nodes unless the plan defines its own. */
    static Plan of(final String name, final int nodes) {
        return switch (name) {
            case "election" -> election(nodes);
            case "storage" -> storage(nodes);
            case "replication" -> replication(nodes);
            case "loss" -> loss(nodes);
            case "joint" -> joint(nodes);
            case "membership" -> membership(nodes);
            case "lease" -> lease(nodes);
            case "expiry" -> expiry(nodes);
            case "restart" -> restart(nodes);
            case "stale" -> stale();
            default ->
                all().stream()
                        .filter(plan -> plan.name.equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("no such plan: name=" + name + ", plans=" + names()));
        };
    }

    static List<String> names() {
        final List<String> names = new ArrayList<>();
        all().forEach(plan -> names.add(plan.name));
        return names;
    }

    /** Returns whether the nodes start with two histories, so that only the properties of {@link Forks} hold. */
    boolean isForked() {
        for (final Event event : prologue) {
            if (event.kind() == Kind.RESTORE && OldDisk.of(event).isFork()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the nodes may rest. No message is then lost because of the window. */
    boolean rests() {
        return window == Integer.MAX_VALUE;
    }

    /** Returns whether events of a kind need no budget, because they only finish what another event has begun. */
    static boolean isFree(final Kind kind) {
        return kind == Kind.DELIVER || kind == Kind.PERSIST || kind == Kind.NOTICE_CUT || kind == Kind.RELINK;
    }

    int budgetOf(final Kind kind) {
        return budget.getOrDefault(kind, isFree(kind) ? (int) Byte.MAX_VALUE : 0);
    }

    RaftConfig configOf(final int nodeId) {
        return RaftConfig.builder(nodeId)
                .ticks(ELECTION_TICKS, ELECTION_TICKS + 1, 1)
                .preVote(preVotes)
                .checkQuorum(leases)
                .leaseDurationNs(leases ? RaftConfig.safeLeaseNs(ELECTION_TICKS, TICK_NS) : 0)
                .maxInflightAppends(2)
                .eagerCommit(false)
                .build();
    }

    private static Membership all(final int nodes) {
        final int[] voters = new int[nodes];
        for (int i = 0; i < nodes; i++) {
            voters[i] = i + 1;
        }
        return Membership.ofVoters(voters);
    }

    private static Map<Kind, Integer> budget(
            final int campaigns, final int proposals, final int crashes, final int duplicates) {
        final Map<Kind, Integer> budget = new EnumMap<>(Kind.class);
        budget.put(Kind.CAMPAIGN, campaigns);
        budget.put(Kind.PROPOSE, proposals);
        budget.put(Kind.CRASH, crashes);
        budget.put(Kind.CRASH_WITH_LOG_WRITTEN, crashes);
        budget.put(Kind.DUPLICATE, duplicates);
        return budget;
    }
}
