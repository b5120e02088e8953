package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes start again with empty data directories and the same cluster id, while clients of the old cluster are still running. */
@Slow
class NewClusterTest {
    @TempDir
    private Path directory;

    /** The session id is the index of a log entry. So the new cluster gives the id of an old session to another client. */
    @Test
    void shouldNotMistakeAClientOfTheOldClusterForAnother() {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.INVOKER);
                SteppedUser oldClient = new SteppedUser(cluster, 1)) {
            List.of(0, 1, 2).forEach(oldClient::write);

            cluster.stop(1);
            IoUtil.delete(directory.resolve("node-1").toFile(), false);
            cluster.start(1);
            try (SteppedUser newClient = new SteppedUser(cluster, 1)) {
                List.of(10, 11, 12, 13).forEach(newClient::write);
                oldClient.write(3);
                newClient.write(14);
            }

            assertThat(List.of(3, 10, 11, 12, 13, 14))
                    .allSatisfy(number ->
                            assertThat(cluster.machine(1).timesApplied(number)).isEqualTo(1));
        }
    }
}
