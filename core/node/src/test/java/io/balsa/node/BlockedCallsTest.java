package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.call.RunningCall;
import io.balsa.apply.call.ServiceCall;
import io.balsa.client.hosts.FoundingDesk;
import io.balsa.monitoring.HttpPage;
import io.balsa.node.host.BlockedCalls;
import io.balsa.node.host.NodePages;
import io.balsa.node.host.PartSettings;
import io.balsa.node.status.PublishedStatus;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BlockedCallsTest {
    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final ManualClock clock = new ManualClock();
    private final RunningCall call = new RunningCall();
    private final List<Long> toldBusy = new ArrayList<>();
    private final BlockedCalls blocked = new BlockedCalls(1, clock, call, toldBusy::add);
    private long unansweredTicks;

    @Test
    void shouldNameACallWhileItBlocksAndAfterwards() {
        call.begin(ServiceCall.APPLY);

        watch(2_000);
        assertThat(page("/readyz"))
                .isEqualTo(HttpPage.plain(503, "the node is blocked by its service: call=apply, ms=1980"));
        assertThat(page("/livez").status()).isEqualTo(200);
        watch(13_000);
        assertThat(page("/livez").status()).isEqualTo(503);
        call.end();
        watch(1_000);

        assertThat(page("/livez").status()).isEqualTo(200);
        assertThat(log.linesWith("node 1 is blocked")).hasSize(2);
        assertThat(log.linesWith("node 1 was blocked by its service: call=apply, ms=15000;"))
                .hasSize(1);
        assertThat(blocked.totalNs(ServiceCall.APPLY)).isEqualTo(15_000_000_000L);
        assertThat(toldBusy).as("only a query lends the port").isEmpty();
    }

    @Test
    void shouldIgnoreShortCallsAndLogFewOfManySlowOnes() {
        for (int i = 0; i < 20; i++) {
            call.begin(ServiceCall.HASH);
            watch(200);
        }
        for (int i = 0; i < 20; i++) {
            call.begin(ServiceCall.HASH);
            watch(80);
        }

        assertThat(blocked.totalNs(ServiceCall.HASH)).isEqualTo(4_000_000_000L);
        assertThat(log.linesWith("blocked")).hasSize(1);
    }

    @Test
    void shouldNotBeLiveWhenLateAnswersHang() {
        final NodeConfig config = SteppedCluster.config(1).build();
        unansweredTicks = config.get(NodeSetting.APPLY_STALL_MS) / config.get(NodeSetting.TICK_MS);
        assertThat(page("/livez").status()).isEqualTo(200);
        unansweredTicks++;
        assertThat(page("/livez").status()).isEqualTo(503);
    }

    private void watch(final long ms) {
        for (long passed = 0; passed < ms; passed += BlockedCalls.LOOK_MS) {
            blocked.doWork();
            clock.advanceMicros(1_000 * BlockedCalls.LOOK_MS);
        }
    }

    private HttpPage page(final String path) {
        final NodeConfig config = SteppedCluster.config(1).build();
        final NodePages pages = new NodePages(
                config,
                new PublishedStatus(PartSettings.timing(config), clock),
                blocked,
                () -> unansweredTicks,
                () -> null,
                FoundingDesk.NONE,
                List.of());
        return Objects.requireNonNull(pages.all().get(path)).get();
    }
}
