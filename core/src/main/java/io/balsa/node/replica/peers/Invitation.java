package io.balsa.node.replica.peers;

import io.balsa.consensus.membership.Membership;

/**
 * Asks a member of the child of a split to create an empty replica. So a child needs no parent to reach its members.
 *
 * @param isFromLeader false if the sender may be an outdated replica of a group that no longer exists
 */
public record Invitation(int groupId, Descent descent, Membership firstMembers, boolean isFromLeader) {}
