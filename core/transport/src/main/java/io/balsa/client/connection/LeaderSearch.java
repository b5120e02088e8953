package io.balsa.client.connection;

import io.balsa.link.MemberAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which node the client tries next: the node that others report as the leader. Without such a hint, the client
 * follows the leads of its {@link GroupSearch}, or tries each member in turn.
 *
 * <p>The client knows the members from its settings and from the last leader that it reached. So the client can find the cluster even if
 * all the nodes in its settings have been replaced.
 *
 * <p>If a leader has just failed, other nodes often still report it as the leader. The client ignores such hints. It
 * also ignores hints that form a cycle, such as two nodes that name each other.
 *
 * <p>Threading: one owner.
 */
public final class LeaderSearch {
    private static final long AVOID_NS = 100_000_000L;
    private static final long FIRST_PAUSE_NS = 10_000_000L;
    private static final long MAX_PAUSE_NS = 50_000_000L;

    /**
     * Number of timed-out attempts after which the connect timeout doubles. It is more than two, because a single leader that hangs can
     * make two attempts time out. That must not slow down the search for the next leader.
     */
    private static final int LATE_PER_DOUBLING = 3;

    private static final int MOST_DOUBLINGS = 2;

    private final List<MemberAddress> configured;
    private final GroupSearch group = new GroupSearch();
    private List<MemberAddress> members;
    private int nextMember;

    private @Nullable MemberAddress hint;
    private int hintsFollowed;
    private @Nullable MemberAddress failed;
    private long failedNs;
    private int attempts;
    private int lateCount;
    private long pauseNs = FIRST_PAUSE_NS;

    public LeaderSearch(final List<MemberAddress> members) {
        configured = members;
        this.members = members;
    }

    /** Records the address of a leader, and the members that it has reported. */
    public void onMembers(final MemberAddress leader, final Collection<MemberAddress> others) {
        members = union(union(configured, others), List.of(leader));
        nextMember %= members.size();
        group.dropLeads();
    }

    /** Puts the members of a group before the other hosts, which may be many. */
    public void preferMembers(final Collection<MemberAddress> groupMembers) {
        final List<MemberAddress> preferred = new ArrayList<>(members);
        preferred.retainAll(groupMembers);
        members = union(preferred, members);
        nextMember = 0;
    }

    /** Adds hosts that may have the group. */
    public void onHosts(final Collection<MemberAddress> hosts) {
        members = union(members, hosts);
    }

    /** Returns the first list itself if it lacks nothing. That is the usual case when thousands of groups lose a host. */
    private static List<MemberAddress> union(final List<MemberAddress> first, final Collection<MemberAddress> second) {
        if (first.containsAll(second)) {
            return first;
        }
        final Set<MemberAddress> all = new LinkedHashSet<>(first);
        all.addAll(second);
        return List.copyOf(all);
    }

    /** Records the hosts that have the group, according to a host that denies it. */
    public void onGroupPresent(final List<MemberAddress> hosts) {
        onHosts(hosts);
        group.onPresent(hosts);
    }

    /** Records the hosts that lack the group, according to a host that denies it. The next round asks the same host for news. */
    public void onGroupAbsent(final MemberAddress reporter, final Set<MemberAddress> hosts) {
        if (group.onAbsent(reporter, hosts, members)) {
            nextMember = Math.max(0, members.indexOf(reporter));
        }
    }

    /**
     * Records that a host has no replica of the group. The group is unknown if that is known of all hosts, or if the rest stay silent. The count
     * then starts again. But the client always waits for the host on which it has last seen the group.
     *
     * @param askedNs time at which the client asked this host
     * @param patienceNs time to wait for silent hosts
     * @return the silent hosts if the group is unknown, otherwise null
     */
    public @Nullable List<MemberAddress> onGroupDenied(
            final MemberAddress host, final long askedNs, final long patienceNs) {
        return group.onDenied(host, members, askedNs, patienceNs);
    }

    /** Called when a host has a replica of the group. */
    public void onGroupKnown(final MemberAddress host) {
        group.onKnown(host);
    }

    /** Returns when the client asked the first of the hosts that have denied the group. */
    public long withoutGroupSinceNs() {
        return group.withoutGroupSinceNs();
    }

    public List<MemberAddress> members() {
        return members;
    }

    /**
     * Records a hint: the leader's address, as reported by the node that the client is connected to.
     *
     * @return whether to connect to it at once; if false, the client waits for a new hint from the current node, or tries another member
     */
    public boolean onHint(final MemberAddress address, final long nowNs) {
        final boolean dead = address.equals(failed) && nowNs - failedNs < AVOID_NS;
        if (dead || hintsFollowed >= members.size()) {
            return false;
        }
        hintsFollowed++;
        hint = address;
        return true;
    }

    /** Called when a node could not be reached, or stopped answering. */
    public void onFailed(final MemberAddress address, final long nowNs) {
        failed = address;
        failedNs = nowNs;
        group.onFailed(address);
    }

    /** Called when a node has not answered the handshake in time. */
    public void onLate() {
        lateCount = Math.min(lateCount + 1, MOST_DOUBLINGS * LATE_PER_DOUBLING);
    }

    /** Called when the leader, or a node chosen for queries, has answered the handshake. */
    public void onWelcomed() {
        lateCount = 0;
    }

    /**
     * Returns the time limit for the next connection attempt. It grows if attempts keep timing out, because the nodes may be far away or
     * busy.
     */
    public long connectTimeoutNs(final long firstNs) {
        final int doublings = lateCount / LATE_PER_DOUBLING;
        return firstNs > (Long.MAX_VALUE >> MOST_DOUBLINGS) ? firstNs : firstNs << doublings;
    }

    /** Called when the hints so far are outdated: the client has waited for a better one, or a node has seen a change of the leader. */
    public void forgetHints() {
        hintsFollowed = 0;
    }

    /** Called when the leader was found and has answered. */
    public void onFound() {
        hintsFollowed = 0;
        attempts = 0;
        pauseNs = FIRST_PAUSE_NS;
        failed = null;
    }

    /**
     * Returns the time to wait before the next attempt. The client pauses only after it has tried all members or all leads, and each pause is longer
     * than the last, up to a limit.
     */
    public long pauseNs() {
        if (hint != null || group.hasLead() || (attempts < members.size() && !group.isRoundOver())) {
            return 0;
        }
        attempts = 0;
        hintsFollowed = 0;
        final long pause = pauseNs;
        pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
        return pause;
    }

    /** Returns the next node to try. */
    public MemberAddress next() {
        final MemberAddress hinted = hint;
        if (hinted != null) {
            hint = null;
            return hinted;
        }
        attempts++;
        final MemberAddress lead = group.nextLead();
        if (lead != null) {
            return lead;
        }
        final MemberAddress member = members.get(nextMember);
        nextMember = nextMember + 1 < members.size() ? nextMember + 1 : 0;
        return member;
    }
}
