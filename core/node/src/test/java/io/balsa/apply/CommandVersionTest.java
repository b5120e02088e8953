package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.DiskFile;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.node.snapshot.SnapshotAgent;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Command versions in the log, in the state machine and in snapshots. */
class CommandVersionTest {
    /** Offset at which the first release reads the format version of a snapshot, as a number of four bytes. */
    private static final int FORMAT_OFFSET = 16;

    private final TestLog log = new TestLog();
    private final SimDisk disk = new SimDisk();
    private final SnapshotStore store = SnapshotStore.open(
            disk,
            Path.of("/data"),
            new StorageIdentity(1, 1, 1),
            new SnapshotConfig(SnapshotConfig.MIN_CHUNK_LENGTH, 1, 1 << 20),
            0);

    @Test
    void shouldPassTheActiveVersionWithEachCommand() {
        final long session = log.open(9, 9);
        log.command(session, 1, 0, "a");
        log.version(2);
        log.command(session, 2, 0, "b");
        log.version(1);
        log.command(session, 3, 0, "c");
        log.version(3);
        log.command(session, 4, 0, "d");
        final Replica replica = new Replica(3);

        replica.applyAll();

        assertThat(replica.versions).containsExactly(0, 2, 2, 3);
        assertThat(replica.apply.commandVersion()).isEqualTo(3);
    }

    @Test
    void shouldStopAndSayWhatToDoWhenTheMachineIsTooOld() {
        final long session = log.open(9, 9);
        final long raisedAt = log.version(2);
        log.command(session, 1, 0, "a");
        final Replica replica = new Replica(1);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(replica::applyAll)
                    .isInstanceOf(ApplyException.class)
                    .hasMessageContaining("type=VERSION")
                    .hasMessageContaining("version=2, newest supported version=1")
                    .hasMessageEndingWith("Start it with the release that the other nodes run");
        }

        assertThat(replica.versions).isEmpty();
        assertThat(replica.apply.appliedIndex()).isEqualTo(raisedAt - 1);
    }

    @Test
    void shouldUseTheVersionOfASnapshot() {
        final long session = log.open(9, 9);
        log.version(2);
        final Replica writer = new Replica(2);
        writer.applyAll();
        writer.takeSnapshot();
        log.command(session, 1, 0, "a");

        final Replica reader = new Replica(3);
        reader.loadSnapshot();
        writer.applyAll();
        reader.applyAll();

        assertThat(reader.versions).containsExactly(2);
        assertThat(reader.apply.state().stateHash())
                .isEqualTo(writer.apply.state().stateHash());
    }

    /** The snapshot thread sets the version long before the state machine has its new state. */
    @Test
    void shouldShowTheOldVersionUntilASnapshotIsLoaded() {
        log.version(2);
        final Replica writer = new Replica(2);
        writer.applyAll();
        writer.takeSnapshot();
        final Replica reader = new Replica(2);
        final StateSnapshots passedOn = reader.apply.state().snapshots();
        passedOn.awaitRestore();

        try (SnapshotReader snapshot = store.newReader(Objects.requireNonNull(store.latest()))) {
            passedOn.restore(snapshot);
        }

        assertThat(reader.versionWhileLoading).isZero();
        assertThat(reader.apply.commandVersion()).isEqualTo(2);
    }

    @Test
    void shouldRejectASnapshotWhenTheMachineIsTooOld() {
        log.version(2);
        final Replica writer = new Replica(2);
        writer.applyAll();
        writer.takeSnapshot();
        final Replica reader = new Replica(1);

        assertThatThrownBy(reader::loadSnapshot)
                .hasMessageContaining("version=2, newest supported version=1")
                .hasMessageEndingWith("Start it with the release that the other nodes run");

        assertThat(reader.loads).isZero();
    }

    @Test
    void shouldWriteSnapshotsForTheFirstReleaseOnlyWithItsVersion() throws IOException {
        final Replica replica = new Replica(2);
        log.open(9, 9);
        replica.applyAll();
        assertThat(formatForTheFirstRelease(replica.takeSnapshot())).isEqualTo(StorageFormat.VERSION);
        log.version(1);
        replica.applyAll();

        final SnapshotFile later = replica.takeSnapshot();

        assertThat(formatForTheFirstRelease(later)).isNotEqualTo(StorageFormat.VERSION);
        assertThat(later.head().commandVersion()).isEqualTo(1);
    }

    @Test
    void shouldRejectAMachineWithAnInvalidVersion() {
        assertThatThrownBy(() -> new Replica(-1)).hasMessageContaining("version=-1");
        assertThatThrownBy(() -> new Replica(StateMachine.MAX_COMMAND_VERSION + 1))
                .hasMessageContaining("version=65535; return a version from 0 to 65534");
        assertThat(new Replica(StateMachine.MAX_COMMAND_VERSION).apply.commandVersion())
                .isZero();
    }

    private int formatForTheFirstRelease(final SnapshotFile file) throws IOException {
        try (DiskFile bytes = disk.openToRead(file.path())) {
            final ByteBuffer format = ByteBuffer.allocateDirect(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            bytes.read(FORMAT_OFFSET, format);
            return format.getInt(0);
        }
    }

    /** The part of a node that applies commands. The state machine stores only the version of each command. */
    private final class Replica implements StateMachine, StateSnapshot {
        private final List<Integer> versions = new ArrayList<>();
        private final int newest;
        private final ApplyAgent apply;
        private int loads;
        private int versionWhileLoading = -1;

        private Replica(final int newest) {
            this.newest = newest;
            apply = log.agent(this, 1);
        }

        private void applyAll() {
            apply.onCommit(log.lastIndex());
            while (apply.appliedIndex() < log.lastIndex()) {
                apply.doWork();
            }
        }

        private SnapshotFile takeSnapshot() {
            final SnapshotAgent writer = new SnapshotAgent(store, () -> {});
            writer.offer(Objects.requireNonNull(apply.state()
                    .snapshots()
                    .beginSnapshot(store.nextHead(apply.appliedIndex(), apply.appliedTerm(), Membership.ofVoters(1)))));
            while (!writer.isEnded()) {
                writer.doWork();
            }
            return Objects.requireNonNull(store.latest());
        }

        private void loadSnapshot() {
            try (SnapshotReader reader = store.newReader(Objects.requireNonNull(store.latest()))) {
                apply.state().snapshots().restore(reader);
            }
        }

        @Override
        public int commandVersion() {
            return newest;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            versions.add(command.version());
            response.length(0);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.length(0);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            return this;
        }

        @Override
        public boolean write(final SnapshotSink sink) {
            return false;
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            loads++;
            versionWhileLoading = apply.commandVersion();
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
