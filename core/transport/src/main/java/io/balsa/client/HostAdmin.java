package io.balsa.client;

import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.Leftovers;
import io.balsa.client.hosts.Standing;
import io.balsa.client.hosts.ToolEnvironment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Administers a cluster of {@code RaftHost}s over the network: lists, creates and removes groups, and spreads them over the hosts.
 *
 * <p>A host accepts changes only from the users in its setting {@code admin.users}. Without that setting, and unless the host requires TLS,
 * every client may {@link #create}. Other callers get a {@link RequestRejectedException}. All
 * other failures are {@link ClientException}s. Every method is safe to repeat, also after an interruption.
 *
 * <p>Threading: immutable; the calls block. Each call opens and closes its own connections.
 */
public final class HostAdmin {
    private static final int DEFAULT_PARALLEL_GROUPS = 4;
    private static final int MAX_PARALLEL_GROUPS = 64;
    private static final int MAX_GROUPS = 100_000;

    private final ClientConfig config;
    private final int parallelGroups;

    private HostAdmin(final ClientConfig config, final int parallelGroups) {
        this.config = config;
        this.parallelGroups = parallelGroups;
    }

    /** Creates an instance for the hosts in the settings, and all hosts that these know. */
    public static HostAdmin of(final ClientConfig config) {
        return new HostAdmin(config, DEFAULT_PARALLEL_GROUPS);
    }

    /** Returns an instance that moves this many groups at a time, 1 to 64. Default: 4. */
    public HostAdmin withParallelMoves(final int groups) {
        if (groups < 1 || groups > MAX_PARALLEL_GROUPS) {
            throw new IllegalArgumentException(
                    "bad number of parallel moves: moves=" + groups + "; use 1 to " + MAX_PARALLEL_GROUPS);
        }
        return new HostAdmin(config, groups);
    }

    /** Asks all hosts for their replicas. Fails only if no host answers. */
    public HostSurvey survey() {
        return surveyWithout();
    }

    /** Like {@link #survey()}, but omits drained and stopped hosts from {@link HostSurvey#silentHosts}. If one does answer, it is included. */
    public HostSurvey surveyWithout(final int... goneHostIds) {
        try (HostCalls calls = new HostCalls(config)) {
            return calls.survey(
                    0,
                    Integer.MAX_VALUE,
                    Set.copyOf(Arrays.stream(goneHostIds).boxed().toList()));
        }
    }

    /**
     * Asks all hosts for their replica of one group.
     *
     * @throws UnknownGroupException if none of the hosts that answer has one
     */
    public HostSurvey survey(final int groupId) {
        try (HostCalls calls = new HostCalls(config)) {
            final HostSurvey survey = calls.survey(groupId, lastId(groupId, 1));
            if (survey.groups().isEmpty()) {
                throw new UnknownGroupException("no host has the group: groupId=" + groupId + ", hosts that answer="
                        + survey.hosts().keySet()
                        + (survey.unseenGroups().isEmpty()
                                ? "; check the id, or create the group"
                                : ", " + survey.problemOf(groupId) + "; start its hosts, or restore it"));
            }
            return survey;
        }
    }

    /**
     * Creates groups with consecutive ids, and waits until they are durable on those of their hosts that answer, which must be a majority.
     * The others get their replicas when they return. A group that exists stays as it is, also after a move or a
     * restore. The call fails if it was created with other members.
     *
     * @param hostIds the voters of each group
     */
    public void create(final int firstGroupId, final int count, final int... hostIds) {
        final List<Integer> members =
                Arrays.stream(hostIds).distinct().sorted().boxed().toList();
        if (members.isEmpty() || members.size() != hostIds.length) {
            throw new IllegalArgumentException("bad hosts of a group: hosts=" + Arrays.toString(hostIds)
                    + "; name at least one, and each only once");
        }
        try (HostCalls calls = new HostCalls(config)) {
            final HostSurvey survey = calls.survey(firstGroupId, lastId(firstGroupId, count));
            final List<Integer> present =
                    members.stream().filter(survey.hosts()::containsKey).toList();
            if (survey.groups().size() < count && 2 * present.size() <= members.size()) {
                members.forEach(hostId -> HostCalls.addressOf(survey, hostId));
            }
            if (!survey.unseenGroups().isEmpty()) {
                final int id = survey.unseenGroups().firstKey();
                throw new ClientException("the id belongs to a group: groupId=" + id + ", " + survey.problemOf(id)
                        + "; choose another id, start its hosts, or restore it");
            }
            // Only its replica can tell whether a group has other first members because it was restored.
            survey.groups().values().stream()
                    .map(List::getFirst)
                    .filter(known -> !known.firstMembers().equals(members))
                    .forEach(known ->
                            calls.change(survey, known.hostId(), new HostCall.Create(known.groupId(), 1, members)));
            IntStream.rangeClosed(firstGroupId, lastId(firstGroupId, count))
                    .filter(id -> !survey.groups().containsKey(id))
                    .findFirst()
                    .ifPresent(id -> survey.checkNotDrained(id, members));
            // All hosts at once, or the first one would lead all groups.
            forAll(present, hostId -> {
                final IntStream ids = IntStream.rangeClosed(firstGroupId, lastId(firstGroupId, count))
                        .filter(id -> lacks(survey.groups().get(id), members, hostId));
                callsFor(ids, (first, number) -> new HostCall.Create(first, number, members))
                        .forEach(call -> calls.change(survey, hostId, call));
            });
        }
    }

    private static void forAll(final List<Integer> hostIds, final IntConsumer action) {
        HostCalls.await(CompletableFuture.allOf(hostIds.stream()
                .map(id -> CompletableFuture.runAsync(
                        () -> action.accept(id),
                        task -> ToolEnvironment.current()
                                .newThread(task, "balsa-admin")
                                .start()))
                .toArray(CompletableFuture<?>[]::new)));
    }

    private static boolean lacks(
            final @Nullable List<ReplicaReport> replicas, final List<Integer> firstMembers, final int hostId) {
        return replicas == null
                || (replicas.getFirst().firstMembers().equals(firstMembers)
                        && replicas.getFirst().hasMember(hostId)
                        && replicas.stream().noneMatch(replica -> replica.hostId() == hostId));
    }

    /** Starts an empty replica of an existing group on a host. Then make the host a member with {@link ClusterChange}. */
    public void join(final int groupId, final int hostId) {
        final HostSurvey survey = survey(groupId);
        final List<ReplicaReport> replicas =
                Objects.requireNonNull(survey.groups().get(groupId));
        try (HostCalls calls = new HostCalls(config)) {
            calls.change(survey, hostId, HostCall.Join.of(replicas.get(0)));
        }
    }

    /**
     * Deletes the replicas of groups with consecutive ids, and their data. This does not change the members of a group.
     *
     * @param hostIds the hosts that delete their replicas; none for all hosts. All voters must answer then, and all
     *     hosts if a group is not found. The groups never come back, and a silent host deletes its replicas when it returns. Name a silent
     *     host to give up its {@linkplain HostSurvey#unseenGroups unseen groups}
     * @return number of deleted replicas
     */
    public int remove(final int firstGroupId, final int count, final int... hostIds) {
        try (HostCalls calls = new HostCalls(config)) {
            final HostSurvey survey = calls.survey(firstGroupId, lastId(firstGroupId, count));
            final Set<Integer> chosen =
                    new TreeSet<>(Arrays.stream(hostIds).boxed().toList());
            if (chosen.isEmpty()) {
                chosen.addAll(survey.hosts().keySet());
                survey.groups()
                        .values()
                        .forEach(replicas -> chosen.addAll(replicas.get(0).voters()));
                checkNotHidden(calls, survey, IntStream.rangeClosed(firstGroupId, lastId(firstGroupId, count)));
            }
            final Inventory rest = withoutAbsent(survey, hostIds);
            chosen.removeIf(id -> hostIds.length > 0 && survey.misses(id) && !rest.hasSameRows(survey.inventory(), id));
            chosen.forEach(hostId -> HostCalls.addressOf(survey, hostId));
            final List<HostCall> dissolutions = hostIds.length == 0 ? dissolutions(survey) : List.of();
            // Empty calls, so that a host that refuses the caller does so before any other deletes a replica.
            chosen.forEach(hostId -> calls.change(survey, hostId, new HostCall.Remove(firstGroupId, 0)));
            int removed = 0;
            for (final HostStatus host : survey.withEnded().hosts().values()) {
                if (chosen.contains(host.hostId())) {
                    final List<HostCall> removals = hostIds.length == 0
                            ? dissolutions
                            : callsFor(host.replicas().stream().mapToInt(ReplicaReport::groupId), HostCall.Remove::new);
                    removals.forEach(call -> calls.change(survey, host.hostId(), call));
                    removed += host.replicas().size();
                }
            }
            PlacementCalls.record(calls, survey, rest);
            return removed;
        }
    }

    /** Gives up the replicas that their hosts cannot delete, because they are silent or have lost them. */
    private static Inventory withoutAbsent(final HostSurvey survey, final int[] hostIds) {
        Inventory rest = survey.inventory();
        for (final int hostId : hostIds.length == 0 ? rest.hostIds().toArray() : hostIds) {
            final boolean takesAll = hostIds.length == 0 && !survey.hosts().containsKey(hostId);
            rest = rest.withReplicas(
                    hostId,
                    rest.groupsOf(hostId)
                            .filter(id -> takesAll || survey.unseenGroups().containsKey(id)),
                    false);
        }
        return rest;
    }

    /** Fails unless the hosts that answer show where each group is, or that it was removed. It may have moved to the others. */
    private static void checkNotHidden(final HostCalls calls, final HostSurvey survey, final IntStream groupIds) {
        final int[] unseenIds = groupIds.filter(id ->
                        !isFound(survey.groups().get(id)) && !survey.inventory().hasEnded(id))
                .toArray();
        final List<String> missing = survey.silentHosts();
        for (int i = 0; i < unseenIds.length && !missing.isEmpty(); i++) {
            final HostCall call = new HostCall.AskStanding(unseenIds[i]);
            if (survey.hosts().keySet().stream()
                    .map(hostId -> calls.askIfKnown(survey, hostId, call))
                    .noneMatch(answer ->
                            answer.length > 0 && Standing.decode(answer).kind() == Standing.Kind.DISSOLVED)) {
                throw new ClientException(
                        "the group may be on hosts that do not answer, so nothing was removed: groupId=" + unseenIds[i]
                                + ", " + String.join("; ", missing)
                                + "; start them, or name the hosts whose replicas to remove");
            }
        }
    }

    private static boolean isFound(final @Nullable List<ReplicaReport> replicas) {
        return replicas != null
                && (replicas.get(0).isLeader()
                        || replicas.stream()
                                .map(ReplicaReport::hostId)
                                .toList()
                                .containsAll(replicas.get(0).voters()));
    }

    /** Also a host without a replica gets these calls, because a split or a move may be about to create one. */
    private static List<HostCall> dissolutions(final HostSurvey survey) {
        // An interrupted removal has left replicas of ended groups.
        final SortedMap<Integer, List<ReplicaReport>> groups =
                new TreeMap<>(survey.withEnded().groups());
        survey.unseenGroups().keySet().forEach(id -> groups.put(id, List.of()));
        return callsFor(
                groups.keySet().stream().mapToInt(id -> id),
                (first, count) -> new HostCall.End(
                        first,
                        groups.tailMap(first).values().stream()
                                .limit(count)
                                .map(HostAdmin::originOf)
                                .toList()));
    }

    private static long originOf(final List<ReplicaReport> replicas) {
        final List<ReplicaReport> used =
                replicas.stream().filter(replica -> replica.commitIndex() > 0).toList();
        if (used.stream().anyMatch(one -> used.stream().anyMatch(other -> Leftovers.differ(one, other)))) {
            throw new ClientException("two groups have this id: groupId="
                    + replicas.get(0).groupId() + "; name the hosts of the one to remove");
        }
        return replicas.stream()
                .mapToLong(ReplicaReport::logOrigin)
                .filter(origin -> origin != 0)
                .findFirst()
                .orElse(0);
    }

    /** Returns one call for each run of consecutive ids, so that their groups share a sync. */
    private static List<HostCall> callsFor(
            final IntStream groupIds, final BiFunction<Integer, Integer, HostCall> callOfRun) {
        final List<HostCall> calls = new ArrayList<>();
        final int[] ids = groupIds.toArray();
        int start = 0;
        for (int end = 1; end <= ids.length; end++) {
            if (end == ids.length || ids[end] != ids[end - 1] + 1 || end - start == CallFrame.MAX_COUNT) {
                calls.add(callOfRun.apply(ids[start], end - start));
                start = end;
            }
        }
        return calls;
    }

    private static int lastId(final int firstGroupId, final int count) {
        if (count < 1 || count > MAX_GROUPS || ClientConfig.checkedGroupId(firstGroupId) + count - 1 < 0) {
            throw new IllegalArgumentException("bad range of groups: first=" + firstGroupId + ", count=" + count
                    + "; use a count from 1 to " + MAX_GROUPS);
        }
        return firstGroupId + count - 1;
    }

    /**
     * Spreads the voters of each group over the zones, and voters and leaders over the hosts, by number, size and load. The groups keep
     * serving, and each keeps its number of voters. Fails if work is left, but there was no progress for the request timeout.
     *
     * @param progress gets a line of text about once a second, on the calling thread
     * @param emptyHostIds hosts that this call leaves without replicas. Unlike {@linkplain #drain drained} ones, they may get others later
     */
    public void balance(final Consumer<String> progress, final int... emptyHostIds) {
        run(progress, true, emptyHostIds);
    }

    /**
     * Like {@link #balance}, but only moves the replicas of one host to other hosts. The host may be down if its groups serve without it.
     * It gets no new replica until {@link #readmit}, even if this call fails. The cluster forgets it once it is empty and has stopped.
     */
    public void drain(final int hostId, final Consumer<String> progress) {
        if (hostId < 1) {
            throw new IllegalArgumentException("not the id of a host: host=" + hostId + "; ids begin at 1");
        }
        try (HostCalls calls = new HostCalls(config)) {
            new PlacementCalls(calls).mark(hostId, true);
        }
        run(progress, false, hostId);
    }

    /**
     * Lets a running host have replicas again: ends its drain, and joins each group that has a leader and lacks its replica on that host.
     *
     * @param progress gets a line of text after each hundred replicas, on the calling thread
     * @return number of started replicas
     */
    public int readmit(final int hostId, final Consumer<String> progress) {
        try (HostCalls calls = new HostCalls(config)) {
            return new PlacementCalls(calls).readmit(hostId, progress);
        }
    }

    /** Pauses or resumes placement, also beyond restarts. Steps that have begun go on. Fails if half of the hosts do not answer. */
    public void pausePlacement(final boolean isPaused) {
        try (HostCalls calls = new HostCalls(config)) {
            new PlacementCalls(calls).pause(isPaused);
        }
    }

    private void run(final Consumer<String> progress, final boolean spreads, final int... leaving) {
        try (HostCalls calls = new HostCalls(config)) {
            new BalanceRun(calls, parallelGroups, config.requestTimeoutNs(), progress)
                    .run(Set.copyOf(Arrays.stream(leaving).boxed().toList()), spreads);
        }
    }
}
