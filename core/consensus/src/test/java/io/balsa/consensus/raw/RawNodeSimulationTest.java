package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Five nodes with late writes and fetches, slow state machines, crashes within a write, and a network that loses, repeats and reorders messages. */
class RawNodeSimulationTest {
    @EndToEnd("consensus module")
    @Test
    void shouldApplyTheSameEntriesAndReadNoStaleStateUnderFaults() {
        final Set<MessageType> delivered = EnumSet.noneOf(MessageType.class);
        Seeds.forEach(RawNodeSimulationTest.class, 100, seed -> new Run(seed, delivered).run());

        if (Long.getLong("balsa.seed") == null) {
            assertThat(delivered).containsExactly(MessageType.values());
        }
    }

    private static final class Run {
        private final Random random;
        private final Set<MessageType> delivered;
        private final List<TestNode> nodes = new ArrayList<>();
        private final List<Message> network = new ArrayList<>();
        private final List<Message> history = new ArrayList<>();
        private final List<Runnable> loaded = new ArrayList<>();
        private final Map<Long, Long> hashByIndex = new HashMap<>();
        private final Map<Long, Long> leaderByTerm = new HashMap<>();
        private final int[] openReads = new int[6];
        /** By number of the node, from 1 on. */
        private final List<Long> ids = new ArrayList<>(List.of(0L));

        private int isolatedId;

        Run(final long seed, final Set<MessageType> delivered) {
            this.delivered = delivered;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            for (long id = 1; id <= 5; id++) {
                ids.add(seed % 2 == 0 ? id : id % 2 == 0 ? (1 << 30) + id / 2 : random.nextLong());
            }
            for (final long id : ids.subList(1, 6)) {
                final RawNodeBuilder builder = RawNode.builder(id)
                        .logger(new RecordingLogger())
                        .maxMessageBytes(1 + random.nextInt(400))
                        .maxCommittedBytesPerReady(1 + random.nextInt(400))
                        .maxUnappliedBytes(1 + random.nextInt(4_000))
                        .raft(config -> config.seed(random.nextLong())
                                .preVote(seed % 4 != 0)
                                .checkQuorum(seed % 3 != 0)
                                .priority(seed % 5 < 2 ? random.nextInt(3) - 1 : 0)
                                .maxUncommittedBytes(100 + random.nextInt(4_000))
                                .maxEntriesPerAppend(1 + random.nextInt(8))
                                .maxInflightAppends(1 + random.nextInt(8)));
                final TestNode node =
                        new TestNode(builder::build, Membership.ofVoters(ids.get(1), ids.get(2), ids.get(3)));
                node.rejects = entry -> (entry.index() + seed) % 5 == 0;
                final int coldShare = random.nextInt(4);
                node.cold.isCold = fetch -> isCold(node, fetch, coldShare);
                nodes.add(node);
            }
        }

        private boolean isCold(final TestNode node, final EntryFetch fetch, final int coldShare) {
            assertThat(node.raw.statusCopy().openFetches())
                    .as("open fetches when the node asks for %s", fetch)
                    .noneMatch(open -> open.receiverId() == fetch.receiverId());
            return random.nextInt(3) < coldShare;
        }

        /** Fetches end in any order, also after a restart. Some fail, and some read their entries long before they end. */
        private void proceedFetches(final TestNode node, final boolean isLossy) {
            while (!node.cold.open.isEmpty() && random.nextInt(3) == 0) {
                final EntryFetch fetch = node.cold.open.remove(random.nextInt(node.cold.open.size()));
                final List<Entry> entries = isLossy && random.nextInt(10) == 0 ? List.of() : node.cold.load(fetch);
                loaded.add(() -> node.raw.onEntriesFetched(fetch, entries));
            }
            if (!loaded.isEmpty() && (!isLossy || random.nextInt(1 + 40 / loaded.size()) == 0)) {
                loaded.remove(random.nextInt(loaded.size())).run();
            }
        }

