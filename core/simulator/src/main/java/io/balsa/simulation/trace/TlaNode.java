package io.balsa.simulation.trace;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.simulation.trace.TlaState.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node of a {@link TlaTrace}. It keeps the messages received and sent during a step until the new state of the node is known. Then it
 * writes the events in the order of the specification: received, roles, entries, commit, members, sent.
 */
final class TlaNode {
    /** The specification does not allow a node to lose data, even if it was never reported. */
    static final String OTHER_STATE =
            "a node restarts with other entries or members than the specification lets it keep";

    static final String BROKEN_PROMISE = "a node restarts without what it told others: the specification refuses that";

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final int id;
    private final List<String> lines;
    private final List<TlaMessage> received = new ArrayList<>();
    private final List<TlaMessage> sent = new ArrayList<>();
    private final Queue<TlaMessage> ownAnswers = new ArrayDeque<>();
    private final List<String> owedAnswers = new ArrayList<>();
    private long sentNs;
    private final Set<Integer> heardFollowers = new HashSet<>();
    /** The members known to the specification, and those of the node at the last observation. */
    private @Nullable TlaMembers members;

    private @Nullable TlaMembers seenMembers;
    /** Membership changes that this node appended as leader in the current step, by index. */
    private final Map<Long, String> changes = new HashMap<>();
    /** The specification accepts the next change of a leader only after it has seen the leader apply the last one. */
    private boolean isChanging;

    private @Nullable TlaState state;
    /**
     * Last observed state of the node. Its term is higher than that of {@link #state} if the node learned the term only from a pre-vote.
     */
    private TlaState seen = TlaState.FIRST;
    /** The data that the specification lets the node keep when it ends. */
    private @Nullable TlaState durable;
    /** Between two processes of the node: the state in which the next one starts. */
    private @Nullable TlaState found;

    /** Vote requests that the node rejected for reasons that the specification does not know. */
    private final Set<Vote> refused = new HashSet<>();

    private final TlaPromise promise = new TlaPromise();
    /** Whether the node ended while it handled messages from a leader, and so may have cut its log. */
    private boolean mayHaveCut;

    private boolean isDown;
    private long rememberedCommit;
    private long persistedIndex;
    private long toldByVote;

    private record Vote(int candidate, long term) {}

    TlaNode(final int id, final List<String> lines) {
        this.id = id;
        this.lines = lines;
    }

    /** Sets the node's members, which are written with the next observed state. */
    void join(final TlaMembers newMembers) {
        members = members == null ? newMembers : members;
        seenMembers = newMembers;
    }

    /**
     * Adds a membership change that the node appended. Returns false if the node is the leader and the specification cannot express the
     * change.
     */
    boolean change(final long index, final String change) {
        if (state == null || state.role() != Role.LEADER || members == null) {
            return true;
        }
        changes.put(index, change);
        return !isChanging && members.actionOf(change) != null;
    }

    void receive(final TlaMessage message) {
        tellSent();
        received.add(message);
        if (message.isFromLeader()) {
            owedAnswers.add(message.type() + "Resp " + message.term() + " " + message.endIndex());
        }
    }

    /** Records the commit index in a vote message. */
    void hearOfCommit(final long index) {
        toldByVote = Math.max(toldByVote, index);
    }

    /** Returns whether the node, in this state, can have learned of its new commit index only from vote messages. */
    boolean isCommittingByVote(final TlaState now) {
        return state != null
                && now.role() != TlaState.Role.LEADER
                && now.commit() > state.commit()
                && now.commit() <= toldByVote
                && received.stream().noneMatch(each -> each.isFromLeader() && each.commit() >= now.commit());
    }

    /** Records a sent message, and returns it as known to the specification, or null if it does not know such a message. */
    @Nullable
    TlaMessage send(final long timeNs, final TlaMessage message) {
        if (message.isAnswer() && !isOfKnownTerm(message)) {
            return null;
        }
        // Balsa may first answer with its earlier entries. The specification sends only one answer, which includes the
        // entries of the request.
        if (message.answersLeader()
                && !owedAnswers.remove(message.type() + " " + message.term() + " "
                        + message.fields().index())) {
            return null;
        }
        if (sentNs < timeNs) {
            tellSent();
        }
        sentNs = timeNs;
        final boolean answered = heardFollowers.contains(message.to())
                || received.stream()
                        .anyMatch(
                                each -> each.from() == message.to() && each.term() == message.term() && accepts(each));
        final TlaMessage known = message.afterAnswer(answered && !message.isAnswer());
        sent.add(known);
        return known;
    }

