package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.backup.ReplayedState;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.client.ReadMode;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves, queries, restores and recovers the groups of a shared database. */
@Thorough
class SharedBackupsTest {
    private static final Codecs<String, String, String> CODECS = new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);
    private static final int ROWS = 20;

    private final List<Integer> ports = FreePorts.find(13_000, 4);
    private final Member[] members = {
        new Member(1, "127.0.0.1", ports.get(0), ports.get(1)), new Member(2, "127.0.0.1", ports.get(2), ports.get(3))
    };
    private final GroupBackups backups = GroupBackups.of(ClientConfig.of(members[0].clientAddress()), note -> {});

    @TempDir
    private Path folder;

    @Test
    void shouldServeAGroupUnderAnotherIdAndAfterTheLossOfItsMajority() throws Exception {
        final Path file = folder.resolve("all/group-2.snapshot");
        try (SharedDatabase database = open("first");
                RaftHost first = launch(1, database)) {
            try (SharedDatabase other = open("second");
                    RaftHost second = launch(2, other)) {
                Spin.join(CompletableFuture.allOf(first.create(2, 1, 2), second.create(2, 1, 2)));
                IntStream.range(0, ROWS).forEach(row -> client(first, 2).command("row " + row));
                backups.create(folder.resolve("all"));
                backups.restore(file, 9, 1, 2);
                client(first, 9).command("later");
                assertThat(client(first, 9).query("row 7")).isEqualTo("found");
                assertThat(client(first, 2).query("later")).isEqualTo("missing");
            }
            Spin.until(() ->
                    first.group(9).status().leaderId() + first.group(2).status().leaderId() == 0);
            backups.replace(
                    backups.recover(9, folder.resolve("nine"), lines -> true).path(), 9, 1);
            assertThat(client(first, 9).query("")).isEqualTo(ROWS + 1 + " rows");
            backups.recover(2, folder.resolve("unused"), lines -> true);
        }
        try (SharedDatabase database = open("first");
                RaftHost first = launch(1, database);
                SharedDatabase other = open("second");
                RaftHost second = launch(2, other)) {
            assertThat(client(first, 9).query("later")).isEqualTo("found");
            // A recovery that was given up has cost the replica nothing.
            client(second, 2).command("again");
            Spin.until(() -> first.group(2).status().appliedIndex()
                    >= second.group(2).status().lastIndex());
            assertThat(client(first, 2).query("", ReadMode.LOCAL)).isEqualTo(ROWS + 1 + " rows");
        }

        try (SharedDatabase database = open("scratch");
                ReplayedState state = ReplayedState.of(file, new Notes(database, 0))) {
            assertThat(state.query(CODECS, "")).isEqualTo(ROWS + " rows");
            assertThat(state.query(CODECS, "row 7")).isEqualTo("found");
        }
        final Engine scratch = new Engine(folder.resolve("scratch"), 4 << 20, true, options -> {});
        try {
            assertThat(scratch.flushedIndex(new KeySpace(0)))
                    .as("a replay leaves no keys")
                    .isZero();
        } finally {
            scratch.release(false);
        }
        assertThatThrownBy(() -> ReplayedState.of(file, new Tickets()))
                .hasStackTraceContaining("with a SharedDatabase");
    }

    private SharedDatabase open(final String name) throws IOException {
        return SharedDatabase.open(folder.resolve(name), 4 << 20);
    }

    private RaftHost launch(final int hostId, final SharedDatabase database) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(hostId)
                .members(members)
                .dataDirectory(folder.resolve("host-" + hostId))
                .adminUsers("*")
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .build();
        return RaftHost.launch(config, groupId -> new Notes(database, groupId));
    }

    private static TypedClient<String, String, String> client(final RaftHost host, final int groupId) {
        return new TypedClient<>(host.group(groupId).client(), CODECS);
    }

    /** Stores each command with a long value, so that a backup has many pieces. The empty query counts the rows. */
    private static final class Notes extends TypedRocksStateMachine<String, String, String> {
        Notes(final SharedDatabase database, final int groupId) {
            super(database, groupId);
        }

        @Override
        public Codecs<String, String, String> codecs() {
            return CODECS;
        }

        @Override
        protected String apply(final String text, final CommittedCommand entry, final Batch batch) {
            final byte[] value = new byte[50_000];
            new Random(entry.index()).nextBytes(value);
            batch.put(Codec.STRING.encode(text), value);
            return "stored";
        }

        @Override
        protected boolean isSlow(final String text) {
            return text.isEmpty();
        }

        @Override
        protected String query(final String text, final StateReader state) {
            if (text.isEmpty()) {
                return state.scan(new byte[0], null, 1_000).size() + " rows";
            }
            return state.get(Codec.STRING.encode(text)) == null ? "missing" : "found";
        }
    }
}
