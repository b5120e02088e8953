package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedStateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that flushes a database at the end of each batch. */
@Thorough
class BatchesTest {
    private static final Codecs<Long, String, Long> CODECS = new Codecs<>(Codec.LONG, Codec.STRING, Codec.LONG);
    private static final int COMMANDS = 200;

    @TempDir
    private Path directory;

    @Test
    void shouldFlushManyCommandsAtOnceAndBeforeTheirResults() {
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        final Database database = new Database(true);
        try (RaftNode node = RaftNode.launch(config, database);
                TypedClient<Long, String, Long> client = new TypedClient<>(BalsaClient.of(node), CODECS)) {
            final List<CompletableFuture<Boolean>> wereFlushed = LongStream.range(0, COMMANDS)
                    .mapToObj(number -> client.commandAsync(1L).thenApply(sum -> sum <= database.flushedSum))
                    .toList();
            database.isHeld = false;

            assertThat(wereFlushed).allMatch(Spin::join);
            assertThat(database.flushCount).isLessThan(COMMANDS);
        }

        try (RaftNode node = RaftNode.launch(config, new Database(false));
                TypedClient<Long, String, Long> client = new TypedClient<>(BalsaClient.of(node), CODECS)) {
            assertThat(client.query("sum")).as("after a restart").isEqualTo(COMMANDS);
        }
    }

    private static final class Database implements TypedStateMachine<Long, String, Long> {
        private long sum;
        private volatile long flushedSum;
        private int flushCount;
        /** While the first command is held, the others queue up. */
        private volatile boolean isHeld;

        Database(final boolean isHeld) {
            this.isHeld = isHeld;
        }

        @Override
        public Codecs<Long, String, Long> codecs() {
            return CODECS;
        }

        @Override
        public Long apply(final Long amount, final CommittedCommand entry) {
            Spin.until(() -> !isHeld);
            sum += amount;
            return sum;
        }

        @Override
        public void onBatchEnd(final long appliedIndex) {
            flushCount++;
            flushedSum = sum;
        }

        @Override
        public Long query(final String query) {
            return flushedSum;
        }

        @Override
        public byte[] save() {
            return Codec.LONG.encode(flushedSum);
        }

        @Override
        public void load(final byte[] state) {
            sum = Codec.LONG.decode(state);
            flushedSum = sum;
        }
    }
}
