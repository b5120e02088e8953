package io.balsa.node.replica;

import io.balsa.consensus.membership.Membership;

/**
 * What a host tells a new replica about its group.
 *
 * @param firstMembers the voters with which the group was created
 */
public record GroupSeat(int groupId, Membership firstMembers, Schedule schedule) {}
