package io.balsa.simulation.cluster;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.ResponseLostException;
import io.balsa.client.SteppedClients;
import io.balsa.client.SteppedClients.SteppedCalls;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.safety.History;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.RegisterCommand;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimProgram;
import io.balsa.simulation.tcp.SimTcp;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a thread that uses a {@link BalsaClient}. It waits for one answer after another, or gives up, and writes the next request into
 * the same array. It starts before there is a leader. Sometimes it closes the client from a callback and creates a new one.
 *
 * <p>Some callers live in the process of a node, and reach that node through memory. They get a new client soon after it has started again.
 *
 * <p>Threading: one thread.
 */
final class SimCaller {
    /** Client number of all callers in the history. */
    private static final int ID = 0;

    private static final double THINK_NS = 5_000_000;
    private static final double PATIENCE_NS = 20_000_000;
    private static final double IMPATIENT = 0.3;
    private static final double CLOSES = 0.01;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    /** More requests than it can send before the first one times out. Otherwise, the thread would have to wait. */
    private static final int PLACES = 1 << 10;

    private final int number;
    private final SimScheduler scheduler;
    private final SimRandom random;
    private final SimTcp network;
    private final SimSettings settings;
    private final History history;
    private final @Nullable SimMachine host;
    private final Runnable ask = this::ask;
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[RegisterCommand.LENGTH]);
    private final long[] lastSeen;
    private SimProgram program;
    private SteppedCalls calls;
    /** The node that the current client reaches through memory. */
    private @Nullable SteppedNode localNode;

    private boolean stopped;

    /**
     * Creates a caller.
     *
     * @param number from 1
     * @param host the machine in whose node the caller lives; null for a process of its own
     */
    SimCaller(
            final int number,
            final SimScheduler scheduler,
            final SimRandom random,
            final SimTcp network,
            final SimSettings settings,
            final History history,
            final @Nullable SimMachine host) {
        this.host = host;
        this.number = number;
        this.scheduler = scheduler;
        this.random = random;
        this.network = network;
        this.settings = settings;
        this.history = history;
        lastSeen = new long[settings.load().registers()];
        program = new SimProgram(scheduler, this::work);
        calls = open();
    }

    /** Starts sending requests. */
    void start() {
        program.run();
        scheduler.after(random.exponential(THINK_NS), ask);
    }

    /** Stops sending new requests. */
    void stop() {
        stopped = true;
    }

    private SteppedCalls open() {
        final ClientConfig.Builder builder = ClientConfig.builder();
        localNode = runningNode();
        if (localNode != null) {
            builder.node(localNode.node());
        }
        final ClientConfig config = builder.members(settings.clientAddresses(random.below(settings.nodeCount())))
                .requestTimeout(REQUEST_TIMEOUT)
                .maxOutstanding(PLACES)
                .build();
        return SteppedClients.calling(config, scheduler::nowNs, network.join("10.0.3." + number, program));
    }

    private @Nullable SteppedNode runningNode() {
        return host == null ? null : host.node();
    }

    private void work() {
        if (!calls.step()) {
            program.end();
            program = new SimProgram(scheduler, this::work);
            calls = open();
            scheduler.after(0, program::run);
        }
    }

    private void ask() {
        if (stopped) {
            return;
        }
        final int register = random.below(lastSeen.length);
        final Kind kind = random.happens(0.4) ? Kind.READ : Kind.WRITE;
        final Operation operation = history.begin(ID, kind, register, lastSeen[register]);
        final BalsaClient client = calls.client();
        final boolean closes = random.happens(CLOSES) || runningNode() != localNode;
        final CompletableFuture<byte[]> answer;
        if (kind == Kind.READ) {
            request.putInt(0, register, ByteOrder.LITTLE_ENDIAN);
            answer = client.queryAsync(request.byteArray());
        } else {
            RegisterCommand.encode(request, 0, operation.id(), register, false, 0, Mishap.NONE);
            answer = client.commandAsync(request.byteArray());
        }
        final CompletableFuture<byte[]> told = answer.whenComplete((response, problem) -> {
            onEnd(operation, response, problem);
            scheduler.after(random.exponential(THINK_NS), ask);
            if (closes) {
                client.close();
            }
        });
        if (random.happens(IMPATIENT)) {
            scheduler.after(random.exponential(PATIENCE_NS), () -> giveUp(answer, told));
        }
    }

    private static void giveUp(final CompletableFuture<byte[]> answer, final CompletableFuture<byte[]> told) {
        if (!told.isDone()) {
            answer.cancel(true);
        }
    }

    private void onEnd(final Operation operation, final byte @Nullable [] response, final @Nullable Throwable problem) {
        if (response != null) {
            final long value = new UnsafeBuffer(response).getLong(0, ByteOrder.LITTLE_ENDIAN);
            lastSeen[operation.register()] = operation.kind() == Kind.READ ? value : operation.id();
            history.answer(operation, value);
        } else if (operation.kind() != Kind.READ && problem instanceof ClientException) {
            if (problem instanceof ResponseLostException) {
                history.done(operation);
            } else if (!(problem instanceof IndeterminateOutcomeException)) {
                history.refuse(operation);
            }
        }
    }
}
