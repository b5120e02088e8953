package io.balsa.node.lifecycle;

/** What a host knows about an id that is claimed. Of several answers, the last constant counts. Its position is its code. */
public enum Sighting {
    NONE,
    /** Another creation or a split has claimed the id first. */
    CLAIMED,
    /** The inventory of the host has the id, but no replica there can tell more. */
    RECORDED,
    /** The host has a replica from the same creation, and the claimant has never had one. */
    FELLOW,
    /** The host has a replica of a group that the claimant belongs to, but can only join. */
    MEMBER,
    /** The host has a replica of a group that has moved away from the claimant, or was restored on other members. */
    FOREIGN,
    /** The host has another group with the id. */
    RIVAL;

    public Sighting or(final Sighting other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
