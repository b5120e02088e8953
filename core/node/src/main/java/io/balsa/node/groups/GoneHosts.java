package io.balsa.node.groups;

import io.balsa.client.hosts.Inventory;
import io.balsa.node.host.AddressExchange;
import io.balsa.node.host.Host;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.replica.peers.PeerRouter;
import java.util.Set;
import java.util.function.IntPredicate;
import org.agrona.collections.IntHashSet;

/**
 * Finds the hosts that are <em>gone</em>: drained, without replicas, and silent. All others belong to the cluster, however long they are silent.
 *
 * <p>Threading: the first loop. Allocates memory only after a change.
 */
final class GoneHosts {
    private final IntHashSet goneIds = new IntHashSet();
    private final IntHashSet holderIds = new IntHashSet();
    private final IntHashSet drainedIds = new IntHashSet();
    private final int nodeId;
    private final AddressExchange addresses;
    private final InventoryExchange inventory;
    private final PeerRouter router;
    private final IntPredicate isKeptEmpty;
    private Inventory seen = Inventory.EMPTY;

    /** @param isKeptEmpty returns whether placement drains a host */
    GoneHosts(final Host host, final Groups groups, final IntPredicate isKeptEmpty) {
        nodeId = host.config().nodeId();
        addresses = host.addresses();
        inventory = groups.holdings().inventory();
        router = groups.loops().get(0).router();
        this.isKeptEmpty = isKeptEmpty;
    }

    void tick(final long nowNs) {
        if (seen != inventory.get()) {
            seen = inventory.get();
            holderIds.clear();
            drainedIds.clear();
            seen.hostIds().filter(seen::holdsAny).forEach(holderIds::add);
            seen.hostIds().filter(seen::isDrained).forEach(drainedIds::add);
        }
        boolean isChanged = false;
        for (final int id : addresses.addressedIds()) {
            final boolean isGone = id != nodeId
                    && !router.hears(id)
                    && !holderIds.contains(id)
                    && (drainedIds.contains(id) || isKeptEmpty.test(id));
            isChanged |= isGone ? goneIds.add(id) : goneIds.remove(id);
        }
        if (isChanged) {
            addresses.forget(Set.copyOf(goneIds));
        }
    }
}
