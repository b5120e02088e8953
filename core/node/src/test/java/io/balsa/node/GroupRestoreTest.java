package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.apply.JournaledMachine;
import io.balsa.backup.GroupBackups;
import io.balsa.backup.ReplayedState;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.RequestRejectedException;
import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageException;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.rig.Background;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.RestoreEpoch;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores and recovers single groups of running hosts. */
@Slow
class GroupRestoreTest extends SplittingHosts {
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();
    private Consumer<String> onNote = notes::add;

    @RegisterExtension
    final CapturedLog network = new CapturedLog("io.balsa.network");

    @Test
    void shouldRestoreUnderANewIdAndReplaceOnlyOnRequest() {
        start(1, false);
        final Path file = save();
        Spin.join(send(0, Kind.ADD, 1));

        backups().restore(file, 7, 1);
        assertThatThrownBy(() -> backups().restore(file, 0, 1)).hasMessageContaining("a group has this id");
        assertThat(List.of(coins(0), coins(7))).containsExactly(101L, 100L);
        backups().replace(file, 0);
        Spin.join(send(0, Kind.ADD, 2));
        backups().replace(file, 0);

        assertThat(coins(0)).isEqualTo(100);
        assertThat(notes).isEmpty();
    }

    @Test
    void shouldRepeatARestoreOnlyWhileTheGroupHasTakenNoCommand() {
        start(3, false);
        final Path file = directory.resolve("one");
        assertThatThrownBy(() -> backups().createOfGroup(8, file)).hasMessageContaining("check the id");
        backups().createOfGroup(0, file);
        backups().restore(file, 7, 1, 2, 3);
        assertThat(coins(7)).isEqualTo(100);

        backups().restore(file, 7, 1, 2, 3);
        hosts.stop(3);
        assertThatThrownBy(() -> backups().restore(file, 7, 1, 2, 3)).hasMessageContaining("silent voters");
        Spin.join(send(7, Kind.ADD, 1));
        hosts.start(3);
        Spin.until(() -> admin().survey().hosts().size() == 3);

        assertThatThrownBy(() -> backups().restore(file, 7, 1, 2, 3)).hasMessageContaining("has been in use");
        assertThat(coins(7)).isEqualTo(101);
        backups().replace(file, 7);
        assertThat(coins(7)).isEqualTo(100);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldCompleteARestoreUnderANewIdThatHasEndedAtAnyHost(final int failingId) {
        start(3, false);
        final Path file = save();
        beforeMachine = (hostId, groupId) -> assertThat(hostId).isNotEqualTo(failingId);
        assertThatThrownBy(() -> backups().restore(file, 7, 1, 2, 3)).isInstanceOf(ClientException.class);
        beforeMachine = (hostId, groupId) -> {};
        hosts.kill(failingId);
        hosts.start(failingId);
        Spin.until(() -> admin().survey().hosts().size() == 3);

        backups().restore(file, 7, 1, 2, 3);

        IntStream.rangeClosed(1, 3).forEach(id -> catchUp(id, 7));
        assertThat(coins(7)).isEqualTo(100);
    }

    @Thorough
    @Test
    void shouldKeepARecoveredReplicaStoppedThatHasLackedRoom() {
        start(3, false);
        catchUp(1, 0);
        hosts.create(IntStream.of(1), 1);
        IntStream.of(1, 2, 3).forEach(hosts::stop);
        final AtomicBoolean isFull = new AtomicBoolean(true);
        beforeMachine = (hostId, groupId) -> {
            if (isFull.get()) {
                throw new IllegalStateException(new NoRoomException("full", new IOException()));
            }
        };
        final RaftHost host = hosts.start(1);
        assertThat(host.group(0).failure()).hasMessageContaining("full");
        isFull.set(false);

        backups().recover(0, directory.resolve("recovered"), lines -> true);

        assertThat(host.group(0).failure()).hasMessageContaining("an administrator recovers");
        // Both replicas were due to start again at about the same time.
        Spin.until(() -> host.group(1).failure() == null);
        Spin.join(send(1, Kind.ADD, 1));
        assertThat(host.group(0).failure()).hasMessageContaining("an administrator recovers");
    }

    @Thorough
    @Test
    void shouldGoBackToTheSameBackupAfterARemovalAndKeepItOverARestart() {
        start(3, true);
        final Path file = save();
        for (int round = 1; round <= 2; round++) {
            admin().remove(0, 1);
            backups().restore(file, 0, 1, 2, 3);
            assertThat(CountingMachine.countOf(send(0, Kind.ADD, 5))).isEqualTo(105);
            assertThat(hosts.leader(0).status().lastIndex() / RestoreEpoch.LENGTH)
                    .isEqualTo(round);
        }

        IntStream.rangeClosed(1, 3).forEach(hosts::kill);
        IntStream.rangeClosed(1, 3).forEach(hosts::start);

        Spin.join(send(0, Kind.SPLIT, 1));
        assertThat(coins(0) + coins(1)).isEqualTo(105);
        Spin.until(() -> isEmpty(directory.resolve("host-1/restores")));
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRecoverAllEntriesOfTheSurvivorAndStopOldReplicasThatReturn(final boolean isOnDisk) {
        start(3, isOnDisk);
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.join(send(0, Kind.ADD, 3));
        catchUp(1, 0);
        hosts.kill(1);
        Spin.join(send(0, Kind.ADD, 10));
        IntStream.of(2, 3).forEach(hosts::kill);
        // After its start, host 1 knows of no committed entry.
        IntStream.of(1, 4, 5).forEach(hosts::start);
        Spin.until(() -> admin().survey().hosts().size() == 3);

        final Path file = directory.resolve("recovered");
        assertThatThrownBy(() -> backups().recover(0, file, lines -> false)).hasMessageContaining("not confirmed");
        assertThat(hosts.host(1).group(0).failure()).isNull();
        backups().recover(0, directory.resolve("first"), notes::addAll);
        backups().recover(0, file, lines -> true);
        assertThatThrownBy(() -> backups().replace(file, 0)).hasMessageContaining("name other voters");
        backups().replace(file, 0, 1, 4, 5);

        assertThat(notes).anyMatch(line -> line.contains("MAY BE LOST") && line.contains("[2, 3]"));
        assertThat(CountingMachine.countOf(send(0, Kind.ADD, 1))).isEqualTo(54);
        IntStream.of(2, 3).forEach(hosts::start);
        Spin.until(
                () -> IntStream.of(2, 3).allMatch(id -> hosts.host(id).group(0).failure() != null));
        assertThat(hosts.host(2).group(0).failure()).hasMessageContaining("replaced by a backup");
        assertThat(List.of(coins(0), coins(1))).containsExactly(54L, 50L);

        admin().remove(0, 1, 2, 3);
        admin().drain(1, line -> {});
        assertThat(admin().survey().problemOf(0)).isEmpty();
        assertThat(CountingMachine.countOf(send(0, Kind.ADD, 1))).isEqualTo(55);
    }

    @Thorough
    @Test
    void shouldRecoverTheEntriesAfterARefusedSplit() {
        start(3, false);
        hosts.create(IntStream.of(1), 1, 2, 3);
        Spin.join(send(1, Kind.ADD, 7));
        assertThatThrownBy(() -> Spin.join(send(0, Kind.SPLIT, 1))).hasMessageContaining("was used before");
        Spin.join(send(0, Kind.ADD, 5));
        catchUp(1, 0);

        assertThat(recoverCoinsFromHost1()).isEqualTo(105);
    }

    @Thorough
    @Test
    void shouldKeepThePartOfASplitThatTheSurvivorHasNotStored() {
        start(3, false);
        catchUp(1, 0);
        purse(1, 0).writesParts = false;
        Spin.join(send(0, Kind.ADD, 0));
        final CompletableFuture<byte[]> unused = send(0, Kind.SPLIT, 1);
        Spin.until(() -> purse(1, 0).hasOpenPart);

        assertThat(recoverCoinsFromHost1()).isEqualTo(100);
        assertThat(notes).anyMatch(line -> line.contains("left out"));
    }

    private long recoverCoinsFromHost1() {
        IntStream.of(2, 3).forEach(hosts::kill);
        Spin.until(() -> hosts.host(1).group(0).status().leaderId() == 0);
        final Path file = backups()
                .recover(0, directory.resolve("recovered"), lines -> true)
                .path();
        try (ReplayedState state = ReplayedState.of(file, new PurseMachine())) {
            return new UnsafeBuffer(state.query(new byte[1])).getLong(0);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheOldGroupWhenTheFirstHostCannotLoadTheBackup(final boolean isRemoved) {
        start(3, false);
        final Path other = directory.resolve("other");
        try (TestHosts onDisk = new TestHosts(
                directory.resolve("on-disk"),
                1,
                (hostId, groupId) -> new JournaledMachine<>(new PurseMachine(), new FileDisk()),
                config -> config)) {
            onDisk.create(IntStream.of(0), 1);
            GroupBackups.of(ClientConfig.of(onDisk.clientAddresses()), onNote).create(other);
        }

        assertThatThrownBy(() -> backups().replace(other, 0)).hasMessageContaining("could not be loaded");
        assertThatThrownBy(() -> backups().replace(other, 0)).hasMessageContaining("could not be loaded");

        assertThat(CountingMachine.countOf(send(0, Kind.ADD, 1))).isEqualTo(101);
        if (isRemoved) {
            admin().remove(0, 1, 1);
            hosts.stop(2);
            hosts.start(2);
            catchUp(2, 0);
        }
        backups().replace(save(), 0, 1, 2, 3);
        assertThat(coins(0)).isEqualTo(101);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldCompleteARestoreThatHasEndedAtAnyHost(final int failingId) {
        start(3, false);
        final Path file = save();
        Spin.join(send(0, Kind.ADD, 1));
        beforeMachine = (hostId, groupId) -> assertThat(hostId).isNotEqualTo(failingId);
        assertThatThrownBy(() -> backups().replace(file, 0)).isInstanceOf(ClientException.class);
        beforeMachine = (hostId, groupId) -> {};
        hosts.kill(failingId);
        hosts.start(failingId);
        if (failingId == 3) {
            Spin.join(send(0, Kind.ADD, 5));
        }

        backups().replace(file, 0);

        IntStream.rangeClosed(1, 3).forEach(id -> catchUp(id, 0));
        assertThat(coins(0)).isEqualTo(100);
    }

    @Thorough
    @Test
    void shouldReplaceAGroupWhileItMoves() {
        start(3, false);
        final Path file = save();
        hosts.start(4);
        Spin.until(() -> admin().survey().hosts().size() == 4);
        final AtomicBoolean isOver = new AtomicBoolean();
        final CompletableFuture<Void> moves = Background.run(() -> {
            for (int round = 0; !isOver.get(); round++) {
                final int hostId = round % 4 + 1;
                final Throwable unused = catchThrowable(() -> admin().balance(line -> {}, hostId));
            }
        });

        for (int round = 0; round < 4; round++) {
            Spin.join(send(0, Kind.ADD, 1));
            backups().replace(file, 0, round % 2 + 1, 3, 4);
            assertThat(coins(0)).isEqualTo(100);
        }
        isOver.set(true);
        Spin.join(moves);

        admin().balance(line -> {});
        assertThat(CountingMachine.countOf(send(0, Kind.ADD, 1))).isEqualTo(101);
    }

    @Thorough
    @Test
    void shouldDeleteAnOldReplicaThatHasMovedDuringTheRestore() {
        start(1, false);
        final Path file = save();
        IntStream.of(2, 3).forEach(hosts::start);
        Spin.until(() -> admin().survey().hosts().size() == 3);
        hosts.stop(3);
        // The warning about the silent host comes after the survey.
        onNote = note -> {
            if (note.contains("a silent host")) {
                admin().balance(line -> {}, 1);
            }
        };

        backups().replace(file, 0, 1);

        assertThat(hosts.host(2).groups()).isEmpty();
        assertThat(admin().survey().problemOf(0)).isEmpty();
    }

    @Thorough
    @Test
    void shouldGiveAnEmptiedHostAGroupThatAnotherHostKnowsAsRemoved() {
        start(3, false);
        final Path file = save();
        hosts.start(4);
        Spin.until(() -> admin().survey().hosts().size() == 4);
        admin().remove(0, 1);
        backups().restore(file, 0, 1, 2, 3);

        wipe(3);
        hosts.start(3);

        catchUp(3, 0);
        Spin.until(() -> admin().survey().problemOf(0).isEmpty());
    }

    @Thorough
    @Test
    void shouldNotRecoverAGroupWhoseMajorityRuns() {
        start(3, false);
        IntStream.rangeClosed(1, 3).forEach(id -> catchUp(id, 0));
        IntStream.rangeClosed(1, 3).forEach(hosts::kill);
        IntStream.of(1, 2)
                .forEach(id -> hosts.start(hosts.config(id)
                        .set(NodeSetting.ELECTION_TICKS, 1_000)
                        .set(NodeSetting.TICK_MS, 1_000)
                        .build()));

        assertThatThrownBy(() -> backups().recover(0, directory.resolve("x"), lines -> true))
                .hasMessageContaining("a majority of the voters runs");

        assertThat(IntStream.of(1, 2)).allMatch(id -> hosts.host(id).group(0).failure() == null);
    }

    @Thorough
    @Test
    void shouldEndARunThatALaterOneHasOvertaken() {
        start(3, false);
        final Path file = save();
        hosts.stop(3);
        final GroupBackups later = backups();
        // The warning about the silent host comes after the claim.
        onNote = note -> later.replace(file, 7, 2);

        assertThatThrownBy(() -> backups().replace(file, 7, 1)).hasMessageContaining("lost its claim");

        assertThat(hosts.host(1).groups()).containsExactly(0);
        assertThat(coins(7)).isEqualTo(100);
    }

    @Thorough
    @Test
    void shouldChangeNothingForABadRequest() throws IOException {
        start(2, false);
        final Path file = save();
        final Path text = Files.writeString(directory.resolve("text"), "no backup");

        assertThatThrownBy(() -> backups().replace(text, 0)).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> backups().replace(file, 0, 1, 9)).hasMessageContaining("does not answer");
        assertThatThrownBy(() -> backups().replace(file, 0, 1, 1)).hasMessageContaining("only once");
        assertThatThrownBy(() -> backups().recover(8, directory.resolve("x"), lines -> true))
                .hasMessageContaining("check the id");
        hosts.stop(2);
        hosts.start(hosts.config(2).adminUsers("anna").build());
        assertThatThrownBy(() -> backups().replace(file, 0, 1)).isInstanceOf(RequestRejectedException.class);
        assertThatThrownBy(() -> backups().recover(0, directory.resolve("x"), lines -> true))
                .isInstanceOf(RequestRejectedException.class);

        assertThat(CountingMachine.countOf(send(0, Kind.ADD, 1))).isEqualTo(101);
    }

    @Thorough
    @Test
    void shouldRecoverOnlyForACallerThatTheStateMachineAccepts() {
        hosts = new TestHosts(directory, 2, (hostId, groupId) -> new Guarded(), config -> config.adminUsers("*"));
        hosts.create(IntStream.of(0), 1, 2);
        hosts.leader(0);
        hosts.stop(2);
        Spin.until(() -> hosts.host(1).group(0).status().leaderId() == 0);

        assertThatThrownBy(() -> backups().recover(0, directory.resolve("x"), lines -> true))
                .hasMessageContaining("not you");
        assertThat(directory.resolve("x")).doesNotExist();
    }

    @Thorough
    @Test
    void shouldNotReplaceAGroupByTheFileOfAnother() {
        start(1, false);
        hosts.create(IntStream.of(2), 1);
        final Path file = save();

        assertThatThrownBy(() -> backups().replace(file, 2)).hasMessageContaining("the backup of another group");
        assertThat(coins(2)).isZero();

        admin().remove(2, 1);
        backups().replace(file, 2, 1);
        backups().replace(file, 2, 1);
        assertThat(coins(2)).isEqualTo(100);
    }

    @Thorough
    @Test
    void shouldRefuseAParentWhileGroupsExistThatHaveSplitOffSinceTheBackup() {
        start(1, false);
        Spin.join(send(0, Kind.SPLIT, 1));
        final Path file = save();
        Spin.join(send(0, Kind.SPLIT, 2));
        Spin.join(send(1, Kind.SPLIT, 3));
        Spin.join(send(2, Kind.SPLIT, 4));
        Spin.join(send(4, Kind.ADD, 0));

        final long coins = coins(0);

        assertThatThrownBy(() -> backups().replace(file, 0)).hasMessageContaining("children=[2, 4]");
        admin().remove(2, 1);
        assertThatThrownBy(() -> backups().replace(file, 0)).hasMessageContaining("children=[4]");
        assertThat(coins(0)).isEqualTo(coins);

        backups().restore(file, 9, 1);
        admin().remove(4, 1);
        backups().replace(file, 0);
        assertThat(coins(0)).isEqualTo(coins(9));
    }

    @Thorough
    @Test
    void shouldRefuseAParentBesideARestoredChildAndAfterItsOwnRemoval() {
        start(1, false);
        final Path file = save();
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.join(send(0, Kind.SPLIT, 2));
        backups().create(directory.resolve("later"));
        backups().replace(directory.resolve("later"), 1);

        assertThatThrownBy(() -> backups().replace(file, 0)).hasMessageContaining("children=[1, 2]");

        admin().remove(1, 1);
        admin().remove(0, 1);
        assertThatThrownBy(() -> backups().restore(file, 0, 1)).hasMessageContaining("children=[2]");
        backups().restore(directory.resolve("later"), 0, 1);
    }

    @Thorough
    @Test
    void shouldNotReportAReplacedReplicaAsAFault() {
        start(3, false);
        final Path file = save();
        IntStream.rangeClosed(1, 3).forEach(id -> catchUp(id, 0));
        hosts.stop(3);
        backups().replace(file, 0, 1, 2);
        Spin.join(send(0, Kind.ADD, 1));
        hosts.start(3);

        Spin.until(() -> !events.linesWith("group 0: the old replica on host 3 has stopped")
                .isEmpty());

        assertThat(events.linesWith("remove the cause")).isEmpty();
        assertThat(events.linesWith("ignore each other")).isEmpty();
        assertThat(network.linesWith("ignore each other")).isEmpty();
    }

    @Thorough
    @Test
    void shouldAdviseToRemoveOnlyTheReplicasWhenTwoGroupsHaveOneId() {
        start(3, false);
        hosts.create(IntStream.of(5), 1, 2, 3);
        catchUp(3, 5);
        admin().remove(0, 1);
        hosts.stop(3);
        IntStream.of(1, 2).forEach(this::wipe);
        IntStream.of(1, 2).forEach(hosts::start);
        // Only a host that answers with a wrong, empty directory lets the others begin again.
        final NodeConfig third = hosts.config(3).build();
        hosts.start(hosts.config(3)
                .dataDirectory(third.dataDirectory().resolveSibling("mistyped"))
                .build());
        IntStream.of(1, 2).forEach(id -> Spin.join(hosts.host(id).initCluster()));
        hosts.stop(3);
        IntStream.of(1, 2).forEach(id -> Spin.join(hosts.host(id).create(5, 1, 2, 3)));
        hosts.leader(5);
        hosts.start(third);

        Spin.until(() ->
                !events.linesWith("group 5: two replicas ignore each other").isEmpty());

        assertThat(network.linesWith("data directories")).isEmpty();
    }

    private static final class Guarded implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void checkAdministrator(final byte[] credentials) {
            throw new CommandRejectedException("not you");
        }

        @Override
        public void close() {}
    }

    private static boolean isEmpty(final Path folder) {
        final String[] names = folder.toFile().list();
        return names == null || names.length == 0;
    }

    private Path save() {
        backups().create(directory.resolve("all"));
        return directory.resolve("all/group-0.snapshot");
    }

    private GroupBackups backups() {
        return GroupBackups.of(ClientConfig.of(hosts.clientAddresses()), onNote);
    }
}