    /** Returns whether the specification knows the term of the node's answer. */
    private boolean isOfKnownTerm(final TlaMessage answer) {
        return state == null
                || answer.term() == state.term()
                || Stream.concat(received.stream(), sent.stream()).anyMatch(each -> each.term() == answer.term());
    }

    private static boolean accepts(final TlaMessage message) {
        return message.type().equals("MsgAppResp") && !message.fields().rejected();
    }

    /** The log is on disk up to an index. For a leader, the consequences are written with the next observed state. */
    void persist(final long lastIndex) {
        persistedIndex = lastIndex;
    }

    /** The messages received since the last step have no effect. */
    void crash() {
        mayHaveCut = received.stream().anyMatch(TlaMessage::isFromLeader);
        if (sent.isEmpty()) {
            received.clear();
        }
        isDown = true;
        found = null;
    }

    /** The node's disk was damaged or replaced. */
    void loseDisk() {
        promise.forget();
    }

    /** Returns whether the next process of the node was observed but not written yet. */
    boolean isFound() {
        return isDown && found != null;
    }

    /**
     * The next process of the node is running. Returns the reason if the trace must end here, otherwise an empty text. If the node has lost
     * acknowledged data, the last line shows its new state, which the specification rejects.
     */
    String restart() {
        tellSent();
        final TlaState last = state;
        final TlaState now = found == null ? last : found;
        if (last == null
                || now == null
                || durable == null
                || !String.valueOf(members).equals(String.valueOf(seenMembers))) {
            return OTHER_STATE;
        }
        promise.onLog(mayHaveCut ? 0 : last.log());
        if (now.keeps(last)) {
            event("Ready", last, null);
        } else if (!promise.isKeptBy(now)) {
            event("InitState", now.as(Role.FOLLOWER).committing(durable.commit()), null);
            return BROKEN_PROMISE;
        } else if (!now.keeps(durable)) {
            return OTHER_STATE;
        }
        isDown = false;
        isChanging = false;
        received.clear();
        owedAnswers.clear();
        ownAnswers.clear();
        rememberedCommit = durable.commit();
        state = durable.as(Role.FOLLOWER);
        seen = state.in(now.term(), now.vote());
        event("InitState", state, null);
        return "";
    }

    /** Returns whether the node is leader but does not know the commit index again yet, which the specification remembers. */
    boolean isLeadingBehind(final TlaState now) {
        return now.role() == Role.LEADER && now.commit() < rememberedCommit;
    }

    /** Writes a step that sent messages but did not change the observed state. */
    void tellSent() {
        if (!sent.isEmpty() && state != null) {
            tell(seen);
        }
    }

    /** Writes all events since the last observation, with the new state of the node. */
    void tell(final long timeNs, final TlaState now) {
        if (isDown) {
            found = now;
            return;
        }
        if (sentNs < timeNs) {
            tellSent();
        }
        tell(now.committing(Math.max(now.commit(), rememberedCommit)));
    }

