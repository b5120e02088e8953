package io.balsa.node.groups;

import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.status.PublishedStatus.Figure;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The groups that a host leads, and the place of the asking host in each. A replica that is missing or behind does not know its own place.
 *
 * <pre>
 *   | first group of the next page 4, or 0 | groupId 4 | place 1 | ...      big-endian
 * </pre>
 *
 * <p>Threading: the first loop.
 */
final class LedGroups {
    /** Bounds the time that a page takes from the loop. */
    private static final int GROUPS_PER_PAGE = 2048;

    /** The position of a constant is its code. */
    enum Place {
        NONE,
        LEARNER,
        VOTER
    }

    private LedGroups() {}

    static byte[] page(final Groups groups, final int nodeId, final int callerId, final int firstId) {
        final List<HostedGroup> part =
                groups.from(firstId).limit(GROUPS_PER_PAGE).toList();
        final List<HostedGroup> led = part.stream()
                .filter(group -> group.isRunning() && group.published.get(Figure.LEADER_ID) == nodeId)
                .toList();
        final ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + led.size() * (Integer.BYTES + 1))
                .putInt(part.size() < GROUPS_PER_PAGE ? 0 : part.get(part.size() - 1).id);
        led.forEach(group -> out.putInt(group.id)
                .put((byte) placeIn(group.published.membership(), callerId).ordinal()));
        return out.array();
    }

    static Place placeIn(final Membership members, final int hostId) {
        return members.isVoter(hostId) ? Place.VOTER : members.contains(hostId) ? Place.LEARNER : Place.NONE;
    }

    /** Returns the places of this host by group, from an id on. */
    static CompletableFuture<Map<Integer, Place>> ask(final PeerCalls calls, final int hostId, final int firstId) {
        return calls.call(hostId, new HostCall.ListLed(firstId))
                .thenApply(ByteBuffer::wrap)
                .thenCompose(in -> {
                    final int nextId = in.getInt();
                    final CompletableFuture<Map<Integer, Place>> rest = nextId > firstId
                            ? ask(calls, hostId, nextId)
                            : CompletableFuture.completedFuture(new HashMap<>());
                    return rest.thenApply(places -> {
                        while (in.hasRemaining()) {
                            places.put(in.getInt(), Place.values()[in.get()]);
                        }
                        return places;
                    });
                });
    }
}
