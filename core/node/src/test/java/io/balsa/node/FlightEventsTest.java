package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.events.FlightEvents;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightEventsTest {
    @TempDir
    private Path directory;

    @Slow
    @Test
    void shouldRecordElectionsStallsAndSnapshots() throws IOException {
        final List<RecordedEvent> events;
        try (Recording recording = new Recording()) {
            recording.start();
            try (LocalCluster cluster = new LocalCluster(
                            directory,
                            1,
                            ThreadingMode.SHARED,
                            config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 100));
                    NumberClient client = new NumberClient(cluster.clientAddresses())) {
                Spin.until(() -> client.step(200, 16) >= 0 && client.endedCount() == 200);
                Spin.until(() -> cluster.node(1).status().snapshotIndex() > 0);
                FlightEvents.stalled(1, "sync", 150_000_000);
            }
            recording.dump(directory.resolve("events.jfr"));
            events = RecordingFile.readAllEvents(directory.resolve("events.jfr"));
        }

        assertThat(events)
                .anyMatch(event -> event.getEventType().getName().equals("io.balsa.RoleChange")
                        && event.getString("role").equals("LEADER")
                        && event.getInt("leaderId") == 1)
                .anyMatch(event -> event.getEventType().getName().equals("io.balsa.Snapshot")
                        && event.getString("action").equals("written")
                        && event.getLong("lengthBytes") > 0)
                .anyMatch(event -> event.getEventType().getName().equals("io.balsa.Stall")
                        && event.getDuration("timeNs").toMillis() == 150);
    }

    @Test
    void shouldLoadNoEventClassWithoutARecording() throws IOException {
        final Process child = new ProcessBuilder(ChildJvm.command(List.of("-verbose:class"), AllEvents.class)).start();

        assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .anyMatch(line -> line.contains(FlightEvents.class.getName()))
                .noneMatch(line -> line.contains(FlightEvents.class.getName() + "$"));
        assertThat(Spin.join(child.onExit()).exitValue()).isZero();
    }

    /** Reports one event of each kind. */
    static final class AllEvents {
        private AllEvents() {}

        public static void main(final String[] arguments) {
            FlightEvents.roleChanged(1, "LEADER", 1, 1);
            FlightEvents.stalled(1, "sync", FlightEvents.STALL_NS);
            FlightEvents.snapshot(1, "written", 1, 1);
        }
    }
}
