package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the commit group of each node. The core calls it a zone, and knows only those of its current members. */
final class CommitGroups {
    private final Raft raft;
    private final Aliases ids;
    // Most nodes never need the table.
    private Map<Long, Integer> groupById = Map.of();
    /** The members whose groups the core knows; null after a change of the groups. */
    private @Nullable Membership updated;

    CommitGroups(final Raft raft, final Aliases ids) {
        this.raft = raft;
        this.ids = ids;
        updated = raft.membership();
        raft.awaitVotersWithoutZone();
    }

    void assign(final long nodeId, final int group) {
        if (nodeId == 0 || group < 0) {
            throw new IllegalArgumentException("not a node or not a commit group: nodeId="
                    + Long.toUnsignedString(nodeId) + ", group=" + group + "; use positive groups, or 0 for none");
        }
        if (groupById.isEmpty()) {
            groupById = new HashMap<>();
        }
        groupById.compute(nodeId, (_, _) -> group == 0 ? null : group);
        updated = null;
    }

    void clear() {
        groupById = Map.of();
        updated = null;
    }

    /** Passes the groups of the current members to the core. The core commits only in a drain, so call this before each one. */
    @SuppressWarnings("ReferenceEquality") // The core may have had other members in between.
    void update() {
        final Membership members = raft.membership();
        if (members != updated) {
            updated = members;
            for (int slot = 0; slot < members.memberCount(); slot++) {
                final int coreId = members.memberAt(slot);
                raft.zone(coreId, groupById.getOrDefault(ids.fromCore(coreId), 0));
            }
        }
    }
}
