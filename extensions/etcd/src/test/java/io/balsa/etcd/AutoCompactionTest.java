package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AutoCompactionTest {
    /** The store makes ten revisions a second. */
    @ParameterizedTest
    @CsvSource({
        "0,0,0",
        "300,0,9000",
        "0,500,11500",
        "300,5000,7000",
        "300,5,9000",
        "7,0,11930",
        "2000,0,0",
        "0,20000,0"
    })
    void shouldKeepWhatEitherLimitCovers(final int keptS, final int keptRevisions, final long expected) {
        final AutoCompaction compaction = new AutoCompaction(keptS, keptRevisions);
        long compacted = 0;
        for (long timeS = 0; timeS <= 1200; timeS++) {
            compacted = Math.max(compacted, compaction.due(timeS, 10 * timeS));
            assertThat(compacted).isLessThanOrEqualTo(Math.max(0, 10 * timeS - Math.max(10L * keptS, keptRevisions)));
        }
        assertThat(compacted).isEqualTo(expected);
    }

    @Test
    @Thorough
    void shouldCompactWhileUsersAreEnabled(@TempDir final Path folder) {
        final Properties settings = new Properties();
        settings.setProperty("etcd.compaction.keep.s", "1");
        final GatewayNode first = GatewayNode.start(folder);
        try (first) {
            first.post("kv/put", "{'key':'YQ=='}");
            first.post("auth/user/add", "{'name':'root','password':'pw'}");
            first.post("auth/user/grant", "{'user':'root','role':'root'}");
            assertThat(first.post("auth/enable", "")).startsWith("200");
        }

        try (GatewayNode node = first.restart(settings)) {
            Spin.poll(() -> node.store().compactedRevision() == 2);
            assertThat(node.get("/health")).startsWith("200");
        }
    }
}
