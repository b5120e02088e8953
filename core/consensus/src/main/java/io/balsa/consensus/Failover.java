package io.balsa.consensus;

import org.jspecify.annotations.Nullable;

/**
 * Replaces a leader that is <em>down</em> without waiting for the election timeout, and lets the best candidate win.
 *
 * <p>A peer is down if its connection has ended and a new one was refused. This is no proof of its death, because a firewall may do the
 * same. So safety rests on other facts:
 *
 * <ul>
 *   <li>A leader <em>marks</em> its leases: a read round below {@link ReadRounds#FIRST_MARKED} never gives it one. A follower that has seen no
 *       marked round for an election timeout has confirmed no lease that is still valid. Only then does it give up its leader early. A
 *       restart counts as a marked round. The leases of earlier leaders had ended before this one was elected.
 *   <li>The follower asks for pre-votes, and a voter that still has its leader ignores them. So a minority cannot depose a leader.
 * </ul>
 *
 * <p>All followers learn the news at the same moment, and would split their votes. So for one election timeout they hold a <em>contest</em>.
 * Each one asks for pre-votes, rejects worse candidates, and withdraws for a better one. The longer log is better, then the shorter backlog
 * of entries to apply, then the first choice of the owner, then the lower id. The {@code priority} of a pre-vote request carries the middle two, so
 * {@link RaftConfig#priority} must be 0.
 *
 * <p>After an election timeout, a voter opens a contest if it has the same log as the candidate, but a shorter backlog. It does so once per
 * term, so a voter that cannot win delays the candidate by only one attempt.
 *
 * <p>Threading: the owner of the {@link Raft}.
 *
 * @hidden only nodes and hosts use it
 */
public final class Failover {
    /** The priority in the requests of a member without these rules. */
    private static final int UNRANKED = 0;

    /** A backlog below this number of entries is normal. Above it, each doubling lowers the readiness by one. */
    private static final int NORMAL_BACKLOG = 64;

    /** The first tick of a contest may come at once, so this is one whole tick. */
    private static final int RIVAL_TICKS = 2;

    /** A request for a pre-vote in the next term. */
    private record Bid(int nodeId, int priority, long lastIndex, long lastTerm) {
        boolean hasLogOf(final Bid other) {
            return lastIndex == other.lastIndex && lastTerm == other.lastTerm;
        }

        boolean beats(final Bid other) {
            if (!hasLogOf(other)) {
                return lastTerm == other.lastTerm ? lastIndex > other.lastIndex : lastTerm > other.lastTerm;
            }
            return other.priority != UNRANKED
                    && (priority == other.priority ? nodeId < other.nodeId : priority > other.priority);
        }

        boolean isReadierThan(final Bid other) {
            return hasLogOf(other) && other.priority != UNRANKED && priority / 2 > other.priority / 2;
        }
    }

    private final RaftState state;
    private final Roles roles;

    /** When this node last saw a new marked round. */
    private long markedAtTick;

    /** When the contest began, if there was one since the term or the leader last changed. */
    private long contestAtTick = Roles.NEVER;
    /** Twice the readiness, plus 1 in a contest in which this node is the first choice. */
    private int priority = priorityOf(0);
    /** The candidate for which this node has withdrawn, 0 for none. */
    private int betterId;
    /** The best request that this node has ignored. Its sender may have learned a moment earlier that the leader is down. */
    private @Nullable Bid ignored;

    Failover(final RaftState state, final Roles roles, final long markedAtTick) {
        this.state = state;
        this.roles = roles;
        this.markedAtTick = markedAtTick;
    }

    /**
     * Reports that the connection to a peer has ended, and that a new one was refused.
     *
     * @param isFirstChoice whether this node should win against candidates that are otherwise equal
     */
    public void onPeerDown(final int peerId, final boolean isFirstChoice) {
        if (peerId != state.leaderId() || roles.isLeader() || !state.config().checkQuorum()) {
            return;
        }
        if (isRecent(markedAtTick)) {
            return;
        }
        roles.abandonLeader();
        priority |= isFirstChoice ? 1 : 0;
        openContest();
        final Bid early = ignored;
        ignored = null;
        // The request may be outdated. After a rejection, its sender would ignore the grant for its next request.
        if (early != null && !isWorse(early)) {
            onPreVote(early.nodeId, early.priority, early.lastIndex, early.lastTerm);
        }
    }

