package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * Translates between the 64-bit ids of messages and storage, and the {@code int} ids of the core. An id that fits stands for itself. Any
 * other id gets an <em>alias</em>. Aliases are never sent or stored, so they may differ between nodes, and after a restart.
 */
final class Aliases {
    /** Lower ids need no table. A higher {@code int} needs one, because it may already be the alias of another id. */
    private static final int FIRST_ALIAS = 1 << 30;

    private final long ownId;
    // Most groups never need the tables.
    private Map<Long, Integer> coreIds = Map.of();
    private Map<Integer, Long> ids = Map.of();
    private int aliasCount;

    /** The own id comes first, so its alias is always the same. */
    Aliases(final long ownId) {
        this.ownId = ownId;
        toCore(ownId);
    }

    long ownId() {
        return ownId;
    }

    int toCore(final long id) {
        return isPlain(id) ? (int) id : aliasOf(id);
    }

    private int aliasOf(final long id) {
        if (ids.isEmpty()) {
            coreIds = new HashMap<>();
            ids = new HashMap<>();
        }
        return coreIds.computeIfAbsent(id, this::newAlias);
    }

    private static boolean isPlain(final long id) {
        return id >= 0 && id < FIRST_ALIAS;
    }

    private int newAlias(final long id) {
        int alias = id > 0 && id <= Integer.MAX_VALUE ? (int) id : nextAlias();
        while (ids.putIfAbsent(alias, id) != null) {
            alias = nextAlias();
        }
        return alias;
    }

    private int nextAlias() {
        return FIRST_ALIAS + Math.floorMod(aliasCount++, FIRST_ALIAS);
    }

    /** Returns whether most aliases belong to nodes that are not members. */
    boolean isCrowded() {
        return ids.size() > 2 * Membership.MAX_MEMBERS;
    }

    /** Forgets the aliases of former members and strangers. The core must owe them no answer. */
    void forgetOthers(final RaftStatus status) {
        ids.keySet()
                .removeIf(alias -> alias != status.config().nodeId()
                        && alias != status.leaderId()
                        && alias != status.votedFor()
                        && !status.membership().contains(alias));
        coreIds.values().retainAll(ids.keySet());
    }

    long fromCore(final int coreId) {
        return coreId < FIRST_ALIAS ? coreId : ids.getOrDefault(coreId, (long) coreId);
    }

    Membership toCore(final Membership members) {
        return mapped(members, this::toCore);
    }

    Membership fromCore(final Membership members) {
        return ids.isEmpty() ? members : mapped(members, coreId -> fromCore((int) coreId));
    }

    private static Membership mapped(final Membership members, final LongUnaryOperator mapping) {
        final long[] sorted = members.memberIds();
        if (sorted.length == 0 || isPlain(sorted[sorted.length - 1])) {
            return members;
        }
        return Membership.of(
                Arrays.stream(members.voterIds()).map(mapping).toArray(),
                Arrays.stream(members.outgoingVoterIds()).map(mapping).toArray(),
                Arrays.stream(members.learnerIds()).map(mapping).toArray(),
                Arrays.stream(members.learnerNextIds()).map(mapping).toArray(),
                members.autoLeave());
    }

    MembershipChange toCore(final MembershipChange change) {
        final MembershipChange.Builder core = MembershipChange.builder().transition(change.transition());
        for (int i = 0; i < change.operationCount(); i++) {
            core.add(change.operation(i), toCore(change.idAt(i)));
        }
        return core.build();
    }

    /** Returns an id of the core as the owner knows it. */
    String nameOf(final int coreId) {
        return Long.toUnsignedString(fromCore(coreId));
    }

    /** Returns the part of an error or a log line that says which node it is about. */
    String describe(final RaftStatus status) {
        return "nodeId=" + Long.toUnsignedString(ownId) + ", term=" + status.term() + ", leaderId="
                + nameOf(status.leaderId());
    }
}
