package io.balsa.simulation.trace;

import io.balsa.codec.EntryType;
import io.balsa.consensus.Role;
import io.balsa.simulation.MessageFields;
import io.balsa.simulation.RunTrace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a run as newline-delimited JSON in the format of the TLA+ trace validation of etcd's raft ({@code Traceetcdraft.tla} in
 * etcd-io/raft). So the published specification can check the run.
 *
 * <p>A line is {@code {"tag": "trace", "ts": number of the line, "event": {name, nid, state: {term, vote, commit}, role, log, conf, msg}}}.
 * Node ids are strings, {@code log} is the last index, and {@code conf} contains the two sets of voters. Balsa's events become these
 * events:
 *
 * <pre>
 * a node is seen for the first time        InitState
 * it campaigns (role CANDIDATE)            BecomeCandidate, and its vote for itself: SendRequestVoteResponse, Ready,
 *                                          ReceiveRequestVoteResponse
 * it becomes leader                        BecomeLeader
 * it becomes a follower                    BecomeFollower
 * a leader appends an entry                Replicate, or ChangeConf for a change of one member, and its own answer:
 *                                          SendAppendEntriesResponse
 * a leader's log is on its disk            Ready, ReceiveAppendEntriesResponse from itself
 * a leader's commit index increases        Commit
 * a node applies a membership change       ApplyConfChange
 * a node restarts                          InitState, with Ready before it if its disk has more than it must have
 * VoteRequest, VoteReply                   (Send|Receive)RequestVote(Request|Response), MsgVote, MsgVoteResp
 * AppendRequest, AppendReply               (Send|Receive)AppendEntries(Request|Response), MsgApp, MsgAppResp
 * Heartbeat, HeartbeatReply                the same, MsgHeartbeat, MsgHeartbeatResp
 * messages were sent                       Ready
 * </pre>
 *
 * <p>A {@code Receive} line contains the state of the node before the event, any other line the state after it. Balsa and the specification
 * differ in these points:
 *
 * <ul>
 *   <li>In etcd, a group starts with a membership entry that is committed in term 1. In Balsa, it starts with an empty log in term 0. So
 *       every index and every term is written one higher than it is.
 *   <li>The specification has no pre-votes. Their messages are left out, and PRE_CANDIDATE becomes a follower. If a node learned a term
 *       only from a pre-vote, the term is written with its next event in that term or a later one. Messages that it rejects until then are
 *       left out.
 *   <li>A node does not vote if it knows a leader of its term or has a higher priority. In the specification, it would vote. Such a request
 *       is left out, together with its answer.
 *   <li>A node that hears a leader ignores vote requests with a higher term (dissertation, section 4.2.3). Such a request is left out as if
 *       it were lost. So is any other message whose term the receiver ignores.
 *   <li>The specification stores everything with {@code Ready} before messages are sent. In Balsa, a leader sends while it writes, so
 *       {@code Ready} is written when messages are sent. The answer of the leader to itself still shows that it only counts stored entries.
 *   <li>The network in the specification does not duplicate messages. If an answer arrives twice, only the first arrival is written.
 *   <li>One answer may cover several requests; the other answers of the specification are then never received. Some answers are left out:
 *       those with a lower index than the request, because the rest is not on disk yet, and those that only confirm the leader.
 *   <li>An AppendRequest contains the leader's commit index. In the specification, this is at most the last index in the message, and the
 *       line contains that value.
 *   <li>The specification stores the commit index, while Balsa learns it again. After a restart, the line contains the earlier value until
 *       the node knows a higher one.
 *   <li>A node may handle several messages in one step. The states in between are computed from the messages; the next line starts from the
 *       observed state. Vote requests that the node rejected are written last, as if they had arrived in this order.
 * </ul>
 *
 * <p>The trace ends before the first event that the specification cannot express, see {@link #endReason()}:
 *
 * <ul>
 *   <li>a joint membership, a witness, or a voter that becomes a learner: the specification changes one member at a time;
 *   <li>the offer of a snapshot: in the specification, a node accepts one only while it knows of no commit. That never happens here,
 *       because every trace starts with a committed entry;
 *   <li>a commit index learned from a vote message, or an old message that arrives again;
 *   <li>a node that restarts with less data than when it last sent a message, which is possible for a leader that sends while it writes; or
 *       a leader that does not know its earlier commit index yet.
 * </ul>
 *
 * <p>There is one exception: a node restarts without a vote or entries that it acknowledged, and its disk is not the cause. The last line
 * is then the {@code InitState} with its actual state, which the specification rejects.
 *
 * <p>Times and labels are left out.
 *
 * <p>To check a trace, get {@code tla/} of etcd-io/raft, {@code tla2tools.jar} of tlaplus/tlaplus and {@code CommunityModules-deps.jar} of
 * tlaplus/CommunityModules. Then run this in the folder of the specification:
 *
 * <pre>
 * scripts/simulate --seed 1 --plan crash --nodes 3 --pages DIR
 * JSON=DIR/crash-1.ndjson java -Dtlc2.tool.impl.SpecProcessor.aggressiveConstantCaching=true \
 *     -cp tla2tools.jar:CommunityModules-deps.jar tlc2.TLC -config Traceetcdraft.cfg Traceetcdraft.tla -lncheck final -noTE
 * </pre>
 *
 * <p>The result is {@code No error has been found} or {@code TraceMatched was violated}. In the second case, {@code l} in the last state is
 * the number of the line that the specification does not allow. The time per line grows with the length of the trace. So check only the
 * first lines, for example those that {@code head -500} writes to another file. With {@code --intensity 8}, these contain many events.
 *
 * <p>One kind of line is rejected although nothing is wrong. A leader sends entries from before the receiver's commit index together with
 * new ones. In the specification, the receiver then accepts none, and {@code l} is the answer that says it has them.
 *
 * <p>Threading: the thread of the run.
 */
public final class TlaTrace implements RunTrace {
    private static final Map<String, String> TYPES = Map.of(
            "VoteRequest", "MsgVote",
            "VoteReply", "MsgVoteResp",
            "PreVoteRequest", "MsgPreVote",
            "PreVoteReply", "MsgPreVoteResp",
            "AppendRequest", "MsgApp",
            "AppendReply", "MsgAppResp",
            "Heartbeat", "MsgHeartbeat",
            "HeartbeatReply", "MsgHeartbeatResp");

    private final List<String> lines = new ArrayList<>();
    private final Map<Integer, TlaNode> nodes = new HashMap<>();
    private final Map<Long, TlaMessage> messages = new HashMap<>();
    private String endReason = "";
    private long nowNs;

    /** Returns why the trace ended before the run; empty if it did not. */
    public String endReason() {
        return endReason;
    }

    /** Writes all events that are still waiting for a later one, and returns the lines. */
    public List<String> lines() {
        if (endReason.isEmpty()) {
            nodes.values().forEach(TlaNode::tellSent);
        }
        return lines;
    }

    /** Writes the lines to a file, which is replaced if it exists. */
    public void write(final Path file) throws IOException {
        Files.write(file, lines());
    }

    @Override
    public void onMembership(final long timeNs, final int nodeId, final String membership) {
        final TlaMembers members = TlaMembers.of(membership);
        if (members == null) {
            end("a membership that is joint or has witnesses: " + membership);
        } else if (endReason.isEmpty()) {
            node(nodeId).join(members);
        }
    }

    @Override
    public void onAppend(
            final long timeNs,
            final int nodeId,
            final long index,
            final long term,
            final String type,
            final String label) {
        final boolean changes = type.equals(EntryType.name(EntryType.MEMBERSHIP));
        if (changes && endReason.isEmpty() && !node(nodeId).change(index, label)) {
            end("a change of members that the specification does not make: " + label);
        }
    }

    @Override
    public void onState(
            final long timeNs,
            final int nodeId,
            final Role role,
            final long term,
            final int votedFor,
            final int leaderId,
            final long firstIndex,
            final long lastIndex,
            final long lastTerm,
            final long commitIndex,
            final long appliedIndex) {
        if (!endReason.isEmpty()) {
            return;
        }
        final TlaState now = new TlaState(TlaState.Role.of(role), term, votedFor, lastIndex, commitIndex);
        if (node(nodeId).isCommittingByVote(now)) {
            end("a vote message tells a node of a commit");
        } else if (node(nodeId).isLeadingBehind(now)) {
            end("a node leads that restarted and does not know yet what it had committed");
        } else {
            node(nodeId).tell(timeNs, now);
        }
    }

    @Override
    public void onPersist(final long timeNs, final int nodeId, final long lastIndex) {
        if (endReason.isEmpty()) {
            node(nodeId).persist(lastIndex);
        }
    }

    @Override
    public void onSend(
            final long timeNs,
            final long messageId,
            final int from,
            final int to,
            final String type,
            final long term,
            final String detail) {
        nowNs = timeNs;
        if (!endReason.isEmpty()) {
            return;
        }
        if (type.equals("SnapshotOffer")) {
            end("a snapshot is offered");
        } else if (TYPES.containsKey(type)) {
            messages.put(messageId, new TlaMessage(TYPES.get(type), from, to, term, MessageFields.NONE, false));
        }
    }

    @Override
    public void onFields(final long messageId, final MessageFields fields) {
        final TlaMessage message = messages.remove(messageId);
        if (message != null && endReason.isEmpty()) {
            final TlaMessage whole =
                    new TlaMessage(message.type(), message.from(), message.to(), message.term(), fields, false);
            final TlaMessage known = fields.preVote() || isUnderWay(whole)
                    ? whole
                    : node(message.from()).send(nowNs, whole);
            if (known != null) {
                messages.put(messageId, known);
            }
        }
    }

    /** The specification sends an answer only once, so only the first copy that arrives is written. */
    private boolean isUnderWay(final TlaMessage answer) {
        return answer.isAnswer() && messages.containsValue(answer);
    }

    @Override
    public void onEcho(final long timeNs) {
        if (endReason.isEmpty()) {
            end("an old message arrives again");
        }
    }

    @Override
    public void onDeliver(final long timeNs, final long messageId) {
        final TlaMessage message = messages.remove(messageId);
        if (message == null || !endReason.isEmpty()) {
            return;
        }
        if (message.isAboutVote()) {
            node(message.to()).hearOfCommit(message.fields().commitIndex());
        }
        if (!message.fields().preVote()) {
            if (message.isAnswer()) {
                messages.values().removeIf(message::equals);
            }
            node(message.from()).tellSent();
            if (!node(message.from()).isOwnRefusal(message)) {
                node(message.to()).receive(message);
            }
        }
    }

    @Override
    public void onLose(final long timeNs, final long messageId, final String reason) {
        messages.remove(messageId);
    }

    @Override
    public void onFault(final long timeNs, final int nodeId, final String kind, final String text) {
        if (kind.equals("crash")) {
            node(nodeId).crash();
        } else if (kind.equals("disk")) {
            node(nodeId).loseDisk();
        } else if (kind.equals("restart") && endReason.isEmpty()) {
            end(node(nodeId).restart());
        }
    }

    /** A checker may have reported the restart of a node before the trace was notified of it. */
    @Override
    public void onViolation(final long timeNs, final String property, final String text) {
        nodes.values().stream()
                .filter(node -> endReason.isEmpty() && node.isFound())
                .forEach(node -> end(node.restart()));
    }

    /**
     * Messages sent in the last step of the trace are not written: no node has received them, and the specification may not be able to
     * express them.
     */
    private void end(final String reason) {
        if (endReason.isEmpty()) {
            endReason = reason;
        }
    }

    private TlaNode node(final int nodeId) {
        return nodes.computeIfAbsent(nodeId, id -> new TlaNode(id, lines));
    }
}
