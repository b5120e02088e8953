package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.request.WaitReason;
import io.balsa.client.request.WaitTimes;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.StrainedServer.Front;
import io.balsa.rig.Background;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WaitReasonsTest {
    @Test
    void shouldExplainEachReasonInItsMetricAndHaveItInTheStatus() {
        final String metrics = MetricsText.of(1, new WaitTimes().metrics("balsa_wait_", List.of(WaitReason.values())));

        for (final WaitReason reason : WaitReason.values()) {
            assertThat(reason.explanation()).matches(".+; .+");
            assertThat(metrics)
                    .contains("balsa_wait_" + reason.label()
                            + "_seconds_total Time during which requests have waited because " + reason.explanation());
        }
        assertThat(WaitReason.OF_NODE).hasSize(StatusReplyEncoder.waitsNsLength());
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void shouldShowASlowServiceAndASnapshotInTheStatus(final Front front) {
        try (StrainedServer server =
                new StrainedServer(front, config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 100))) {
            server.snapshotNs = Duration.ofSeconds(5).toNanos();
            server.connect(1).get(0).send(false, 500, 8, 20_000);
            server.finish();

            final List<String> lines = new ArrayList<>();
            final CompletableFuture<?> asked = Background.run(() -> lines.addAll(
                    front == Front.NODE
                            ? ClusterSurvey.of(List.of(server.address), 0, Duration.ofMinutes(1))
                                    .waits()
                            : ClusterSurvey.waitsOf(HostAdmin.of(ClientConfig.of(server.address))
                                    .survey())));
            server.serveUntil(asked::isDone);
            Spin.join(asked);

            assertThat(lines)
                    .singleElement()
                    .asString()
                    .contains(" 1: since its start", "share=", "snapshot=")
                    .containsPattern("s; [a-z]+ means that .+; .+")
                    .doesNotContain("followers");
        }
    }
}
