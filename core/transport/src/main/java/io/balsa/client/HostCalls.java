package io.balsa.client;

import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.client.hosts.HostPage;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.codec.ClientFrame;
import io.balsa.link.MemberAddress;
import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Sends calls to hosts, and keeps the connections for later calls. This class is internal. Threading: any thread; the calls block. */
public final class HostCalls implements AutoCloseable {
    private static final Duration FIRST_ANSWER_TIMEOUT = Duration.ofSeconds(3);
    private static final long PAUSE_MS = 100;

    private final ClientConfig config;
    private final Duration timeout;
    private final Map<String, Queue<StatusProbe>> idle = new ConcurrentHashMap<>();

    /** Without a configured id, the first host decides. Hosts of two clusters must never end up in one plan. */
    private volatile long clusterId;

    /** Creates an instance without connections. */
    public HostCalls(final ClientConfig config) {
        this.config = config;
        clusterId = config.clusterId();
        timeout = Duration.ofNanos(config.requestTimeoutNs());
    }

    /** Asks the configured hosts, and the hosts that they know, for their replicas in a range of groups. */
    HostSurvey survey(final int firstId, final int lastId) {
        return survey(firstId, lastId, Set.of());
    }

    /** @param goneIds hosts that are not reported if they are silent */
    public HostSurvey survey(final int firstId, final int lastId, final Set<Integer> goneIds) {
        final HostSurvey first = surveyOnce(firstId, lastId, goneIds);
        // The hosts are asked one after the other, so a group that is new or moves can look lost once.
        return first.unseenGroups().values().stream().anyMatch(first::answersAny)
                ? surveyOnce(firstId, lastId, goneIds).confirmedBy(first)
                : first;
    }

    private HostSurvey surveyOnce(final int firstId, final int lastId, final Set<Integer> goneIds) {
        final Set<Integer> keeperIds = new TreeSet<>();
        Inventory inventory = Inventory.EMPTY;
        final Map<Integer, HostStatus> reports = new TreeMap<>();
        final Map<String, String> silent = new LinkedHashMap<>();
        final Map<String, Integer> expectedIds = new HashMap<>();
        config.members().forEach(member -> expectedIds.put(member.toString(), 0));
        final Queue<String> addresses = new ArrayDeque<>(
                config.members().stream().map(MemberAddress::toString).toList());
        while (!addresses.isEmpty()) {
            final String address = addresses.remove();
            if (reports.containsKey(expectedIds.getOrDefault(address, 0))) {
                continue;
            }
            // A new connection, because its welcome lists the hosts of this moment.
            try (StatusProbe probe = open(address)) {
                final HostStatus report = list(probe, address, firstId, lastId);
                final Inventory merged =
                        mergeFrom(call -> probe.askHost(call.encode(), timeout), inventory, firstId, lastId);
                if (merged != null) {
                    inventory = merged;
                    keeperIds.add(report.hostId());
                }
                reports.put(report.hostId(), report);
                clusterId = probe.foundClusterId();
                probe.otherMembers().forEach((id, other) -> {
                    if (expectedIds.put(other, id) == null) {
                        addresses.add(other);
                    }
                });
            } catch (final ClientException e) {
                checkInterrupt();
                silent.put(address, String.valueOf(e.getMessage()));
            }
        }
        if (reports.isEmpty()) {
            throw new ClientException("no host answers: " + String.join(", ", silent.values())
                    + "; check that these are the client ports of running hosts");
        }
        if (!keeperIds.isEmpty()
                && silent.keySet().stream().anyMatch(address -> expectedIds.getOrDefault(address, 0) == 0)) {
            // The caller may still name a host that was drained.
            final HostSurvey found = new HostSurvey(reports.values(), List.of());
            final HostCall call = new HostCall.ListGone();
            keeperIds.forEach(id -> new String(askIfKnown(found, id, call), StandardCharsets.UTF_8)
                    .lines()
                    .filter(address -> expectedIds.getOrDefault(address, 0) == 0)
                    .forEach(silent::remove));
        }
        return new HostSurvey(
                reports.values(),
                silent.entrySet().stream()
                        .filter(each -> expectedIds.getOrDefault(each.getKey(), 0) == 0)
                        .map(Map.Entry::getValue)
                        .toList(),
                describeSilent(reports.keySet(), silent, expectedIds, inventory, goneIds),
                inventory,
                keeperIds);
    }

