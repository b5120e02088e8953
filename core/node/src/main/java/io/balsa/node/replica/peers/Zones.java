package io.balsa.node.replica.peers;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.settings.ReplicaConfig;
import org.agrona.collections.Int2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Passes the zones of the members to the core. A zone is a data centre or a rack, see {@link NodeSetting#ZONE}.
 *
 * <p>Each node reports its zone at the start of each connection. The other nodes do not store the zone on disk: a leader needs only the
 * zones of the members that acknowledge its entries. The log contains no zones; it only says whether commits need two zones, see
 * {@code ZoneRule}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class Zones {
    private final Raft raft;
    private final int ownZone;
    /** Null while no zone is known. */
    private @Nullable Int2IntHashMap zoneById;

    public Zones(final ReplicaConfig config, final Raft raft) {
        this.raft = raft;
        ownZone = config.zone();
        set(config.nodeId(), ownZone);
    }

    public int own() {
        return ownZone;
    }

    /** @param zone number of the zone, 0 for none */
    void set(final int nodeId, final int zone) {
        if (zoneById == null) {
            if (zone == 0) {
                return;
            }
            zoneById = new Int2IntHashMap(0);
        }
        if (zone == 0) {
            zoneById.remove(nodeId);
        } else {
            zoneById.put(nodeId, zone);
        }
        update();
    }

    /** Passes the known zones to the core. Called after each change of the membership, because the core accepts only the zones of members. */
    public void update() {
        final Membership membership = raft.membership();
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final int zone = zoneById == null ? 0 : zoneById.get(membership.memberAt(slot));
            if (zone != raft.status().zoneAt(slot)) {
                raft.zone(membership.memberAt(slot), zone);
            }
        }
    }
}
