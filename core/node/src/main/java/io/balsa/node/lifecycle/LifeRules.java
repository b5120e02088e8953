package io.balsa.node.lifecycle;

import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.FoundingProof;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.Origin;
import io.balsa.node.lifecycle.Holding.Beginning;
import io.balsa.node.replica.peers.Descent;
import java.util.stream.IntStream;
import org.agrona.collections.Hashing;

/**
 * Decides whether a host gets a replica under an id. It never founds an id that another host holds, or that has been used before. Only a
 * restore brings an ended group back.
 *
 * <p>Threading: pure.
 *
 * @param own what the host has
 * @param inventory the host's copy
 */
public record LifeRules(int hostId, int groupId, Holding own, Inventory inventory) {
    public Ruling decide(final Request request, final Evidence evidence) {
        return switch (request) {
            case Request.Create(Membership members) -> create(members, evidence);
            case Request.Join(Membership firstMembers, long origin) -> join(firstMembers, origin);
            case Request.Invite(long origin) -> isInvited(origin) ? Ruling.JOIN : Ruling.NOTHING;
            case Request.Follow(Membership _, boolean isWitness) -> follow(isWitness, evidence);
            case Request.CheckSplit(Membership members, Descent descent) -> checkSplit(members, descent, evidence);
            case Request.Split(Membership members, Descent descent, boolean hasState) ->
                split(members, descent, hasState);
            case Request.Restore restore -> restore(restore, evidence);
        };
    }

    private Ruling create(final Membership members, final Evidence evidence) {
        final boolean isHeld = otherHolders().findAny().isPresent();
        if (own.life().hasReplica()) {
            final boolean mayBeRestored =
                    own.beginning() == Beginning.RESTORED || (own.beginning() == Beginning.UNKNOWN && isHeld);
            return mayBeRestored || own.firstMembers().equals(members) ? Ruling.NOTHING : Ruling.REFUSE_TAKEN;
        }
        if (own.life().hasLeft() && isHeld) {
            return Ruling.NOTHING;
        }
        if (evidence.proof() == null) {
            return Ruling.WAIT;
        }
        if (own.life() == GroupLife.ENDED) {
            return isHeld && inventory.endOf(groupId) > 0 ? Ruling.NOTHING : Ruling.REFUSE_ENDED;
        }
        if (own.life().hasLeft()) {
            return Ruling.REFUSE_REMOVED;
        }
        if (own.life() == GroupLife.LOST && evidence.sighting().compareTo(Sighting.FOREIGN) < 0) {
            return Ruling.JOIN;
        }
        return switch (evidence.sighting()) {
            case RIVAL, CLAIMED -> Ruling.REFUSE_TAKEN;
            // If this host is a member, the leader invites it.
            case FOREIGN -> Ruling.NOTHING;
            case MEMBER -> Ruling.JOIN;
            // This host may have lost its disk, and a silent member may have committed entries with it.
            case FELLOW -> evidence.proof() == Verdict.MEMBERS_SILENT ? Ruling.WAIT : Ruling.FOUND;
            case RECORDED -> besideSilentHolders(members);

            case NONE ->
                switch (evidence.proof()) {
                    case PROVEN -> Ruling.FOUND;
                    case CLUSTER_EXISTS -> Ruling.REFUSE_NO_DATA;
                    case MEMBERS_SILENT, ORDER_MISSING -> Ruling.WAIT;
                };
        };
    }

    /** No caller has asked for this replica, so it only completes a creation, and only with full proof. */
    private Ruling follow(final boolean isWitness, final Evidence evidence) {
        if (own.life() != GroupLife.UNKNOWN || !isWitness) {
            return Ruling.NOTHING;
        }
        if (evidence.proof() == null) {
            return Ruling.WAIT;
        }
        return evidence.sighting() == Sighting.FELLOW && evidence.proof() == Verdict.PROVEN
                ? Ruling.FOUND
                : Ruling.NOTHING;
    }

    /** Holders among the members may wait for this host's vote, or may have a restored group. Only they can tell. */
    private Ruling besideSilentHolders(final Membership members) {
        if (otherHolders().anyMatch(id -> !members.contains(id))) {
            return Ruling.NOTHING;
        }
        return inventory.knows(groupId) && otherHolders().findAny().isEmpty() ? Ruling.REFUSE_TAKEN : Ruling.WAIT;
    }

    private IntStream otherHolders() {
        return inventory.holdersOf(groupId).filter(id -> id != hostId);
    }

    private Ruling join(final Membership firstMembers, final long origin) {
        if (own.life().hasReplica()) {
            final boolean isRepeated =
                    own.firstMembers().equals(firstMembers) || (origin == 0 && own.beginning() == Beginning.RESTORED);
            return isRepeated ? Ruling.NOTHING : Ruling.REFUSE_TAKEN;
        }
        // Another origin names a group that was restored after the end.
        return own.life() == GroupLife.ENDED && (origin == 0 || origin == own.origin())
                ? Ruling.REFUSE_ENDED
                : Ruling.JOIN;
    }

