package io.balsa.node.lifecycle;

import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.events.EventLog;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.placement.PeerCalls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Claims the ids of new groups on all hosts in contact, and answers the claims of others. Each host keeps a claim until the
 * inventory has the id, and reports it to later claims with other members. So of two creations at the same moment, at most one succeeds. The claims that wait share one call to each host.
 *
 * <pre>
 *   | 1 for a witness 1 | sighting 1 | ...      the answer
 * </pre>
 *
 * <p>Threading: the first loop, unless a method says otherwise.
 */
public final class IdClaims {
    /** The groups of this host. */
    public interface Local {
        /** Returns what a replica or a split on this host means for a claim. The future may complete on any thread. */
        CompletableFuture<Sighting> sight(int claimantId, HostCall.Claim.Id id);

        /** Returns whether an operation on the id is running. */
        boolean isChanging(int groupId);

        /** Returns whether the cluster has begun. */
        Verdict clusterVerdict();
    }

    private static final long SWEEP_NS = TimeUnit.SECONDS.toNanos(1);

    /** The time in which a claimant in contact shows its replica, unless its creation has failed. */
    private static final long KEPT_NS = 10 * SWEEP_NS;

    private static final int WARNING_SWEEPS = 5;
    private static final int WITHDRAWN = LifeRules.digestOf(Membership.NONE);

    private record Question(int groupId, Membership members, CompletableFuture<Evidence> result) {}

    private record Claim(int claimantId, int digest, long sinceNs) {}

    private record Reply(boolean isWitness, List<Sighting> sightings) {}

    private final Queue<Question> questions = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private final Map<Integer, List<Claim>> claims = new ConcurrentHashMap<>();
    private final InventoryExchange inventory;
    private final PeerCalls calls;
    private final Executor loop;
    private final Local local;
    private final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;
    private int contactVersion;
    private int waitingSweeps;

    private long nowNs;
    private long sweptAtNs;

    public IdClaims(final InventoryExchange inventory, final PeerCalls calls, final Executor loop, final Local local) {
        this.inventory = inventory;
        this.calls = calls;
        this.loop = loop;
        this.local = local;
    }

    /** Claims an id for a group with these first members. Any thread may call this. */
    public CompletableFuture<Evidence> claim(final int groupId, final Membership members) {
        final Question question = new Question(groupId, members, new CompletableFuture<>());
        questions.add(question);
        askSoon();
        return question.result;
    }

    /** Gives up the claim of a creation that has failed. Any thread may call this. */
    public CompletableFuture<?> withdraw(final int groupId) {
        return claim(groupId, Membership.NONE);
    }

    /** Asks some hosts in contact whether another group has just taken or claimed an id. Ignores those that do not answer. */
    public CompletableFuture<Boolean> hasRival(final int groupId, final IntPredicate isAsked) {
        final HostCall call = new HostCall.Claim(List.of(new HostCall.Claim.Id(groupId, WITHDRAWN)));
        return inventory
                .readIds()
                .filter(isAsked)
                .mapToObj(hostId -> calls.call(hostId, call)
                        .thenApply(answer -> decode(answer).sightings.getFirst())
                        .handle((seen, _) -> seen == Sighting.CLAIMED || seen == Sighting.RIVAL))
                .reduce(
                        CompletableFuture.completedFuture(false),
                        (one, other) -> one.thenCombine(other, Boolean::logicalOr));
    }

    /** Returns whether a creation has claimed an id that the inventory lacks. Any thread may call this. */
    public boolean isClaimed(final int groupId) {
        return claims.containsKey(groupId) && !inventory.get().knows(groupId);
    }

    /** Completes when another claim may bring more evidence, and at the latest after a second. Any thread may call this. */
    public CompletableFuture<Void> whenContactChanges() {
        final CompletableFuture<Void> change = new CompletableFuture<>();
        waiting.add(change);
        if (isClosed) {
            release();
        }
        return change;
    }

    private void release() {
        for (CompletableFuture<Void> change = waiting.poll(); change != null; change = waiting.poll()) {
            change.complete(null);
        }
    }

    /** Releases the callers that wait for a change, because the host has stopped. Any thread may call this. */
    public void close() {
        isClosed = true;
        release();
    }

    private void askSoon() {
        if (!questions.isEmpty() && isAsking.compareAndSet(false, true)) {
            loop.execute(this::askAll);
        }
    }

    private void askAll() {
        final List<Question> batch = new ArrayList<>();
        while (batch.size() < CallFrame.MAX_COUNT && !questions.isEmpty()) {
            batch.add(questions.remove());
        }
        final Map<Integer, Reply> replies = new TreeMap<>();
        final CompletableFuture<Void> unused = CompletableFuture.allOf(inventory
                        .readIds()
                        .mapToObj(hostId -> ask(hostId, batch).thenAccept(reply -> replies.put(hostId, reply)))
                        .toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> {
                    conclude(batch, replies);
                    isAsking.set(false);
                    askSoon();
                });
    }

    private CompletableFuture<Reply> ask(final int hostId, final List<Question> batch) {
        final HostCall call = new HostCall.Claim(batch.stream()
                .map(each -> new HostCall.Claim.Id(each.groupId, LifeRules.digestOf(each.members)))
                .toList());
        final IntSummaryStatistics ids =
                batch.stream().mapToInt(Question::groupId).summaryStatistics();
        return calls.call(hostId, call)
                .thenApply(IdClaims::decode)
                .thenCompose(reply -> IntStream.range(0, batch.size())
                                .anyMatch(i -> hasNews(hostId, batch.get(i).groupId, reply.sightings.get(i)))
                        ? inventory.read(hostId, ids.getMin(), ids.getMax()).thenApply(_ -> reply)
                        : CompletableFuture.completedFuture(reply))
                // A host of 1f54746 refuses the call, and shows only its rows.
                .exceptionallyCompose(_ -> inventory
                        .read(hostId, ids.getMin(), ids.getMax())
                        .thenApply(_ -> new Reply(
                                true,
                                batch.stream()
                                        .map(each -> sightByRows(hostId, each))
                                        .toList())));
    }

