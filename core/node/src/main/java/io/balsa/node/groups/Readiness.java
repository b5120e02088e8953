package io.balsa.node.groups;

import io.balsa.client.hosts.FoundingDesk;
import io.balsa.client.hosts.Inventory;
import io.balsa.monitoring.Logs;
import io.balsa.node.NodeConfig;
import io.balsa.node.groups.LedGroups.Place;
import io.balsa.node.host.AddressExchange;
import io.balsa.node.host.Host;
import io.balsa.node.host.NodePages;
import io.balsa.node.host.PartSettings;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.peers.PlacementMessages;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this host has all replicas that it should have, so that the next host may be stopped. It asks the leaders in which groups it
 * is a voter. For a group without a leader, the {@link Inventory} says whether the host should have it.
 *
 * <p>Threading: the thread of the monitoring port judges, and the first loop asks.
 */
final class Readiness {
    /** After so many election timeouts without a leader, a group counts as broken. A rollout would wait for it in vain. */
    private static final int PATIENCE_ELECTIONS = 10;
    /** A probe usually has one second. After this time, the previous answer of a host counts. */
    private static final long ANSWER_MS = 500;

    private static final int NAMED_GROUPS = 10;

    private final Map<Integer, Map<Integer, Place>> answers = new ConcurrentHashMap<>();
    private final Map<Integer, CompletableFuture<?>> questions = new HashMap<>();
    /** When a leader has last needed each replica that is still lacking. */
    private final Map<Integer, Long> neededAtNs = new HashMap<>();

    private final NodeConfig config;
    private final NanoClock clock;
    private final AddressExchange addresses;
    private final Groups groups;
    private final InventoryExchange inventory;
    private final FoundingDesk founding;
    private final PeerCalls calls;
    private final PlacementMessages wire;
    private final long patienceNs;
    private volatile Contacts contacts = new Contacts(List.of(), List.of(), true, false);
    /** The last time at which the host was still opening its groups, or waiting for connections. */
    private volatile long startNs;

    private long checkedAtNs;
    private boolean hasCheckedContact;

    /** @param askedIds the hosts that must answer */
    private record Contacts(List<Integer> askedIds, List<Integer> silentIds, boolean isStarting, boolean hasAny) {}

    Readiness(final Host host, final Groups groups, final PeerCalls calls) {
        config = host.config();
        clock = host.environment().clock();
        addresses = host.addresses();
        this.groups = groups;
        this.calls = calls;
        founding = host.founding();
        inventory = groups.holdings().inventory();
        wire = groups.loops().get(0).router().placement();
        patienceNs = PATIENCE_ELECTIONS * PartSettings.timing(config).electionTimeoutNs();
        startNs = clock.nanoTime();
        checkedAtNs = startNs;
    }

    /** Returns the groups that this host should have, but of which it has no replica. */
    IntStream lostIds() {
        // A removal may have cleared the row since the first look.
        return inventory
                .get()
                .groupsOf(config.nodeId())
                .filter(id -> groups.find(id) == null && groups.holdings().isListed(id));
    }

    void tick(final long nowNs) {
        if (!groups.isOpen() || !inventory.whenInformed().isDone()) {
            startNs = nowNs;
        }
        if (!hasCheckedContact && !inventory.isStarting()) {
            hasCheckedContact = true;
            warnIfAlone();
        }
        if (nowNs - checkedAtNs >= patienceNs && groups.holdings().pollLoss()) {
            checkedAtNs = nowNs;
            lostIds().forEach(groups.holdings()::review);
            final CompletableFuture<Void> unused = ask();
        }
    }

    private void warnIfAlone() {
        if (inventory.get().isEmpty() && founding.status().reason().isEmpty()) {
            final Contacts now = findContacts();
            if (!now.hasAny && !now.silentIds.isEmpty()) {
                Logs.named("io.balsa.node").log(System.Logger.Level.WARNING, unknown(now.silentIds));
            }
        }
    }

    private Contacts findContacts() {
        final List<Integer> otherIds = IntStream.of(addresses.addressedIds())
                .filter(id -> id != config.nodeId() && !addresses.isForgotten(id))
                .boxed()
                .toList();
        final List<Integer> silentIds =
                otherIds.stream().filter(id -> !inventory.hasRead(id)).toList();
        return new Contacts(
                otherIds.stream().filter(wire::hasInventory).toList(),
                silentIds,
                inventory.isStarting(),
                silentIds.size() < otherIds.size());
    }

