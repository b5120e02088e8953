package io.balsa.bench.store;

import com.sun.management.ThreadMXBean;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Calls a store without a node, and measures each call. A rejected request throws an exception. Threading: one thread. */
final class MeteredStore implements ResponseWriter, AutoCloseable {
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    final KvStateMachine machine = new KvStateMachine();

    private final SteppedTimers timers = new SteppedTimers();
    private final UnsafeBuffer response;
    private int responseLength;
    private long index;
    private long steps;
    private long totalNs;
    private long longestNs;
    private long mostHeapBytes;

    private record Command(
            long index,
            long term,
            long sessionId,
            int version,
            long timeMs,
            DirectBuffer buffer,
            int offset,
            int length)
            implements CommittedCommand {}

    MeteredStore(final int responseBytes) {
        response = new UnsafeBuffer(new byte[responseBytes]);
        machine.useTimers(timers);
        // As in a node, so that the quick hash is the newest one.
        machine.stateGuard();
    }

    /** Sends {@code count} requests, and returns their cost. */
    Cost measure(final String name, final int count, final IntConsumer request) {
        steps = 0;
        totalNs = 0;
        longestNs = 0;
        mostHeapBytes = 0;
        for (int i = 0; i < count; i++) {
            request.accept(i);
        }
        return new Cost(
                name, totalNs / 1e6 / count, steps / count, longestNs / 1e6, mostHeapBytes, machine.reservedBytes());
    }

    byte[] command(final byte[] bytes) {
        index++;
        final Command command = new Command(
                index,
                1,
                1,
                KvRequestLayout.COMMAND_VERSION,
                timers.timeMs(),
                new UnsafeBuffer(bytes),
                0,
                bytes.length);
        step(() -> machine.apply(command, this));
        machine.onBatchEnd(index);
        return checkedResponse();
    }

    byte[] query(final byte[] bytes) {
        final UnsafeBuffer query = new UnsafeBuffer(bytes);
        step(() -> machine.query(query, 0, bytes.length, this));
        return checkedResponse();
    }

    void advance(final long durationMs) {
        timers.advance(durationMs, (id, expiryMs) -> step(() -> machine.onTimer(id, expiryMs)));
    }

    void step(final Runnable call) {
        final long heapBefore = THREADS.getCurrentThreadAllocatedBytes();
        final long startNs = THREADS.getCurrentThreadCpuTime();
        call.run();
        final long tookNs = THREADS.getCurrentThreadCpuTime() - startNs;
        mostHeapBytes = Math.max(mostHeapBytes, THREADS.getCurrentThreadAllocatedBytes() - heapBefore);
        longestNs = Math.max(longestNs, tookNs);
        totalNs += tookNs;
        steps++;
    }

    private byte[] checkedResponse() {
        final byte[] bytes = Arrays.copyOf(response.byteArray(), responseLength);
        KvResponses.revision(bytes);
        return bytes;
    }

    @Override
    public MutableDirectBuffer buffer() {
        return response;
    }

    @Override
    public int capacity() {
        return response.capacity();
    }

    @Override
    public void length(final int length) {
        responseLength = length;
    }

    @Override
    public void close() {
        machine.close();
    }
}
