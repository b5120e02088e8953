package io.balsa.client;

import java.util.function.IntPredicate;

/**
 * What a {@link ClientPort} needs to serve one group of a host. The port calls all of it on its own thread.
 *
 * @param ingress takes the requests of the group; see {@link IngressRing#forGroup}
 * @param isMember returns whether a host is a member of the group now
 */
public record ServedGroup(
        int groupId, IngressRing ingress, StatusSource status, SessionGuard guard, IntPredicate isMember) {}
