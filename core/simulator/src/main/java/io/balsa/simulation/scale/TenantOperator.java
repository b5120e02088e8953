package io.balsa.simulation.scale;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.backup.GroupBackups;
import io.balsa.backup.GroupSet;
import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.node.replica.peers.ReplacedByRestore;
import io.balsa.node.restore.LogReplay;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.scale.Tenant.Life;
import io.balsa.simulation.scale.Tenant.Saved;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The commands of the operator in a {@link TenantRun}, one after the other. Some are killed halfway. Threading: one thread. */
final class TenantOperator {
    private static final String DRAINED = "a drained host stays empty";
    private static final int MOST_DRAINED = 2;
    private static final int LONG_MS = 10_000;

    private final ScaleCluster cluster;
    private final TenantService service;
    private final SimRandom random;
    private final SimOperator machine;
    private final ClientConfig config;
    private final Set<Integer> drainedIds = new TreeSet<>();
    /** The drained hosts that were empty when their drain succeeded. */
    private final Set<Integer> emptyIds = new TreeSet<>();

    private final Set<Integer> copiedIds = new TreeSet<>();
    private int backupCount;
    private String lastFailure = "";

    TenantOperator(final ScaleCluster cluster, final TenantService service, final SimRandom random) {
        this.cluster = cluster;
        this.service = service;
        this.random = random;
        machine = cluster.newOperator();
        config = ClientConfig.builder()
                .members(cluster.clientAddresses())
                .requestTimeout(Duration.ofSeconds(1))
                .build();
    }

    /** Returns the hosts that may get groups. */
    List<Integer> usedIds() {
        return IntStream.rangeClosed(1, TenantRun.HOSTS)
                .filter(id -> !drainedIds.contains(id))
                .boxed()
                .toList();
    }

    /** Returns whether another group has got the writes of a tenant. */
    boolean hasCopied(final Tenant tenant) {
        return copiedIds.contains(tenant.id);
    }

    void runAny() {
        final int limitMs = random.happens(0.2) ? random.below(150) : LONG_MS;
        switch (random.below(10)) {
            case 0, 1 -> drainOrReadmit(limitMs);
            case 2 -> run(limitMs, () -> admin().balance(_ -> {}));
            case 3 -> {
                final Tenant tenant = service.add(service.voters(usedIds()));
                run(limitMs, () -> admin().create(tenant.id, 1, tenant.members));
            }
            case 4 ->
                service.any(tenant -> tenant.isInUse() && tenant.splitNs < cluster.nowNs())
                        .ifPresent(tenant -> remove(tenant, limitMs));
            case 5, 6 ->
                service.any(tenant -> tenant.saved != null
                                && tenant.splitNs < tenant.saved.beganNs()
                                && tenant.life != Life.ENDING)
                        .ifPresent(tenant -> restore(tenant, Objects.requireNonNull(tenant.saved), limitMs));
            case 7 -> service.any(tenant -> tenant.saved != null).ifPresent(tenant -> copy(tenant, limitMs));
            default -> save();
        }
    }

    private void drainOrReadmit(final int limitMs) {
        final int hostId = 1 + random.below(TenantRun.HOSTS);
        if (drainedIds.size() == MOST_DRAINED) {
            final int drainedId = List.copyOf(drainedIds).get(hostId % MOST_DRAINED);
            emptyIds.remove(drainedId);
            if (run(limitMs, () -> admin().readmit(drainedId, _ -> {}))) {
                drainedIds.remove(drainedId);
            }
            return;
        }
        drainedIds.add(hostId);
        if (run(limitMs, () -> admin().drain(hostId, _ -> {})) && isEmpty(hostId)) {
            emptyIds.add(hostId);
        }
    }

    private boolean isEmpty(final int hostId) {
        return cluster.runningIds().contains(hostId) && service.host(hostId).groups().length == 0;
    }

    void checkDrained() {
        emptyIds.stream()
                .filter(cluster.runningIds()::contains)
                .forEach(id -> require(
                        isEmpty(id),
                        DRAINED,
                        "host=%d, groups=%s",
                        id,
                        Arrays.toString(service.host(id).groups())));
    }

