package io.balsa.consensus.raw;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;

/**
 * The role of a node, and its leader. Neither is stored.
 *
 * @param role the role
 * @param leader 64-bit id of the leader, 0 if not known
 */
public record SoftState(Role role, long leader) {
    /** Creates a state with a small id. */
    public SoftState(final Role role, final int leaderId) {
        this(role, (long) leaderId);
    }

    /** Returns {@link #leader} in a group with small ids; see {@link Membership}. */
    public int leaderId() {
        return Membership.smallId(leader);
    }
}