    private void tell(final TlaState now) {
        if (state == null) {
            state = now;
            seen = now;
            durable = now;
            event("InitState", now, null);
            return;
        }
        if (state.role() == Role.LEADER
                && now.role() == Role.FOLLOWER
                && now.term() == state.term()
                && now.commit() > state.commit()) {
            // A leader that has committed its own removal notifies the others and stops.
            tell(now.as(Role.LEADER));
        }
        TlaState at = state;
        putOffRefusedVotes(now);
        // The node rejects messages with a term below one that it learned only from a pre-vote.
        final long leastTerm = seen.term() > at.term() ? seen.term() : 0;
        for (final TlaMessage message : received) {
            if (message.term() >= leastTerm) {
                at = hear(at, message, now);
            }
        }
        received.clear();
        at = takeRole(at, now);
        at = replicate(at, now);
        answerItself(at);
        sendAll(at, at.commit());
        if (at.role() == Role.LEADER && now.commit() > at.commit()) {
            at = at.committing(now.commit());
            event("Commit", at, null);
        }
        final TlaState told = at.term() < now.term() && now.vote() == 0 ? now.in(at.term(), at.vote()) : now;
        state = told;
        seen = now;
        promise.onLog(told.log());
        if (members != null && seenMembers != null && !members.equals(seenMembers)) {
            // Messages to a former member were sent before its removal.
            sendAll(told, told.commit());
            members = seenMembers;
            isChanging &= told.role() != Role.LEADER;
            event("ApplyConfChange", told, null);
        }
        sendAll(told, Long.MAX_VALUE);
    }

    /** Moves the vote requests that the node rejected in this step to the end, so that the specification also rejects them. */
    private void putOffRefusedVotes(final TlaState now) {
        received.sort(Comparator.comparing(
                each -> each.type().equals("MsgVote") && (each.term() < now.term() || each.from() != now.vote())));
    }

    /**
     * Returns whether a message rejects a vote request that the specification would grant. Both the message and the request are then left
     * out.
     */
    boolean isOwnRefusal(final TlaMessage answer) {
        return answer.type().equals("MsgVoteResp")
                && answer.fields().rejected()
                && refused.contains(new Vote(answer.to(), answer.term()));
    }

    /**
     * Returns whether the node did not give a vote that the specification could give: it voted for no node, or for itself in the same step.
     */
    private boolean keepsVote(final TlaState before, final TlaMessage request, final TlaState now) {
        return now.vote() == 0
                ? request.term() >= before.term()
                : now.vote() == id && request.term() == now.term() && before.term() < now.term();
    }

    private TlaState hear(final TlaState before, final TlaMessage message, final TlaState now) {
        if (message.term() > now.term()) {
            return before;
        }
        if (message.type().equals("MsgVote") && keepsVote(before, message, now)) {
            refused.add(new Vote(message.from(), now.term()));
            return before;
        }
        TlaState at = before;
        event("Receive" + message.event(), at, message);
        if (message.term() > at.term()) {
            at = at.in(message.term(), 0).as(Role.FOLLOWER);
            event("BecomeFollower", at, null);
        } else if (message.isFromLeader() && message.term() == at.term() && at.role() == Role.CANDIDATE) {
            at = at.as(Role.FOLLOWER);
            event("BecomeFollower", at, null);
        }
        if (accepts(message) && at.role() == Role.LEADER && message.term() == at.term()) {
            heardFollowers.add(message.from());
        }
        return message.term() == at.term() ? afterwards(at, message, now) : at;
    }

    /** Computes the state after a message of the current term. */
    private static TlaState afterwards(final TlaState at, final TlaMessage message, final TlaState now) {
        final boolean votes = message.type().equals("MsgVote") && now.vote() == message.from();
        final boolean accepts = message.isFromLeader() && message.fields().index() <= at.log();
        final long commit = Math.max(at.commit(), Math.min(message.commit(), now.commit()));
        if (votes && now.term() == at.term()) {
            return at.voting(message.from());
        }
        if (!accepts) {
            return at;
        }
        return at.holding(Math.max(at.log(), message.endIndex())).committing(commit);
    }

    private TlaState takeRole(final TlaState before, final TlaState now) {
        TlaState at = before;
        while ((now.role() != Role.FOLLOWER && at.term() < now.term())
                || (now.role() == Role.LEADER && at.role() == Role.FOLLOWER)) {
            at = at.in(at.term() + 1, id).as(Role.CANDIDATE);
            event("BecomeCandidate", at, null);
            final TlaMessage vote = TlaMessage.toItself("MsgVoteResp", id, at.term(), 0);
            event("Send" + vote.event(), at, vote);
            event("Ready", at, null);
            event("Receive" + vote.event(), at, vote);
        }
        if (now.role() == Role.LEADER && at.role() != Role.LEADER) {
            at = at.as(Role.LEADER);
            event("BecomeLeader", at, null);
        } else if (now.role() == Role.FOLLOWER && at.role() != Role.FOLLOWER) {
            at = at.as(Role.FOLLOWER);
            event("BecomeFollower", at, null);
        }
        if (now.role() != Role.LEADER) {
            ownAnswers.clear();
            heardFollowers.clear();
        }
        return at;
    }

