package io.balsa.node.groups;

import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.FoundingProof;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.shared.SharedLog;
import io.balsa.node.host.Host;
import io.balsa.node.lifecycle.GroupLife;
import io.balsa.node.lifecycle.Holding;
import io.balsa.node.lifecycle.LifeRules;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.placement.InventoryFile;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.Founding;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;

/**
 * Keeps this host's rows of the {@link Inventory} true. A stored replica sets its row, and a tombstone clears it. A row without either stands
 * for a <em>lost</em> replica.
 *
 * <p>The end of a group names only its id, so it deletes nothing. A replica with that id waits for a tombstone that names its log, or for its
 * service. Without either, it may belong to another group, and sets its row again.
 *
 * <p>Threading: any thread, unless a method says otherwise.
 */
final class Holdings {
    private static final long DOUBT_NS = TimeUnit.SECONDS.toNanos(10);

    private record Doubt(int groupId, int end, long sinceNs) {}

    private final Queue<Doubt> doubts = new ConcurrentLinkedQueue<>();
    private final NanoClock clock;
    private final AtomicBoolean hasFoundLoss = new AtomicBoolean();
    private final int nodeId;
    private final Groups groups;
    private final InventoryExchange inventory;
    private final Founding founding;

    Holdings(final Host host, final Groups groups, final PeerCalls calls, final Executor worker) {
        nodeId = host.config().nodeId();
        this.groups = groups;
        clock = host.environment().clock();
        inventory = new InventoryExchange(
                host.replicaConfig(),
                host.closing(new InventoryFile(
                        host.environment().disk(), host.config().dataDirectory(), worker)),
                groups.loops().get(0).router().placement(),
                calls,
                host.addresses()::addressedIds,
                this::review);
        founding = host.founding();
    }

    InventoryExchange inventory() {
        return inventory;
    }

    /** Returns the rules for a group, with what this host knows now. Only on the loop of the group. */
    LifeRules rulesOf(final int groupId) {
        final SharedLog log = groups.loopOf(groupId).log();
        final GroupLife onDisk = GroupLife.onDisk(log, groupId);
        final HostedGroup group = groups.find(groupId);
        final Inventory known = inventory.get();
        final Holding own = new Holding(
                onDisk.with(known, nodeId, groupId),
                log.originMarkOf(groupId),
                onDisk == GroupLife.UNKNOWN ? 0 : log.lostIndexOf(groupId),
                group == null ? Membership.NONE : group.firstMembers());
        return new LifeRules(nodeId, groupId, own, known);
    }

    /** Returns and shows whether the cluster has begun. Only on the first loop, or before it runs. */
    Verdict checkFounding() {
        final boolean hasGroups = !inventory.current().isEmpty();
        final boolean hasBegun = hasGroups || inventory.isComplete();
        final List<Integer> silentIds = hasBegun ? List.of() : inventory.silentIds();
        final Verdict verdict = hasBegun
                ? Verdict.PROVEN
                : FoundingProof.judge(inventory.missesCluster(), !silentIds.isEmpty(), founding.lacksOrder());
        if (hasGroups) {
            founding.onFounded();
        } else {
            founding.onVerdict(verdict, silentIds);
        }
        if (verdict == Verdict.PROVEN) {
            inventory.checkComplete();
        }
        return verdict;
    }

    /** Called when the stored groups are listed, before the loops run. */
    void checkAll() {
        IntStream.concat(IntStream.of(groups.groups()), inventory.get().groupsOf(nodeId))
                .forEach(this::check);
        checkFounding();
    }

    void review(final int groupId) {
        groups.loopOf(groupId).execute(() -> check(groupId));
    }

    /** Only on the loop of the group. */
    void check(final int groupId) {
        final HostedGroup group = groups.find(groupId);
        if (groups.loopOf(groupId).log().isRemoved(groupId)) {
            inventory.onReplica(groupId, false);
        } else if (group != null) {
            check(group);
        } else if (isListed(groupId)) {
            hasFoundLoss.set(true);
        }
    }

    private void check(final HostedGroup group) {
        final Inventory known = inventory.get();
        final int end = known.endOf(group.id);
        if (end > group.outlivedEnd && known.hasEnded(group.id)) {
            doubts.add(new Doubt(group.id, end, clock.nanoTime()));
        } else {
            group.outlivedEnd = end;
            inventory.onReplica(group.id, true);
            checkMove(group);
        }
    }

    /** Only on the first loop. */
    void tick(final long nowNs) {
        inventory.tick(nowNs);
        founding.tick();
        checkFounding();
        while (!doubts.isEmpty() && Math.abs(nowNs - doubts.element().sinceNs) >= DOUBT_NS) {
            final Doubt doubt = doubts.remove();
            groups.loopOf(doubt.groupId).execute(() -> {
                final HostedGroup group = groups.find(doubt.groupId);
                if (group != null) {
                    group.outlivedEnd = Math.max(group.outlivedEnd, doubt.end);
                    check(doubt.groupId);
                }
            });
        }
    }

    /**
     * Records the end of a group, and tells the other hosts before they can miss a replica.
     *
     * @param removal runs after that, on the loop of the group
     */
    CompletableFuture<Void> end(final int groupId, final Supplier<CompletableFuture<Void>> removal) {
        inventory.onEnded(groupId);
        return CompletableFuture.runAsync(inventory::exchange, groups.loops().get(0))
                .thenComposeAsync(
                        none -> {
                            check(groupId);
                            return removal.get();
                        },
                        groups.loopOf(groupId))
                // A removal must work on a full disk. The file is then written later.
                .thenCompose(none -> inventory.whenDurable().exceptionally(error -> null));
    }

    private void checkMove(final HostedGroup group) {
        final boolean hasRow = inventory.get().isForMove(nodeId, group.id);
        if (hasRow) {
            group.move.recall();
        }
        if (hasRow || group.move.isSet()) {
            inventory.onMove(group.id, group.move.isSet());
            group.move.whenCleared(() -> inventory.onMove(group.id, false));
        }
    }

    /** Returns whether a check has found a lost replica since the last call. */
    boolean pollLoss() {
        return hasFoundLoss.get() && hasFoundLoss.getAndSet(false);
    }

    /** Clears the row of a replica, if that is still lost. */
    void giveUp(final int groupId) {
        groups.loopOf(groupId).execute(() -> {
            if (groups.find(groupId) == null) {
                inventory.onReplica(groupId, false);
            }
        });
    }

    /** Fails if a group would get a new replica on a drained host. */
    void checkNotDrained(final int groupId, final int... hostIds) {
        final String refusal = inventory.get().whyDrained(groupId, IntStream.of(hostIds));
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
    }

    boolean isListed(final int groupId) {
        return inventory.get().holds(nodeId, groupId);
    }
}
