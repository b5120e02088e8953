package io.balsa.simulation.scale;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.client.HostSurvey;
import io.balsa.disk.SimDisk;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.groups.LifeJudge;
import io.balsa.simulation.scale.Tenant.Life;
import io.balsa.statemachine.StateMachine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One group for each tenant. An {@linkplain TenantService application} creates, splits and ends groups, and repeats its creations at each
 * start. An {@linkplain TenantOperator operator} drains, balances, saves and restores. Meanwhile hosts fall silent, and lose their disks.
 * {@link Tenant} has the judges. Runs with an odd seed have placement.
 *
 * <p>Threading: one thread.
 */
public final class TenantRun {
    public static final int HOSTS = 6;

    private static final String WHOLE = "all groups become whole, and ended ones go";
    private static final String STARTS = "the creations at a start succeed";
    private static final String ERASED = "the commands of an ended group leave the disks";

    private static final int FIRST_TENANTS = 4;
    private static final int STORMS = 2;
    private static final int COMMANDS_PER_STORM = 8;
    private static final int MOST_FAULTS = 2;
    private static final int STEP_MS = 40;
    private static final int PATIENCE_MS = 30_000;
    private static final int CALM_STEP_MS = 250;
    private static final long CLIENT_TURN_NS = 2_000_000;

    private final SimRandom random;
    private final ScaleCluster cluster;
    private final TenantService service;
    private final TenantOperator operator;
    private final Queue<Runnable> mends = new ArrayDeque<>();
    private boolean isStorm;

    public TenantRun(final long seed) {
        random = SimRandom.of(seed, "tenants", 0);
        final HostFaults machines = new HostFaults() {
            @Override
            public StateMachine newMachine(final int groupId) {
                return new WriteList();
            }
        };
        cluster = new ScaleCluster(
                seed,
                HOSTS,
                (_, settings) -> settings.adminUsers("*")
                        .set(NodeSetting.PLACEMENT, seed & 1)
                        .set(NodeSetting.PLACEMENT_REPLACE_MS, 2_000),
                _ -> machines,
                CLIENT_TURN_NS);
        service = new TenantService(cluster, random);
        operator = new TenantOperator(cluster, service, random);
    }

    public RunResult run() {
        return cluster.resultOf(() -> {
            IntStream.range(0, FIRST_TENANTS).forEach(_ -> create());
            step();
            for (int storm = 0; storm < STORMS; storm++) {
                settle();
                if (random.happens(0.7)) {
                    loseDisk();
                }
                isStorm = true;
                for (int i = 0; i < COMMANDS_PER_STORM; i++) {
                    operator.runAny();
                    cluster.passMs(random.below(400));
                }
            }
            settle();
            checkRestart();
        });
    }

    private void step() {
        cluster.later(STEP_MS, this::step);
        service.look();
        operator.checkDrained();
        service.any(_ -> true).ifPresent(service::write);
        if (isStorm) {
            act(random.below(200));
        }
    }

    private void act(final int choice) {
        switch (choice) {
            case 0, 1 -> create();
            case 2 -> contest();
            case 3 ->
                service.any(Tenant::isUsed)
                        .ifPresent(tenant -> service.create(tenant.id, service.voters(operator.usedIds())));
            case 4 -> service.any(this::isSteady).ifPresent(tenant -> service.split(tenant, service.add().id));
            case 5 ->
                service.any(this::isSteady)
                        .ifPresent(parent ->
                                service.any(Tenant::isUsed).ifPresent(used -> service.split(parent, used.id)));
            case 6, 7 -> service.any(this::isSteady).ifPresent(service::end);
            case 8, 9, 10 -> strike(anyRunning());
            case 11, 12, 13, 14, 15 -> {
                if (!mends.isEmpty()) {
                    mends.remove().run();
                }
            }
            default -> {}
        }
    }

    private boolean isSteady(final Tenant tenant) {
        return tenant.isInUse() && tenant.splitNs < cluster.nowNs();
    }

    private void create() {
        final Tenant tenant = service.add(service.voters(operator.usedIds()));
        service.create(tenant.id, tenant.members);
    }

