package io.balsa.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.hosts.PlacementMarks;
import io.balsa.disk.FileDisk;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkFileTest {
    @Test
    void shouldKeepAPauseAndADrainAcrossARestart(@TempDir final Path directory) {
        final PlacementMarks marks =
                PlacementMarks.NONE.with(PlacementMarks.PAUSE, true).with(3, true);

        Spin.join(new MarkFile(new FileDisk(), directory, Runnable::run).merge(marks, hostId -> true));

        assertThat(new MarkFile(new FileDisk(), directory, Runnable::run).get()).isEqualTo(marks);
    }
}
