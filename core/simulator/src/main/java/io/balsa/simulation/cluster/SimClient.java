package io.balsa.simulation.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.client.CommandTooLargeException;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimClock;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.safety.ExactlyOnceChecker;
import io.balsa.simulation.safety.History;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import io.balsa.simulation.service.EventCheck;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimProgram;
import io.balsa.simulation.tcp.SimTcp;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a user of the cluster. It writes, swaps and reads a few registers through a {@link PipelinedClient}, and records the results.
 *
 * <p>Threading: one thread.
 */
public final class SimClient implements ReplyHandler, ClientProcess {
    public static final String ORDER_OF_RESULTS = "results come in the order of commands";

    private static final long PING_MS = 100;
    /** Number of clients that can share a node. */
    private static final int MOST_CLIENTS = 5;

    private static final long SILENCE_MS = 300;
    /** Longer than a healthy cluster needs to answer. Clients with longer waits would not be realistic. */
    private static final long REQUEST_MS = 10_000;

    private static final long SHORT_REQUEST_MS = 1_000;
    private static final long LONGEST_WAIT_NS = 60_000_000_000L;

    private final int id;
    private final SimScheduler scheduler;
    private final SimRandom random;
    private final SimTcp network;
    private final SimSettings settings;
    private final SimLoad load;
    private final History history;
    private final Effects effects;
    private final RunTrace trace;
    private final boolean onlyReads;
    private final SimClock clock;
    private final Long2ObjectHashMap<Operation> commands = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Operation> queries = new Long2ObjectHashMap<>();
    private final UnsafeBuffer request;
    private final Runnable think = this::think;
    private final long[] lastSeen;
    private SimProgram program;
    private @Nullable PipelinedClient client;
    /** Checks the events, null if the state machines send none. */
    private @Nullable EventCheck events;

    private long leadersFound;
    private long lastAnswered;
    private boolean stopped;
    private boolean resting;

