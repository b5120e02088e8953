package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.JournaledMachine;
import io.balsa.disk.FileDisk;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class CheckpointStepsTest {
    private static final int BYTES_PER_SECOND = 1 << 20;
    private static final int STEP_BYTES = 1 << 12;

    private final AtomicLong copiedBytes = new AtomicLong();

    @Test
    void shouldPaceAnEndlessCopyAndServeOtherGroupsMeanwhile(@TempDir final Path directory) {
        try (TestHosts hosts = new TestHosts(
                directory,
                1,
                (hostId, groupId) -> groupId == 0 ? copyingForever() : new PurseMachine(),
                config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 1)
                        .set(NodeSetting.SNAPSHOT_WRITE_BYTES, BYTES_PER_SECOND))) {
            final long startNs = System.nanoTime();
            hosts.create(IntStream.of(0), 1);
            Spin.until(() -> copiedBytes.get() > 0);

            hosts.create(IntStream.of(1), 1);

            Spin.until(() -> hosts.host(1).group(1).status().snapshotIndex() > 0);
            assertThat(copiedBytes.get() - STEP_BYTES)
                    .isLessThan((System.nanoTime() - startNs) * BYTES_PER_SECOND / 1_000_000_000);
        }
    }

    private StateMachine copyingForever() {
        final StateMachine machine = new JournaledMachine<>(new PurseMachine(), new FileDisk());
        final DiskStateMachine.Checkpoint endless = new DiskStateMachine.Checkpoint() {
            @Override
            public long step() {
                copiedBytes.addAndGet(STEP_BYTES);
                return STEP_BYTES;
            }

            @Override
            public void finish() {
                throw new AssertionError("steps are left");
            }
        };
        return (StateMachine) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                JournaledMachine.class.getInterfaces(),
                (proxy, method, arguments) ->
                        method.getName().equals("beginCheckpoint") ? endless : method.invoke(machine, arguments));
    }
}
