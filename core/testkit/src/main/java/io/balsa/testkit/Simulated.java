package io.balsa.testkit;

import io.balsa.node.Internals;
import io.balsa.simulation.run.ServiceRun;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of three nodes with your state machine, in simulated time and under faults. It works with every test framework:
 *
 * <pre>{@code
 * @Test
 * void survivesFaults() {
 *     Simulated.cluster(Ledger::new)
 *             .commands(random -> new Open("a" + random.nextInt(5), 100))
 *             .check();
 * }
 * }</pre>
 *
 * <p>With JUnit, {@link UnderFaults} makes each run a test of its own. For a service with several groups, see {@link #groups}.
 *
 * <p>In each run, nodes crash, pause and restart, disks get full, the network is cut, and clients come and go. The run fails if:
 *
 * <ul>
 *   <li>the nodes differ after a command: in its result, its events, its timers, or the {@link StateMachine#stateHash}
 *   <li>a state differs after a snapshot was saved and loaded
 *   <li>a command, a query or an answer of a typed state machine changes when it is encoded and decoded
 *   <li>a query or {@link StateMachine#canTake} changes the state
 *   <li>a command is rejected or throws, and leaves a change of the state, a changed timer, an event or a split
 *   <li>the state machine uses something borrowed after its call: a command, a query, a response, a record, or the source or sink of a snapshot
 *   <li>an answer has unwritten bytes
 *   <li>a command stops a node, or the state machine throws an exception for a timer, a snapshot, or the start or end of a session
 *   <li>a result differs from the result of the {@link #model}
 *   <li>no command has a result, because all are rejected or throw an exception
 * </ul>
 *
 * <p>A {@link DiskStateMachine} gets real, temporary folders. A crash loses the writes that it still has in memory, or takes its files back to
 * an earlier moment. The run fails if the state after a restart or a restore is not that of the index which the state machine reports.
 *
 * <p>All nodes share one JVM. So they also share static fields and the iteration order of {@code Set.of} and {@code Map.of}. In separate
 * JVMs, static fields and this order can differ, and then the replicas can differ too. The simulation cannot find these differences.
 *
 * <p>Threading: immutable. Each run uses the calling thread only.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results of commands and queries
 */
public final class Simulated<C, Q, R> {
    static final int USUAL_RUNS = 20;
    private static final Set<Misuse> ALL_MISUSES = Set.of(Misuse.values());
    /** This field keeps the logger alive. Otherwise the garbage collector could remove it, and a new logger would have the default level. */
    private static final Logger NODE_EVENTS = Logger.getLogger("io.balsa");

    static {
        Internals.exportTo(Simulated.class.getModule());
        Internals.exportTo(ServiceRun.class.getModule());
    }

    private final Service<C, Q, R> service;
    private final int runs;
    /** Creates the run of a seed on hosts; null for a cluster of nodes. */
    private final @Nullable Hosts<C, Q, R> hosts;

    private interface Hosts<C, Q, R> {
        GroupTrial<?, C, Q, R> create(Service<C, Q, R> service, long seed, Set<Misuse> provoked);
    }

    private Simulated(final Service<C, Q, R> service, final int runs) {
        this(service, runs, null);
    }

    private Simulated(final Service<C, Q, R> service, final int runs, final @Nullable Hosts<C, Q, R> hosts) {
        this.service = service;
        this.runs = runs;
        this.hosts = hosts;
    }

    /**
     * Returns a cluster of a typed state machine.
     *
     * @param machines creates a new state machine for each start of a node. If the node crashes, only a machine on disk is closed
     */
    public static <C, Q, R> Commands<C, Q, R> cluster(final Supplier<? extends TypedStateMachine<C, Q, R>> machines) {
        final Codecs<C, Q, R> codecs;
        try (TypedStateMachine<C, Q, R> machine = machines.get()) {
            codecs = machine.codecs();
        }
        return commands ->
                new Simulated<>(new Service<>(machines, null, codecs, true, commands, null, null), USUAL_RUNS);
    }

    /**
     * Returns a cluster of a state machine that works with buffers. Commands, queries and results are arrays of bytes.
     *
     * @param machines creates a new state machine for each start of a node. If the node crashes, only a machine on disk is closed
     */
    public static Commands<byte[], byte[], byte[]> clusterOnBuffers(final Supplier<? extends StateMachine> machines) {
        return cluster(machines, new Codecs<>(Codec.BYTES, Codec.BYTES, Codec.BYTES));
    }

    /**
     * Like {@link #clusterOnBuffers}, with objects as commands, queries and results, which a model and a report can use.
     *
     * @param machines creates a new state machine for each start of a node. If the node crashes, only a machine on disk is closed
     * @param codecs converts commands, queries and results into bytes; {@link Codecs#neededVersion} is not used
     */
    public static <C, Q, R> Commands<C, Q, R> cluster(
            final Supplier<? extends StateMachine> machines, final Codecs<C, Q, R> codecs) {
        return commands ->
                new Simulated<>(new Service<>(machines, null, codecs, false, commands, null, null), USUAL_RUNS);
    }

    /**
     * Returns four hosts that run a service in several groups. Besides the faults, groups split, and replicas move to other hosts. The run has
     * the checks of a {@link #cluster} for each group, and also fails if:
     *
     * <ul>
     *   <li>a split loses or changes a key, or leaves it in both groups
     *   <li>a timer does not stay with its key
     *   <li>a group applies a command for a key that it has handed over, or a client cannot find the new owner
     *   <li>the replicas split differently, or no command splits a group
     * </ul>
     *
     * <p>One {@link #model} serves all groups, so it must treat each key on its own. {@link #upgradedFrom} is not supported.
     *
     * @param machines the factory that you pass to {@code RaftHost.launch}
     * @throws IllegalArgumentException if there are no keys, or the id of a first group is negative
     */
    public static <K, C, Q, R> Simulated<C, Q, R> groups(
            final IntFunction<? extends StateMachine> machines, final Sharding<K, C, Q, R> sharding) {
        return Simulated.<AutoCloseable, K, C, Q, R>groups(
                folder -> () -> {}, (none, groupId) -> machines.apply(groupId), sharding);
    }

    /**
     * Like {@link #groups(IntFunction, Sharding)}, for state machines that share something on their host, such as a {@code SharedDatabase}:
     *
     * <pre>{@code
     * Simulated.groups(folder -> SharedDatabase.open(folder, 8 << 20), Shop::new, new ShopKeys()).check();
     * }</pre>
     *
     * <p>After a crash, the state of a group on disk is complete, or lost so that the host must rebuild it.
     *
     * @param shared called for each start of a host. The test closes the result after that host's state machines
     * @param machines creates a state machine from what its host shares, and from the id of its group
     */
    public static <S extends AutoCloseable, K, C, Q, R> Simulated<C, Q, R> groups(
            final Opener<S> shared,
            final BiFunction<? super S, Integer, ? extends StateMachine> machines,
            final Sharding<K, C, Q, R> sharding) {
        final List<K> keys = List.copyOf(sharding.keys());
        if (keys.isEmpty() || keys.stream().anyMatch(key -> sharding.firstGroupOf(key) < 0)) {
            throw new IllegalArgumentException(
                    "the test needs keys, each in a first group with an id from 0: keys=" + keys);
        }
        final Opener<GroupTrial.HostParts> processes = folder -> {
            final S opened = shared.open(folder);
            return new GroupTrial.HostParts(opened, groupId -> machines.apply(opened, groupId));
        };
        final Function<Random, K> anyKey = random -> keys.get(random.nextInt(keys.size()));
        final Service<C, Q, R> service = new Service<>(
                () -> {
                    throw new UnsupportedOperationException(
                            "the test kit upgrades only a cluster of nodes; use Simulated.cluster");
                },
                null,
                sharding.codecs(),
                false,
                random -> sharding.command(anyKey.apply(random), random),
                anyKey.andThen(sharding::read),
                null);
        return new Simulated<>(
                service,
                USUAL_RUNS,
                (chosen, seed, provoked) -> new GroupTrial<>(chosen, sharding, processes, seed, provoked));
    }

    /** Opens what the state machines of one host share. */
    @FunctionalInterface
    public interface Opener<S> {
        /** Opens it in a real, temporary folder of the host. After a restart, the folder still has its files. */
        S open(Path folder) throws IOException;
    }

    /** The step of the builder that sets the commands of the simulated clients. */
    @FunctionalInterface
    public interface Commands<C, Q, R> {
        /**
         * Sets the commands. Choose their arguments from a small set, such as five accounts, so that commands affect each other more often.
         *
         * @param commands creates a random command. It must use no source of randomness except the given {@code Random}, so that runs can
         *     be repeated
         */
        Simulated<C, Q, R> commands(Function<? super Random, ? extends C> commands);
    }

    /** Adds queries, which must not change the state. {@code queries} creates a random query, like {@link Commands#commands}. */
    public Simulated<C, Q, R> queries(final Function<? super Random, ? extends Q> queries) {
        return new Simulated<>(service.withQueries(queries), runs, hosts);
    }

    /**
     * Adds a model, which is a simple version of the state machine. It gets each command once, in the order of the log.
     *
     * @param model creates a model for a run. The model returns the expected result, or throws a {@link CommandRejectedException} if the
     *     command must be rejected
     */
    public Simulated<C, Q, R> model(final Supplier<? extends Function<? super C, ? extends R>> model) {
        return timedModel(() -> {
            final Function<? super C, ? extends R> timeless = model.get();
            return (command, timeMs) -> timeless.apply(command);
        });
    }

    /**
     * Adds a {@link #model} that also gets the {@linkplain io.balsa.statemachine.CommittedCommand#timeMs time} of each command. All timers up
     * to that time have expired before the command.
     */
    public Simulated<C, Q, R> timedModel(final Supplier<? extends BiFunction<? super C, Long, ? extends R>> model) {
        return new Simulated<>(service.withModel(model), runs, hosts);
    }

    /**
     * Adds the previous build of the state machine. Each run then begins with that build and upgrades one node after another, as in a rolling
     * upgrade. During the upgrade, some nodes return to the previous build.
     *
     * <p>As long as both builds run, their results and events must be equal, and each build must be able to load the snapshots of the other.
     *
     * @param previous creates a state machine of the previous build, like the supplier in {@link #cluster}. A typed state machine may use its
     *     own copies of the command classes
     * @throws IllegalArgumentException if only the new build uses the clock of the cluster, and would start that clock while the previous
     *     build still runs; or if only one of the builds is a {@link DiskStateMachine}
     */
    public Simulated<C, Q, R> upgradedFrom(final Supplier<? extends StateMachine> previous) {
        try (StateMachine old = previous.get();
                StateMachine next = service.machines().get()) {
            if ((old instanceof DiskStateMachine) != (next instanceof DiskStateMachine)) {
                throw new IllegalArgumentException(
                        "only one of the builds keeps its state on disk, so the other could not load its snapshots; test each build alone");
            }
            if (!(old instanceof TimedStateMachine)
                    && next instanceof TimedStateMachine timed
                    && timed.timedSince() <= old.commandVersion()) {
                throw new IllegalArgumentException(
                        "nodes of the previous build would stop when the new build writes a clock entry: timedSince="
                                + timed.timedSince() + ", previous commandVersion=" + old.commandVersion()
                                + "; raise commandVersion, and return it from timedSince");
            }
        }
        return new Simulated<>(service.upgradedFrom(previous), runs);
    }

    /** Sets the number of runs, each with different faults. The default is 20. */
    public Simulated<C, Q, R> runs(final int count) {
        return new Simulated<>(service, checkedRuns(count), hosts);
    }

    static int checkedRuns(final int count) {
        if (count < 1) {
            throw new IllegalArgumentException("too few runs: runs=" + count + ", min=1");
        }
        return count;
    }

    /**
     * Executes the runs, with the seeds 1, 2, 3 and so on.
     *
     * @throws AssertionError if a run fails. The message names the problem and the faults that cause it. It also contains a call that repeats
     *     the run, and for a {@link #cluster} the path of a page that shows the run
     */
    public void check() {
        for (long seed = 1; seed <= runs; seed++) {
            check(seed);
        }
    }

    /**
     * Executes only the run with the given seed, with all its faults; see {@link UnderFaults}.
     *
     * @throws AssertionError if the run fails, with the same report as {@code check()}
     */
    public void check(final long seed) {
        final ServiceRun run = runOf(seed);
        final AtomicReference<@Nullable AssertionError> found = new AtomicReference<>();
        quietly(() -> found.set(execute(run, false)));
        final AssertionError problem = found.get();
        if (problem != null) {
            // The search can outlast the timeout of the caller's test, which would then hide the problem.
            NODE_EVENTS.warning("a run has failed, and the test kit now looks for the faults that cause it: seed="
                    + seed + ", problem=" + problem.getMessage());
            quietly(() -> {
                throw report(run.shrink(smaller -> isSame(problem, execute(smaller, false))), problem);
            });
        }
    }

    /**
     * Repeats one run. The report about a failure contains this call.
     *
     * @param faults numbers that select which faults of the run happen, as printed in the report
     * @throws AssertionError if the run fails
     */
    public void replay(final long seed, final int... faults) {
        final ServiceRun run = runOf(seed).with(Arrays.stream(faults).boxed().toList());
        quietly(() -> {
            final AssertionError problem = execute(run, true);
            if (problem != null) {
                throw report(run, problem);
            }
        });
    }

    private ServiceRun runOf(final long seed) {
        return hosts == null ? ServiceRun.of(seed, service.previous() != null) : ServiceRun.ofGroups(seed);
    }

    private static void quietly(final Runnable runs) {
        final Level before = NODE_EVENTS.getLevel();
        NODE_EVENTS.setLevel(Level.OFF);
        try {
            runs.run();
        } finally {
            NODE_EVENTS.setLevel(before);
        }
    }

    private @Nullable AssertionError execute(final ServiceRun run, final boolean comparesAll) {
        return execute(run, comparesAll, ALL_MISUSES);
    }

    private @Nullable AssertionError execute(
            final ServiceRun run, final boolean comparesAll, final Set<Misuse> provoked) {
        if (hosts != null) {
            try (GroupTrial<?, C, Q, R> trial = hosts.create(service, run.seed(), provoked)) {
                return verdict(trial.all, run.executeGroups(trial));
            }
        }
        try (Replicas<C, Q, R> replicas = new Replicas<>(service, run.seed(), comparesAll, provoked)) {
            return verdict(replicas, run.execute(replicas::newMachine));
        }
    }

    private static @Nullable AssertionError verdict(
            final Replicas<?, ?, ?> replicas, final @Nullable AssertionError ofBalsa) {
        if (replicas.problem() != null) {
            return replicas.problem();
        }
        return ofBalsa == null ? replicas.end() : ofBalsa;
    }

    /**
     * Returns whether both problems are of the same kind. A problem of the tested state machine is a plain {@code AssertionError}; other
     * problems have a subclass.
     */
    private static boolean isSame(final AssertionError problem, final @Nullable AssertionError other) {
        return other != null && other.getClass() == problem.getClass();
    }

    /** Repeats the run, to find the first command after which the replicas differ, and a misuse of borrowed memory. */
    private AssertionError report(final ServiceRun run, final AssertionError found) {
        final AssertionError exact = execute(run, true);
        final AssertionError problem =
                MisuseSearch.explain(exact == null ? found : exact, provoked -> execute(run, true, provoked));
        final List<String> lines = new ArrayList<>();
        lines.add(problem.getMessage());
        if (problem.getClass() != AssertionError.class) {
            lines.add("no replica differs: unless your state machine threw an exception, this is a bug in Balsa");
        }
        lines.add(run.faults().isEmpty() ? "faults: none needed" : "faults:");
        run.faultTexts().forEach(fault -> lines.add("  " + fault));
        lines.add("to repeat this run, replace the call of check by: replay("
                + run.seed()
                + run.faults().stream().map(number -> ", " + number).collect(Collectors.joining()) + ")");
        if (hosts == null) {
            lines.add("picture: " + writePage(run, String.join("\n", lines)));
        }
        return new AssertionError(String.join("\n", lines), problem);
    }

    /**
     * Writes the HTML page of a run to the folder for build results. That folder is Gradle's folder {@code build} if it exists, and
     * otherwise {@code target}.
     */
    private String writePage(final ServiceRun run, final String intro) {
        final String name;
        try (StateMachine machine = service.machines().get()) {
            name = machine.getClass().getName();
        }
        final Path page = Path.of(Files.isDirectory(Path.of("build")) ? "build" : "target")
                .resolve("simulated")
                .resolve(name.replace('$', '.') + "-" + run.seed() + ".html")
                .toAbsolutePath();
        try (Replicas<C, Q, R> replicas = new Replicas<>(service, run.seed(), true, ALL_MISUSES)) {
            run.writePage(
                    page,
                    name + ", seed " + run.seed(),
                    intro + "\nThis page shows the simulator's own commands in the log, such as w=5. Your state machine"
                            + " gets one of your commands in place of each of them, at the same log index.",
                    replicas::newMachine);
            return page.toString();
        } catch (final IOException e) {
            return "not written: " + e;
        } catch (final NoClassDefFoundError e) {
            return "not written: " + e + "; on the module path, require com.fasterxml.jackson.databind";
        }
    }
}
