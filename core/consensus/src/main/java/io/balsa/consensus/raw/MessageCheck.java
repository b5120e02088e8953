package io.balsa.consensus.raw;

import io.balsa.consensus.InvariantViolation;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;

/**
 * Rejects a message that no correct node can have sent. The core trusts its inputs: it would change its state first, and then stop with an
 * {@link InvariantViolation}. Late and repeated messages pass.
 */
final class MessageCheck {
    /** Terms and indexes stay below 2<sup>62</sup>, so that no sum overflows. */
    private static final int NUMBER_BITS = 62;

    private static final String CHECK_CODEC = "check the transport and its codec";
    private static final String CHECK_GROUP =
            "check that all nodes belong to one group, have different ids, and have kept their storage";

    private final RaftStatus status;
    private final Reads reads;
    private final Aliases ids;

    MessageCheck(final RaftStatus status, final Reads reads, final Aliases ids) {
        this.status = status;
        this.reads = reads;
        this.ids = ids;
    }

    void check(final Message m) {
        checkHeader(m);
        switch (m.type()) {
            case APPEND -> {
                checkEntries(m);
                checkLeader(m);
                checkAgainstLog(m);
            }
            case HEARTBEAT -> {
                checkLeader(m);
                // A new leader that steps down removes its first entry, unless that was written.
                final long heldIndex = status.role() == Role.LEADER ? status.persistedIndex() : status.lastIndex();
                require(
                        m.term() < status.term() || m.commit() <= heldIndex,
                        m,
                        "this node lacks entries that it has acknowledged",
                        "if it has lost its storage, stop it, and replace it with a node that has a new id");
            }
            case SNAPSHOT -> {
                checkSnapshot(m);
                checkLeader(m);
            }
            case APPEND_RESPONSE ->
                require(
                        m.reject() || m.index() <= status.lastIndex() || !isLeaderFor(m),
                        m,
                        "the acknowledged entry was never sent",
                        CHECK_GROUP);
            case HEARTBEAT_RESPONSE ->
                require(
                        reads.roundOf(m.context()) >= 0 || !isLeaderFor(m),
                        m,
                        "the returned context was never sent",
                        CHECK_CODEC);
            case PROPOSE -> require(!m.entries().isEmpty(), m, "a proposal needs an entry", CHECK_CODEC);
            case READ_INDEX -> checkRead(m);
            case READ_INDEX_RESPONSE -> {
                checkRead(m);
                checkLeader(m);
            }
            case TIMEOUT_NOW -> checkLeader(m);
            case VOTE, PRE_VOTE ->
                require(m.logTerm() <= m.term(), m, "an entry is newer than the sender's term", CHECK_CODEC);
            case VOTE_RESPONSE, PRE_VOTE_RESPONSE, TRANSFER_LEADER -> {}
        }
    }

    private void checkHeader(final Message m) {
        final MessageType type = m.type();
        // The other libraries forward a request several times, so it can return to its sender.
        final boolean isRequest =
                type == MessageType.PROPOSE || type == MessageType.READ_INDEX || type == MessageType.TRANSFER_LEADER;
        final long numbers =
                m.term() | m.index() | m.logTerm() | m.commit() | m.commitTerm() | m.rejectHint() | m.requestSnapshot();
        require(m.toId() == ids.ownId(), m, "the message is for another node", "check the addresses of the nodes");
        require(
                m.fromId() != 0 && (m.fromId() != m.toId() || isRequest),
                m,
                "the sender is not another node",
                CHECK_GROUP);
        require(numbers >>> NUMBER_BITS == 0, m, "a term or an index is out of range", CHECK_CODEC);
        require(
                m.term() > 0 || isRequest || type == MessageType.PRE_VOTE_RESPONSE,
                m,
                "the term is missing",
                CHECK_CODEC);
    }

    private void checkEntries(final Message m) {
        long index = m.index();
        long term = Math.max(m.logTerm(), 1);
        for (final Entry entry : m.entries()) {
            require(
                    entry.index() == ++index && entry.term() >= term,
                    m,
                    "the entries are not in the order of a log",
                    CHECK_CODEC);
            term = entry.term();
        }
        require(term <= m.term(), m, "an entry is newer than the sender's term", CHECK_CODEC);
    }

    private void checkAgainstLog(final Message m) {
        if (m.term() < status.term()) {
            return;
        }
        checkCommitted(m, m.index(), m.logTerm());
        for (final Entry entry : m.entries()) {
            if (entry.index() > status.commitIndex()) {
                break;
            }
            checkCommitted(m, entry.index(), entry.term());
        }
        if (status.lastIndex() == 0 && m.index() == 0 && !m.entries().isEmpty()) {
            // In both cases, this node would later take itself for the only voter. A log of etcd may start with the
            // members.
            final int[] voters = status.membership().voters();
            require(
                    voters.length == 0
                            ? m.entries().get(0).confChange() != null
                            : voters.length > 1 || voters[0] != status.config().nodeId(),
                    m,
                    "this node does not know the group's first members",
                    "create the storage of this node with them");
        }
    }

    private void checkCommitted(final Message m, final long index, final long term) {
        require(
                index < status.baseIndex()
                        ? term <= status.termAt(status.baseIndex())
                        : index > status.commitIndex() || term == status.termAt(index),
                m,
                "an entry differs from a committed one",
                CHECK_GROUP);
    }

    private void checkSnapshot(final Message m) {
        final Snapshot snapshot = m.snapshot();
        if (snapshot == null || snapshot.term() > m.term() || snapshot.index() >>> NUMBER_BITS != 0) {
            throw rejection(m, "the snapshot is missing or out of range", CHECK_CODEC);
        }
        require(
                snapshot.index() <= status.commitIndex() || snapshot.term() >= status.termAt(status.commitIndex()),
                m,
                "the snapshot has an older term than a committed entry",
                CHECK_GROUP);
        if (m.term() >= status.term()) {
            checkCommitted(m, snapshot.index(), snapshot.term());
        }
    }

    private void checkRead(final Message m) {
        require(m.entries().size() == 1, m, "a read needs one entry with its context", CHECK_CODEC);
    }

    private void checkLeader(final Message m) {
        require(
                m.term() != status.term() || status.leaderId() == 0 || ids.fromCore(status.leaderId()) == m.fromId(),
                m,
                "the term already has another leader",
                CHECK_GROUP);
    }

    private boolean isLeaderFor(final Message m) {
        return status.role() == Role.LEADER && m.term() == status.term();
    }

    private void require(final boolean holds, final Message m, final String problem, final String advice) {
        if (!holds) {
            throw rejection(m, problem, advice);
        }
    }

    private IllegalArgumentException rejection(final Message m, final String problem, final String advice) {
        return new IllegalArgumentException(
                problem + ": message=[" + m + "], " + ids.describe(status) + ", commitIndex=" + status.commitIndex()
                        + ", lastIndex="
                        + status.lastIndex() + "; " + advice);
    }
}
