package io.balsa.node.replica.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.consensus.InvariantViolation;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Damage;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import io.balsa.log.MemoryLogStore;
import io.balsa.network.NetworkCounters;
import io.balsa.testing.CapturedLog;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A follower has entry 1 of term 1, and entries 2 to 4 from the first leader of term 2. Then it meets other leaders. */
class TermStampsTest {
    private static final int GROUP = 7;
    private static final int LEADER = 2;
    private static final char FIRST = 11;
    private static final char SECOND = 22;
    private static final char THIRD = 33;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.network");

    private final Raft raft =
            new Raft(RaftConfig.builder(1).build(), RecoveredState.empty(Membership.ofVoters(1, 2, 3, 4, 5)));
    private final FaultyLog log = new FaultyLog();
    private final TermStamps stamps = new TermStamps(raft, log);
    private final PeerDispatcher dispatcher =
            new PeerDispatcher(raft, log, new PeerTranscript(), new PeerTranscript(), GROUP, new NetworkCounters());
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[TermStart.STAMPS_LENGTH]);

    @BeforeEach
    void followTheFirstLeader() {
        final MemoryLogStore first = logWithTerm2(FIRST, 4);
        send(first, 2, 1, 1, 0);
        send(first, 2, 2, 3, 1);
        // Only now, so that the stamp of term 2 must be read from the log, like that of an old term.
        dispatcher.compareStamps(stamps);
    }

    @Test
    void shouldRememberTheStampOfAnEntryThatHasReplacedAnother() {
        final TermStamps restarted = new TermStamps(raft, log);
        dispatcher.compareStamps(restarted);
        log.failureAtIndex2 = new StorageException("the entry must not be read");
        assertThat(restarted.stampAt(2)).isEqualTo(FIRST);
        final MemoryLogStore successor = withTerm3(logWithTerm2(SECOND, 3), SECOND);

        send(successor, 3, 2, 2, 1);
        send(successor, 3, 2, 2, 1);
        send(successor, 3, 4, 1, 1);

        assertThat(restarted.stampAt(2)).isEqualTo(SECOND);
        assertThat(restarted.stampAt(4)).isEqualTo(THIRD);
    }

    @Test
    void shouldWarnOnceWhenTheLeaderLacksACommittedEntry() {
        final MemoryLogStore oldCopy = new MemoryLogStore(16, 4096);
        oldCopy.append(1, 3, EntryType.NO_OP, payload, 0, 0);
        send(logWithTerm2(FIRST, 4), 2, 1, 1, 1);
        assertThat(events.linesWith("lacks a committed entry")).isEmpty();

        send(oldCopy, 3, 1, 1, 0);
        send(oldCopy, 3, 1, 1, 0);

        assertThat(log.lastIndex()).isEqualTo(4);
        assertThat(events.linesWith("lacks a committed entry"))
                .singleElement()
                .asString()
                .contains("index=1, leaderId=2");
    }

    @Test
    void shouldKeepItsEntriesWhenTheStampsAreEqual() {
        final MemoryLogStore successor = withTerm3(logWithTerm2(FIRST, 4), FIRST);

        send(successor, 3, 2, 1, 1);
        send(successor, 3, 5, 1, 1);

        assertThat(log.lastIndex()).isEqualTo(5);
        assertThat(events.linesWith("two leaders")).isEmpty();
    }

    @Test
    void shouldReplaceItsEntriesWhenTheTermHasASecondLeader() {
        final MemoryLogStore second = logWithTerm2(SECOND, 3);

        send(second, 2, 2, 2, 3);
        assertThat(raft.lastIndex()).isEqualTo(log.lastIndex()).isEqualTo(1);
        assertThat(events.linesWith("a term had two leaders")).hasSize(1);

        send(second, 2, 2, 2, 3);
        assertThat(raft.commitIndex()).isEqualTo(3);
        assertThat(TermStart.stampOf(log.buffer(), log.offsetOf(2))).isEqualTo(SECOND);
    }

    @Test
    void shouldRemoveItsEntriesWhenALaterLeaderHasFollowedTheSecondOne() {
        send(withTerm3(logWithTerm2(SECOND, 3), SECOND), 3, 4, 1, 4);

        assertThat(raft.lastIndex()).isEqualTo(log.lastIndex()).isEqualTo(1);
        assertThat(raft.commitIndex()).isEqualTo(1);
    }

    @Test
    void shouldCommitNoEntriesOfTheOtherLeaderWhenItsDiskIsFull() {
        final MemoryLogStore successor = withTerm3(logWithTerm2(SECOND, 3), SECOND);
        successor.append(5, 3, EntryType.COMMAND, new UnsafeBuffer(new byte[100]), 0, 100);
        log.fill();

        send(successor, 3, 4, 2, 5);

        assertThat(raft.lastIndex()).isEqualTo(log.lastIndex()).isEqualTo(1);
        assertThat(raft.commitIndex()).isEqualTo(1);
    }

    /** The later leader first sends the rest of term 2, which has no stamp. */
    @Test
    void shouldStopWhenItHasCommittedEntriesOfTheOtherLeader() {
        final MemoryLogStore successor = withTerm3(logWithTerm2(SECOND, 5), SECOND);
        send(successor, 3, 5, 1, 6);

        assertThatThrownBy(() -> send(successor, 3, 6, 1, 6))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("a term had two leaders")
                .hasMessageContaining("term=2, fromIndex=2");
    }

    @Test
    void shouldKeepItsEntriesWhenTheOtherLeaderIsOutdated() {
        raft.onHeartbeat(3, 3, 0, 0);

        send(logWithTerm2(SECOND, 3), 2, 2, 2, 3);

        assertThat(raft.lastIndex()).isEqualTo(log.lastIndex()).isEqualTo(4);
    }

    @Test
    void shouldKeepItsEntriesWhenTheLeaderDoesNotKnowThePreviousStamp() {
        send(withTerm3(logWithTerm2(FIRST, 4), TermStart.NO_STAMP), 3, 5, 1, 1);

        assertThat(log.lastIndex()).isEqualTo(5);
    }

    @Test
    void shouldRepeatThePreviousStampOnlyWhileTheLogHasTheStartOfThatTerm() {
        assertThat(previousStampAt(5)).isEqualTo(FIRST);

        raft.installSnapshot(2, 2, raft.membership());

        assertThat(previousStampAt(5)).isEqualTo(TermStart.NO_STAMP);
    }

    @Test
    void shouldFollowTheNextLeaderWhenTheStartOfThePreviousTermIsDamaged() {
        final MemoryLogStore successor = withTerm3(logWithTerm2(FIRST, 4), FIRST);
        raft.onHeartbeat(LEADER, 2, 4, 0);
        log.failureAtIndex2 = damage();

        send(successor, 3, 5, 1, 5);
        send(successor, 3, 5, 1, 5);

        assertThat(raft.commitIndex()).isEqualTo(log.lastIndex()).isEqualTo(5);
        assertThat(events.linesWith("storage is damaged")).hasSize(1);
    }

    @Test
    void shouldStartItsTermWhenTheStartOfThePreviousTermIsDamaged() {
        raft.onHeartbeat(LEADER, 2, 4, 0);
        log.failureAtIndex2 = damage();

        assertThat(previousStampAt(5)).isEqualTo(TermStart.NO_STAMP);
        assertThat(events.linesWith("storage is damaged")).hasSize(1);
    }

    @Test
    void shouldStopWhenTheDamagedStartOfATermIsNotCommitted() {
        log.failureAtIndex2 = damage();

        assertThatThrownBy(() -> send(logWithTerm2(SECOND, 3), 2, 2, 2, 1)).isSameAs(log.failureAtIndex2);
    }

    @Test
    void shouldStopWhenTheLogHasFailed() {
        raft.onHeartbeat(LEADER, 2, 4, 0);
        log.failureAtIndex2 = new StorageException("log read failed");

        assertThatThrownBy(() -> previousStampAt(5)).isSameAs(log.failureAtIndex2);
    }

    /** Nodes with a full disk accept only frames of this length, also those of the first release. */
    @Test
    void shouldNeedNoMoreRoomThanAnEmptyEntry() {
        assertThat(EntryFrame.alignedLength(stamps.write(5, payload))).isEqualTo(EntryFrame.alignedLength(0));
        assertThat(stamps.write(1, payload)).isZero();
    }

    private static StorageException damage() {
        return Damage.at(Path.of("segment"), 32, "entry 2", "a wrong checksum");
    }

    private char previousStampAt(final long index) {
        final MemoryLogStore written = new MemoryLogStore(1, 64);
        written.append(1, 1, EntryType.NO_OP, payload, 0, stamps.write(index, payload));
        return TermStart.previousStampOf(written.buffer(), 0);
    }

    private MemoryLogStore logWithTerm2(final char stamp, final int lastIndex) {
        final MemoryLogStore other = new MemoryLogStore(16, 4096);
        other.append(1, 1, EntryType.NO_OP, payload, 0, 0);
        TermStart.encodeStamps(stamp, TermStart.NO_STAMP, payload, 0);
        for (int index = 2; index <= lastIndex; index++) {
            other.append(index, 2, index == 2 ? EntryType.NO_OP : EntryType.COMMAND, payload, 0, payload.capacity());
        }
        return other;
    }

    private MemoryLogStore withTerm3(final MemoryLogStore other, final char previousStamp) {
        TermStart.encodeStamps(THIRD, previousStamp, payload, 0);
        other.append(other.lastIndex() + 1, 3, EntryType.NO_OP, payload, 0, payload.capacity());
        return other;
    }

    private void send(
            final MemoryLogStore from, final long term, final int index, final int count, final long commitIndex) {
        final CapturingTransport transport = new CapturingTransport();
        new PeerPublisher(transport, from, GROUP, 4096)
                .sendAppendRequest(
                        1, term, index - 1, termAt(from, index - 1), termAt(from, index), count, commitIndex, 0);
        assertThat(dispatcher.onFrame(
                        LEADER, transport.message(), 0, transport.message().capacity()))
                .isTrue();
    }

    private static long termAt(final MemoryLogStore from, final int index) {
        return index == 0 ? 0 : EntryFrame.term(from.buffer(), from.offsetOf(index));
    }

    private static final class FaultyLog extends MemoryLogStore {
        private @Nullable StorageException failureAtIndex2;

        FaultyLog() {
            super(16, 4096);
        }

        @Override
        public int map(final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
            if (fromIndex == 2 && failureAtIndex2 != null) {
                throw failureAtIndex2;
            }
            return super.map(fromIndex, maxEntries, maxBytes, range);
        }
    }
}
