package io.balsa.node.replica;

import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StageRecorder;

/**
 * What a host gives to one replica alone.
 *
 * @param firstMembers the voters with which the group was created
 */
public record GroupSeat(
        int groupId,
        Membership firstMembers,
        Schedule schedule,
        Peers peers,
        PublishedStatus status,
        StageRecorder stageTimes) {}
