package io.balsa.apply.share;

import io.balsa.client.Deadlines;
import io.balsa.client.request.RequestWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** A leader as four queues, in steps of five milliseconds: the clients, the ring, the disk and the service. It asks the real policy. */
final class PressureModel {
    static final long MILLI_NS = 1_000_000;
    static final long STEP_NS = 5 * MILLI_NS;
    static final long NO_TIMEOUT = 0;
    /** As the time between two commands: the client sends whenever its window has room. */
    static final long GREEDY = 0;

    /** A session. The test may change its load at any time. */
    static final class Client {
        final long id;
        long costNs;
        long gapNs;
        long timeoutNs = NO_TIMEOUT;
        long nextNs = Long.MAX_VALUE;

        /** The commands in the log. */
        int loggedCount;
        /** The commands that were applied since the last second without any in the log. */
        int appliedCount;

        // Since the last reset of the figures.
        long answeredNs;
        int answeredCount;
        int lateCount;
        int refusedCount;
        long longestNs;

        private final RequestWindow window = new RequestWindow(128);
        private final ArrayDeque<Command> unsent = new ArrayDeque<>();
        private final ArrayDeque<Command> deferred = new ArrayDeque<>();
        private int sentCount;
        private long appliedAtNs;

        private Client(final long id) {
            this.id = id;
        }
    }

    private record Command(Client client, long costNs, long sinceNs, long deadlineNs) {}

    final List<Client> clients = new ArrayList<>();
    long nowNs;
    long syncNs = STEP_NS;
    /** The next sync takes this much longer. */
    long stallNs;
    /** The true work of the unapplied commands. */
    long loggedNs;

    /** Called after each append. */
    BiConsumer<PressureModel, Client> check = (model, client) -> {};

    private final CommandShares shares = new CommandShares(id -> true);
    private final ArrayDeque<Command> ring = new ArrayDeque<>();
    private final ArrayDeque<Command> log = new ArrayDeque<>();
    private long lastIndex;
    private long syncingIndex;
    private long syncedAtNs;
    private long commitIndex;
    private long freeAtNs;
    private long heldNs;
    private Client limited;
    private boolean isContended;

    /** Adds a client that begins at a time. */
    Client add(final long startNs, final long gapNs, final long costNs, final long timeoutNs) {
        final Client client = new Client(clients.size() + 1);
        client.nextNs = startNs;
        client.gapNs = gapNs;
        client.costNs = costNs;
        client.timeoutNs = timeoutNs;
        clients.add(client);
        return client;
    }

    /** Resets the figures of the clients, and lets time pass. */
    void run(final long lengthNs) {
        for (final Client client : clients) {
            client.answeredNs = 0;
            client.answeredCount = 0;
            client.lateCount = 0;
            client.refusedCount = 0;
            client.longestNs = 0;
        }
        for (final long endNs = nowNs + lengthNs; nowNs < endNs; nowNs += STEP_NS) {
            commit();
            apply();
            clients.forEach(this::send);
            admit();
            sync();
        }
    }

    private void commit() {
        if (commitIndex < syncingIndex && nowNs >= syncedAtNs) {
            freeAtNs = lastIndex - log.size() == commitIndex ? nowNs : freeAtNs;
            commitIndex = syncingIndex;
            shares.onCommitted(commitIndex, nowNs);
        }
    }

    private void sync() {
        if (commitIndex == syncingIndex && commitIndex < lastIndex) {
            syncingIndex = lastIndex;
            syncedAtNs = nowNs + syncNs + stallNs;
            stallNs = 0;
        }
    }

    private void apply() {
        while (lastIndex - log.size() < commitIndex && freeAtNs + log.element().costNs <= nowNs) {
            final Command command = log.remove();
            final Client client = command.client;
            freeAtNs += command.costNs;
            loggedNs -= command.costNs;
            shares.onApplied(client.id, 1, command.costNs, nowNs);
            client.loggedCount--;
            client.appliedCount++;
            client.appliedAtNs = nowNs;
            client.sentCount--;
            client.window.onAnswer(0, nowNs);
            client.longestNs = Math.max(client.longestNs, nowNs - command.sinceNs);
            if (Deadlines.leftNs(command.deadlineNs, nowNs) < 0) {
                client.lateCount++;
            } else {
                client.answeredCount++;
                client.answeredNs += command.costNs;
            }
        }
    }

    private void send(final Client client) {
        while (!client.deferred.isEmpty()) {
            client.unsent.addFirst(client.deferred.removeLast());
        }
        while (client.nextNs <= nowNs
                && (client.gapNs != GREEDY || client.unsent.size() + client.sentCount < client.window.size())) {
            final long deadlineNs = client.timeoutNs == NO_TIMEOUT ? Deadlines.NONE : nowNs + client.timeoutNs;
            client.unsent.add(new Command(client, client.costNs, nowNs, deadlineNs));
            client.nextNs += client.gapNs;
        }
        while (!client.unsent.isEmpty() && client.sentCount < client.window.size()) {
            ring.add(client.unsent.remove());
            client.sentCount++;
        }
        // As ClientConfig.leastLeftNs says.
        while (!client.unsent.isEmpty()
                && Deadlines.leftNs(client.unsent.element().deadlineNs, nowNs)
                        < Math.min(client.timeoutNs / 10 * 9, 500 * MILLI_NS)) {
            client.unsent.remove();
            client.refusedCount++;
        }
    }

    private void admit() {
        boolean hasWaited = false;
        while (!ring.isEmpty()) {
            final Command command = ring.element();
            final Client client = command.client;
            final long leftNs = Deadlines.leftNs(command.deadlineNs, nowNs);
            final boolean isLate = Decision.isLate(leftNs, shares.neededNs(client.id, nowNs), heldNs);
            if (client.deferred.isEmpty() && !isLate && shares.whyWait(client.id, nowNs) == null) {
                append(ring.remove());
                continue;
            }
            final Decision decision = client.deferred.isEmpty()
                    ? Decision.of(isLate, client.loggedCount > 0, isContended, leftNs, heldNs)
                    : Decision.DEFER;
            if (decision != Decision.REFUSE) {
                hasWaited = true;
                isContended |= limited != null && limited.id != client.id;
                limited = client;
            }
            if (decision == Decision.HOLD) {
                break;
            }
            ring.remove();
            client.sentCount--;
            if (decision == Decision.DEFER) {
                client.deferred.add(command);
                client.window.shrinkTo(client.sentCount, nowNs);
            } else {
                client.refusedCount++;
            }
        }
        heldNs = hasWaited ? heldNs + STEP_NS : 0;
        isContended &= hasWaited;
        limited = hasWaited ? limited : null;
    }

    private void append(final Command command) {
        final Client client = command.client;
        if (client.loggedCount++ == 0 && nowNs - client.appliedAtNs >= 1000 * MILLI_NS) {
            client.appliedCount = 0;
        }
        log.add(command);
        loggedNs += command.costNs;
        shares.onAppended(client.id, ++lastIndex, nowNs);
        check.accept(this, client);
    }
}
