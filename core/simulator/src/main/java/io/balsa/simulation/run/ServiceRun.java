package io.balsa.simulation.run;

import static io.balsa.simulation.fault.FaultKind.BLACKOUT;
import static io.balsa.simulation.fault.FaultKind.CLIENT_KILL;
import static io.balsa.simulation.fault.FaultKind.CLIENT_RESTART;
import static io.balsa.simulation.fault.FaultKind.CRASH;
import static io.balsa.simulation.fault.FaultKind.CRASH_IN_OPERATION;
import static io.balsa.simulation.fault.FaultKind.DISK_FULL;
import static io.balsa.simulation.fault.FaultKind.DOWNGRADE;
import static io.balsa.simulation.fault.FaultKind.DROP;
import static io.balsa.simulation.fault.FaultKind.ISOLATE;
import static io.balsa.simulation.fault.FaultKind.PARTITION;
import static io.balsa.simulation.fault.FaultKind.PAUSE;
import static io.balsa.simulation.fault.FaultKind.RESTART;
import static io.balsa.simulation.fault.FaultKind.ROLLING_RESTART;
import static io.balsa.simulation.fault.FaultKind.SLOW_NODE;
import static io.balsa.simulation.fault.FaultKind.SNAPSHOT;
import static io.balsa.simulation.fault.FaultKind.TRANSFER;

import io.balsa.simulation.Moment;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.service.GroupService;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.simulation.trace.RecordedTrace;
import io.balsa.simulation.trace.SpaceTimePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A run of the simulator with three nodes or four hosts that have the state machine of a service. The seed and the selected faults determine it.
 *
 * <p>Threading: immutable. Each run uses the calling thread only.
 */
public final class ServiceRun {
    private static final int NODES = 3;

    private static final FaultPlan PLAN = plan("service");

    private static final FaultPlan UPGRADE = plan("service upgrade")
            .with(ROLLING_RESTART, 0.2)
            .with(DOWNGRADE, 0.6)
            .withUpgrade();

    /** One more than a group has voters, so that replicas can move. */
    private static final int HOSTS = 4;

    private static final FaultPlan GROUPS = new FaultPlan("service groups", 3)
            .with(FaultKind.SPLIT, 1.5)
            .with(FaultKind.MEMBERSHIP, 2)
            .with(CRASH, 0.6)
            .with(CRASH, Moment.SPLITTING, 0.3)
            .with(BLACKOUT, 0.05)
            .with(RESTART, 0.3)
            .with(PAUSE, 0.2)
            .with(PARTITION, 0.2)
            .with(ISOLATE, 0.3)
            .with(TRANSFER, 0.5)
            .with(CLIENT_KILL, 0.5)
            .with(CLIENT_RESTART, 0.5);

    private final RunSpec spec;

    private ServiceRun(final RunSpec spec) {
        this.spec = spec;
    }

    private static FaultPlan plan(final String name) {
        return new FaultPlan(name, 2)
                .with(CRASH, 1)
                .with(CRASH_IN_OPERATION, 0.2)
                .with(BLACKOUT, 0.1)
                .with(RESTART, 0.5)
                .with(PAUSE, 0.3)
                .with(SLOW_NODE, 0.2)
                .with(DISK_FULL, 0.3)
                .with(SNAPSHOT, 1.5)
                .with(PARTITION, 0.4)
                .with(ISOLATE, 0.3)
                .with(DROP, 0.2)
                .with(TRANSFER, 0.3)
                .with(CLIENT_KILL, 1)
                .with(CLIENT_RESTART, 1);
    }

    /**
     * Returns the run of a seed with all its faults.
     *
     * @param isUpgrade whether the nodes are upgraded one after another during the run
     */
    public static ServiceRun of(final long seed, final boolean isUpgrade) {
        return new ServiceRun(RunSpec.of(seed, isUpgrade ? UPGRADE : PLAN, NODES));
    }

    /** Returns the run of a seed on hosts, with all its faults. Splits and moves count as faults. */
    public static ServiceRun ofGroups(final long seed) {
        return new ServiceRun(RunSpec.of(seed, GROUPS, HOSTS));
    }

    /**
     * Returns the same run with some of its faults.
     *
     * @throws IllegalArgumentException if the seed has no fault with one of these numbers
     */
    public ServiceRun with(final List<Integer> faults) {
        final RunSpec smaller = spec.with(faults);
        smaller.faults();
        return new ServiceRun(smaller);
    }

    /** Returns the seed. */
    public long seed() {
        return spec.seed();
    }

    /** Returns the numbers of the faults that happen. */
    public List<Integer> faults() {
        return spec.kept();
    }

    /** Returns a line of text for each fault that happens. */
    public List<String> faultTexts() {
        return spec.faults().stream().map(Fault::toString).toList();
    }

    /** Executes the run. Returns the property of Balsa that does not hold, or null. */
    public @Nullable AssertionError execute(final ServiceMachines service) {
        return execute(service, RunTrace.NONE);
    }

    private @Nullable AssertionError execute(final ServiceMachines service, final RunTrace trace) {
        final Simulation simulation = new Simulation(spec.seed(), NODES, spec.plan(), spec.faults(), trace);
        simulation.host(service);
        return simulation.run().violation();
    }

    /** Executes a run on hosts. Returns the property of Balsa that does not hold, or null. */
    public @Nullable AssertionError executeGroups(final GroupService service) {
        return new ServiceHosts(spec, service).run();
    }

    /** Returns a run that still fails, with as few of the faults as possible. */
    public ServiceRun shrink(final Predicate<ServiceRun> fails) {
        return new ServiceRun(Shrinker.shrink(spec, smaller -> fails.test(new ServiceRun(smaller))));
    }

    /**
     * Executes the run again and writes it as an HTML page, which shows nodes, messages, logs and faults over time.
     *
     * @param title plain text
     * @param intro plain text for readers of the page
     * @throws IOException if the page cannot be written
     */
    public void writePage(final Path page, final String title, final String intro, final ServiceMachines service)
            throws IOException {
        final RecordedTrace trace = new RecordedTrace(intro);
        execute(service, trace);
        final Path folder = page.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        SpaceTimePage.write(page, title, trace);
    }
}
