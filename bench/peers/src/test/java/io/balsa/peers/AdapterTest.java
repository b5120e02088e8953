package io.balsa.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeerRounds;
import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Feed;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.peers.trial.Hosts;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.compare.platform.Progress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests an adapter. The module of each adapter runs this test. */
final class AdapterTest {
    private static final PeerLoad CLOSED = PeerLoad.closed(4, 4096);
    private static final PeerLoad OPEN = PeerLoad.open(100, 16).delayed(20);

    private static final Map<String, List<String>> VARIANTS = Map.of(
            PeerModules.RANGES,
            List.of("ranges+default+2", "ranges+clients"),
            PeerModules.POSTGRES,
            List.of("postgres+statement"));

    @TempDir
    private Path folder;

    static Stream<PeerSystem> plainSystems() {
        return Stream.of(systems().get(0)).filter(system -> !PeerModules.ONLY_STORES.contains(system.name()));
    }

    static Stream<PeerSystem> stores() {
        return systems().stream().filter(StoreSystem.class::isInstance);
    }

    static Stream<String> variants() {
        return VARIANTS.getOrDefault(systems().get(0).name(), List.of()).stream();
    }

    static Stream<String> manyGroups() {
        return systems().stream().map(PeerSystem::name).filter("jraft"::equals).map(name -> name + "@100");
    }

    static Stream<String> feeds() {
        return systems().get(0).name().equals("aeron") ? Stream.of("aeron+feed", "balsa+feed") : Stream.of();
    }

    static Stream<String> largeStates() {
        return systems().stream().map(PeerSystem::name).filter(PeerModules.LARGE_STATE::equals);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("plainSystems")
    void shouldMeasureTheSystemAndStopAllNodes(final PeerSystem system) throws Exception {
        assumeThatCode(system::title).doesNotThrowAnyException();

        final PeerTrial trial = measure(system.name(), List.of(CLOSED, OPEN));

        // This bound holds on every machine: only nodes that bypass the relays can commit within a round trip.
        assertThat(Objects.requireNonNull(trial.loads().get(1).latency()).p50Ns() / 1e6)
                .isGreaterThan(2 * OPEN.delayMs());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("stores")
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldMeasureEachStoreWithAllKindsOfLoads(final StoreSystem store) throws Exception {
        assumeThatCode(store::title).doesNotThrowAnyException();

        final List<PeerLoad> loads = new ArrayList<>(Stream.of(StoreLoad.Kind.values())
                .filter(store::supports)
                .map(kind -> PeerLoad.onStore(new StoreLoad(kind, 300, 100), 2, 256))
                .toList());
        if (store.name().equals(PeerModules.RANGES)) {
            loads.add(PeerLoad.killInStore(new StoreLoad(StoreLoad.Kind.TRANSFER, 300, 100), 20, 256));
        }

        final PeerTrial trial = measure(store.name(), loads);

        assertThatAllWasAnswered(trial);
        assertThat(trial.loads()).allMatch(figures -> figures.nodeMicrosPerCommand() >= 0);
    }

    /** A trial fails unless each command has its answer and its event, both in order. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("feeds")
    void shouldDeliverAnEventForEachCommand(final String name) throws Exception {
        final PeerTrial trial = measure(name, List.of(CLOSED, PeerLoad.open(100, 16)));

        assertThat(trial.title()).endsWith("with a feed");
        assertThatAllWasAnswered(trial);
    }

    /** The groups of a process share pools of threads. If a full pool drops a task, its group never answers again. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("manyGroups")
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldAnswerEachCommandWhenAllGroupsAreBusy(final String name) throws Exception {
        final PeerTrial trial = run(name, List.of(PeerLoad.closed(1_024, 256), PeerLoad.closed(512, 256)));

        assertThat(trial.loads()).extracting(LoadFigures::failure).containsOnlyNulls();
    }

    /** A trial fails if the accounts do not show exactly the answered transfers of all client processes. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("variants")
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldBookEachTransferOfAVariantOnce(final String name) throws Exception {
        assumeThatCode(systems().get(0)::title).doesNotThrowAnyException();

        final PeerTrial trial =
                measure(name, List.of(PeerLoad.onStore(new StoreLoad(StoreLoad.Kind.TRANSFER, 300, 100), 5, 16)));

        assertThat(trial.title())
                .matches(
                        ".*, default settings, (2 client processes|8 clients in one process)|PostgreSQL \\d+, one statement, \\d+ connections");
        assertThat(trial.loads()).singleElement().satisfies(figures -> {
            assertThat(figures.failure()).isNull();
            // The load lasts one second, so each of these transfers must have a latency.
            assertThat(Objects.requireNonNull(figures.latency()).count())
                    .isEqualTo(Math.round(figures.commandsPerSecond()));
        });
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("largeStates")
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldMeasureEachEventOfALargeState(final String name) throws Exception {
        final List<PeerLoad> loads = Stream.concat(
                        Stream.of("fill", "overwrite", "restart").map(event -> PeerLoad.during(event, 0, 1_000)),
                        Stream.of("undisturbed", "snapshots", "one node down", "catch-up")
                                .map(event -> PeerLoad.during(event, 100, 1_000)))
                .toList();

        final PeerTrial trial = run(name + "+4", loads);

        assertThat(trial.title()).isEqualTo("state of 4 MB");
        assertThatAllWasAnswered(trial);
        assertThat(trial.loads())
                .allSatisfy(figures ->
                        assertThat(figures.facts().values()).isNotEmpty().allMatch(value -> value > 0));
        assertThat(trial.loads().subList(3, loads.size()))
                .extracting(LoadFigures::latency)
                .doesNotContainNull();
    }

    /** Whether a load reaches its rate depends on the machine. It reports a missed rate only if no command has failed or is unanswered. */
    private static void assertThatAllWasAnswered(final PeerTrial trial) {
        assertThat(trial.loads())
                .extracting(LoadFigures::failure)
                .allMatch(failure -> failure == null || failure.startsWith("rate missed"));
    }

    private static List<PeerSystem> systems() {
        return ServiceLoader.load(PeerSystem.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(found -> !found.name().equals(BalsaSystem.NAME))
                .toList();
    }

    private PeerTrial measure(final String system, final List<PeerLoad> loads) throws Exception {
        final PeerTrial trial = run(system, loads);
        assertThat(trial.loads()).extracting(LoadFigures::latency).doesNotContainNull();
        return trial;
    }

    private PeerTrial run(final String system, final List<PeerLoad> loads) throws Exception {
        final int clients = system.endsWith(Feed.VARIANT) ? 1 : 2;
        final PeersPlan plan =
                new PeersPlan(List.of(system), true, 3, clients, 1, loads, 1, 1, 1, 0, Hosts.NONE, Map.of());
        final PeersDirectory directory = PeersDirectory.create(folder, Instant.now(), system);
        final Progress progress = new Progress(System.out, false, System::nanoTime, 0).silent();
        final List<ProcessHandle> started = new ArrayList<>();
        final PeerTrial trial;
        try (PeerRounds rounds = new PeerRounds(plan, directory, folder, progress)) {
            trial = rounds.run(
                            Map.of(system, System.getProperty("java.class.path")),
                            soFar -> ProcessHandle.current().descendants().forEach(started::add))
                    .get(0);
        }

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).extracting(LoadFigures::load).isEqualTo(loads);
        assertThat(ProcessHandle.current().children()).isEmpty();
        // A process that has ended, but is not reaped yet, has no command.
        assertThat(started)
                .isNotEmpty()
                .noneMatch(process -> process.info().command().isPresent());
        return trial;
    }
}
