package io.balsa.faults.registers;

import io.balsa.client.ClientException;
import io.balsa.faults.hard.Outcome;
import io.balsa.faults.run.Patience;
import io.balsa.faults.run.Site;
import io.balsa.rig.Background;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The callers of a run, and the checks of what they and the servers report. Threading: any. */
final class RegisterWork implements AutoCloseable {
    private static final int CALLERS_OF_A_CLIENT = 4;
    /** The callers hurry into each fault, and are slow otherwise. So the history of an hour fits into memory. */
    private static final int HURRIED_CALLS = 1_500;

    private static final long PAUSE_MS = 20;

    private final Site site;
    private final int serverCount;
    private final List<RegisterClient> clients = new ArrayList<>();
    private final List<ThreadCaller> callers = new ArrayList<>();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private final Checkers ofAll;
    private final Map<Integer, Checkers> ofGroups = new HashMap<>();
    private final AtomicLong operationIds = new AtomicLong();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong lastWriteBeginNs = new AtomicLong(System.nanoTime());
    private volatile long hurriedUntilId;
    private volatile boolean isClosed;
    private @Nullable SimViolation violation;

    RegisterWork(final Site site) {
        this.site = site;
        serverCount = site.servers().size();
        ofAll = new Checkers(serverCount);
    }

    /** Starts the callers of a client. */
    void add(final RegisterClient client) {
        clients.add(client);
        for (int i = 0; i < CALLERS_OF_A_CLIENT; i++) {
            final int number = callers.size() + 1;
            callers.add(new ThreadCaller(number, client, this, site.random("caller", number)));
            threads.add(Background.run(callers.get(number - 1)));
        }
    }

    long nextOperationId() {
        return operationIds.incrementAndGet();
    }

    void hurry() {
        hurriedUntilId = operationIds.get() + HURRIED_CALLS;
    }

    void pace() {
        Patience.letPass(operationIds.get() < hurriedUntilId ? 0 : PAUSE_MS);
    }

    void onError(final Operation operation, final ClientException error) {
        site.judge().onCall(operation.invokedNs(), System.nanoTime(), Outcome.of(error), error.toString());
    }

    void onAnswered(final Operation operation) {
        site.judge().onCall(operation.invokedNs(), System.nanoTime(), Outcome.ANSWERED, "");
        answered.incrementAndGet();
        if (operation.kind() != Kind.READ) {
            lastWriteBeginNs.accumulateAndGet(operation.invokedNs(), Math::max);
        }
    }

    long answered() {
        return answered.get();
    }

    synchronized void onApplied(final int nodeId, final AppliedCommand command) {
        try {
            ofGroups.computeIfAbsent(command.groupId(), id -> new Checkers(serverCount))
                    .stateMachineSafety()
                    .onApplied(nodeId, command.index(), command.hash());
            if (command.operationId() != 0) {
                ofAll.exactlyOnce()
                        .onApplied(
                                nodeId,
                                command.operationId(),
                                (long) command.groupId() << Integer.SIZE | command.index());
            }
        } catch (final SimViolation e) {
            violation = violation == null ? e : violation;
        }
    }

    private synchronized void requireNoViolation() {
        if (violation != null) {
            throw violation;
        }
        threads.forEach(thread -> thread.getNow(null));
    }

    boolean hasWriteSince(final long timeNs) {
        requireNoViolation();
        return lastWriteBeginNs.get() > timeNs;
    }

    /** Lets each caller read and write each register once more. */
    void finish() {
        callers.forEach(ThreadCaller::end);
        Patience.await(
                "all callers are answered",
                () -> threads.stream().allMatch(CompletableFuture::isDone) ? "" : "see the logs");
        close();
    }

    List<Operation> operations() {
        return callers.stream()
                .flatMap(caller -> caller.operations().stream())
                .sorted(Comparator.comparingLong(Operation::invokedNs))
                .toList();
    }

    /** All servers must have ended. */
    synchronized void check() {
        requireNoViolation();
        final List<Operation> operations = operations();
        for (final Operation operation : operations) {
            if (operation.kind() != Kind.READ && operation.isRefused()) {
                ofAll.exactlyOnce().onRefused(operation.clientId(), operation.id());
            } else if (operation.kind() != Kind.READ && operation.isAnswered()) {
                ofAll.exactlyOnce().onAcknowledged(operation.clientId(), operation.id());
            }
        }
        LinearizabilityChecker.check(operations);
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        callers.forEach(ThreadCaller::end);
        clients.forEach(RegisterClient::close);
    }
}
