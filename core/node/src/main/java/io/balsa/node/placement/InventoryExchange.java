package io.balsa.node.placement;

import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Inventory;
import io.balsa.node.replica.LaterMembers;
import io.balsa.node.replica.peers.PlacementMessages;
import io.balsa.node.settings.ReplicaConfig;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Inventory} equal on all hosts. A host reads the whole copy of each host that it begins to reach. From then on, that host
 * sends the changes of its own rows, and all ends of groups.
 *
 * <p>Threading: the first loop, unless a method says otherwise. Sends and allocates only after a change.
 */
public final class InventoryExchange {
    /** The answer to news. After an empty one, a host of 1f54746 reads the whole copy again. */
    private static final byte[] KNOWS_ENDS = {1};

    private record Change(int groupId, boolean isMove, boolean isSet) {}

    private static final class Peer {
        /** The rows of this host that the peer has confirmed. */
        private Inventory told = Inventory.EMPTY;

        private boolean isRead;
        private boolean isBusy;
    }

    private final Int2ObjectHashMap<Peer> peers = new Int2ObjectHashMap<>();
    private final Queue<Change> changes = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> endedIds = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> whenInformed = new CompletableFuture<>();
    private final int nodeId;
    private final InventoryFile file;
    private final PlacementMessages wire;
    private final PeerCalls calls;
    private final Supplier<int[]> knownIds;
    private final IntConsumer review;
    private final boolean clusterExists;
    private final int[] firstHostIds;
    private Inventory own;
    private long startTicksLeft;
    private int contactVersion;
    /** The copy that was last found incomplete; null after a new contact. */
    private @Nullable Inventory checked;

    /**
     * @param knownIds returns the ids of all hosts with an address
     * @param review gets each group whose row of this host was changed elsewhere, and answers with {@link #onReplica}
     */
    public InventoryExchange(
            final ReplicaConfig config,
            final InventoryFile file,
            final PlacementMessages wire,
            final PeerCalls calls,
            final Supplier<int[]> knownIds,
            final IntConsumer review) {
        nodeId = config.nodeId();
        this.file = file;
        this.wire = wire;
        this.calls = calls;
        this.knownIds = knownIds;
        this.review = review;
        clusterExists = config.clusterExists();
        firstHostIds = config.firstMemberIds();
        own = file.get().only(nodeId);
        startTicksLeft = LaterMembers.MAX_WAIT_MS / config.timing().tickMs();
    }

    /** Any thread may call this. The result may lack the changes of the last tick. */
    public Inventory get() {
        return file.get();
    }

    /** Reports that this host has stored or deleted a replica. Any thread may call this. */
    public void onReplica(final int groupId, final boolean isHeld) {
        changes.add(new Change(groupId, false, isHeld));
    }

    /** Reports that a group has ended on all hosts. Any thread may call this. */
    public void onEnded(final int groupId) {
        endedIds.add(groupId);
    }

    /** Reports whether a move has chosen this host's replica, which is no voter yet. Any thread may call this. */
    public void onMove(final int groupId, final boolean isForMove) {
        changes.add(new Change(groupId, true, isForMove));
    }

    /** Returns the inventory with all reported changes. */
    public Inventory current() {
        if (!changes.isEmpty()) {
            final Map<Integer, Boolean> replicas = new TreeMap<>();
            final Map<Integer, Boolean> moves = new TreeMap<>();
            for (Change change = changes.poll(); change != null; change = changes.poll()) {
                (change.isMove ? moves : replicas).put(change.groupId, change.isSet);
            }
            set(get().withReplicas(nodeId, keysWith(replicas, true), true)
                    .withMoves(nodeId, keysWith(moves, true), true)
                    .withMoves(nodeId, keysWith(moves, false), false)
                    .withReplicas(nodeId, keysWith(replicas, false), false));
        }
        if (!endedIds.isEmpty()) {
            set(get().withEnded(IntStream.generate(endedIds::remove).limit(endedIds.size())));
        }
        return get();
    }

    private static IntStream keysWith(final Map<Integer, Boolean> map, final boolean value) {
        return map.entrySet().stream().filter(each -> each.getValue() == value).mapToInt(Map.Entry::getKey);
    }

    private void set(final Inventory next) {
        own = next.hasSameRows(own, nodeId) && next.hasSameEnds(own) ? own : next.only(nodeId);
        file.set(next);
    }

    public void merge(final Inventory other) {
        final Inventory before = current();
        set(before.merge(other));
        get().changedGroups(nodeId, before).forEach(review);
    }

    /** Handles the news of another host, and returns the answer. */
    public byte[] onNews(final Inventory news) {
        merge(news);
        return KNOWS_ENDS;
    }

    public CompletableFuture<Void> whenDurable() {
        return file.whenDurable();
    }

    /** Completes when this host has read the copies of all others, or when a running host would have connected. Any thread may call this. */
    public CompletableFuture<Void> whenInformed() {
        return whenInformed;
    }

