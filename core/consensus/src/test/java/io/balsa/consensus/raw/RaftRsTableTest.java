package io.balsa.consensus.raw;

import static io.balsa.consensus.raw.ThreeNodes.A;
import static io.balsa.consensus.raw.ThreeNodes.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Calls each row of the manual's tables from the names of raft-rs. A row is known by its first name. */
class RaftRsTableTest {
    private static final String RAW_NODE_METHODS = """
            new with_default_logger set_priority tick campaign propose ping propose_conf_change apply_conf_change step on_entries_fetched
            ready has_ready on_persist_ready advance advance_append advance_append_async advance_apply advance_apply_to snap status
            report_unreachable report_snapshot request_snapshot transfer_leader read_index store mut_store skip_bcast_commit
            set_batch_append""";
    private static final String CONFIG_FIELDS = """
            id election_tick heartbeat_tick applied max_size_per_msg max_inflight_msgs check_quorum pre_vote min_election_tick
            max_election_tick read_only_option skip_bcast_commit batch_append priority max_uncommitted_size max_committed_size_per_ready
            max_apply_unpersisted_log_limit disable_proposal_forwarding""";

    private final Map<String, Runnable> calls = new LinkedHashMap<>();

    @Test
    void shouldNameEachMethodAndEachSetting() throws IOException {
        assertThat(rowsOf("RawNode").stream().flatMap(List::stream)).contains(RAW_NODE_METHODS.split("\\s+"));
        assertThat(rowsOf("Config").stream().flatMap(List::stream)).contains(CONFIG_FIELDS.split("\\s+"));
    }

    @TestFactory
    Stream<DynamicTest> shouldDoWhatEachRowOfRawNodeSays() throws IOException {
        addRequests();
        addWork();
        addReports();
        return testsOf("RawNode");
    }

    @TestFactory
    Stream<DynamicTest> shouldDoWhatEachRowOfConfigSays() throws IOException {
        addElectionSettings();
        addLimits();
        return testsOf("Config");
    }

    @TestFactory
    Stream<DynamicTest> shouldDoWhatEachOtherRowSays() throws IOException {
        addInternals();
        addTypes();
        return testsOf("other names");
    }

    private Stream<DynamicTest> testsOf(final String table) throws IOException {
        assertThat(rowsOf(table).stream().map(names -> names.get(0)))
                .containsExactlyInAnyOrderElementsOf(calls.keySet());
        return calls.entrySet().stream().map(call -> DynamicTest.dynamicTest(call.getKey(), call.getValue()::run));
    }

