package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.client.StateTooOldException;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(QuietNodes.class)
@Slow
class RestartedHostTest {
    private static final int GROUP = 7;

    @TempDir
    private Path folder;

    @Test
    void shouldAnswerLocalQueriesOnlyAfterItHasCaughtUpOnce() {
        try (TestHosts hosts = new TestHosts(folder, 3, (_, _) -> new KvStateMachine(), config -> config)) {
            hosts.create(IntStream.of(GROUP), 1, 2, 3);
            Spin.join(hosts.host(1).group(GROUP).submit(KvLeaseLayout.grant(1, 3_600_000)));
            List.of(1, 2, 3).forEach(hosts::kill);

            final RaftGroup group = hosts.start(1).group(GROUP);
            assertThatThrownBy(() -> Spin.join(group.query(KvState.toQuery(), ReadMode.LOCAL)))
                    .hasCauseInstanceOf(StateTooOldException.class);

            hosts.start(2);
            Spin.until(group.status()::isRebuilt);
            hosts.kill(2);
            Spin.until(() -> group.status().leaderId() == 0);
            assertThat(KvLeaseLayout.decodeLeases(Spin.join(group.query(KvLeaseLayout.leases(0), ReadMode.LOCAL))))
                    .hasSize(1);
        }
    }
}
