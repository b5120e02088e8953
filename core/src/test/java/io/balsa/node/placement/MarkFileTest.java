package io.balsa.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.hosts.PlacementMarks;
import io.balsa.disk.FileDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkFileTest {
    @Test
    void shouldKeepAPauseAndADrainAcrossARestart(@TempDir final Path directory) {
        final PlacementMarks marks =
                PlacementMarks.NONE.with(PlacementMarks.PAUSE, true).with(3, true);

        new MarkFile(new FileDisk(), directory, Runnable::run)
                .merge(marks, hostId -> true)
                .join();

        assertThat(new MarkFile(new FileDisk(), directory, Runnable::run).get()).isEqualTo(marks);
    }
}