    private boolean isWorse(final Bid bid) {
        return !state.isUpToDate(bid.lastIndex, bid.lastTerm) || (mayCampaign() && ownBid().beats(bid));
    }

    private Bid ownBid() {
        return new Bid(state.nodeId(), priority, state.lastIndex(), state.lastTerm());
    }

    /**
     * Reports how many entries of the log this node has not applied. Call it before a vote request, and before a drain without a leader. It
     * has no effect during a contest, because two candidates must agree on which of them is better.
     */
    public void onBacklog(final long entryCount) {
        if (!isContestOpen()) {
            priority = priorityOf(entryCount);
        }
    }

    private static int priorityOf(final long backlog) {
        return 2 * Long.numberOfLeadingZeros(Math.max(0, backlog) / NORMAL_BACKLOG);
    }

    /** Reports ticks that have passed during a {@link Rest}. The core does not count them, but a lease runs out all the same. */
    public void onRested(final long ticks) {
        markedAtTick -= ticks;
    }

    /** Returns whether this node is in a contest. The other members may then be waiting for its requests. */
    public boolean isContestOpen() {
        return isRecent(contestAtTick);
    }

    /**
     * Returns whether a majority of pre-votes is not enough yet. With five voters, two candidates can each get one before they hear of each
     * other, and then split the votes. So all but the first choice wait a moment unless only one pre-vote, that of the old leader, is missing.
     */
    boolean awaitsRival(final int missingGrants) {
        return missingGrants > 1 && priority % 2 == 0 && roles.timer().now() - contestAtTick < RIVAL_TICKS;
    }

    private boolean isRecent(final long tick) {
        return roles.timer().now() - tick < state.config().electionTicks();
    }

    int priority() {
        return priority;
    }

    void onFirstStart() {
        markedAtTick = Roles.NEVER;
    }

    void onNewRound(final long readRound) {
        if (readRound >= ReadRounds.FIRST_MARKED) {
            markedAtTick = roles.timer().now();
        }
    }

    /** Called when the term has changed, or a leader was found. */
    void reset() {
        contestAtTick = Roles.NEVER;
        priority &= ~1;
        betterId = 0;
        ignored = null;
    }

    /** The next process of that peer does not wait for an answer. */
    void onUnreachable(final int peerId) {
        if (ignored != null && ignored.nodeId == peerId) {
            ignored = null;
        }
    }

    /** Handles a request for a pre-vote in the next term. */
    void onPreVote(final int from, final int bidPriority, final long lastIndex, final long lastTerm) {
        final long term = state.term() + 1;
        final Bid bid = new Bid(from, bidPriority, lastIndex, lastTerm);
        if (!roles.hearCandidate(from, term, true, false, lastIndex, lastTerm)) {
            if (ignored == null || ignored.nodeId == from || bid.beats(ignored)) {
                ignored = bid;
            }
            return;
        }
        final Bid own = ownBid();
        if (contestAtTick == Roles.NEVER && mayCampaign() && own.isReadierThan(bid)) {
            openContest();
        }
        final boolean outranks = isContestOpen() && mayCampaign() && own.beats(bid);
        final boolean isGranted = roles.voter().onRequest(from, term, true, outranks, lastIndex, lastTerm);
        if (isGranted && isContestOpen() && state.role() == Role.PRE_CANDIDATE) {
            betterId = from;
            roles.becomeFollower(state.term(), 0);
        } else if (outranks && from == betterId) {
            // This node has withdrawn because of an outdated request.
            campaign();
        }
    }

    private void openContest() {
        contestAtTick = roles.timer().now();
        campaign();
    }

    private void campaign() {
        betterId = 0;
        if (mayCampaign()) {
            roles.campaign(true, false);
        }
    }

    private boolean mayCampaign() {
        return !roles.isLeader() && roles.isPromotable() && !roles.isFirstElectionDelayed();
    }
}
