package io.balsa.gateway.port;

import io.balsa.gateway.ring.IngressRing;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link ClientPort} needs to serve one group of a host.
 *
 * @param ingress takes the requests of the group; see {@link IngressRing#forGroup}
 * @param isMember returns whether a host is a member of the group now
 * @param loop runs {@link StatusSource#fill} and the decisions of the guard; null if the port may call them itself
 */
public record ServedGroup(
        int groupId,
        IngressRing ingress,
        StatusSource status,
        SessionGuard guard,
        IntPredicate isMember,
        @Nullable ReplicaLoop loop) {}