        /** The entries of one message count together. So the count may be too high, but never too low, and nothing stays behind. */
        private static void checkUncommittedBytes(final TestNode node) {
            final RawStatus status = node.raw.statusCopy();
            if (node.unwritten.isEmpty() && status.persistedIndex() == status.lastIndex() && !node.raw.hasReady()) {
                assertThat(status.uncommittedBytes())
                        .isBetween(
                                proposedBytesAfter(node, status.commitIndex()),
                                status.appliedIndex() == status.lastIndex() ? 0 : Long.MAX_VALUE);
            }
        }

        /** A leader may have created the end of a joint membership itself. That is no proposal. */
        private static long proposedBytes(final Entry entry) {
            return entry.confChange() != null && entry.confChange().change().leavesJoint() ? 0 : entry.proposedBytes();
        }

        private static long proposedBytesAfter(final TestNode node, final long index) {
            final long fromIndex = Math.max(index + 1, node.storage.firstIndex());
            return node.storage.entries(fromIndex, node.storage.lastIndex() + 1, Long.MAX_VALUE).stream()
                    .mapToLong(Run::proposedBytes)
                    .sum();
        }

        private TestNode nodeOf(final long id) {
            return nodes.get(ids.indexOf(id) - 1);
        }

        private int numberOf(final TestNode node) {
            return nodes.indexOf(node) + 1;
        }

        void run() {
            for (int step = 0; step < 20_000; step++) {
                final TestNode node = nodes.get(random.nextInt(nodes.size()));
                proceed(node, true);
                try {
                    disturb(node);
                } catch (final RefusedException e) {
                    assertThat(e.reason()).isNegative();
                }
            }
            isolatedId = 0;
            nodes.forEach(node -> ids.forEach(id -> node.raw.limitInflightAppends(id, 4)));
            final long index = hashByIndex.size();
            for (int step = 0; nodes.stream().noneMatch(node -> leadsAllBeyond(node, index)); step++) {
                assertThat(step)
                        .as(() -> "steps until the group has recovered: " + nodes)
                        .isLessThan(500_000);
                final TestNode node = nodes.get(random.nextInt(nodes.size()));
                proceed(node, false);
                if (node.storage.isSnapshotWanted()) {
                    node.compact();
                }
                if (step % 100 == 0) {
                    node.raw.step(ThreeNodes.up(MessageType.PROPOSE)
                            .from(node.id())
                            .to(node.id())
                            .entries(List.of(Entry.of(0, 0, ThreeNodes.A)))
                            .build());
                }
            }
        }

        private boolean leadsAllBeyond(final TestNode node, final long index) {
            return node.raw.status().role() == Role.LEADER
                    && LongStream.of(node.members.memberIds())
                            .allMatch(id -> nodeOf(id).appliedIndex > index && openReads[ids.indexOf(id)] == 0);
        }

        private void proceed(final TestNode node, final boolean isLossy) {
            if (random.nextInt(8) == 0) {
                node.raw.tick();
            }
            if (random.nextBoolean() && node.raw.hasReady() && random.nextBoolean()) {
                final Ready ready = node.take();
                if (!node.raw.hasReady()) {
                    // This input changes nothing, but makes the node ask its core again.
                    node.raw.onApplied(0);
                    assertThat(node.raw.hasReady())
                            .as("work that was left undone")
                            .isFalse();
                }
                onReady(node, ready);
            }
            while (!node.unwritten.isEmpty() && random.nextInt(3) == 0) {
                node.write();
            }
            while (node.mayApply() && random.nextInt(numberOf(node) == 3 && node.unapplied.size() < 30 ? 30 : 2) == 0) {
                node.apply(entry -> assertThat(hashByIndex.computeIfAbsent(entry.index(), i -> node.hash))
                        .isEqualTo(node.hash));
            }
            proceedFetches(node, isLossy);
            if (!network.isEmpty()) {
                deliver(network.remove(random.nextInt(network.size())), isLossy && random.nextInt(10) == 0);
            }
        }

