package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.network.Feature;
import io.balsa.network.ProtocolVersions;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedStateMachine;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A node of an older release saves the same state as other bytes, and cannot be asked about exceptions. */
class MixedComparisonTest {
    private static final Codecs<Long, Long, Long> NUMBERS = new Codecs<>(Codec.LONG, Codec.LONG, Codec.LONG);

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    @TempDir
    private Path directory;

    @Thorough
    @Test
    void shouldRaiseNoAlarmDuringAnUpgrade() {
        final Member[] members = LocalCluster.membersOnFreePorts(3);
        try (RaftNode old = launch(1, members, Feature.WITNESSES.sinceVersion());
                RaftNode second = launch(2, members, ProtocolVersions.NONE);
                TypedClient<Long, Long, Long> client = new TypedClient<>(BalsaClient.of(old), NUMBERS)) {
            assertThatThrownBy(() -> client.command(0L)).hasMessageContaining("threw an exception");

            try (RaftNode third = launch(3, members, ProtocolVersions.NONE)) {
                while (third.replica().counters().comparedIndex() < 100) {
                    assertThat(client.command(1L)).isEqualTo(1);
                }
            }

            assertThat(second.failure()).isNull();
            assertThat(log.linesWith("states differ")).isEmpty();
        }
    }

    private RaftNode launch(final int nodeId, final Member[] members, final int version) {
        final NodeConfig.Builder config = SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(directory.resolve("node-" + nodeId))
                .set(NodeSetting.PEER_VERSION, version)
                .set(NodeSetting.STATE_COMPARE_ENTRIES, 2);
        return RaftNode.launch(config.build(), new Divider(version));
    }

    private record Divider(long version) implements TypedStateMachine<Long, Long, Long> {
        @Override
        public Codecs<Long, Long, Long> codecs() {
            return NUMBERS;
        }

        @Override
        public Long apply(final Long divisor, final CommittedCommand entry) {
            return 1 / divisor;
        }

        @Override
        public Long query(final Long query) {
            return query;
        }

        @Override
        public byte[] save() {
            return Codec.LONG.encode(version);
        }

        @Override
        public void load(final byte[] state) {}
    }
}
