package io.balsa.simulation.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.consensus.Role;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.simulation.MessageFields;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.safety.DurabilityChecker;
import io.balsa.simulation.settings.SimLoad;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the trace of a run in the terms of the specification. Each line of {@link #words}: name, node, term, vote, log, commit, message.
 */
class TlaTraceTest {
    private final TlaTrace trace = new TlaTrace();

    @Test
    void shouldWriteAnElectionOfOneOfTwoNodes() throws IOException {
        start();
        state(10, 1, Role.PRE_CANDIDATE, 0, 0, 0, 0);
        send(11, 1, 1, 2, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, true));
        trace.onDeliver(12, 1);
        send(20, 2, 1, 2, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(20, 1, Role.CANDIDATE, 1, 1, 0, 0);
        trace.onDeliver(30, 2);
        send(30, 3, 2, 1, "VoteReply", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(30, 2, Role.FOLLOWER, 1, 1, 0, 0);
        trace.onDeliver(40, 3);
        state(40, 1, Role.LEADER, 1, 1, 1, 0);

        assertThat(words())
                .containsExactly(
                        "InitState 1 StateFollower 1 0 1 1",
                        "InitState 2 StateFollower 1 0 1 1",
                        "BecomeCandidate 1 StateCandidate 2 1 1 1",
                        "SendRequestVoteResponse 1 StateCandidate 2 1 1 1 MsgVoteResp 1>1 term=2 0/0 entries=0"
                                + " commit=0",
                        "Ready 1 StateCandidate 2 1 1 1",
                        "ReceiveRequestVoteResponse 1 StateCandidate 2 1 1 1 MsgVoteResp 1>1 term=2 0/0 entries=0"
                                + " commit=0",
                        "SendRequestVoteRequest 1 StateCandidate 2 1 1 1 MsgVote 1>2 term=2 1/1 entries=0 commit=0",
                        "Ready 1 StateCandidate 2 1 1 1",
                        "ReceiveRequestVoteRequest 2 StateFollower 1 0 1 1 MsgVote 1>2 term=2 1/1 entries=0 commit=0",
                        "BecomeFollower 2 StateFollower 2 0 1 1",
                        "SendRequestVoteResponse 2 StateFollower 2 1 1 1 MsgVoteResp 2>1 term=2 0/0 entries=0 commit=0",
                        "Ready 2 StateFollower 2 1 1 1",
                        "ReceiveRequestVoteResponse 1 StateCandidate 2 1 1 1 MsgVoteResp 2>1 term=2 0/0 entries=0"
                                + " commit=0",
                        "BecomeLeader 1 StateLeader 2 1 1 1",
                        "Replicate 1 StateLeader 2 1 2 1",
                        "SendAppendEntriesResponse 1 StateLeader 2 1 2 1 MsgAppResp 1>1 term=2 2/1 entries=0 commit=0");
    }

    @Test
    void shouldLeaveOutAVoteRequestThatItsReceiverIgnores() throws IOException {
        start();
        send(10, 1, 1, 2, "VoteRequest", 5, new MessageFields(0, 0, 0, 0, false, false));
        state(10, 1, Role.CANDIDATE, 5, 1, 0, 0);
        trace.onDeliver(20, 1);
        state(20, 2, Role.FOLLOWER, 0, 0, 0, 0);

        assertThat(words()).noneMatch(line -> line.startsWith("ReceiveRequestVoteRequest"));
    }

    @Test
    void shouldWriteATermFromAPreVoteWithTheNextEvent() throws IOException {
        start();
        state(10, 1, Role.FOLLOWER, 2, 0, 0, 0);
        state(20, 1, Role.PRE_CANDIDATE, 2, 0, 0, 0);
        final int before = words().size();
        state(30, 1, Role.CANDIDATE, 3, 1, 0, 0);

        assertThat(before).isEqualTo(2);
        assertThat(words())
                .filteredOn(line -> line.startsWith("Become"))
                .containsExactly(
                        "BecomeCandidate 1 StateCandidate 2 1 1 1",
                        "BecomeCandidate 1 StateCandidate 3 1 1 1",
                        "BecomeCandidate 1 StateCandidate 4 1 1 1");
    }

    @Test
    void shouldLeaveOutAnAnswerWithATermFromAPreVote() throws IOException {
        start();
        state(10, 1, Role.FOLLOWER, 2, 0, 0, 0);
        send(20, 1, 2, 1, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(20, 2, Role.CANDIDATE, 1, 2, 0, 0);
        trace.onDeliver(30, 1);
        send(30, 2, 1, 2, "VoteReply", 2, new MessageFields(0, 0, 0, 0, true, false));
        trace.onDeliver(40, 2);
        state(40, 2, Role.FOLLOWER, 2, 0, 0, 0);

        assertThat(words())
                .noneMatch(line -> line.contains(" 1>2 "))
                .endsWith("BecomeFollower 2 StateFollower 2 2 1 1");
    }

    @Test
    void shouldWriteAnAnswerOnceWhenItsCopyArrivesFirst() throws IOException {
        start();
        send(10, 1, 1, 2, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(10, 1, Role.CANDIDATE, 1, 1, 0, 0);
        trace.onDeliver(20, 1);
        send(20, 2, 2, 1, "VoteReply", 1, new MessageFields(0, 0, 0, 0, false, false));
        send(20, 3, 2, 1, "VoteReply", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(20, 2, Role.FOLLOWER, 1, 1, 0, 0);
        trace.onDeliver(30, 3);
        state(30, 1, Role.LEADER, 1, 1, 1, 0);
        trace.onDeliver(40, 2);
        state(40, 1, Role.LEADER, 1, 1, 2, 0);

        assertThat(words()).filteredOn(line -> line.contains(" 2>1 ")).hasSize(2);
    }

    @Test
    void shouldWriteARejectedVoteRequestAfterAnotherOneOfTheSameStep() throws IOException {
        start();
        send(10, 1, 1, 2, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, false));
        send(20, 2, 1, 2, "VoteRequest", 2, new MessageFields(0, 0, 0, 0, false, false));
        state(20, 1, Role.CANDIDATE, 2, 1, 0, 0);
        trace.onDeliver(30, 1);
        trace.onDeliver(30, 2);
        state(30, 2, Role.FOLLOWER, 2, 1, 0, 0);

        assertThat(words())
                .endsWith(
                        "ReceiveRequestVoteRequest 2 StateFollower 1 0 1 1 MsgVote 1>2 term=3 1/1 entries=0 commit=0",
                        "BecomeFollower 2 StateFollower 3 0 1 1",
                        "ReceiveRequestVoteRequest 2 StateFollower 3 1 1 1 MsgVote 1>2 term=2 1/1 entries=0 commit=0");
    }

    @Test
    void shouldLeaveOutAVoteRequestAndItsAnswerWhenTheNodeDoesNotVote() throws IOException {
        start();
        send(10, 1, 1, 2, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(10, 1, Role.CANDIDATE, 1, 1, 0, 0);
        trace.onDeliver(20, 1);
        send(20, 2, 2, 1, "VoteReply", 1, new MessageFields(0, 0, 0, 0, true, false));
        state(20, 2, Role.FOLLOWER, 1, 0, 0, 0);
        trace.onDeliver(30, 2);
        state(30, 1, Role.PRE_CANDIDATE, 1, 1, 0, 0);

        assertThat(words()).noneMatch(line -> line.startsWith("ReceiveRequestVoteRe") && !line.contains(" 1>1 "));
    }

    @Test
    void shouldLeaveOutAVoteRequestWhenTheNodeCampaignsInTheSameStep() throws IOException {
        start();
        send(10, 1, 1, 2, "VoteRequest", 1, new MessageFields(0, 0, 0, 0, false, false));
        state(10, 1, Role.CANDIDATE, 1, 1, 0, 0);
        trace.onDeliver(20, 1);
        state(20, 2, Role.CANDIDATE, 1, 2, 0, 0);

        assertThat(words())
                .noneMatch(line -> line.startsWith("ReceiveRequestVoteRequest"))
                .contains("BecomeCandidate 2 StateCandidate 2 2 1 1");
    }

    @Test
    void shouldLeaveOutTheAnswerToAHeartbeatThatWasNotWritten() throws IOException {
        start();
        send(10, 1, 1, 2, "Heartbeat", 1, new MessageFields(0, 0, 0, 0, false, false));
        trace.onDeliver(11, 1);
        state(11, 2, Role.FOLLOWER, 1, 0, 0, 0);
        send(20, 2, 1, 2, "AppendRequest", 2, new MessageFields(0, 0, 1, 0, false, false));
        trace.onDeliver(21, 2);
        send(21, 3, 2, 1, "HeartbeatReply", 2, new MessageFields(0, 0, 0, 0, false, false));
        state(21, 2, Role.FOLLOWER, 2, 0, 1, 0);

        assertThat(words()).noneMatch(line -> line.contains("MsgHeartbeatResp"));
    }

    @Test
    void shouldWriteNoCommitIndexInHeartbeatsBeforeTheFirstAnswer() throws IOException {
        start();
        state(10, 1, Role.LEADER, 1, 1, 1, 0);
        send(20, 1, 1, 2, "Heartbeat", 1, new MessageFields(0, 0, 0, 0, false, false));
        trace.onDeliver(21, 1);
        send(21, 2, 1, 2, "AppendRequest", 1, new MessageFields(0, 0, 1, 0, false, false));
        trace.onDeliver(22, 2);
        send(22, 3, 2, 1, "AppendReply", 1, new MessageFields(1, 0, 0, 0, false, false));
        state(22, 2, Role.FOLLOWER, 1, 0, 1, 0);
        trace.onDeliver(30, 3);
        state(30, 1, Role.LEADER, 1, 1, 1, 1);
        state(40, 1, Role.CANDIDATE, 2, 1, 1, 1);
        send(50, 4, 1, 2, "Heartbeat", 2, new MessageFields(0, 0, 0, 0, false, false));
        state(50, 1, Role.LEADER, 2, 1, 2, 1);

        assertThat(words())
                .contains("SendAppendEntriesRequest 1 StateLeader 3 1 3 2 MsgHeartbeat 1>2 term=3 0/0 entries=0"
                        + " commit=0");
    }

    @Test
    void shouldKeepTheCommitIndexWhenANodeRestartsWithItsLog() throws IOException {
        start();
        state(10, 2, Role.FOLLOWER, 1, 1, 3, 2);
        trace.onFault(20, 2, "crash", "");
        trace.onMembership(30, 2, "voters=(1 2)");
        state(30, 2, Role.FOLLOWER, 1, 1, 3, 0);
        trace.onFault(30, 2, "restart", "");
        state(40, 2, Role.PRE_CANDIDATE, 1, 1, 3, 1);

        assertThat(words()).endsWith("Ready 2 StateFollower 2 1 4 3", "InitState 2 StateFollower 2 1 4 3");
        assertThat(trace.endReason()).isEmpty();
    }

    @Test
    void shouldEndWhenANodeRestartsWithADifferentLog() throws IOException {
        start();
        state(10, 2, Role.FOLLOWER, 1, 1, 3, 2);
        trace.onFault(20, 2, "crash", "");
        trace.onMembership(30, 2, "voters=(1 2)");
        state(30, 2, Role.FOLLOWER, 1, 1, 2, 0);
        final List<String> before = words();
        trace.onFault(30, 2, "restart", "");
        state(40, 2, Role.FOLLOWER, 3, 0, 0, 0);

        assertThat(words()).isEqualTo(before);
        assertThat(trace.endReason()).startsWith("a node restarts with other entries");
    }

    @Test
    void shouldWriteTheStateOfANodeThatLostAnAcknowledgedEntry() throws IOException {
        loseAnEntry();
        trace.onFault(30, 2, "restart", "");

        assertThat(words()).endsWith("InitState 2 StateFollower 2 0 3 1");
        assertThat(trace.endReason()).isEqualTo(TlaNode.BROKEN_PROMISE);
    }

    @Test
    void shouldWriteTheStateOfANodeWhoseRestartACheckerReported() throws IOException {
        loseAnEntry();
        trace.onViolation(30, DurabilityChecker.PROPERTY, "");

        assertThat(words()).endsWith("InitState 2 StateFollower 2 0 3 1");
    }

    @Test
    void shouldEndWhenTheDiskCausedTheLoss() throws IOException {
        loseAnEntry();
        trace.onFault(30, 2, "disk", "");
        trace.onFault(30, 2, "restart", "");

        assertThat(trace.endReason()).isEqualTo(TlaNode.OTHER_STATE);
    }

    private void loseAnEntry() {
        start();
        send(10, 1, 1, 2, "AppendRequest", 1, new MessageFields(0, 0, 3, 0, false, false));
        trace.onDeliver(11, 1);
        send(11, 2, 2, 1, "AppendReply", 1, new MessageFields(3, 0, 0, 0, false, false));
        state(11, 2, Role.FOLLOWER, 1, 0, 3, 0);
        trace.onFault(20, 2, "crash", "");
        trace.onMembership(30, 2, "voters=(1 2)");
        state(30, 2, Role.FOLLOWER, 1, 0, 2, 0);
    }

    /** A disk that reports success but does not store the vote. A node that never syncs its hard state would behave in the same way. */
    @Test
    void shouldWriteTheStateOfANodeThatForgotItsVote() throws IOException {
        final SimCluster cluster = new SimCluster(11, 3, 1, 0, SimLoad.of(30e6), trace);
        cluster.start();
        cluster.scheduler().runUntil(50_000_000L);
        cluster.machines().forEach(machine -> machine.disk().lieOnForceOf("hard-state"));
        cluster.scheduler().runUntil(600_000_000L);
        final SimMachine leader = cluster.leader();
        assertThat(leader).isNotNull();
        final SimMachine voter = cluster.machine(leader.nodeId() % 3 + 1);

        voter.cutPower(Survival.FORCED_ONLY, 0);
        cluster.scheduler().runUntil(700_000_000L);

        final JsonNode last = events().get(events().size() - 1);
        assertThat(last.get("name").asText()).isEqualTo("InitState");
        assertThat(last.get("nid").asInt()).isEqualTo(voter.nodeId());
        assertThat(last.get("state").get("vote").asInt()).isZero();
        assertThat(trace.endReason()).isEqualTo(TlaNode.BROKEN_PROMISE);
    }

    @Test
    void shouldWriteAMembershipChangeOfALeader() throws IOException {
        start();
        state(10, 1, Role.LEADER, 1, 1, 1, 1);
        trace.onAppend(20, 1, 2, 1, "MEMBERSHIP", "-2");
        state(20, 1, Role.LEADER, 1, 1, 2, 1);
        trace.onMembership(30, 1, "voters=(1)");
        state(30, 1, Role.LEADER, 1, 1, 2, 2);

        final List<JsonNode> events = events();
        final JsonNode change = events.get(events.size() - 4);
        assertThat(change.get("name").asText()).isEqualTo("ChangeConf");
        assertThat(change.at("/prop/cc/changes").toString()).isEqualTo("[{\"nid\":\"2\",\"action\":\"RemoveServer\"}]");
        assertThat(events.get(events.size() - 2).get("name").asText()).isEqualTo("Commit");
        assertThat(events.get(events.size() - 1).get("name").asText()).isEqualTo("ApplyConfChange");
        assertThat(events.get(events.size() - 1).get("conf").toString()).isEqualTo("[[\"1\"],[]]");
    }

    @Test
    void shouldWriteTheCommitFirstWhenALeaderRemovesItself() throws IOException {
        start();
        state(10, 1, Role.LEADER, 1, 1, 1, 1);
        trace.onAppend(20, 1, 2, 1, "MEMBERSHIP", "-1");
        state(20, 1, Role.LEADER, 1, 1, 2, 1);
        trace.onMembership(30, 1, "voters=(2)");
        state(30, 1, Role.FOLLOWER, 1, 1, 2, 2);

        final List<String> names = new ArrayList<>();
        events().forEach(event -> names.add(event.get("name").asText()));
        assertThat(names).endsWith("Commit", "ApplyConfChange", "BecomeFollower");
    }

    @Test
    void shouldEndWhenTwoMembersChangeTogether() throws IOException {
        start();
        state(10, 1, Role.LEADER, 1, 1, 1, 1);
        trace.onAppend(20, 1, 2, 1, "MEMBERSHIP", "+3 -2");

        assertThat(trace.endReason()).startsWith("a change of members").endsWith("+3 -2");
    }

    /** Checks the first conditions of the specification for each line, in a whole run with an election, commands, losses and a crash. */
    @Test
    void shouldNeverDecreaseTheTermOrTheCommitIndexOfANode() throws IOException {
        final SimCluster cluster = new SimCluster(12, 3, 1, 0, SimLoad.of(30e6), trace);
        cluster.weather().drop(0.1);
        cluster.start();
        cluster.scheduler().runUntil(400_000_000L);
        final SimMachine leader = cluster.leader();
        assertThat(leader).isNotNull();
        leader.cutPower(Survival.FORCED_ONLY, Long.MAX_VALUE / 2);
        cluster.scheduler().runUntil(2_400_000_000L);

        final Map<String, Long> last = new HashMap<>();
        final List<String> names = new ArrayList<>();
        for (final JsonNode line : events()) {
            final String nid = line.get("nid").asText();
            names.add(line.get("name").asText());
            for (final String field : List.of("term", "commit")) {
                final long now = line.get("state").get(field).asLong();
                assertThat(now).as(line.toString()).isGreaterThanOrEqualTo(last.getOrDefault(nid + field, 0L));
                last.put(nid + field, now);
            }
            assertThat(line.get("log").asLong()).as(line.toString()).isGreaterThanOrEqualTo(last.get(nid + "commit"));
        }
        assertThat(trace.endReason()).isEmpty();
        assertThat(names.stream().filter("BecomeLeader"::equals)).hasSize(2);
        assertThat(names).contains("Commit", "Replicate", "ReceiveAppendEntriesResponse");
    }

    private void start() {
        for (int nodeId = 1; nodeId <= 2; nodeId++) {
            trace.onMembership(0, nodeId, "voters=(1 2)");
            state(0, nodeId, Role.FOLLOWER, 0, 0, 0, 0);
        }
    }

    private void state(
            final long timeNs,
            final int nodeId,
            final Role role,
            final long term,
            final int vote,
            final long lastIndex,
            final long commitIndex) {
        trace.onState(timeNs, nodeId, role, term, vote, 0, 1, lastIndex, 0, commitIndex, commitIndex);
    }

    private void send(
            final long timeNs,
            final long messageId,
            final int from,
            final int to,
            final String type,
            final long term,
            final MessageFields fields) {
        trace.onSend(timeNs, messageId, from, to, type, term, "");
        trace.onFields(messageId, fields);
    }

    private List<JsonNode> events() throws IOException {
        final List<JsonNode> events = new ArrayList<>();
        for (final String line : trace.lines()) {
            final JsonNode read = new ObjectMapper().readTree(line);
            assertThat(read.get("tag").asText()).isEqualTo("trace");
            events.add(read.get("event"));
        }
        return events;
    }

    private List<String> words() throws IOException {
        final List<String> words = new ArrayList<>();
        for (final JsonNode event : events()) {
            assertThat(event.get("conf").toString()).isEqualTo("[[\"1\",\"2\"],[]]");
            final JsonNode state = event.get("state");
            words.add(String.join(
                            " ",
                            event.get("name").asText(),
                            event.get("nid").asText(),
                            event.get("role").asText(),
                            state.get("term").asText(),
                            state.get("vote").asText(),
                            event.get("log").asText(),
                            state.get("commit").asText())
                    + (event.has("msg") ? " " + message(event.get("msg")) : ""));
        }
        return words;
    }

    private static String message(final JsonNode message) {
        return message.get("type").asText() + " " + message.get("from").asText() + ">"
                + message.get("to").asText() + " term=" + message.get("term") + " " + message.get("index") + "/"
                + message.get("logTerm") + " entries=" + message.get("entries") + " commit=" + message.get("commit");
    }
}