    /** A tombstone says nothing about a group that was restored in its place. */
    private boolean isInvited(final long origin) {
        return switch (own.life()) {
            case EMPTY, STORED -> false;
            case UNKNOWN, LOST, RELEASED -> true;
            case ELSEWHERE -> origin == own.origin() || Origin.replaces(origin, own.origin());
            case REMOVED, ENDED -> Origin.replaces(origin, own.origin());
        };
    }

    private Ruling checkSplit(final Membership members, final Descent descent, final Evidence evidence) {
        // The replica of a member may be an empty one that has overtaken the split. Only that member can tell.
        final boolean isUsed = evidence.sighting() != Sighting.NONE
                || inventory.endOf(groupId) > 0
                || inventory
                        .hostIds()
                        .anyMatch(id ->
                                !members.contains(id) && inventory.hasRow(id, groupId) && !inventory.holds(id, groupId))
                || switch (own.life()) {
                    case LOST, RELEASED, ELSEWHERE, ENDED -> true;
                    case REMOVED ->
                        own.origin() != 0 && own.origin() != descent.origin().number();
                    case UNKNOWN, EMPTY, STORED -> false;
                };
        return isUsed ? Ruling.REFUSE_TAKEN : split(members, descent, true);
    }

    /** The verdict is in the log of the parent, and that of an earlier release may have given out an ended id. */
    private Ruling split(final Membership members, final Descent descent, final boolean hasState) {
        final boolean isOwn = own.origin() == descent.origin().number();
        final Ruling free = hasState ? Ruling.FOUND : Ruling.JOIN;
        final Ruling removed = hasState ? Ruling.REFUSE_REMOVED : Ruling.NOTHING;
        return switch (own.life()) {
            case UNKNOWN, LOST, RELEASED -> free;
            case STORED -> isOwn ? Ruling.NOTHING : Ruling.REFUSE_TAKEN;
            // A join or an invitation has overtaken the split.
            case EMPTY ->
                isOwn
                                || (own.origin() == 0
                                        && own.lostIndex() != 0
                                        && own.firstMembers().equals(members))
                        ? free
                        : Ruling.REFUSE_TAKEN;
            case REMOVED, ELSEWHERE, ENDED -> {
                if (isOwn) {
                    yield own.lostIndex() >= descent.index() ? Ruling.NOTHING : removed;
                }
                if (Origin.replaces(own.origin(), descent.origin().number())) {
                    yield Ruling.NOTHING;
                }
                // If the removed group runs elsewhere, it would take an empty replica for its member.
                yield own.life() == GroupLife.ENDED || (own.origin() != 0 && hasState) ? free : removed;
            }
        };
    }

    private Ruling restore(final Request.Restore restore, final Evidence evidence) {
        if (own.life().hasReplica() && own.origin() == restore.origin()) {
            return Ruling.NOTHING;
        }
        if (!restore.replaces() && (own.life() == GroupLife.STORED || evidence.sighting() != Sighting.NONE)) {
            return Ruling.REFUSE_TAKEN;
        }
        return restore.hasState() ? Ruling.FOUND : Ruling.JOIN;
    }

    /**
     * Returns what the replica of this host means for another host that creates the group.
     *
     * @param digest see {@link #digestOf}
     * @param members the current members
     */
    public Sighting sight(final int claimantId, final int digest, final Membership members) {
        if (digestOf(own.firstMembers()) != digest) {
            return own.hasOwnMembers() ? Sighting.RIVAL : Sighting.FOREIGN;
        }
        if (!members.contains(claimantId)) {
            return Sighting.FOREIGN;
        }
        if (inventory.hasRow(claimantId, groupId)) {
            return Sighting.MEMBER;
        }
        return switch (own.beginning()) {
            case CREATED -> Sighting.FELLOW;
            case SPLIT, RESTORED -> Sighting.MEMBER;
            // This replica cannot vote yet, so the group may need the vote of the claimant.
            case UNKNOWN -> Sighting.RECORDED;
        };
    }

    /** Returns the number that tells one creation of an id from another; 0 for no members. */
    public static int digestOf(final Membership firstMembers) {
        return IntStream.of(firstMembers.voters()).map(Hashing::hash).sum();
    }

    /**
     * Decides whether an id is new if no answering host knows it. A majority of the hosts has heard of each founding, so half of the hosts
     * include one of these. A host that has lost its disk may have forgotten the founding, so only witnesses count for that half.
     *
     * @param cluster whether the cluster itself has begun
     */
    public static Verdict prove(final Verdict cluster, final int hosts, final int answers, final int witnesses) {
        final boolean hasQuorum = answers == hosts || (2 * answers > hosts && 2 * witnesses >= hosts);
        return FoundingProof.judge(
                cluster == Verdict.CLUSTER_EXISTS,
                cluster == Verdict.MEMBERS_SILENT || !hasQuorum,
                cluster == Verdict.ORDER_MISSING);
    }
}