    private void remove(final Tenant tenant, final int limitMs) {
        tenant.life = Life.ENDING;
        if (run(limitMs, () -> admin().remove(tenant.id, 1))) {
            tenant.life = Life.ENDED;
        }
    }

    private void copy(final Tenant source, final int limitMs) {
        copiedIds.add(source.id);
        final Saved saved = Objects.requireNonNull(source.saved);
        final Tenant copy = service.add();
        copy.beginRestore(saved);
        final long beganNs = cluster.nowNs();
        if (run(limitMs, () -> backups().restore(saved.file(), copy.id, service.voters(usedIds())))) {
            copy.onRestored(saved.writes(), beganNs);
        }
    }

    private void restore(final Tenant tenant, final Saved saved, final int limitMs) {
        final int[] voters = tenant.isInUse() && random.happens(0.5) ? new int[0] : service.voters(usedIds());
        tenant.beginRestore(saved);
        final long beganNs = cluster.nowNs();
        if (run(limitMs, () -> backups().replace(saved.file(), tenant.id, voters))) {
            tenant.onRestored(saved.writes(), beganNs);
        }
    }

    /** Makes and judges a backup of all groups. Returns why it is not complete, or null. */
    @Nullable
    String save() {
        final Path folder = Path.of("/backup-" + ++backupCount);
        final long beganNs = cluster.nowNs();
        final boolean isComplete = run(LONG_MS, () -> backups().create(folder));
        if (GroupSet.isAt(machine.disk(), folder)) {
            final GroupSet set = GroupSet.verify(machine.disk(), folder, _ -> {});
            for (final Tenant tenant : service.all()) {
                final SnapshotFile file = set.files().get(tenant.id);
                if (file != null) {
                    tenant.onSaved(read(file, beganNs), file.head().index());
                } else if (isComplete) {
                    tenant.onOmitted(beganNs, cluster.nowNs());
                }
            }
        }
        return isComplete ? null : lastFailure;
    }

    /** The file gets a name without an id, so that it may replace any group. */
    private Saved read(final SnapshotFile file, final long beganNs) {
        final Path link = Path.of(file.path().getParent() + "-" + file.path().getFileName() + ".saved");
        final WriteList state = new WriteList();
        try (LogReplay _ = LogReplay.of(machine.disk(), file.path(), state)) {
            machine.disk().link(file.path(), link);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Saved(link, List.copyOf(state.writes()), beganNs);
    }

    /** Repeats the restores and the ends that have not succeeded. */
    void finishCommands() {
        for (final Tenant tenant : service.all()) {
            if (tenant.life == Life.RESTORING) {
                restore(tenant, Objects.requireNonNull(tenant.saved), LONG_MS);
            } else if (tenant.life == Life.ENDING) {
                remove(tenant, LONG_MS);
            }
        }
    }

    /** Does what the manual says about old replicas of a restored group, and about interrupted drains. Returns a text for a violation. */
    String mend() {
        final String failure = lastFailure;
        for (final int hostId : cluster.runningIds()) {
            for (final int groupId : service.host(hostId).groups()) {
                final Throwable stop = cluster.host(hostId).agents().failureOf(groupId);
                if (stop instanceof ReplacedByRestore) {
                    run(LONG_MS, () -> admin().remove(groupId, 1, hostId));
                }
            }
        }
        drainedIds.stream()
                .filter(id -> !emptyIds.contains(id))
                .forEach(id -> run(LONG_MS, () -> admin().drain(id, _ -> {})));
        return "; the last failure of a command: " + failure;
    }

    private boolean run(final int limitMs, final Runnable command) {
        final String failure = machine.run(limitMs, command);
        lastFailure = Objects.requireNonNullElse(failure, lastFailure);
        return failure == null;
    }

    private HostAdmin admin() {
        return HostAdmin.of(config);
    }

    private GroupBackups backups() {
        return GroupBackups.of(config, _ -> {}, machine.disk());
    }
}
