package io.balsa.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.segment.LogFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MoveMarkTest {
    @AutoClose
    private final DataDirectory directory =
            DataDirectory.open(new SimDisk(), Path.of("/data"), 7, 1, 1, LogFixture.CONFIG);

    private final MoveMark mark = new MoveMark();

    @Test
    void shouldTakeBackALostMarkOnlyWhenItsReplicaIsLoaded() {
        mark.recall();
        assertThat(mark.isSet()).isFalse();

        mark.load(directory.state());
        mark.recall();

        assertThat(mark.isSet()).isTrue();
    }

    @Test
    void shouldNotTakeBackAMarkThatWasCleared() {
        mark.load(directory.state());
        mark.clear();

        mark.recall();

        assertThat(mark.isSet()).isFalse();
    }
}
