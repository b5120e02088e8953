package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Platform;
import io.balsa.testing.CapturedLog;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what a node says about the memory of its machine. */
class MachineEnvironmentTest {
    private static final long MEGABYTE = 1 << 20;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    @Test
    void shouldWarnWhenTheMemoryIsTooSmallForTheSegments() {
        MachineEnvironment.checkMemory(config(64), 192 * MEGABYTE);
        MachineEnvironment.checkMemory(config(16), 96 * MEGABYTE);
        assertThat(events.linesWith("memory")).isEmpty();

        MachineEnvironment.checkMemory(config(64), 192 * MEGABYTE - 1);
        assertThat(events.linesWith("node 1 has little memory"))
                .singleElement()
                .asString()
                .contains(
                        "bytes=201326591, bytes needed by an empty node=201326592; give the machine or the container more"
                                + " memory");
    }

    @Test
    void shouldWarnWhenTheHeapDoesNotFit() {
        MachineEnvironment.checkHeap(config(16), 200, 200);
        MachineEnvironment.checkHeap(config(16), 200, 201);

        assertThat(events.linesWith("-Xmx")).singleElement().asString().contains("bytes=200, heap=201");
    }

    @Test
    void shouldNameTheGuaranteesThatWindowsDoesNotGive() {
        MachineEnvironment.checkPlatform(config(16), Platform.POSIX);
        assertThat(events.linesWith("development")).isEmpty();

        MachineEnvironment.checkPlatform(config(16), Platform.WINDOWS);
        assertThat(events.linesWith("development")).singleElement().asString().contains("power cut", "use Linux");
    }

    private static NodeConfig config(final int segmentMegabytes) {
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", 1, 2))
                .dataDirectory(Path.of("data"))
                .set(NodeSetting.SEGMENT_BYTES, segmentMegabytes * MEGABYTE)
                .build();
    }
}