    private static Reply decode(final byte[] bytes) {
        final Sighting[] all = Sighting.values();
        return new Reply(
                bytes[0] != 0,
                IntStream.range(1, bytes.length).mapToObj(i -> all[bytes[i]]).toList());
    }

    /** Returns whether an answer shows that this host's rows are behind. */
    private boolean hasNews(final int hostId, final int groupId, final Sighting sighting) {
        final Inventory known = inventory.get();
        return sighting != Sighting.NONE
                && sighting != Sighting.FELLOW
                && (known.holdersOf(groupId).findAny().isEmpty()
                        || (sighting == Sighting.RECORDED && known.holds(hostId, groupId)));
    }

    private Sighting sightByRows(final int hostId, final Question question) {
        final Inventory known = inventory.get();
        if (known.holds(hostId, question.groupId)) {
            return question.members.contains(hostId) && known.endOf(question.groupId) == 0
                    ? Sighting.FELLOW
                    : Sighting.FOREIGN;
        }
        return known.knows(question.groupId) ? Sighting.RECORDED : Sighting.NONE;
    }

    private void conclude(final List<Question> batch, final Map<Integer, Reply> replies) {
        final int[] hostIds = inventory.expectedIds().toArray();
        final Set<Integer> silentIds = new TreeSet<>();
        int witnesses = 0;
        for (final int hostId : hostIds) {
            final Reply reply = replies.get(hostId);
            if (reply == null && !inventory.isNode(hostId)) {
                silentIds.add(hostId);
            } else if (reply == null || reply.isWitness) {
                witnesses++;
            }
        }
        final Verdict proof =
                LifeRules.prove(local.clusterVerdict(), hostIds.length, hostIds.length - silentIds.size(), witnesses);
        for (int i = 0; i < batch.size(); i++) {
            Sighting strongest = Sighting.NONE;
            for (final Reply reply : replies.values()) {
                strongest = strongest.or(reply.sightings.get(i));
            }
            batch.get(i).result.complete(new Evidence(strongest, proof));
        }
    }

    /** Returns the answer to the claims of a host, which may be this one. */
    public CompletableFuture<byte[]> answer(final int claimantId, final HostCall.Claim call) {
        final Inventory known = inventory.current();
        final byte[] answer = new byte[1 + call.ids().size()];
        answer[0] = (byte) (inventory.isComplete() ? 1 : 0);
        final CompletableFuture<?>[] sightings =
                new CompletableFuture<?>[call.ids().size()];
        Arrays.setAll(sightings, i -> {
            final HostCall.Claim.Id id = call.ids().get(i);
            final Sighting noted = known.knows(id.groupId()) ? Sighting.RECORDED : note(claimantId, id);
            return local.sight(claimantId, id)
                    .thenAccept(seen -> answer[1 + i] = (byte) seen.or(noted).ordinal());
        });
        return CompletableFuture.allOf(sightings).thenApply(_ -> answer);
    }

    private Sighting note(final int claimantId, final HostCall.Claim.Id id) {
        final List<Claim> others =
                without(claims.getOrDefault(id.groupId(), List.of()), claim -> claim.claimantId == claimantId);
        final boolean isFirst = others.stream().allMatch(claim -> claim.digest == id.digest());
        keep(
                id.groupId(),
                isFirst && id.digest() != WITHDRAWN
                        ? Stream.concat(others.stream(), Stream.of(new Claim(claimantId, id.digest(), nowNs)))
                                .toList()
                        : others);
        return isFirst ? Sighting.NONE : Sighting.CLAIMED;
    }

    private static List<Claim> without(final List<Claim> all, final Predicate<Claim> isDropped) {
        return all.stream().filter(isDropped.negate()).toList();
    }

    private void keep(final int groupId, final List<Claim> kept) {
        claims.compute(groupId, (_, _) -> kept.isEmpty() ? null : kept);
    }

    /** Allocates only while claims are kept, or creations wait. */
    public void tick(final long timeNs) {
        nowNs = timeNs;
        final boolean isDue = Math.abs(nowNs - sweptAtNs) >= SWEEP_NS;
        if (isDue) {
            sweptAtNs = nowNs;
            // A cluster that has not begun says so itself.
            waitingSweeps = waiting.isEmpty() || local.clusterVerdict() != Verdict.PROVEN ? 0 : waitingSweeps + 1;
            if (waitingSweeps == WARNING_SWEEPS) {
                EventLog.logForHost(
                        System.Logger.Level.WARNING,
                        "{0}",
                        Ruling.WAIT
                                .toException("silent hosts=" + inventory.silentIds())
                                .getMessage());
            }
            if (!claims.isEmpty()) {
                claims.forEach((groupId, all) -> keep(groupId, without(all, claim -> isObsolete(groupId, claim))));
            }
        }
        if (!waiting.isEmpty() && (isDue || contactVersion != inventory.contactVersion())) {
            contactVersion = inventory.contactVersion();
            release();
        }
    }

    /** A claimant that has fallen silent may have founded its group. */
    private boolean isObsolete(final int groupId, final Claim claim) {
        final Inventory known = inventory.get();
        return known.knows(groupId)
                || (Math.abs(nowNs - claim.sinceNs) >= KEPT_NS
                        && (inventory.hasRead(claim.claimantId) || known.isDrained(claim.claimantId))
                        && !local.isChanging(groupId));
    }
}