    /** Returns whether the settings say that the cluster exists, but this host knows nothing of it. Any thread may call this. */
    public boolean missesCluster() {
        return clusterExists && get().isEmpty() && !isComplete();
    }

    /** Returns whether this copy has once included those of all {@link #expectedIds}. One on a new disk may lack what this host knew. Any thread. */
    public boolean isComplete() {
        return file.isComplete();
    }

    /** Only in a cluster that has begun. */
    public void checkComplete() {
        if (isComplete() || !whenInformed.isDone() || (!isStarting() && checked == get())) {
            return;
        }
        checked = get();
        if (silentIds().isEmpty()) {
            file.onComplete();
            contactVersion++;
        }
    }

    /** Returns the hosts whose answers count for a founding: the first hosts and those with replicas, unless a drain has emptied them. */
    public IntStream expectedIds() {
        final Inventory known = get();
        return IntStream.concat(IntStream.of(firstHostIds), known.hostIds().filter(known::holdsAny))
                .distinct()
                .filter(id -> !known.isEmptied(id));
    }

    public List<Integer> silentIds() {
        return expectedIds().filter(id -> !hasRead(id)).boxed().toList();
    }

    /** Returns this host, and the hosts in contact whose copies it has read. */
    public IntStream readIds() {
        return IntStream.concat(
                IntStream.of(nodeId),
                IntStream.of(knownIds.get()).filter(id -> id != nodeId && wire.hasInventory(id) && hasRead(id)));
    }

    /** Returns whether a peer is in contact, but is a {@code RaftNode}. */
    public boolean isNode(final int hostId) {
        return wire.lacksInventory(hostId);
    }

    /** Returns a number that rises when this host has read the copy of another, or its own has become complete. */
    public int contactVersion() {
        return contactVersion;
    }

    /** Returns whether a running host may still be about to connect for the first time. */
    public boolean isStarting() {
        return startTicksLeft > 0;
    }

    /** Returns whether this host is in contact with another one, and knows what that one knows. */
    public boolean hasRead(final int hostId) {
        final Peer peer = peers.get(hostId);
        return hostId == nodeId || wire.lacksInventory(hostId) || (peer != null && peer.isRead);
    }

    public void tick(final long nowNs) {
        startTicksLeft--;
        exchange();
        checkInformed();
        file.tick(nowNs);
    }

    private void checkInformed() {
        if (whenInformed.isDone() || (isStarting() && missesCluster())) {
            return;
        }
        for (final int hostId : knownIds.get()) {
            if (isStarting() && !hasRead(hostId) && !get().isEmptied(hostId)) {
                return;
            }
        }
        whenInformed.complete(null);
    }

    /** Sends what is due, without waiting for the next tick. */
    public void exchange() {
        current();
        for (final int hostId : knownIds.get()) {
            advance(hostId, peers.computeIfAbsent(hostId, (int id) -> new Peer()));
        }
    }

    private void advance(final int hostId, final Peer peer) {
        if (!wire.hasInventory(hostId)) {
            peer.isRead = false;
        } else if (!peer.isBusy && (!peer.isRead || peer.told != own)) {
            peer.isBusy = true;
            final CompletableFuture<Void> step = peer.isRead
                    ? tell(hostId, peer)
                    : read(hostId, 0, Integer.MAX_VALUE).thenRun(() -> {
                        peer.isRead = true;
                        checked = null;
                        contactVersion++;
                        checkInformed();
                    });
            // What has changed meanwhile follows at once. The next tick repeats a step that has failed.
            final CompletableFuture<Void> unused =
                    step.whenComplete((none, error) -> peer.isBusy = false).thenRun(() -> advance(hostId, peer));
        }
    }

    /** Reads the rows of a group from the hosts in contact, without waiting for their next tick. Ignores those that do not answer. */
    public CompletableFuture<Void> refresh(final int groupId) {
        return CompletableFuture.allOf(IntStream.of(knownIds.get())
                .filter(wire::hasInventory)
                .mapToObj(hostId -> read(hostId, groupId, groupId).exceptionally(error -> null))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Merges the rows that a host has for a range of groups. */
    public CompletableFuture<Void> read(final int hostId, final int firstId, final int lastId) {
        return read(hostId, get().firstCall(firstId, lastId));
    }

    private CompletableFuture<Void> read(final int hostId, final HostCall.ReadRows call) {
        return calls.call(hostId, call).thenApply(Inventory::decode).thenCompose(page -> {
            if (page.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            merge(page);
            return read(hostId, page.nextCall(call));
        });
    }

    private CompletableFuture<Void> tell(final int hostId, final Peer peer) {
        final Inventory told = own;
        CompletableFuture<?> sent = CompletableFuture.completedFuture(null);
        for (final HostCall call : told.callsFor(peer.told)) {
            sent = sent.thenCompose(answer -> calls.call(hostId, call));
        }
        return sent.thenRun(() -> peer.told = told);
    }
}
