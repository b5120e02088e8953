package io.balsa.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.balsa.rig.Background;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreedMemoryTest {
    private static final int MIB = 1 << 20;
    private static final int STATE_BYTES = 192 * MIB;
    private static final int LIMIT_BYTES = 256 * MIB;

    private final AtomicInteger trims = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"100, 4000, 0", "100, 200, 0", "101, 200, 1", "16, 0, 0", "17, 0, 1", "17, -50, 1"})
    void shouldTrimOnceIfFreedMemoryCouldTakeTheRoom(final int freedMib, final long roomMib, final int expected) {
        final FreedMemory freed = new FreedMemory(trims::incrementAndGet);
        freed.add(freedMib * MIB);

        freed.makeRoom(roomMib * MIB);
        freed.makeRoom(roomMib * MIB);

        assertThat(trims).hasValue(expected);
    }

    @Test
    void shouldTryAgainIfThereWasNoThread() {
        final FreedMemory freed = new FreedMemory(() -> {
            if (trims.incrementAndGet() == 1) {
                throw new OutOfMemoryError("unable to create native thread");
            }
        });
        freed.add(100 * MIB);

        for (int block = 0; block < 3; block++) {
            freed.makeRoom(0);
        }

        assertThat(trims).hasValue(2);
    }

    /** A snapshot replaces a state at once. The answers of the gateway take over the pages of a store bit by bit. */
    @Slow
    @OnlyOnLinux("/proc")
    @ParameterizedTest(name = "{0} MiB in blocks of {1} KiB, replaced in {2} steps by blocks of {3} KiB")
    @CsvSource({"192, 1024, 1, 1024", "192, 1024, 192, 256", "192, 256, 192, 1024", "112, 1024, 1, 196608"})
    void shouldStayWithinTheLimitWhenAnotherThreadReplacesTheBlocks(
            final String oldMib, final String oldBlockKib, final String steps, final String newBlockKib)
            throws Exception {
        final List<String> command = ChildJvm.command(
                List.of("-XX:MaxDirectMemorySize=" + LIMIT_BYTES, "-XX:+UseSerialGC", "-Xmx16m"),
                FreedMemoryTest.class,
                oldMib,
                oldBlockKib,
                steps,
                newBlockKib);

        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();

        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    /** Replaces a state in steps, and fails if the process has then grown by more than its limit. */
    public static void main(final String[] arguments) {
        final int oldBytes = Integer.parseInt(arguments[0]) * MIB;
        final int oldBlockBytes = Integer.parseInt(arguments[1]) << 10;
        final int steps = Integer.parseInt(arguments[2]);
        final int newBlockBytes = Integer.parseInt(arguments[3]) << 10;
        // glibc maps a block on its own, and unmaps it, only until it has freed a longer one.
        new StateMemory(2 * MIB).close();
        final long idleBytes = residentBytes();
        final Queue<StateMemory> state = new ArrayDeque<>();
        final List<StateMemory> others = new ArrayList<>();
        Spin.join(Background.run(() -> {
            for (int bytes = 0; bytes < oldBytes; bytes += oldBlockBytes) {
                state.add(new StateMemory(oldBlockBytes));
                if (bytes % (32 * MIB) == 0) {
                    // A block that stays keeps glibc from giving up a whole area.
                    others.add(new StateMemory(oldBlockBytes));
                }
            }
        }));

        for (int step = 0; step < steps; step++) {
            for (int bytes = 0; bytes < oldBytes / steps; bytes += oldBlockBytes) {
                state.remove().close();
            }
            for (int bytes = 0; bytes < STATE_BYTES / steps; bytes += newBlockBytes) {
                state.add(new StateMemory(newBlockBytes));
            }
        }

        final long deadlineNs = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        Spin.poll(() -> residentBytes() - idleBytes <= LIMIT_BYTES || System.nanoTime() - deadlineNs > 0);
        assertThat(residentBytes() - idleBytes).isBetween((long) STATE_BYTES, (long) LIMIT_BYTES);
        others.forEach(StateMemory::close);
        state.forEach(StateMemory::close);
    }

    private static long residentBytes() {
        return linesOf(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("RssAnon:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .sum();
    }
}