    private CompletableFuture<Void> ask() {
        contacts = findContacts();
        answers.keySet().retainAll(contacts.askedIds);
        questions.values().removeIf(CompletableFuture::isDone);
        return CompletableFuture.allOf(contacts.askedIds.stream()
                .map(hostId -> questions.computeIfAbsent(
                        hostId, id -> LedGroups.ask(calls, id, 0).thenAccept(places -> onAnswer(id, places))))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** A lost replica is given up when its group serves without this host. */
    private void onAnswer(final int hostId, final Map<Integer, Place> places) {
        answers.put(hostId, places);
        lostIds().filter(id -> places.get(id) == Place.NONE).forEach(groups.holdings()::giveUp);
    }

    /** Waits for the other hosts, as long as a probe allows. */
    static void await(final CompletableFuture<Void> answers) {
        answers.completeOnTimeout(null, ANSWER_MS, TimeUnit.MILLISECONDS).join();
    }

    /**
     * Returns why the next host must not be stopped yet, or null.
     *
     * @param waiter {@link #await}, unless the time is simulated
     */
    @Nullable
    String whyNot(final Consumer<CompletableFuture<Void>> waiter) {
        waiter.accept(CompletableFuture.completedFuture(this)
                .thenComposeAsync(Readiness::ask, groups.loops().get(0))
                .exceptionally(error -> null));
        final Contacts now = contacts;
        final Map<Integer, Place> places = new HashMap<>();
        for (final int hostId : now.askedIds) {
            final Map<Integer, Place> answer = answers.get(hostId);
            if (answer == null) {
                return unknown(List.of(hostId));
            }
            answer.forEach((id, place) -> places.merge(id, place, (one, other) -> one == Place.VOTER ? one : other));
        }
        if (!knowsItsGroups(now) || !founding.status().reason().isEmpty()) {
            return unknown(now.silentIds);
        }
        final SortedSet<Integer> lackingIds = new TreeSet<>(places.keySet());
        IntStream.concat(IntStream.of(groups.groups()), lostIds()).forEach(lackingIds::add);
        lackingIds.removeIf(id -> !lacks(id, places.get(id), now));
        neededAtNs.keySet().retainAll(lackingIds);
        return lackingIds.isEmpty()
                ? null
                : "replicas are missing, stopped or behind: count=" + lackingIds.size() + ", first="
                        + lackingIds.stream().limit(NAMED_GROUPS).toList();
    }

    /** An empty inventory proves a new cluster only if no host is silent. */
    private boolean knowsItsGroups(final Contacts now) {
        final boolean hasWitness = now.hasAny || groups.all().findAny().isPresent();
        return now.silentIds.isEmpty()
                ? (hasWitness || !now.isStarting) && !inventory.missesCluster()
                : hasWitness && !now.isStarting && !inventory.get().isEmpty();
    }

    private String unknown(final List<Integer> hostIds) {
        if (inventory.missesCluster()) {
            return "the host has no data, and waits for a host that knows the groups: nodeId=" + config.nodeId()
                    + ", cluster.exists=1, awaited hosts=" + hostIds
                    + "; start the hosts that have data. For a new or restored cluster, remove the setting";
        }
        final String reason = founding.status().reason();
        if (!reason.isEmpty()) {
            return reason;
        }
        return "the host cannot know yet which replicas it should have: nodeId=" + config.nodeId() + ", awaited hosts="
                + hostIds + "; start these hosts. If they were removed, name running hosts in the setting members";
    }

    /** @param told what a leader has said; null if none has answered */
    private boolean lacks(final int groupId, final @Nullable Place told, final Contacts now) {
        final HostedGroup group = groups.find(groupId);
        if (group != null && group.isRunning() && NodePages.hasCaughtUp(config, group.published)) {
            return false;
        }
        if (inventory.get().hasEnded(groupId)) {
            return false;
        }
        final Place place = told == null && group != null && group.published.get(Figure.LEADER_ID) != 0
                ? LedGroups.placeIn(group.published.membership(), config.nodeId())
                : told;
        final boolean hasNoData = group == null || NodePages.isRejoining(group.published);
        if (place != null) {
            neededAtNs.put(groupId, clock.nanoTime());
            return place == Place.VOTER;
        }
        final boolean mayElect = clock.nanoTime() - neededAtNs.getOrDefault(groupId, startNs) < patienceNs
                && groups.loopOf(groupId).router().peerGroups().runsElsewhere(groupId);
        return mayElect || (hasNoData && inventory.get().holdersOf(groupId).anyMatch(now.silentIds::contains));
    }
}
