package io.balsa.protobuf.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.ReadState;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/** What the nodes of a group agree on, and what has occurred. Balsa's nodes have odd numbers, and etcd's have even ones. */
final class History {
    private static final int TRACE_LINES = Integer.getInteger("balsa.trace", 100);

    /** An entry, and the state after it. */
    record Applied(Entry entry, Membership members, String state) {}

    private record Ballot(MessageType type, long term, int candidateId) {}

    private final TreeMap<Long, Applied> log = new TreeMap<>();
    private final TreeMap<Long, Integer> leaders = new TreeMap<>();
    private final Set<Ballot> ballots = new HashSet<>();
    private final List<Long> readFloors = new ArrayList<>();
    private final Set<String> missing = new HashSet<>();
    private final Queue<String> trace = new ArrayDeque<>();
    private long traceHash;

    History() {
        for (final Situation situation : Situation.values()) {
            missing.add(nameOf(situation, 1));
            missing.add(nameOf(situation, 2));
        }
    }

    static boolean isBalsa(final int nodeId) {
        return nodeId % 2 == 1;
    }

    // ---- Safety

    void onLeader(final long term, final int leaderId) {
        final Integer known = leaders.putIfAbsent(term, leaderId);
        if (known != null) {
            assertThat(leaderId).as("leader of term %d", term).isEqualTo(known);
        } else if (ballots.contains(new Ballot(MessageType.VOTE, term, leaderId))) {
            saw(Situation.TRANSFER, leaderOf(term - 1), leaderId);
        } else if (ballots.contains(new Ballot(MessageType.PRE_VOTE_RESPONSE, term, leaderId))
                && ballots.contains(new Ballot(MessageType.VOTE_RESPONSE, term, leaderId))) {
            saw(Situation.ELECTION, leaderId);
        }
    }

    void onApplied(final int nodeId, final Applied applied) {
        assertThat(applied)
                .as("entry of node %d", nodeId)
                .isEqualTo(log.computeIfAbsent(applied.entry.index(), index -> applied));
    }

    /** Returns the context of a new read. The read must see each entry that any node has applied by now. */
    byte[] newRead() {
        readFloors.add(lastIndex());
        return ByteBuffer.allocate(Integer.BYTES).putInt(readFloors.size() - 1).array();
    }

    void onRead(final int nodeId, final ReadState read) {
        assertThat(read.index())
                .as("read index of node %d", nodeId)
                .isGreaterThanOrEqualTo(
                        readFloors.get(ByteBuffer.wrap(read.context()).getInt()));
    }

    Applied at(final long index) {
        return log.get(index);
    }

    long lastIndex() {
        return log.isEmpty() ? 0 : log.lastKey();
    }

    Membership members() {
        return log.isEmpty() ? Membership.NONE : at(lastIndex()).members;
    }

    int leaderOf(final long term) {
        return leaders.getOrDefault(term, 0);
    }

    int newestLeaderId() {
        return leaders.lastEntry().getValue();
    }

    // ---- Situations

    void onDelivered(final Message m) {
        trace(m.toString());
        if (m.type() == MessageType.VOTE && m.context().length > 0) {
            assertThat(m.context()).asString(UTF_8).isEqualTo("CampaignTransfer");
            ballots.add(new Ballot(m.type(), m.term(), Ids.numberOf(m.fromId())));
        } else if ((m.type() == MessageType.VOTE_RESPONSE || m.type() == MessageType.PRE_VOTE_RESPONSE)
                && !m.reject()
                && isBalsa(Ids.numberOf(m.fromId())) != isBalsa(Ids.numberOf(m.toId()))) {
            ballots.add(new Ballot(m.type(), m.term(), Ids.numberOf(m.toId())));
        }
    }

    void saw(final Situation situation, final int leaderId, final int followerId) {
        if (leaderId != 0 && isBalsa(leaderId) != isBalsa(followerId)) {
            saw(situation, leaderId);
        }
    }

    void saw(final Situation situation, final int leaderId) {
        missing.remove(nameOf(situation, leaderId));
    }

    Set<String> missingSituations() {
        return missing;
    }

    private static String nameOf(final Situation situation, final int leaderId) {
        return situation + (isBalsa(leaderId) ? " under Balsa" : " under etcd");
    }

    // ---- The trace

    void trace(final String line) {
        traceHash = 31 * traceHash + line.hashCode();
        trace.add(line);
        if (trace.size() > TRACE_LINES) {
            trace.remove();
        }
    }

    String lastEvents() {
        return "last events; -Dbalsa.trace=LINES shows more:\n" + String.join("\n", trace);
    }

    String summary() {
        return "entries=" + lastIndex() + ", leaders=" + leaders.size() + ", traceHash=" + traceHash;
    }
}