    /**
     * Returns a message for each host that should have answered. Another host may have answered at its address.
     *
     * @param failures the reasons by address
     * @param expectedIds the ids by address, 0 if unknown
     */
    static Map<Integer, String> describeSilent(
            final Set<Integer> answeringIds,
            final Map<String, String> failures,
            final Map<String, Integer> expectedIds,
            final Inventory inventory,
            final Set<Integer> goneIds) {
        final Map<Integer, String> reasons = new TreeMap<>();
        inventory.hostIds().filter(inventory::holdsAny).forEach(id -> reasons.put(id, ""));
        failures.forEach((address, reason) -> {
            final int id = expectedIds.getOrDefault(address, 0);
            if (id != 0 && (inventory.holdsAny(id) || !inventory.isDrained(id))) {
                reasons.put(id, ": " + reason);
            }
        });
        reasons.keySet().removeIf(id -> goneIds.contains(id) || answeringIds.contains(id));
        reasons.replaceAll((id, reason) -> "host " + id + " does not answer" + reason);
        return reasons;
    }

    /** Adds a host's copy to an inventory. Returns null if the host refuses. */
    static @Nullable Inventory mergeFrom(
            final Function<HostCall, Answer> host, final Inventory known, final int firstId, final int lastId) {
        Inventory merged = known;
        for (HostCall.ReadRows call = known.firstCall(firstId, lastId); ; ) {
            final Answer answer = host.apply(call);
            if (answer.status() != ResponseStatus.OK) {
                return null;
            }
            final Inventory page = Inventory.decode(answer.body());
            if (page.isEmpty()) {
                return merged;
            }
            merged = merged.merge(page);
            call = page.nextCall(call);
        }
    }

    /** Like {@link #change}, but returns no bytes if the host has stopped. */
    byte[] askIfKnown(final HostSurvey survey, final int hostId, final HostCall call) {
        try {
            return change(survey, hostId, call);
        } catch (final RequestRejectedException e) {
            throw e;
        } catch (final ClientException e) {
            checkInterrupt();
            return new byte[0];
        }
    }

    static HostStatus decode(final String address, final byte[] page) {
        try {
            return HostPage.decode(address, page);
        } catch (final BufferUnderflowException e) {
            throw new ClientException("the host is too old, because its report lacks fields: address=" + address
                    + "; upgrade the whole cluster to 1f54746 first");
        }
    }

    private HostStatus list(final StatusProbe probe, final String address, final int firstId, final int lastId) {
        final List<ReplicaReport> replicas = new ArrayList<>();
        long nextId = firstId;
        HostStatus page;
        do {
            final HostCall call =
                    new HostCall.ListReplicas((int) nextId, (int) Math.min(CallFrame.MAX_COUNT, lastId - nextId + 1));
            final boolean isShort = nextId == firstId && FIRST_ANSWER_TIMEOUT.compareTo(timeout) < 0;
            page = decode(
                    address, bodyOf(address, probe.askHost(call.encode(), isShort ? FIRST_ANSWER_TIMEOUT : timeout)));
            replicas.addAll(page.replicas());
            nextId = page.replicas().isEmpty()
                    ? Long.MAX_VALUE
                    : replicas.get(replicas.size() - 1).groupId() + 1L;
        } while (nextId <= lastId);
        replicas.removeIf(replica -> replica.groupId() > lastId);
        return page.with(probe.answeringAddress(), replicas);
    }

