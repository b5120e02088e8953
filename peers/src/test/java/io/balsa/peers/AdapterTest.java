package io.balsa.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.peers.trial.Trial;
import io.balsa.bench.peers.trial.TrialPlan;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests an adapter. The module of each adapter runs this test. */
final class AdapterTest {
    private static final PeerLoad CLOSED = PeerLoad.closed(4, 4096);
    private static final PeerLoad OPEN = PeerLoad.open(100, 16);

    @TempDir
    private Path folder;

    @Test
    void shouldMeasureTheSystemAndStopAllNodes() throws Exception {
        final PeerSystem system = systems().get(0);
        assumeThatCode(system::title).doesNotThrowAnyException();

        measure(system, List.of(CLOSED, OPEN));
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldMeasureEachStoreWithAllKindsOfLoads() throws Exception {
        final List<PeerSystem> stores =
                systems().stream().filter(StoreSystem.class::isInstance).toList();
        assumeThat(stores).isNotEmpty();
        for (final PeerSystem store : stores) {
            assumeThatCode(store::title).doesNotThrowAnyException();

            final PeerTrial trial = measure(
                    store,
                    Stream.of(StoreLoad.Kind.values())
                            .map(kind -> PeerLoad.onStore(new StoreLoad(kind, 300, 100), 2, 256))
                            .toList());

            assertThat(trial.loads()).extracting(LoadFigures::failure).containsOnlyNulls();
        }
    }

    private static List<PeerSystem> systems() {
        return ServiceLoader.load(PeerSystem.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(found -> !found.name().equals(BalsaSystem.NAME))
                .toList();
    }

    private PeerTrial measure(final PeerSystem system, final List<PeerLoad> loads) throws Exception {
        final Path own = folder.resolve(system.name());
        for (final String name : List.of("data", "buffers", "hlog", "nodes")) {
            Files.createDirectories(own.resolve(name));
        }
        final TrialPlan plan = new TrialPlan(
                system.name(),
                1,
                3,
                2,
                true,
                loads,
                1,
                0.5,
                1,
                own.resolve("data").toString(),
                own.resolve("buffers").toString(),
                own.toString());

        final PeerTrial trial =
                Trial.run(plan, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).extracting(LoadFigures::load).isEqualTo(loads);
        assertThat(trial.loads()).extracting(LoadFigures::latency).doesNotContainNull();
        assertThat(ProcessHandle.current().children()).isEmpty();
        return trial;
    }
}
