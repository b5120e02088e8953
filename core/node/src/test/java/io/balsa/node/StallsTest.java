package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Disk;
import io.balsa.disk.WatchedDisk;
import io.balsa.monitoring.HttpPage;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.Metric;
import io.balsa.testing.QueuedLines;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A blocked output holds up no loop. If anything else does, the probes fail. */
class StallsTest {
    private static final Logger EVENTS = Logger.getLogger("io.balsa.node");

    private final CompletableFuture<Void> hasHung = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicLong skippedNs = new AtomicLong();
    /** The name of a thread that hangs when it reads the clock, or of an operation of the disk. */
    private volatile String hanging = "";

    private volatile Map<String, Supplier<HttpPage>> pages = Map.of();
    private @Nullable AutoCloseable running;

    @TempDir
    private Path directory;

    @AfterEach
    void release() {
        released.complete(null);
        CloseHelper.close(running);
        QueuedLines.await();
        EVENTS.setFilter(null);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"1, balsa-1, 0", "2, balsa-1, 0", "2, balsa-loop1-1, 1"})
    void shouldFailWhileALoopHangsOutsideTheService(final int loops, final String thread, final int number) {
        running = loops == 1 ? node() : host();
        Spin.until(() -> page("/readyz").status() == 200);

        hanging = thread;
        Spin.join(hasHung);
        skip(60);

        Spin.until(() -> page("/livez").toString().contains("a duty cycle makes no progress: loop=" + number));
        assertThat(page("/livez").status()).isEqualTo(503);
        assertThat(page("/readyz").status()).isEqualTo(503);
        assertThat(page("/metrics").status()).isEqualTo(200);
        released.complete(null);
        Spin.until(() -> page("/livez").status() == 200);
    }

    @Test
    void shouldFailWhileASyncHangs() {
        final RaftHost host = host();
        running = host;

        hanging = "force";
        final CompletableFuture<?> unused = host.create(5, 1);
        Spin.join(hasHung);
        skip(60);

        Spin.until(() -> page("/livez").toString().contains("a sync of the log does not end"));
    }

    @Slow
    @Test
    void shouldStayLiveWhileNothingHappens() {
        running = node();
        Spin.until(() -> page("/readyz").status() == 200);

        skip(3_600);

        Spin.until(() -> page("/livez").status() == 200);
    }

    @Test
    void shouldServeWhileTheOutputIsBlocked() {
        final RaftHost host = host();
        running = host;
        EVENTS.setFilter(line -> {
            hang();
            return false;
        });

        Spin.join(host.create(5, 1));
        Spin.join(hasHung);
        final long droppedBefore = Logs.droppedCount();
        Spin.until(() -> {
            Logs.named(EVENTS.getName()).log(System.Logger.Level.INFO, "x".repeat(100_000));
            return Logs.droppedCount() > droppedBefore;
        });

        Spin.join(host.create(6, 1));
        assertThat(Spin.join(host.group(6).submit(CountingMachine.ADD))).isNotEmpty();
        assertThat(host.metrics())
                .anyMatch(metric -> metric instanceof Metric.Counter counter
                        && counter.name().equals("balsa_log_lines_dropped_total")
                        && counter.value().getAsDouble() > 0);
    }

    private void skip(final int seconds) {
        skippedNs.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    private HttpPage page(final String path) {
        return Objects.requireNonNull(pages.get(path)).get();
    }

    private RaftNode node() {
        return RaftNode.launch(environment(), config().build(), new CountingMachine(), FatalErrorPolicy.log());
    }

    private RaftHost host() {
        final NodeConfig config = config().set(NodeSetting.HOST_LOOPS, 2).build();
        return RaftHost.launch(environment(), config, groupId -> new CountingMachine(), FatalErrorPolicy.log());
    }

    private NodeConfig.Builder config() {
        return SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory);
    }

    private void hang() {
        hasHung.complete(null);
        released.join();
    }

    private long nowNs() {
        if (hanging.equals(Thread.currentThread().getName())) {
            hang();
        }
        return System.nanoTime() + skippedNs.get();
    }

    private Environment environment() {
        final Disk disk = WatchedDisk.of((operation, file) -> {
            if (operation.equals(hanging) && Thread.currentThread().getName().startsWith("balsa-sync")) {
                hang();
            }
        });
        return new MachineEnvironment(disk, this::nowNs) {
            @Override
            public AutoCloseable openMonitoringPort(
                    final NodeConfig config, final Map<String, Supplier<HttpPage>> all) {
                pages = all;
                return () -> {};
            }
        };
    }
}