        private void onReady(final TestNode node, final Ready ready) {
            final RaftStatus status = node.raw.status();
            if (status.leaderId() != 0) {
                assertThat(leaderByTerm.computeIfAbsent(status.term(), term -> node.raw.leaderId()))
                        .isEqualTo(node.raw.leaderId());
            }
            for (final ReadState read : ready.readStates()) {
                assertThat(read.index())
                        .isGreaterThanOrEqualTo(ByteBuffer.wrap(read.context()).getLong());
            }
            openReads[numberOf(node)] -=
                    ready.readStates().size() + ready.droppedReads().size();
            network.addAll(ready.messages());
            history.addAll(ready.messages());
        }

        private void deliver(final Message message, final boolean isLost) {
            final boolean arrives =
                    !isLost && ids.indexOf(message.fromId()) != isolatedId && ids.indexOf(message.toId()) != isolatedId;
            if (arrives) {
                delivered.add(message.type());
                nodeOf(message.toId()).raw.step(message);
            }
            if (message.type() == MessageType.SNAPSHOT) {
                nodeOf(message.fromId()).raw.reportSnapshot(message.toId(), arrives);
            }
        }

        private void disturb(final TestNode node) {
            final long peerId = ids.get(1 + random.nextInt(nodes.size()));
            switch (random.nextInt(random.nextInt(10) == 0 ? 77 : 60)) {
                case 0, 1 -> node.raw.propose(bytesOf(random.nextLong()));
                case 2 -> {
                    node.raw.readIndex(bytesOf(hashByIndex.size()));
                    openReads[numberOf(node)]++;
                }
                case 3, 4 -> repeatAMessage();
                case 60 -> crash(node);
                case 61 -> isolatedId = random.nextInt(8);
                case 62 -> node.raw.transferLeader(peerId);
                case 63 -> node.raw.reportUnreachable(peerId);
                case 64, 65 -> node.raw.proposeConfChange(ConfChange.of(changeOf(node.members)));
                case 66, 67, 68 -> node.compact();
                case 69 -> {
                    if (random.nextInt(4) == 0) {
                        node.requestSnapshot();
                    }
                }
                case 70 -> node.raw.forgetLeader();
                case 71 -> node.raw.limitInflightAppends(peerId, random.nextInt(8));
                case 72 -> {
                    if (random.nextInt(4) == 0) {
                        node.raw.stepDown();
                    }
                }
                case 73 -> node.raw.enableGroupCommit(random.nextInt(4) == 0);
                case 74 -> node.raw.assignCommitGroup(peerId, random.nextInt(3));
                case 75, 76 -> checkUncommittedBytes(node);
                default -> {}
            }
        }

        private void repeatAMessage() {
            if (!history.isEmpty()) {
                network.add(history.get(Math.max(0, history.size() - 1 - random.nextInt(1 << random.nextInt(10)))));
            }
        }

        private MembershipChange changeOf(final Membership members) {
            if (members.isJoint()) {
                return MembershipChange.leaveJoint();
            }
            final MembershipChange.Builder change =
                    MembershipChange.builder().transition(MembershipChange.Transition.values()[random.nextInt(3)]);
            do {
                final long id = ids.get(1 + random.nextInt(nodes.size()));
                switch (random.nextInt(5)) {
                    case 0 -> change.remove(id);
                    case 1 -> change.addLearner(id);
                    default -> change.addVoter(id);
                }
            } while (random.nextBoolean());
            return change.build();
        }

        /** Of the write in progress, the hard state may be durable, and independently any first part of the rest. */
        private void crash(final TestNode node) {
            final Ready torn = node.unwritten.peek();
            if (torn != null && torn.hardState() != null && random.nextBoolean()) {
                node.storage.setHardState(torn.hardState());
            }
            if (torn != null && random.nextBoolean()) {
                if (torn.snapshot() != null) {
                    node.storage.applySnapshot(torn.snapshot());
                }
                node.storage.append(
                        torn.entries().subList(0, random.nextInt(torn.entries().size() + 1)));
            }
            openReads[numberOf(node)] = 0;
            node.restart();
        }

        private static byte[] bytesOf(final long value) {
            return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        }
    }
}
