package io.balsa.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotReceiver;
import io.balsa.snapshot.SnapshotSender;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests what still works if the process has no memory left outside the heap. */
@Slow
class ExhaustedMemoryTest {
    private static final int BLOCK_BYTES = 4 << 10;

    private static String said = "";

    /** Each search for free memory blocks the thread that replicates for half a second. */
    @Test
    void shouldNotSearchForMemoryForEachReply() {
        assertThat(said).contains("collections=0");
    }

    /** An error would stop the node, and again after each restart. */
    @Test
    void shouldNotWriteASnapshotWhenThereIsNoMemory() {
        assertThat(said).contains("own: too little direct memory to write a snapshot");
    }

    @Test
    void shouldLetOthersSendASnapshotWhenThereIsNoMemory() {
        assertThat(said).contains("sent=false");
    }

    @Test
    void shouldStopReceivingASnapshotWhenThereIsNoMemory() {
        assertThat(said).contains("too little direct memory to receive a snapshot");
    }

    /** A witness writes a snapshot of its own when it has received the head. An unchecked exception would stop the witness. */
    @Test
    void shouldFailOnlyTheTransferToAWitnessWhenThereIsNoMemory() {
        assertThat(said).contains("witness: too little direct memory to write a snapshot");
    }

    @BeforeAll
    static void run() throws Exception {
        final List<String> command = ChildJvm.command(List.of("-XX:MaxDirectMemorySize=2m"), ExhaustedMemoryTest.class);
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    /** Allocates all memory and then more. Prints the number of garbage collections after the first attempt, and then starts a snapshot. */
    public static void main(final String[] arguments) throws IOException {
        // A node does this at its start.
        assertThat(StateMemory.limitBytes()).isEqualTo(2 << 20);
        final SnapshotStore store = storeOf(1);
        final SnapshotFile snapshot;
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(1, 1, Membership.ofVoters(1)))) {
            // The buffer of a shorter snapshot may still fit.
            writer.write(new UnsafeBuffer(new byte[2 * BLOCK_BYTES]), 0, 2 * BLOCK_BYTES);
            snapshot = writer.publish();
        }
        final SnapshotReceiver receiver = new SnapshotReceiver(storeOf(2));
        receiver.begin(snapshot.id());
        final UnsafeBuffer head = new UnsafeBuffer(new byte[512]);
        try (SnapshotReader reader = store.newReader(snapshot)) {
            head.putBytes(0, reader.part(0), 0, head.capacity());
        }
        final SnapshotReceiver witness = new SnapshotReceiver(storeOf(3));
        witness.begin(snapshot.id());
        witness.onPart(snapshot.id(), 0, head, 0, head.capacity());
        final SnapshotSender sender = new SnapshotSender(store, 1_000_000);
        final List<ByteBuffer> taken = new ArrayList<>();
        while (taken.isEmpty() || taken.get(taken.size() - 1).isDirect()) {
            taken.add(StateMemory.collected(BLOCK_BYTES, Long.BYTES));
        }
        final long before = collections();
        for (int i = 0; i < 5; i++) {
            taken.add(StateMemory.collected(BLOCK_BYTES, Long.BYTES));
        }
        System.out.println("blocks=" + taken.size() + ", collections=" + (collections() - before));
        try {
            receiver.onPart(snapshot.id(), 0, head, 0, head.capacity());
        } catch (final IOException e) {
            System.out.println(e.getMessage());
        }
        try {
            System.out.println("sent=" + sender.onRequest(2, snapshot.id(), 0, 1));
            SnapshotWriter.create(store, store.nextHead(2, 1, Membership.ofVoters(1)))
                    .close();
        } catch (final IOException e) {
            System.out.println("own: " + e.getMessage());
        }
        try {
            witness.publishHead();
        } catch (final IOException e) {
            System.out.println("witness: " + e.getMessage());
        }
    }

    private static SnapshotStore storeOf(final int nodeId) {
        return SnapshotStore.open(
                new SimDisk(),
                Path.of("/data"),
                new StorageIdentity(1, nodeId, nodeId),
                SnapshotConfig.defaults(),
                SnapshotStore.NO_LOG);
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
