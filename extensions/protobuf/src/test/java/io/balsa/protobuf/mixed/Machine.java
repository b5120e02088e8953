package io.balsa.protobuf.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.ReadState;
import java.util.Objects;

/** The state machine of a node: a hash of all its entries. It compares each step with the {@link History}. */
final class Machine {
    final int id;
    /** The node's library computes the members. The peer sets them before {@link #apply} and {@link #load}. */
    Membership members = Membership.NONE;

    long appliedIndex;

    private final History history;
    private String state = "";
    private long snapshotIndex;
    private long groupIndexAtStart;
    private long term;
    private int leaderId;

    Machine(final int id, final History history) {
        this.id = id;
        this.history = history;
    }

    void onStart() {
        history.trace(id + " starts");
        groupIndexAtStart = history.lastIndex();
        members = Membership.NONE;
        leaderId = 0;
        load(0, new byte[0]);
    }

    void onStatus(final long newTerm, final int newLeaderId) {
        term = newTerm;
        leaderId = newLeaderId;
        if (leaderId != 0) {
            history.onLeader(term, leaderId);
        }
    }

    void onConflict() {
        history.saw(Situation.CONFLICT, leaderId, id);
    }

    void trace(final String line) {
        history.trace(line);
    }

    byte[] newRead() {
        if (isLeader()
                && history.lastIndex() > 0
                && history.at(history.lastIndex()).entry().term() > term) {
            history.saw(Situation.DEPOSED_LEADER_READ, id);
        }
        return history.newRead();
    }

    void onRead(final ReadState read) {
        history.onRead(id, read);
        if (isLeader()) {
            history.saw(Situation.LEADER_READ, id);
        } else {
            history.saw(Situation.FOLLOWER_READ, leaderId, id);
        }
    }

    void apply(final Entry entry) {
        assertThat(entry.index()).as("next index of node %d", id).isEqualTo(appliedIndex + 1);
        appliedIndex++;
        state = Integer.toHexString(Objects.hash(state, entry));
        history.onApplied(id, new History.Applied(entry, members, state));

        final int authorId = history.leaderOf(entry.term());
        final ConfChange change = entry.confChange();
        final byte[] payload = change == null ? entry.data() : change.context();
        if (payload.length > 0 && payload[0] == id) {
            history.saw(change == null ? Situation.FORWARDED_PROPOSAL : Situation.FORWARDED_CHANGE, authorId, id);
        }
        if (groupIndexAtStart > 0 && appliedIndex > groupIndexAtStart) {
            history.saw(Situation.RESTART, authorId, id);
        }
        final History.Applied previous = history.at(appliedIndex - 1);
        if (change != null && previous != null && !members.equals(previous.members())) {
            history.trace(id + " applies " + entry + ": " + members);
            history.saw(situationOf(change), authorId, id);
        }
    }

    private static Situation situationOf(final ConfChange change) {
        if (change.change().leavesJoint()) {
            return change.context().length == 0 ? Situation.JOINT_LEFT_AUTOMATICALLY : Situation.JOINT_LEFT;
        }
        if (change.change().entersJoint()) {
            return Situation.JOINT_ENTERED;
        }
        return change.isV1() ? Situation.V1_CHANGE : Situation.SIMPLE_V2_CHANGE;
    }

    void load(final long index, final byte[] data) {
        appliedIndex = index;
        snapshotIndex = index;
        state = new String(data, UTF_8);
        if (index > 1) {
            history.onApplied(id, new History.Applied(history.at(index).entry(), members, state));
            history.saw(members.isJoint() ? Situation.JOINT_SNAPSHOT : Situation.SNAPSHOT, leaderId, id);
        }
    }

    boolean isAheadOfSnapshot() {
        return appliedIndex > snapshotIndex;
    }

    byte[] snapshot() {
        snapshotIndex = appliedIndex;
        return state.getBytes(UTF_8);
    }

    boolean isLeader() {
        return leaderId == id;
    }

    @Override
    public String toString() {
        return "node " + id + ": term=" + term + ", leaderId=" + leaderId + ", appliedIndex=" + appliedIndex + ", "
                + members;
    }
}