    /** Returns the names in the first column of each row. */
    private static List<List<String>> rowsOf(final String table) throws IOException {
        return Files.readAllLines(Path.of("../../docs/build/consensus.md")).stream()
                .dropWhile(line -> !line.replace("`", "").equals("| " + table + " | Balsa |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Pattern.compile("`([^`]+)`")
                        .matcher(line.substring(0, line.indexOf(" | ")))
                        .results()
                        .map(name -> name.group(1))
                        .toList())
                .toList();
    }

    private void row(final String name, final Consumer<TestGroup> call) {
        row(name, settings -> {}, call);
    }

    private void row(final String name, final Consumer<RawNodeBuilder> settings, final Consumer<TestGroup> call) {
        calls.put(name, () -> call.accept(new TestGroup(settings)));
    }

    private static Progress progressOf(final TestGroup group, final long id) {
        return group.raw(1).progress(id).orElseThrow();
    }

    /** Proposes three entries together, and returns the number of entries in each append to node 2. */
    private static List<Integer> appendSizes(final TestGroup group) {
        IntStream.range(0, 3).forEach(i -> group.raw(1).propose(A));
        return group.node(1).sent().stream()
                .filter(message -> message.toId() == 2)
                .map(message -> message.entries().size())
                .toList();
    }

    private void addRequests() {
        row("new", group -> assertThat(group.logger.lines).anyMatch(line -> line.contains("role=LEADER")));
        row("tick", group -> {
            group.tick(1);
            assertThat(group.sent(MessageType.HEARTBEAT_RESPONSE)).hasSize(2);
            group.raw(1).ping();
            assertThat(group.raw(1).hasReady()).isTrue();
            assertThat(group.raw(1).ready().messages())
                    .extracting(Message::type)
                    .containsExactly(MessageType.HEARTBEAT, MessageType.HEARTBEAT);
        });
        row("propose", group -> {
            group.raw(2).propose(B, A);
            group.raw(2).proposeConfChange(B, ThreeNodes.addLearner(4));
            group.settle();
            assertThat(group.node(3).storage.entries(2, 4, Long.MAX_VALUE))
                    .extracting(Entry::context)
                    .containsExactly(B, B);
        });
        row("apply_conf_change", group -> {
            group.nodes.values().forEach(node -> node.rejects = entry -> entry.index() == 2);
            group.change(MembershipChange.builder().addLearner(4));
            group.change(MembershipChange.builder().addLearner(5));
            assertThat(group.raw(2).membership().learnerIds()).containsExactly(5);
        });
        row("transfer_leader", group -> {
            group.raw(2).transferLeader(3);
            group.settle();
            assertThat(group.leaderId()).isEqualTo(3);
        });
        row("read_index", group -> {
            group.raw(1).readIndex(A);
            group.node(1).sent().forEach(message -> group.raw(message.toId()).step(message));
            group.node(2).sent().forEach(group.raw(1)::step);
            assertThat(group.raw(1).ready().readStates()).containsExactly(new ReadState(1, A));
        });
        row("request_snapshot", group -> {
            group.node(1).compact();
            group.node(2).requestSnapshot();
            group.settle();
            assertThat(group.node(2).storage.appliedIndex()).isEqualTo(1);
        });
    }

    private void addWork() {
        row("advance", group -> {
            group.raw(2)
                    .step(ThreeNodes.down(MessageType.APPEND)
                            .index(1)
                            .logTerm(1)
                            .entries(List.of(Entry.of(2, 1, A)))
                            .build());
            final Ready ready = group.raw(2).ready();
            group.node(2).storage.save(ready);
            group.raw(2).advance(ready);
            assertThat(ready.messages()).isEmpty();
            assertThat(group.raw(2).ready().messages())
                    .extracting(Message::index)
                    .containsExactly(2L);
        });
        row("advance_append_async", group -> {
            group.raw(1).propose(A);
            group.node(1).take();
            assertThat(group.raw(1).status().persistedIndex()).isEqualTo(1);
            group.node(1).write();
            assertThat(group.raw(1).status().persistedIndex()).isEqualTo(2);
        });
        row("advance_apply", settings -> settings.maxUnappliedBytes(1), group -> {
            group.write(1);
            group.node(1).restart();
            group.node(1).take();
            assertThat(group.raw(1).hasReady()).isFalse();
            group.raw(1).onApplied(1);
            assertThat(group.raw(1).hasReady()).isTrue();
        });
        row("snap", group -> {
            final Snapshot snapshot = new Snapshot(9, 1, ThreeNodes.MEMBERS, A);
            group.raw(2)
                    .step(ThreeNodes.down(MessageType.SNAPSHOT)
                            .snapshot(snapshot)
                            .build());
            assertThat(group.raw(2).ready().snapshot()).isEqualTo(snapshot);
        });
        row("store", group -> {
            group.node(1).compact();
            group.raw(1).tick();
            assertThat(group.raw(1).hasReady()).isTrue();
            assertThat(group.raw(1).status().baseIndex()).isEqualTo(1);
        });
        row("on_entries_fetched", group -> {
            group.arrives = message -> message.toId() != 3;
            group.write(3);
            group.node(1).cold.isCold = fetch -> true;
            group.arrives = message -> true;
            group.tick(1);
            group.node(1).endFetch(0);
            group.settle();
            assertThat(group.node(3).appliedIndex).isEqualTo(4);
        });
    }

    private void addReports() {
        row("status", group -> {
            assertThat(group.raw(2).statusCopy().appliedIndex()).isEqualTo(1);
            assertThat(group.raw(2).status().commitIndex()).isEqualTo(1);
            assertThat(group.raw(2).leaderId()).isEqualTo(1);
            assertThat(group.raw(2).membership()).isEqualTo(ThreeNodes.MEMBERS);
        });
        row("report_unreachable", group -> {
            group.node(1).compact();
            group.raw(1).reportUnreachable(3);
            assertThat(progressOf(group, 3).state()).isEqualTo(ProgressState.PROBE);
            group.raw(1)
                    .step(ThreeNodes.up(MessageType.APPEND_RESPONSE)
                            .requestSnapshot(1)
                            .build());
            group.node(1).work();
            assertThat(progressOf(group, 2).state()).isEqualTo(ProgressState.SNAPSHOT);
            group.raw(1).reportSnapshot(2, false);
            assertThat(progressOf(group, 2).state()).isEqualTo(ProgressState.PROBE);
        });
        row("set_priority", group -> {
            final RawNode leader = group.raw(1);
            leader.configure(leader.status().config().toBuilder()
                    .priority(-1)
                    .eagerCommit(false)
                    .maxEntriesPerAppend(1)
                    .build());
            group.write(1);
            assertThat(group.node(2).appliedIndex).isEqualTo(1);
            assertThat(appendSizes(group)).containsExactly(1, 1, 1);
            leader.stepDown();
            leader.campaign();
            assertThat(group.node(1).sent()).extracting(Message::priority).containsExactly(-1, -1);
        });
    }

    private void addElectionSettings() {
        calls.put(
                "id",
                () -> assertThat(new TestGroup(settings -> {}, -1L).raw(-1L).leaderId())
                        .isEqualTo(-1L));
        row("election_tick", settings -> settings.raft(c -> c.ticks(20, 21, 4)), group -> {
            group.tick(8);
            assertThat(group.sent(MessageType.HEARTBEAT)).hasSize(4);
            group.arrives = message -> false;
            group.tick(19);
            assertThat(group.raw(2).status().role()).isEqualTo(Role.FOLLOWER);
            group.tick(1);
            assertThat(group.raw(2).status().role()).isEqualTo(Role.PRE_CANDIDATE);
        });
        row("pre_vote", settings -> settings.raft(c -> c.preVote(false).checkQuorum(false)), group -> {
            group.arrives = message -> false;
            group.tick(40);
            assertThat(group.sent(MessageType.PRE_VOTE)).isEmpty();
            assertThat(group.leaderId()).isEqualTo(1);
        });
        row(
                "priority",
                settings -> settings.raft(c -> c.priority(-5)),
                group -> assertThat(group.sent(MessageType.VOTE))
                        .extracting(Message::priority)
                        .containsExactly(-5, -5));
        row("applied", group -> {
            group.node(2).compact();
            group.write(1);
            group.node(2).restart();
            assertThat(group.raw(2).ready().committedEntries())
                    .extracting(Entry::index)
                    .containsExactly(2L);
        });
        row("read_only_option", settings -> settings.raft(c -> c.leaseDurationNs(1_000)), group -> {
            group.raw(1).readIndex(A, 0);
            group.settle();
            group.raw(1).readIndex(B, 999);
            assertThat(group.raw(1).ready().readStates()).containsExactly(new ReadState(1, B));
        });
        row(
                "skip_bcast_commit",
                settings -> settings.raft(c -> c.eagerCommit(false)),
                group -> assertThat(group.node(2).appliedIndex).isZero());
        row("disable_proposal_forwarding", settings -> settings.forwardProposals(false), group -> {
            assertThatThrownBy(() -> group.raw(2).propose(A)).hasMessageContaining("NOT_LEADER");
            assertThatThrownBy(() -> group.raw(2).proposeConfChange(ThreeNodes.addLearner(4)))
                    .hasMessageContaining("NOT_LEADER");
            assertThat(group.raw(2).hasReady()).isFalse();
            assertThat(group.raw(1).propose(A)).isEqualTo(2);
        });
    }

    private void addLimits() {
        row("batch_append", group -> assertThat(appendSizes(group)).containsExactly(3));
        row(
                "max_size_per_msg",
                settings -> settings.maxMessageBytes(34),
                group -> assertThat(appendSizes(group)).containsExactly(2, 1));
        row(
                "max_inflight_msgs",
                settings -> settings.maxMessageBytes(1).raft(c -> c.maxInflightAppends(2)),
                group -> assertThat(appendSizes(group)).containsExactly(1, 1));
        row(
                "max_uncommitted_size",
                settings -> settings.raft(c -> c.maxUncommittedBytes(34)),
                group -> assertThatThrownBy(() -> appendSizes(group)).hasMessageContaining("BACK_PRESSURED"));
        row("max_committed_size_per_ready", settings -> settings.maxCommittedBytesPerReady(34), group -> {
            group.write(3);
            group.node(2).restart();
            assertThat(group.raw(2).ready().committedEntries()).hasSize(2);
        });
        row("max_apply_unpersisted_log_limit", settings -> settings.raft(c -> c.maxApplyAheadEntries(1)), group -> {
            IntStream.range(0, 3).forEach(i -> group.raw(1).propose(A));
            group.node(1)
                    .take()
                    .messages()
                    .forEach(message -> group.raw(message.toId()).step(message));
            Stream.of(2, 3).forEach(id -> group.node(id).sent().forEach(group.raw(1)::step));
            assertThat(group.raw(1).ready().committedEntries())
                    .extracting(Entry::index)
                    .containsExactly(2L);
        });
    }

    private void addInternals() {
        row("adjust_max_inflight_msgs", group -> {
            group.raw(1).limitInflightAppends(3, 0);
            group.write(2);
            group.raw(1).reportUnreachable(3);
            group.tick(30);
            group.node(1).compact();
            group.tick(2);
            assertThat(group.raw(3).status().lastIndex()).isEqualTo(1);
            assertThat(group.raw(3).leaderId()).isEqualTo(1);
            group.raw(1).limitInflightAppends(3, 8);
            group.tick(1);
            assertThat(group.node(3).appliedIndex).isEqualTo(3);
        });
        row("prs().get(id)", group -> {
            group.write(2);
            assertThat(Stream.of(1, 2, 3).map(id -> progressOf(group, id).commitIndex()))
                    .containsExactly(3L, 3L, 3L);
            assertThat(group.raw(1).progress(9)).isEmpty();
            assertThat(group.raw(2).progress(3)).isEmpty();
        });
        row("pending_read_count", group -> {
            group.raw(1).readIndex(A);
            group.raw(1).propose(A);
            assertThat(group.raw(1).statusCopy().pendingReads()).isEqualTo(1);
            assertThat(group.raw(1).statusCopy().uncommittedBytes()).isEqualTo(17);
        });
        row("enable_group_commit", group -> {
            group.raw(1).enableGroupCommit(true);
            IntStream.rangeClosed(1, 3).forEach(id -> group.raw(1).assignCommitGroup(id, id));
            assertThat(group.raw(1).isGroupCommitConsistent()).isTrue();
            group.raw(1).clearCommitGroups();
            assertThat(group.raw(1).isGroupCommitConsistent()).isFalse();
        });
        row("become_follower", group -> {
            group.raw(1).stepDown();
            assertThat(group.raw(2).forgetLeader()).isTrue();
            assertThat(group.raw(2).forgetLeader()).isFalse();
            group.raw(2).campaign();
            group.settle();
            assertThat(group.leaderId()).isEqualTo(2);
        });
        row("Error::ProposalDropped", group -> {
            assertThatThrownBy(() -> group.start(4).raw.propose(A)).isInstanceOf(RefusedException.class);
            assertThat(group.raw(2)
                            .step(ThreeNodes.down(MessageType.PROPOSE)
                                    .entries(List.of(Entry.of(0, 0, A)))
                                    .build()))
                    .isFalse();
        });
    }

    private void addTypes() {
        row("Ready::hs", group -> {
            group.raw(2)
                    .step(ThreeNodes.down(MessageType.HEARTBEAT).from(3).term(2).build());
            final Ready ready = group.raw(2).ready();
            assertThat(ready.hardState()).isEqualTo(new HardState(2, 0, 1));
            assertThat(ready.softState()).isEqualTo(new SoftState(Role.FOLLOWER, 3));
        });
        row("ConfState", group -> {
            group.change(MembershipChange.builder().addLearner(4));
            assertThat(group.node(2).storage.entries(2, 3, 0).get(0).confChange())
                    .isEqualTo(ThreeNodes.addLearner(4));
        });
        row("Storage::initial_state", group -> {
            group.node(2).restart();
            assertThat(group.raw(2).status().votedFor())
                    .isEqualTo(group.node(2).storage.hardState().vote())
                    .isEqualTo(1);
            assertThat(group.raw(2).membership())
                    .isEqualTo(group.node(2).storage.membership());
        });
        row("MemStorage", group -> {
            group.write(2);
            final MemoryStorage storage = group.node(2).storage;
            storage.saveSnapshot(group.raw(2).createSnapshot(Entry.of(3, 1, A), B));
            storage.compact(3 - 1);
            assertThat(storage.firstIndex()).isEqualTo(3);
        });
    }
}