    /**
     * Creates a client.
     *
     * @param id from 1
     * @param onlyReads whether it never writes
     */
    public SimClient(
            final int id,
            final SimScheduler scheduler,
            final SimRandom random,
            final SimTcp network,
            final SimSettings settings,
            final History history,
            final Effects effects,
            final RunTrace trace,
            final boolean onlyReads) {
        this.id = id;
        this.scheduler = scheduler;
        this.random = random;
        this.network = network;
        this.settings = settings;
        load = settings.load();
        request = new UnsafeBuffer(new byte[load.clientBufferBytes()]);
        this.history = history;
        this.effects = effects;
        this.trace = trace;
        this.onlyReads = onlyReads;
        lastSeen = new long[load.registers()];
        clock = new SimClock(scheduler, random.between(-1L << 40, 1L << 40));
        program = new SimProgram(scheduler, this::work);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String host() {
        return "10.0.1." + id;
    }

    /** Starts sending requests. */
    public void start() {
        scheduler.after(random.exponential(load.thinkNs()), think);
        connect();
    }

    /** Stops sending new requests. */
    void stop() {
        stopped = true;
    }

    /** Pauses or resumes new requests. */
    public void rest(final boolean on) {
        resting = on;
    }

    /** Returns whether the cluster answers it and has answered all its requests. */
    public boolean isServed() {
        return SteppedClients.isServed(client())
                && commands.isEmpty()
                && queries.isEmpty()
                && (events == null || events.isComplete());
    }

    @Override
    public void restart() {
        program.end();
        client().close();
        startAfresh();
    }

    @Override
    public void kill() {
        program.end();
        network.leave(host());
        startAfresh();
    }

    @Override
    public void pause(final boolean on) {
        program.pause(on);
    }

    private void startAfresh() {
        commands.clear();
        queries.clear();
        program = new SimProgram(scheduler, this::work);
        connect();
    }

    private void connect() {
        leadersFound = 0;
        lastAnswered = 0;
        client = SteppedClients.pipelined(config(), this, clock, network.join(host(), program));
        program.run();
    }

    /**
     * Some clients wait for a silent leader, while others look for the next one, and some give up soon. Every second client reads from any
     * node.
     */
    private ClientConfig config() {
        final int patience = 1 + (id - 1) % 3;
        // All clients may wait for the same slow state machine. With less patience, a client would never get an answer.
        final long queueMs = settings.queryNs() / 1_000_000 * 2 * load.outstanding() * MOST_CLIENTS;
        final long factor = (long) patience * patience;
        final ClientConfig.Builder config = ClientConfig.builder()
                .members(settings.clientAddresses(random.below(settings.nodeCount())))
                .clusterId(SimSettings.CLUSTER_ID)
                .requestTimeout(Duration.ofMillis(queueMs + (patience == 2 ? SHORT_REQUEST_MS : REQUEST_MS)))
                .connectTimeout(Duration.ofMillis(factor * PING_MS))
                .pingInterval(Duration.ofMillis(factor * PING_MS))
                .silenceTimeout(Duration.ofMillis(factor * SILENCE_MS))
                .maxOutstanding(2 * load.outstanding())
                .retainedBytes(2 * load.outstanding() * load.clientBufferBytes())
                .connectionBufferBytes(load.clientBufferBytes());
        if (id % 2 == 0) {
            config.readFrom(settings.clientAddresses(random.below(settings.nodeCount())));
        }
        if (settings.hasAlarms()) {
            events = new EventCheck(settings.alarmsSince() == 0);
            config.events(events);
        }
        return config.build();
    }

    private PipelinedClient client() {
        return Objects.requireNonNull(client);
    }

    private void work() {
        client().poll(LONGEST_WAIT_NS);
        if (client().leadersFound() != leadersFound) {
            leadersFound = client().leadersFound();
            commands.values().forEach(this::show);
            queries.values().forEach(this::show);
        }
    }

    private void think() {
        if (stopped) {
            return;
        }
        scheduler.after(random.exponential(load.thinkNs()), think);
        if (!resting
                && !program.isPaused()
                && client().isConnected()
                && commands.size() + queries.size() < load.outstanding()) {
            ask();
            program.run();
        }
    }

    private void ask() {
        final int register = random.below(load.registers());
        final int choice = random.below(10);
        final Kind kind = onlyReads || choice < 4 ? Kind.READ : choice < 8 ? Kind.WRITE : Kind.SWAP;
        final ReadMode mode = kind == Kind.READ ? settings.readMode(history.nextId()) : ReadMode.LINEARIZABLE;
        final Operation operation = history.begin(id, kind, register, lastSeen[register], SimSettings.mostAgeNs(mode));
        final long sequence = kind == Kind.READ ? offerQuery(operation, mode) : offerCommand(operation);
        if (sequence < 0) {
            history.refuse(operation);
        } else {
            (kind == Kind.READ ? queries : commands).put(sequence, operation);
            show(operation);
        }
    }

    private long offerQuery(final Operation operation, final ReadMode mode) {
        request.putInt(0, operation.register(), ByteOrder.LITTLE_ENDIAN);
        return client().offerQuery(request, 0, Integer.BYTES, mode);
    }

    private long offerCommand(final Operation operation) {
        RegisterCommand.encode(
                request,
                0,
                operation.id(),
                operation.register(),
                operation.kind() == Kind.SWAP,
                operation.expected(),
                mishapOf(operation));
        try {
            return client().offerCommand(request, 0, load.commandBytes(operation.id()));
        } catch (final CommandTooLargeException e) {
            effects.on(Effect.COMMAND_TOO_LONG);
            return PipelinedClient.NOT_CONNECTED;
        }
    }

    private Mishap mishapOf(final Operation operation) {
        return settings.mishap(operation.id());
    }

    /** Reports a request or an answer to the trace. */
    @SuppressWarnings("ReferenceEquality")
    private void show(final Operation operation) {
        if (trace != RunTrace.NONE) {
            trace.onClient(scheduler.nowNs(), id, client().nodeId(), operation.text());
        }
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Operation operation = commands.remove(sequence);
        if (sequence != ++lastAnswered) {
            throw new SimViolation(
                    ORDER_OF_RESULTS,
                    "a result has overtaken that of an earlier command: sequence=" + sequence + ", expected="
                            + lastAnswered + ", status=" + status + ", " + operation);
        }
        effects.on(status);
        if (events != null
                && switch (status) {
                    case OK, QUERY_FAILED, REPLY_EVICTED, RESPONSE_TOO_LARGE -> true;
                    default -> false;
                }) {
            events.onApplied();
        }
        switch (status) {
            case OK -> {
                final long value = buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
                if (operation.kind() == Kind.WRITE || value == 1) {
                    lastSeen[operation.register()] = operation.id();
                }
                answer(operation, value);
            }
            case REPLY_EVICTED, RESPONSE_TOO_LARGE -> history.done(operation);
            case QUERY_FAILED -> onFailed(operation, buffer.getStringWithoutLengthUtf8(offset, length));
            case NOT_LEADER, SESSION_UNKNOWN, DISK_FULL, TOO_LARGE -> history.refuse(operation);
            // The operation may have been applied, or may still be applied.
            case OUTCOME_UNKNOWN -> history.onUnknown();
            default -> throw senseless(operation, status);
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Operation operation = queries.remove(sequence);
        switch (status) {
            case OK -> {
                final long value = buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
                lastSeen[operation.register()] = value;
                answer(operation, value);
            }
            case NOT_LEADER, OUTCOME_UNKNOWN, TOO_OLD -> {
                // The read has no result.
            }
            default -> throw senseless(operation, status);
        }
    }

    /** @param reason reason given by the state machine; empty if it threw an exception */
    private void onFailed(final Operation operation, final String reason) {
        final Mishap mishap = mishapOf(operation);
        if (mishap == Mishap.REJECTED && reason.equals(RegisterMachine.reasonToReject(operation.id()))) {
            history.reject(operation);
        } else if ((mishap == Mishap.THROWN || mishap == Mishap.ABANDONED) && reason.isEmpty()) {
            history.done(operation);
        } else {
            throw senseless(operation, ResponseStatus.QUERY_FAILED);
        }
    }

    private void answer(final Operation operation, final long value) {
        history.answer(operation, value);
        show(operation);
    }

    private static SimViolation senseless(final Operation operation, final ResponseStatus status) {
        return new SimViolation(
                ExactlyOnceChecker.PROPERTY,
                "a client is told what cannot be of its request: status=" + status + ", " + operation);
    }
}
