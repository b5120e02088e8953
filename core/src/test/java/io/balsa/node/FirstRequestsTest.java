package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Thorough
class FirstRequestsTest {
    @ParameterizedTest
    @CsvSource({"1, 1, 0", "2, 3, 0", "2, 3, 1", "3, 3, 0"})
    void shouldAcceptARecentCommandAsTheFirstOfAGroup(
            final int running, final int size, final int applyThread, @TempDir final Path folder) {
        try (TestHosts hosts = new TestHosts(
                folder,
                size,
                (hostId, groupId) -> new KvStateMachine(),
                config -> config.set(NodeSetting.APPLY_THREAD, applyThread))) {
            IntStream.rangeClosed(1, size)
                    .forEach(id -> Spin.join(hosts.host(id).initCluster()));
            IntStream.rangeClosed(running + 1, size).forEach(hosts::stop);
            for (int hostId = 1; hostId <= running; hostId++) {
                Spin.join(hosts.host(hostId)
                        .create(1, IntStream.rangeClosed(1, size).toArray()));
            }
            final RaftGroup group = hosts.host(1).group(1);

            final byte[] response = Spin.join(group.submit(KvAlarmLayout.raise(1)));

            assertThat(KvResponses.revision(response)).isOne();
            Spin.until(() -> group.status().whyNoWrites().contains("alarm NOSPACE"));
        }
    }
}
