package io.balsa.simulation.safety;

/** Contains one checker for each property. The {@link NodeWatch} of each node and the clients pass events to them. */
public final class Checkers {
    private final CommittedLog committed = new CommittedLog();
    private final ElectionSafetyChecker electionSafety = new ElectionSafetyChecker();
    private final LogMatchingChecker logMatching = new LogMatchingChecker();
    private final LeaderCompletenessChecker leaderCompleteness = new LeaderCompletenessChecker(committed);
    private final StateMachineSafetyChecker stateMachineSafety = new StateMachineSafetyChecker(committed);
    private final ExactlyOnceChecker exactlyOnce = new ExactlyOnceChecker();
    private final SessionOrderChecker sessionOrder = new SessionOrderChecker();
    private final LeaderAppendOnlyChecker leaderAppendOnly;
    private final MonotonicCommitChecker monotonicCommit;
    private final DurabilityChecker durability;
    private final QuorumChecker quorum;
    private long lastMessageNs;

    public Checkers(final int nodeCount) {
        leaderAppendOnly = new LeaderAppendOnlyChecker(nodeCount);
        monotonicCommit = new MonotonicCommitChecker(nodeCount);
        durability = new DurabilityChecker(nodeCount);
        quorum = new QuorumChecker(nodeCount);
    }

    /** A node no longer has the data that it acknowledged, because its disk was damaged or replaced. */
    public void onDestroyed(final int nodeId) {
        onEntriesLost(nodeId);
        electionSafety.onDestroyed(nodeId);
        monotonicCommit.onDestroyed(nodeId);
    }

    /** A node need no longer have its entries, but it must remember its term and its vote. */
    public void onEntriesLost(final int nodeId) {
        durability.onDestroyed(nodeId);
        quorum.onDestroyed(nodeId);
    }

    void onMessage(final long nowNs) {
        lastMessageNs = nowNs;
    }

    /** Returns when a member last sent a message of this group. */
    public long lastMessageNs() {
        return lastMessageNs;
    }

    public CommittedLog committed() {
        return committed;
    }

    public ElectionSafetyChecker electionSafety() {
        return electionSafety;
    }

    LeaderAppendOnlyChecker leaderAppendOnly() {
        return leaderAppendOnly;
    }

    LogMatchingChecker logMatching() {
        return logMatching;
    }

    LeaderCompletenessChecker leaderCompleteness() {
        return leaderCompleteness;
    }

    public StateMachineSafetyChecker stateMachineSafety() {
        return stateMachineSafety;
    }

    MonotonicCommitChecker monotonicCommit() {
        return monotonicCommit;
    }

    public DurabilityChecker durability() {
        return durability;
    }

    public QuorumChecker quorum() {
        return quorum;
    }

    public ExactlyOnceChecker exactlyOnce() {
        return exactlyOnce;
    }

    public SessionOrderChecker sessionOrder() {
        return sessionOrder;
    }
}