    /** Two parts of the application take the same new id at once. */
    private void contest() {
        final Tenant tenant = service.add();
        service.create(tenant.id, service.voters(operator.usedIds()));
        service.create(tenant.id, service.voters(operator.usedIds()));
    }

    private int anyRunning() {
        return List.copyOf(cluster.runningIds())
                .get(random.below(cluster.runningIds().size()));
    }

    /** A host dies, or is cut off from the other hosts while clients still reach it. */
    private void strike(final int hostId) {
        if (mends.size() == MOST_FAULTS) {
            return;
        }
        switch (random.below(3)) {
            case 0 -> {
                cutOff(hostId, true);
                mends.add(() -> cutOff(hostId, false));
                return;
            }
            case 1 -> cluster.kill(hostId);
            default -> cluster.cutPower(hostId);
        }
        mends.add(() -> {
            cluster.start(hostId);
            service.startUp(hostId);
        });
    }

    private void cutOff(final int hostId, final boolean begins) {
        IntStream.rangeClosed(1, HOSTS).filter(id -> id != hostId).forEach(id -> {
            cluster.deafen(hostId, id, begins);
            cluster.deafen(id, hostId, begins);
        });
    }

    /** Only while all groups are whole, so that none loses a majority of its disks. */
    private void loseDisk() {
        final int hostId = anyRunning();
        cluster.kill(hostId);
        mends.add(() -> {
            cluster.startEmpty(hostId);
            service.startUp(hostId);
        });
    }

    private void settle() {
        isStorm = false;
        while (!mends.isEmpty()) {
            mends.remove().run();
        }
        await(WHOLE, () -> {
            operator.finishCommands();
            final HostSurvey survey = cluster.survey();
            return service.all().stream()
                    .map(tenant -> problemOf(tenant, survey))
                    .filter(problem -> !problem.isEmpty())
                    .findFirst()
                    .map(problem -> problem + operator.mend())
                    .orElse(null);
        });
        await(LifeJudge.SAVED, operator::save);
    }

    private static String problemOf(final Tenant tenant, final HostSurvey survey) {
        final boolean exists = survey.groups().containsKey(tenant.id);
        final String problem = switch (tenant.life) {
            case LIVING -> exists || tenant.isInUse() ? survey.problemOf(tenant.id) : "";
            case ENDED -> exists ? "still has replicas" : "";
            case RESTORING, ENDING -> "the command does not succeed";
        };
        return problem.isEmpty()
                ? ""
                : "group=" + tenant.id + ", life=" + tenant.life + ": " + problem + ": "
                        + survey.groups().get(tenant.id);
    }

    private void checkRestart() {
        cluster.restart();
        for (final int hostId : cluster.runningIds()) {
            checkErased(hostId, cluster.diskOf(hostId));
            service.startUp(hostId)
                    .forEach((groupId, call) -> cluster.call(call.handle((_, error) -> {
                        require(
                                error == null || !service.all().get(groupId).isInUse(),
                                STARTS,
                                "host=%d: %s",
                                hostId,
                                error);
                        return null;
                    })));
        }
        cluster.awaitCalls();
        settle();
    }

    private void checkErased(final int hostId, final SimDisk disk) {
        disk.files().forEach(file -> {
            final String content = new String(disk.contentOf(file), StandardCharsets.ISO_8859_1);
            service.all().stream()
                    .filter(tenant -> tenant.life == Life.ENDED && !operator.hasCopied(tenant))
                    .forEach(tenant -> require(
                            !content.contains(tenant.marker()),
                            ERASED,
                            "group=%d, host=%d, file=%s",
                            tenant.id,
                            hostId,
                            file));
        });
    }

    private void await(final String property, final Supplier<@Nullable String> problem) {
        final long untilNs = cluster.nowNs() + PATIENCE_MS * 1_000_000L;
        String found;
        do {
            cluster.passMs(CALM_STEP_MS);
            found = problem.get();
            require(found == null || cluster.nowNs() < untilNs, property, "%s", found);
        } while (found != null);
    }
}
