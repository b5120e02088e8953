package io.balsa.simulation.pressure;

import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** A program with one client. It sends commands, queries and long polls, each at its own rate, and measures their results. */
final class LoadedCaller implements ReplyHandler {
    /** As a rate: as fast as the client accepts requests. */
    static final int GREEDY = 1_000_000_000;

    final Calls commands = new Calls();
    final Calls queries = new Calls();
    final Calls polls = new Calls();
    final Map<ResponseStatus, Integer> failures = new EnumMap<>(ResponseStatus.class);
    final PipelinedClient client;
    final UnsafeBuffer request = new UnsafeBuffer(new byte[2 * Long.BYTES]);

    boolean isPaused;

    private final NanoClock clock;
    private long busyUntilNs;

    LoadedCaller(final NanoClock clock, final Function<LoadedCaller, PipelinedClient> opener) {
        this.clock = clock;
        client = opener.apply(this);
    }

    /** Returns the time of this program, which is ahead while it works. */
    long nowNs() {
        return Math.max(busyUntilNs, clock.nanoTime());
    }

    void spend(final long workNs) {
        busyUntilNs = nowNs() + workNs;
    }

    void step() {
        if (isPaused || busyUntilNs > clock.nanoTime()) {
            return;
        }
        commands.offer();
        polls.offer();
        queries.offer();
        client.poll();
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        commands.onResult(sequence, status);
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        (polls.startsNs.containsKey(sequence) ? polls : queries).onResult(sequence, status);
    }

    /** One kind of request. */
    final class Calls {
        int mostOpen = Integer.MAX_VALUE;
        long answered;
        /** The work of the answered requests. */
        long workedNs;

        private final Long2LongHashMap startsNs = new Long2LongHashMap(Long.MIN_VALUE);
        private final Long2LongHashMap worksNs = new Long2LongHashMap(Long.MIN_VALUE);
        private LongUnaryOperator workNs;
        private long gapNs;
        private long dueNs = Long.MAX_VALUE;
        private long number = 1;
        private long longestNs;

        /** @param work returns the nanoseconds that the request with a number takes */
        void send(final double perSecond, final LongUnaryOperator work) {
            workNs = work;
            gapNs = (long) (GREEDY / perSecond);
            dueNs = clock.nanoTime();
        }

        void stop() {
            dueNs = Long.MAX_VALUE;
        }

        void resetFigures() {
            answered = 0;
            workedNs = 0;
            longestNs = 0;
        }

        /** Returns the longest time from the plan of a request to its result, or until now if it has none. */
        long longestMs() {
            final long oldestNs = startsNs.values().stream().reduce(dueNs, Math::min);
            return Math.max(longestNs, clock.nanoTime() - oldestNs) / 1_000_000;
        }

        private void offer() {
            for (; dueNs <= clock.nanoTime() && startsNs.size() < mostOpen; dueNs += gapNs) {
                request.putLong(LoadedMember.WORK_OFFSET, workNs.applyAsLong(number));
                request.putLong(LoadedMember.NUMBER_OFFSET, number);
                final long sequence = this == commands
                        ? client.offerCommand(request, 0, request.capacity())
                        : client.offerQuery(request, 0, request.capacity());
                if (sequence < 0) {
                    return;
                }
                startsNs.put(sequence, dueNs);
                worksNs.put(sequence, workNs.applyAsLong(number++));
            }
        }

        private void onResult(final long sequence, final ResponseStatus status) {
            longestNs = Math.max(longestNs, clock.nanoTime() - startsNs.remove(sequence));
            final long ownWorkNs = worksNs.remove(sequence);
            if (status == ResponseStatus.OK) {
                answered++;
                workedNs += ownWorkNs;
            } else {
                failures.merge(status, 1, Integer::sum);
            }
        }
    }
}
