package io.balsa.kv.machine;

import static io.balsa.statemachine.RestoreEpoch.LENGTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.CommandReplay;
import io.balsa.backup.ReplayedState;
import io.balsa.client.ClientException;
import io.balsa.disk.FileDisk;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.node.Member;
import io.balsa.node.NodeRestore;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KvRenumberingTest {
    private static final int OLD_VERSION = KvRequestLayout.RENUMBERS_SINCE - 1;

    @TempDir
    Path folder;

    @Test
    void shouldBeDueOnceInEachEpoch() {
        try (RevisionStore store = new RevisionStore()) {
            final KvRenumbering renumbering = new KvRenumbering(() -> store, () -> {});
            assertThat(isDueAt(renumbering, 5)).isFalse();
            assertThat(isDueAt(renumbering, LENGTH)).isTrue();
            assertThat(isDueAt(renumbering, LENGTH + 1)).isTrue();

            renumbering.run(LENGTH + 2, 1_800_000_000_000L);

            assertThat(renumbering.isDue()).isFalse();
            assertThat(store.firstUnreleased()).isGreaterThanOrEqualTo(store.revision());
            assertThat(isDueAt(renumbering, LENGTH + 3)).isFalse();
            assertThat(isDueAt(renumbering, 2 * LENGTH)).isTrue();
        }
    }

    @Test
    void shouldLeaveAStoreAloneWhoseNumbersAnOlderReleaseHasRaised() {
        try (RevisionStore store = new RevisionStore()) {
            final KvRenumbering renumbering = new KvRenumbering(() -> store, () -> {});
            store.skipTo(100 * LENGTH + 3);

            assertThat(isDueAt(renumbering, 100 * LENGTH + 9)).isFalse();
            assertThat(isDueAt(renumbering, 101 * LENGTH)).isTrue();
        }
    }

    @Slow
    @Test
    void shouldRejectWritesUntilTheNodesMayRaiseTheNumbers() {
        restoreOldBackup(List.of(1));

        try (InProcessNodes nodes = new InProcessNodes(
                        folder, 8, 1, (id, config) -> config.set(NodeSetting.MAX_COMMAND_VERSION, OLD_VERSION));
                KvClient client = nodes.connect()) {
            assertThatThrownBy(() -> client.put("a", "b")).isInstanceOf(ClientException.class);
            assertThat(client.state().revision()).isOne();
            Spin.until(() -> nodes.node(1).status().whyNoWrites().contains("remove max.command.version"));
        }

        try (InProcessNodes nodes = new InProcessNodes(folder, 8, 1);
                KvClient client = nodes.connect()) {
            assertThat(client.put("a", "b").version()).isGreaterThan(100 * LENGTH);
            assertThat(client.state().revision()).isGreaterThan(100 * LENGTH);
        }
    }

    @Slow
    @Test
    void shouldRaiseTheNumbersEquallyWhenANodeStartsLate() {
        restoreOldBackup(List.of(1, 2, 3));

        final Member[] members = InProcessNodes.onFreePorts(3).toArray(Member[]::new);
        final KvStateMachine late = new KvStateMachine();

        try (RaftNode _ = launch(members, 1, new KvStateMachine());
                RaftNode _ = launch(members, 2, new KvStateMachine());
                KvClient client = KvClient.open(members[0].clientAddress() + "," + members[1].clientAddress())) {
            assertThat(client.put("a", "b").version()).isGreaterThan(100 * LENGTH);
            final long revision = client.state().revision();
            try (RaftNode _ = launch(members, 3, late)) {
                Spin.until(() -> late.revision() == revision);
            }
        }
    }

    private RaftNode launch(final Member[] members, final int id, final KvStateMachine store) {
        return RaftNode.launch(
                SmallNode.config()
                        .clusterId(8)
                        .nodeId(id)
                        .members(members)
                        .dataDirectory(InProcessNodes.dataDirectory(folder, id))
                        .build(),
                store);
    }

    private void restoreOldBackup(final List<Integer> nodeIds) {
        final FileDisk disk = new FileDisk();
        final Path backup = folder.resolve("backup");
        try (ReplayedState state = CommandReplay.of(disk, new KvStateMachine(), 7, commands -> {}, bytes -> {})) {
            final SnapshotReader newest = SnapshotReader.open(
                    disk, state.write(folder.resolve("newest")).path());
            SnapshotCopy.copy(
                    disk, newest, backup, head -> head.with(head.maxResponseBytes(), OLD_VERSION), bytes -> {});
        }
        for (final int id : nodeIds) {
            NodeRestore.restore(disk, backup, InProcessNodes.dataDirectory(folder, id), 8, id, nodeIds, bytes -> {});
        }
    }

    private static boolean isDueAt(final KvRenumbering renumbering, final long index) {
        renumbering.onLoaded(index);
        return renumbering.isDue();
    }
}
