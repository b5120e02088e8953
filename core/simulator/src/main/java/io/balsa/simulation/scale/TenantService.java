package io.balsa.simulation.scale;

import io.balsa.client.RequestRejectedException;
import io.balsa.log.state.Origin;
import io.balsa.node.RaftHost;
import io.balsa.node.ReplicaView;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.scale.Tenant.Life;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** The application on the hosts of a {@link TenantRun}. It creates, uses, splits and ends groups, and never waits. Threading: one thread. */
final class TenantService {
    private static final int VOTERS = 3;

    private final SortedMap<Integer, Tenant> tenants = new TreeMap<>();
    private final ScaleCluster cluster;
    private final SimRandom random;
    private int nextId;
    private int writeCount;

    TenantService(final ScaleCluster cluster, final SimRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    List<Tenant> all() {
        return List.copyOf(tenants.values());
    }

    Optional<Tenant> any(final Predicate<Tenant> isFit) {
        final List<Tenant> fit = all().stream().filter(isFit).toList();
        return fit.isEmpty() ? Optional.empty() : Optional.of(fit.get(random.below(fit.size())));
    }

    Tenant add(final int... members) {
        final Tenant tenant = new Tenant(nextId++, members);
        tenants.put(tenant.id, tenant);
        return tenant;
    }

    /** Chooses the voters of a group among these hosts. */
    int[] voters(final List<Integer> hostIds) {
        final List<Integer> ids = new ArrayList<>(hostIds);
        Collections.shuffle(ids, new Random(random.nextLong()));
        return ids.stream().limit(VOTERS).mapToInt(id -> id).sorted().toArray();
    }

    /** Calls {@code create} on each of these members that runs. */
    void create(final int groupId, final int[] members) {
        IntStream.of(members)
                .filter(cluster.runningIds()::contains)
                .forEach(id -> ignore(host(id).create(groupId, members)));
    }

    /** Makes the calls that follow each start of a host. The application does not remember which groups have moved or ended. */
    SortedMap<Integer, CompletableFuture<Void>> startUp(final int hostId) {
        final SortedMap<Integer, CompletableFuture<Void>> calls = new TreeMap<>();
        all().stream()
                .filter(tenant -> IntStream.of(tenant.members).anyMatch(id -> id == hostId))
                .forEach(tenant -> calls.put(tenant.id, host(hostId).create(tenant.id, tenant.members)));
        return calls;
    }

    /** Also writes to ended groups. */
    void write(final Tenant tenant) {
        if (tenant.isWriting) {
            return;
        }
        tenant.isWriting = true;
        final String text = tenant.marker() + ++writeCount;
        final long sentNs = cluster.nowNs();
        ignore(cluster.command(tenant.id, text.getBytes(StandardCharsets.US_ASCII))
                .whenComplete((response, error) -> cluster.later(0, () -> {
                    tenant.isWriting = false;
                    if (error == null) {
                        tenant.onAnswered(text, new UnsafeBuffer(response).getLong(0), sentNs, cluster.nowNs());
                    }
                })));
    }

    void split(final Tenant parent, final int childId) {
        parent.splitNs = Long.MAX_VALUE;
        ignore(cluster.command(parent.id, WriteList.split(childId)).whenComplete((_, error) -> {
            if (error == null || error instanceof RequestRejectedException) {
                parent.splitNs = cluster.nowNs();
            }
        }));
    }

    /** Calls {@code end} on one host that has the group. */
    void end(final Tenant tenant) {
        final List<Integer> holderIds = cluster.runningIds().stream()
                .filter(id -> cluster.host(id).agents().has(tenant.id))
                .toList();
        if (!holderIds.isEmpty()) {
            tenant.life = Life.ENDING;
            ignore(host(holderIds.get(random.below(holderIds.size())))
                    .end(tenant.id)
                    .thenRun(() -> tenant.life = tenant.life == Life.ENDING ? Life.ENDED : tenant.life));
        }
    }

    /** Shows each tenant the origins that its replicas have committed. */
    void look() {
        for (final int hostId : cluster.runningIds()) {
            for (final int groupId : host(hostId).groups()) {
                final ReplicaView replica = cluster.host(hostId).agents().replica(groupId);
                final long number =
                        replica == null ? 0 : replica.replica().local().origin().committedNumber();
                if (replica != null && number != 0) {
                    Objects.requireNonNull(tenants.get(groupId))
                            .onOrigin(hostId, number, replica.raft().lastIndex() >= Origin.RESTORE_STEP);
                }
            }
        }
    }

    RaftHost host(final int hostId) {
        return cluster.host(hostId).agents().host();
    }

    /** The judges look at the effects of a call, not at its result. */
    private static void ignore(final CompletableFuture<?> unusedCall) {}
}
