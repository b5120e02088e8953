package io.balsa.simulation.groups;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseLostException;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.GroupClientProcess;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.safety.History;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import io.balsa.simulation.settings.SimSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A process with one {@link GroupClient}. It keeps a few groups busy, so that the shared log moves on while the other groups rest. It learns
 * of a split when a group names another owner of a register.
 *
 * <p>Threading: one thread.
 */
final class GroupCaller {
    private static final double THINK_NS = 8_000_000;
    private static final long BUSY_PERIOD_NS = 1_500_000_000L;
    private static final double OTHER_GROUPS = 0.005;
    private static final double READS = 0.4;
    private static final int MOST_OUTSTANDING = 8;
    private static final int MOST_PADDING_BYTES = 480;

    private final int id;
    private final SimCluster cluster;
    private final GroupTable groups;
    private final SimRandom random;
    private final int[] owners = new int[RangeMachine.REGISTERS];
    private final Set<Operation> outstanding = new HashSet<>();
    private final Set<Integer> unread = new TreeSet<>();
    /** The id of the last write that has ended, by the client that has sent it. */
    private final Map<BalsaClient, Long> lastEnded = new HashMap<>();

    private final GroupClientProcess process;
    private boolean isStopped;
    private String lastProblem = "none";

    GroupCaller(final int id, final SimCluster cluster, final GroupTable groups) {
        this.groups = groups;
        this.id = id;
        this.cluster = cluster;
        random = cluster.random("group caller", id);
        Arrays.setAll(owners, register -> register / RangeMachine.REGISTERS_PER_GROUP);
        process = new GroupClientProcess(cluster, id, this::config, life -> {
            outstanding.clear();
            cluster.scheduler().after(0, life::run);
        });
    }

    ClientProcess process() {
        return process;
    }

    private ClientConfig config() {
        return ClientConfig.builder()
                .members(cluster.settings()
                        .clientAddresses(random.below(cluster.machines().size())))
                .requestTimeout(Duration.ofSeconds(id))
                .connectTimeout(Duration.ofMillis(100L * id))
                .pingInterval(Duration.ofMillis(100L * id))
                .silenceTimeout(Duration.ofMillis(300L * id))
                .build();
    }

    /** Sends requests, now and until {@link #stop}. */
    void run() {
        if (isStopped) {
            return;
        }
        cluster.scheduler().after(random.exponential(THINK_NS), this::run);
        if (!process.life().isPaused() && outstanding.size() < MOST_OUTSTANDING) {
            ask(random.happens(READS) ? Kind.READ : Kind.WRITE, nextRegister());
        }
    }

    /** All callers use the same two of the first ranges for a while. */
    private int nextRegister() {
        final int period = (int) (cluster.scheduler().nowNs() / BUSY_PERIOD_NS);
        final int first = cluster.random("busy registers", period).below(owners.length);
        return (first + random.below(random.happens(OTHER_GROUPS) ? owners.length : RangeMachine.REGISTERS_PER_GROUP))
                % owners.length;
    }

    void stop() {
        isStopped = true;
    }

    /** @param number unique in the run, from 1 */
    void split(final int number) {
        final int register = nextRegister();
        split(register, number * RangeMachine.FIRST_GROUPS + register / RangeMachine.REGISTERS_PER_GROUP);
    }

    void splitInto(final int usedId) {
        split(nextRegister(), usedId);
    }

    private void split(final int register, final int childId) {
        final CompletableFuture<byte[]> unused =
                process.life().client().group(owners[register]).commandAsync(RangeMachine.split(register, childId));
        process.life().run();
    }

    /** Reads each register, so that the history shows a lost write. */
    void readAll() {
        IntStream.range(0, owners.length).forEach(unread::add);
        List.copyOf(unread).forEach(register -> ask(Kind.READ, register));
    }

    /** Returns what the caller still waits for, or null. */
    @Nullable
    String awaited() {
        return outstanding.isEmpty() && unread.isEmpty()
                ? null
                : "client=" + id + " waits: requests=" + outstanding.size() + ", unread=" + unread + ", last problem="
                        + lastProblem;
    }

    private void ask(final Kind kind, final int register) {
        final SimGroup owner = groups.heirOf(owners[register], register);
        if (owner == null) {
            unread.remove(register);
            return;
        }
        owners[register] = owner.id();
        final History history = cluster.history();
        final ReadMode mode =
                kind == Kind.READ && !isStopped ? cluster.settings().readMode(history.nextId()) : ReadMode.LINEARIZABLE;
        final Operation operation = history.begin(id, kind, register, 0, SimSettings.mostAgeNs(mode));
        final int groupId = owners[register];
        final byte[] request = RangeMachine.request(register, operation.id(), random.below(MOST_PADDING_BYTES));
        final BalsaClient client = process.life().client().group(groupId);
        outstanding.add(operation);
        // A future would swallow the violation that a checker throws.
        final CompletableFuture<byte[]> unused = (kind == Kind.READ
                        ? client.queryAsync(request, mode)
                        : client.commandAsync(request))
                .whenComplete((response, problem) -> cluster.scheduler().after(0, () -> {
                    outstanding.remove(operation);
                    if (kind != Kind.READ) {
                        checkOrder(client, operation);
                    }
                    if (problem == null) {
                        onAnswer(operation, groupId, new UnsafeBuffer(response));
                    } else {
                        onProblem(operation, problem);
                    }
                }));
        process.life().run();
    }

    private void checkOrder(final BalsaClient client, final Operation operation) {
        final Long before = lastEnded.put(client, operation.id());
        if (before != null && before > operation.id()) {
            throw new SimViolation(
                    SimClient.ORDER_OF_RESULTS,
                    "a write has ended after a later one: later=" + before + ", " + operation);
        }
    }

    private void onAnswer(final Operation operation, final int groupId, final UnsafeBuffer response) {
        final int register = operation.register();
        owners[register] = (int) response.getLong(0);
        if (owners[register] == groupId) {
            cluster.history().answer(operation, operation.kind() == Kind.READ ? response.getLong(Long.BYTES) : 1);
            unread.remove(register);
        } else {
            cluster.history().refuse(operation);
            ask(operation.kind(), register);
        }
    }

    private void onProblem(final Operation operation, final Throwable problem) {
        lastProblem = problem.toString();
        if (!(problem instanceof ClientException)) {
            throw SimViolation.unexpected(problem);
        }
        // A lost response may have named another owner, so it does not prove that the write was made.
        if (problem instanceof IndeterminateOutcomeException || problem instanceof ResponseLostException) {
            cluster.history().onUnknown();
        } else {
            cluster.history().refuse(operation);
        }
    }
}
