package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.RequestRejectedException;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedEventHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills real nodes while clients draw {@link Tickets}. Without a write-ahead log, each kill loses the newest writes of the database.
 *
 * <p>The history is linearizable if each number is drawn once, and no answer is older than an answer that preceded its request.
 */
@Thorough
class CrashTest implements TypedEventHandler<Long> {
    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dnode.snapshot.entries=1000",
            "-Dnode.log.tail.entries=100",
            "-Dnode.segment.bytes=256k");

    private final AtomicLong highest = new AtomicLong();
    private final Queue<Long> drawn = new ConcurrentLinkedQueue<>();
    private final Queue<Long> events = new ConcurrentLinkedQueue<>();
    private final List<Future<?>> callers = new ArrayList<>();
    private volatile boolean isEnding;

    @Test
    void shouldApplyEachCommandAndTimerOnce(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
            throws Exception {
        check(folder, nodes -> {
            final int leader = nodes.leader();
            nodes.kill(leader);
            draw(nodes, 300);
            nodes.start(leader);
            draw(nodes, 500);

            nodes.close();
            nodes.startAll();
            nodes.await(
                    "a shorter log",
                    () -> nodes.status(1).firstIndex() > 1 && nodes.status(2).firstIndex() > 1);

            nodes.kill(3);
            IoUtil.delete(nodes.data(3).toFile(), false);
            nodes.start(3);
        });
    }

    void check(final Path folder, final Faults faults) throws Exception {
        final ExecutorService threads = Executors.newCachedThreadPool();
        try (ServiceProcesses nodes = new ServiceProcesses(folder, Tickets.class, Duration.ofMinutes(2), FLAGS);
                TypedClient<Long, String, Long> client = client(nodes.clients().events(this))) {
            nodes.startAll();
            for (int seed = 0; seed < 8; seed++) {
                final Random random = new Random(seed);
                callers.add(threads.submit(() -> call(client, random)));
            }
            draw(nodes, 300);
            faults.cause(nodes);
            draw(nodes, 300);
            isEnding = true;
            for (final Future<?> caller : callers) {
                caller.get();
            }

            final long count = drawn.size();
            nodes.await("all events", () -> events.size() >= count);
            for (final int id : ServiceProcesses.IDS) {
                final long index = nodes.status(nodes.leader()).commitIndex();
                nodes.await("node " + id, () -> nodes.status(id).appliedIndex() >= index);
                try (TypedClient<Long, String, Long> local =
                        client(nodes.clients().readFrom(nodes.address(id)))) {
                    assertThat(Stream.of("issued", "fired", "wrong").map(local::query))
                            .containsExactly(count, count, 0L);
                }
            }
            final List<Long> numbers = LongStream.rangeClosed(1, count).boxed().toList();
            assertThat(drawn.stream().sorted().toList()).isEqualTo(numbers);
            assertThat(events.stream().sorted().toList()).isEqualTo(numbers);
        } finally {
            isEnding = true;
            threads.shutdownNow();
        }
    }

    void draw(final ServiceProcesses nodes, final int count) {
        final long until = highest.get() + count;
        nodes.await(
                "ticket " + until,
                () -> highest.get() >= until || callers.stream().anyMatch(Future::isDone));
    }

    private void call(final TypedClient<Long, String, Long> client, final Random random) {
        while (!isEnding) {
            final long before = highest.get();
            final boolean reads = random.nextInt(4) == 0;
            try {
                final long number = reads ? client.query("issued") : client.command(random.nextLong(-200, 2000));
                assertThat(number).isGreaterThanOrEqualTo(reads ? before : before + 1);
                highest.accumulateAndGet(number, Math::max);
                if (!reads) {
                    drawn.add(number);
                }
            } catch (final RequestRejectedException | LeaderDiskFullException e) {
                assertThat(reads).as("a query failed: %s", e).isFalse();
            }
        }
    }

    private static TypedClient<Long, String, Long> client(final ClientConfig.Builder config) {
        return new TypedClient<>(BalsaClient.open(config.build()), Tickets.CODECS);
    }

    @Override
    public Codec<Long> eventCodec() {
        return Codec.LONG;
    }

    @Override
    public void onEvent(final long number, final Long ticket) {
        events.add(ticket);
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long lastNumber) {
        throw new AssertionError("missed events from " + firstNumber);
    }

    @Override
    public void onSessionLost() {
        throw new AssertionError("lost the session");
    }

    interface Faults {
        void cause(ServiceProcesses nodes) throws Exception;
    }
}
