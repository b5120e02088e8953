package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.OfflineBackup;
import io.balsa.client.Impairment;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.Folders;
import io.balsa.snapshot.QuarantineMark;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that count commands, and compare their states every 10 entries. Node 1 leads at first. */
@Slow
class QuarantineTest {
    private static final int CYCLES_PER_SECOND = 2_000;
    /** A typed command begins with its version. */
    private static final byte[] COMMAND = new byte[Short.BYTES];

    /** When {@code save} gives unequal bytes for equal states. */
    enum Noise {
        NEVER,
        ALWAYS,
        SOMETIMES,
        AFTER_LOAD
    }

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    private final Random random = new Random(1);
    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 18)
            .set(NodeSetting.APPEND_BUFFER_BYTES, 1 << 18)
            .set(NodeSetting.SNAPSHOT_ENTRIES, 20)
            .set(NodeSetting.LOG_TAIL_ENTRIES, 10)
            .set(NodeSetting.STATE_COMPARE_ENTRIES, 10));
    private final Count[] machines = new Count[SteppedCluster.SIZE + 1];

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldNeitherAnswerNorLeadAlsoAfterARestart(final int wrongId) {
        start(Noise.NEVER);
        machines[wrongId].count ^= 1L << 30;

        write(30);
        assertQuarantined(wrongId);

        restart(wrongId, new Count(Noise.NEVER));
        assertThat(cluster.queryLocally(wrongId)).isEqualTo(ResponseStatus.NOT_LEADER);
        write(30);
        assertQuarantined(wrongId);
        assertThat(log.linesWith("is quarantined")).hasSize(2).allMatch(line -> line.contains("index=10,"));
    }

    /** A follower gets the hashes of the others before it takes its own. */
    @Test
    void shouldFindALateReplicaAtTheFirstComparison() {
        start(Noise.NEVER);
        machines[3].count = -100;
        cluster.pause(3, true);
        write(10 - (int) cluster.node(1).status().lastIndex());

        cluster.pause(3, false);
        run(1);

        assertThat(quarantinedIds()).containsExactly(3);
    }

    @Test
    void shouldServeAgainWhenItsDiskIsReplaced() throws IOException {
        quarantine(3);

        cluster.stop(3);
        Folders.delete(cluster.disk(3), Path.of("/node-3"));
        cluster.start(3, new Count(Noise.NEVER), config -> {});
        write(30);

        cluster.assertAlike();
        cluster.lead(3);
        assertThat(cluster.queryLocally(3)).isEqualTo(ResponseStatus.OK);
        assertThat(IntStream.rangeClosed(1, 3)).allMatch(id -> differences(id) == 0);
    }

    @Test
    void shouldGiveNoOfflineBackup() {
        quarantine(3);
        cluster.stop(3);

        assertThatThrownBy(() -> OfflineBackup.of(cluster.disk(3), List.of(Path.of("/node-3")), _ -> {}))
                .hasMessageContaining(QuarantineMark.pathIn(Path.of("/node-3")).toString());
    }

    @Test
    void shouldServeAgainWhenItsWholeStateIsEqualAgain() {
        quarantine(3);

        machines[3].count ^= 1L << 30;
        write(30);
        assertThat(quarantinedIds()).isEmpty();

        restart(3, new Count(Noise.NEVER));
        run(1);
        assertThat(machines[3].count).isEqualTo(60);
        assertThat(cluster.queryLocally(3)).isEqualTo(ResponseStatus.OK);
    }

    @Test
    void shouldStayUntilTheMarkIsDeletedWhenOnlyAQuickHashIsEqualAgain() throws IOException {
        start(Noise.NEVER);
        IntStream.rangeClosed(1, 3).forEach(id -> machines[id].quickHash = id == 3 ? 2 : 1);
        write(30);

        machines[3].quickHash = 1;
        write(30);
        assertQuarantined(3);

        cluster.stop(3);
        cluster.disk(3).delete(QuarantineMark.pathIn(Path.of("/node-3")));
        cluster.start(3, new Count(Noise.NEVER), config -> {});
        assertThat(cluster.queryLocally(3)).isEqualTo(ResponseStatus.OK);
    }

    @Test
    void shouldHelpARightReplicaToLeadWhenOnlyItHasTheWholeLog() {
        quarantine(3);
        cluster.cutOff(2, true);
        write(2);
        final long count = machines[1].count;

        cluster.stop(1);
        cluster.cutOff(2, false);
        cluster.await(() -> isLeader(2));
        cluster.open();

        assertThat(machines[2].count).isEqualTo(count);
    }

    @Test
    void shouldGiveNoSnapshotToAMemberThatIsBehind() {
        quarantine(3);
        cluster.cutOff(2, true);
        write(40, new byte[30_000]);
        cluster.await(() ->
                cluster.node(3).status().firstIndex() > cluster.node(2).status().lastIndex() + 1);

        final List<Long> toldTerms = new ArrayList<>();
        cluster.node(3).addLeadershipListener(new LeadershipListener() {
            @Override
            public void onLeading(final long term) {
                toldTerms.add(term);
            }

            @Override
            public void onFollowing() {}
        });
        cluster.cutOff(2, false);
        cluster.cutOff(1, true);
        cluster.await(() -> isLeader(3));
        run(3);
        assertThat(cluster.queryLocally(3)).isEqualTo(ResponseStatus.NOT_LEADER);
        assertThat(machines[2].count).isLessThan(machines[1].count);
        assertThat(toldTerms).isEmpty();

        cluster.cutOff(1, false);
        cluster.await(() -> machines[2].count == machines[1].count && !isLeader(3));
    }

    @Test
    void shouldKeepAMajorityInServiceWhenAnotherReplicaDiffersLater() {
        quarantine(3);

        machines[2].count ^= 1L << 30;
        write(30);

        assertThat(quarantinedIds()).containsExactly(3);
    }

    /** Each node differs from both others at one index, and all learn that at the same time. */
    @Test
    void shouldKeepAMajorityInServiceWhenAllDifferAtOnce() {
        start(Noise.NEVER);
        for (int id = 1; id <= 3; id++) {
            final int number = id;
            machines[id].quickHashAt = index -> index / 10 % 3 + 1 == number ? 2 : 1;
        }

        for (int round = 0; round < 5; round++) {
            final long sessionId = cluster.open();
            final int leaderId = leaderId();
            IntStream.rangeClosed(1, 40).forEach(sequence -> cluster.send(leaderId, sessionId, sequence, COMMAND));
            run(2);

            assertThat(quarantinedIds()).hasSizeLessThan(2);
        }
        assertThat(quarantinedIds()).hasSize(1);
    }

    @Test
    void shouldNotMakeAQuarantinedLearnerAVoter() {
        start(Noise.NEVER);
        cluster.change(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 3));
        machines[3].count = -100;
        write(30);

        final CompletableFuture<?> promotion =
                cluster.node(1).changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_VOTER, 3));
        cluster.await(promotion::isDone);

        assertThat(quarantinedIds()).containsExactly(3);
        assertThat(promotion).isCompletedExceptionally();
    }

    @ParameterizedTest
    @EnumSource(Noise.class)
    void shouldStayAvailableDuringRestartsWhenEqualStatesGiveUnequalBytes(final Noise noise) {
        start(noise);
        write(30);

        restartInTurn(id -> new Count(noise));
        restartInTurn(id -> new Count(noise));

        if (noise != Noise.SOMETIMES) {
            assertThat(quarantinedIds()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldEndWithAllInServiceWhenAnUpgradeChangesTheSavedBytes(final int commandVersion) {
        start(Noise.NEVER);
        write(30);

        restartInTurn(id -> {
            final Count upgraded = new Count(Noise.NEVER);
            upgraded.format = 2;
            upgraded.commandVersion = commandVersion;
            return upgraded;
        });

        assertThat(quarantinedIds()).isEmpty();
        assertThat(log.linesWith("is quarantined")).hasSize(1 - commandVersion);
    }

    private void restartInTurn(final IntFunction<Count> newMachine) {
        for (int id = 3; id >= 1; id--) {
            final int stoppedId = id;
            cluster.stop(id);
            cluster.await(() -> IntStream.rangeClosed(1, 3)
                    .anyMatch(other -> other != stoppedId && isLeader(other) && !isQuarantined(other)));
            cluster.open();
            machines[id] = newMachine.apply(id);
            cluster.start(id, machines[id], config -> {});
            write(40);
            assertThat(quarantinedIds()).hasSizeLessThan(2);
        }
        assertThat(machines[1].count).isEqualTo(machines[2].count).isEqualTo(machines[3].count);
    }

    private void assertQuarantined(final int nodeId) {
        assertThat(quarantinedIds()).containsExactly(nodeId);
        assertThat(differences(nodeId)).isEqualTo(2);
        for (final long maxAgeNs : List.of(ReadMode.ANY_AGE, 1_000_000_000L, -1L)) {
            assertThat(cluster.query(nodeId, maxAgeNs)).isEqualTo(ResponseStatus.NOT_LEADER);
        }
        final CompletableFuture<?> transfer = cluster.node(leaderId()).transferLeadership(nodeId);
        cluster.await(transfer::isDone);
        assertThat(transfer.exceptionNow()).hasMessageContaining("cannot lead now");
    }

    private void quarantine(final int nodeId) {
        start(Noise.NEVER);
        machines[nodeId].count ^= 1L << 30;
        write(30);
        assertThat(quarantinedIds()).containsExactly(nodeId);
    }

    private void start(final Noise noise) {
        IntStream.rangeClosed(1, 3).forEach(id -> restart(id, new Count(noise)));
        cluster.lead(1);
    }

    private void restart(final int nodeId, final Count machine) {
        machines[nodeId] = machine;
        cluster.stop(nodeId);
        cluster.start(nodeId, machine, config -> {});
    }

    private void write(final int count) {
        write(count, COMMAND);
    }

    /** Commits commands one by one, and leaves time for a change of the leader after each. */
    private void write(final int count, final byte[] command) {
        final long sessionId = cluster.open();
        for (int sequence = 1; sequence <= count; sequence++) {
            IntStream.range(0, 100).forEach(cycle -> cluster.step());
            final int leaderId = leaderId();
            final long before = machines[leaderId].count;
            cluster.send(leaderId, sessionId, sequence, command);
            cluster.await(() -> machines[leaderId].count != before);
        }
        run(1);
    }

    private int leaderId() {
        cluster.await(() -> servingLeaderIds().count() == 1);
        return servingLeaderIds().sum();
    }

    private IntStream servingLeaderIds() {
        return IntStream.rangeClosed(1, 3).filter(id -> isLeader(id) && !isQuarantined(id));
    }

    private void run(final int seconds) {
        IntStream.range(0, seconds * CYCLES_PER_SECOND).forEach(cycle -> cluster.step());
    }

    private boolean isLeader(final int nodeId) {
        return cluster.node(nodeId).status().role() == Role.LEADER;
    }

    private boolean isQuarantined(final int nodeId) {
        final Impairment impairment = cluster.node(nodeId).status().impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.DIFFERENT_STATE;
    }

    private List<Integer> quarantinedIds() {
        return IntStream.rangeClosed(1, 3).filter(this::isQuarantined).boxed().toList();
    }

    private long differences(final int nodeId) {
        return cluster.node(nodeId).replica().counters().differentStates();
    }

    private final class Count implements TypedStateMachine<byte[], String, Long> {
        private final Noise noise;
        private long count;
        private long lastIndex;
        private boolean isLoaded;
        private int format;
        private int commandVersion;
        private long quickHash;
        private LongUnaryOperator quickHashAt = index -> quickHash;

        Count(final Noise noise) {
            this.noise = noise;
        }

        @Override
        public Codecs<byte[], String, Long> codecs() {
            return new Codecs<>(Codec.BYTES, Codec.STRING, Codec.LONG);
        }

        @Override
        public int commandVersion() {
            return commandVersion;
        }

        @Override
        public Long apply(final byte[] command, final CommittedCommand entry) {
            lastIndex = entry.index();
            return ++count;
        }

        @Override
        public Long query(final String query) {
            return count;
        }

        @Override
        public long quickHash() {
            return quickHashAt.applyAsLong(lastIndex);
        }

        @Override
        public byte[] save() {
            final int padding = switch (noise) {
                case NEVER -> format;
                case ALWAYS -> random.nextInt();
                case SOMETIMES -> random.nextInt(2);
                case AFTER_LOAD -> isLoaded ? 1 : 0;
            };
            return ByteBuffer.allocate(12).putLong(count).putInt(padding).array();
        }

        @Override
        public void load(final byte[] state) {
            count = ByteBuffer.wrap(state).getLong();
            isLoaded = true;
        }
    }
}