    private TlaState replicate(final TlaState before, final TlaState now) {
        TlaState at = before;
        while (now.role() == Role.LEADER && at.log() < now.log()) {
            at = at.holding(at.log() + 1);
            append(at);
            final TlaMessage answer = TlaMessage.toItself("MsgAppResp", id, at.term(), at.log());
            event("Send" + answer.event(), at, answer);
            ownAnswers.add(answer);
        }
        return at;
    }

    private void append(final TlaState at) {
        final String change = changes.remove(at.log());
        if (change == null || members == null) {
            event("Replicate", at, null);
            return;
        }
        isChanging = true;
        final ObjectNode event = begin("ChangeConf", at);
        event.putObject("prop")
                .putObject("cc")
                .putArray("changes")
                .addObject()
                .put("nid", TlaMembers.nodeOf(change))
                .put("action", members.actionOf(change));
        end(event);
    }

    private void answerItself(final TlaState at) {
        while (!ownAnswers.isEmpty() && ownAnswers.element().fields().index() <= persistedIndex) {
            final TlaMessage answer = ownAnswers.remove();
            event("Ready", at, null);
            event("Receive" + answer.event(), at, answer);
            promise.onSent(answer);
        }
    }

    /** Writes the sent messages with a commit index up to the given one. Messages to non-members are written only with the last call. */
    private void sendAll(final TlaState at, final long mostCommit) {
        boolean any = false;
        for (final TlaMessage message : List.copyOf(sent)) {
            final boolean known = members != null && members.contain(message.to());
            if (message.fields().commitIndex() <= mostCommit && (known || mostCommit == Long.MAX_VALUE)) {
                sent.remove(message);
                event("Send" + message.event(), at, message);
                promise.onSent(message);
                any = true;
            }
        }
        if (any) {
            event("Ready", at, null);
        }
    }

    // ---- lines; all indexes and terms are one higher than in Balsa, see TlaTrace

    private void event(final String name, final TlaState at, final @Nullable TlaMessage message) {
        final ObjectNode event = begin(name, at);
        if (message != null) {
            write(message, event.putObject("msg"));
        }
        end(event);
        if (name.equals("Ready")) {
            durable = at;
        }
    }

    private ObjectNode begin(final String name, final TlaState at) {
        final ObjectNode event = MAPPER.createObjectNode().put("name", name).put("nid", name(id));
        event.putObject("state")
                .put("term", at.term() + 1)
                .put("vote", name(at.vote()))
                .put("commit", at.commit() + 1);
        event.put("role", at.role().word()).put("log", at.log() + 1);
        final ArrayNode conf = event.putArray("conf");
        final ArrayNode voters = conf.addArray();
        conf.addArray();
        if (members != null) {
            members.voters().forEach(voters::add);
        }
        return event;
    }

    private void end(final ObjectNode event) {
        final ObjectNode line = MAPPER.createObjectNode();
        line.put("tag", "trace").put("ts", String.format(Locale.ROOT, "%08d", lines.size() + 1));
        lines.add(line.set("event", event).toString());
    }

    private static void write(final TlaMessage message, final ObjectNode msg) {
        msg.put("type", message.type()).put("term", message.term() + 1);
        msg.put("from", name(message.from())).put("to", name(message.to()));
        msg.put("entries", message.fields().entryCount());
        msg.put("logTerm", message.isAboutLog() ? message.fields().logTerm() + 1 : 0);
        msg.put("index", message.isAboutLog() ? message.fields().index() + 1 : 0);
        msg.put("commit", message.toldCommit()).put("vote", name(0));
        msg.put("reject", message.fields().rejected()).put("rejectHint", 0);
    }

    private static String name(final int nodeId) {
        return Integer.toString(nodeId);
    }
}
