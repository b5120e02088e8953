package io.balsa.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state fills more than half of a real heap, and all of it is overwritten during each snapshot. */
class ShortHeapTest {
    private static final int BLOCKS = 2_400;
    private static final int BLOCK_BYTES = 16 << 10;

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void shouldFinishSnapshotsWithinTheHeap(final String collector, @TempDir final Path directory) throws Exception {
        assertThat(run(collector, directory, "keeps")).contains("is short of memory");
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void shouldNotWaitWhenTheOldBlocksAreGarbage(final String collector, @TempDir final Path directory)
            throws Exception {
        assertThat(run(collector, directory, "drops")).doesNotContain("is short of memory");
    }

    private static String run(final String collector, final Path directory, final String view) throws Exception {
        final List<String> flags =
                List.of(collector, "-Xmx72m", "-XX:MaxDirectMemorySize=256m", "-XX:+ExitOnOutOfMemoryError");
        final Process process = new ProcessBuilder(ChildJvm.command(flags, Blocks.class, directory.toString(), view))
                .redirectErrorStream(true)
                .start();

        final String said = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    static final class Blocks implements StateMachine {
        private final byte[][] blocks = new byte[BLOCKS][BLOCK_BYTES];
        private final boolean keepsOldBlocks;

        Blocks(final boolean keepsOldBlocks) {
            this.keepsOldBlocks = keepsOldBlocks;
        }

        public static void main(final String[] arguments) {
            final NodeConfig config = SmallNode.config()
                    .clusterId(42)
                    .nodeId(1)
                    .members(LocalCluster.membersOnFreePorts(1))
                    .dataDirectory(Path.of(arguments[0]))
                    .set(NodeSetting.SNAPSHOT_ENTRIES, BLOCKS)
                    .set(NodeSetting.SNAPSHOT_WRITE_BYTES, 1 << 20)
                    .build();
            try (RaftNode node = RaftNode.launch(config, new Blocks(arguments[1].equals("keeps")))) {
                while (node.status().snapshotIndex() < 2 * BLOCKS) {
                    Stream.generate(() -> node.submit(new byte[1]))
                            .limit(200)
                            .toList()
                            .forEach(Spin::join);
                }
            }
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            blocks[(int) (command.index() % BLOCKS)] = new byte[BLOCK_BYTES];
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            throw new UnsupportedOperationException("not asked");
        }

        @Override
        public StateSnapshot beginSnapshot() {
            final byte[][] view = keepsOldBlocks ? blocks.clone() : new byte[BLOCKS][1 << 10];
            return new StateSnapshot() {
                private int next;

                @Override
                public boolean write(final SnapshotSink sink) throws IOException {
                    sink.write(new UnsafeBuffer(view[next]), 0, view[next++].length);
                    return next < BLOCKS;
                }

                @Override
                public void close() {
                    // The garbage collector frees the old blocks.
                }
            };
        }

        @Override
        public void close() {
            // The garbage collector frees the blocks.
        }
    }
}