    /**
     * Sends a change and waits for its end. That may take longer than the timeout, as long as the host reports that a change is running. The
     * host ends a change that makes no progress.
     */
    byte[] change(final HostSurvey survey, final int hostId, final HostCall call) {
        return send(survey, hostId, call.encode(), () -> {});
    }

    /** Like {@link #change}, with a thread and a connection of its own. So the caller need not wait for it. */
    CompletableFuture<byte[]> beginChange(final HostSurvey survey, final int hostId, final HostCall call) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (HostCalls own = new HostCalls(config)) {
                        own.clusterId = clusterId;
                        return own.change(survey, hostId, call);
                    }
                },
                task -> {
                    final Thread thread = ToolEnvironment.current().newThread(task, "balsa-admin");
                    thread.setDaemon(true);
                    thread.start();
                });
    }

    /** Waits for a future, and throws its {@link ClientException} without a wrapper. */
    static void await(final CompletableFuture<?> future) {
        try {
            future.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof ClientException cause ? cause : e;
        }
    }

    /** Like {@link #change}, for an encoded call. Runs a task each time the host has not finished yet. */
    public byte[] send(final HostSurvey survey, final int hostId, final byte[] call, final Runnable onDelay) {
        final String address = addressOf(survey, hostId);
        final Queue<StatusProbe> probes = idle.computeIfAbsent(address, any -> new ConcurrentLinkedQueue<>());
        final StatusProbe probe = Objects.requireNonNullElseGet(probes.poll(), () -> open(address));
        try {
            Answer answer;
            try {
                answer = probe.askHost(call, timeout);
            } catch (final ClientException e) {
                // Tolerate only one timeout. A repeated call restarts a change that has failed, so this could go on
                // forever.
                checkInterrupt();
                answer = probe.askHost(call, timeout);
            }
            while (answer.status() == ResponseStatus.CHANGE_DELAYED) {
                onDelay.run();
                pause();
                answer = probe.askHost(call, timeout);
            }
            return bodyOf(address, answer);
        } finally {
            probes.add(probe);
        }
    }

    /** Returns the client address of a host, or fails if the host has not answered. */
    public static String addressOf(final HostSurvey survey, final int hostId) {
        final HostStatus host = survey.hosts().get(hostId);
        if (host == null) {
            throw new ClientException("the host does not answer: host=" + hostId + ", hosts found="
                    + survey.hosts().keySet() + "; start it, and give its client address, too");
        }
        return host.address();
    }

    private static byte[] bodyOf(final String address, final Answer answer) {
        return switch (answer.status()) {
            case OK -> answer.body();
            case CHANGE_REFUSED -> throw new RequestRejectedException("rejected by " + address + ": " + answer.text());
            default -> throw new ClientException("failed at " + address + ": " + answer.text());
        };
    }

    private StatusProbe open(final String address) {
        final StatusProbe probe = StatusProbe.of(address, clusterId, config.sockets());
        probe.group(ClientFrame.HOST);
        return probe;
    }

    /** Opens a probe that the caller must close. Without credentials, it has those of the settings. */
    public StatusProbe probe(final String address, final byte @Nullable [] credentials) {
        final StatusProbe probe = open(address);
        probe.credentials(credentials == null ? config.credentials() : credentials);
        return probe;
    }

    /** Returns the request timeout. */
    public Duration timeout() {
        return timeout;
    }

    static void pause() {
        pause(PAUSE_MS);
    }

    /** Waits between two attempts. Fails if the thread is interrupted. */
    public static void pause(final long pauseMs) {
        ToolEnvironment.current().sleep(TimeUnit.MILLISECONDS.toNanos(pauseMs));
        checkInterrupt();
    }

    static void checkInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw new ClientException("interrupted; the hosts complete the changes that they have begun");
        }
    }

    @Override
    public void close() {
        idle.values().forEach(CloseHelper::closeAll);
    }
}
