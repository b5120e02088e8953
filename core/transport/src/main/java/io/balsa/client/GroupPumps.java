package io.balsa.client;

import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.collections.ArrayListUtil;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The work of a {@link GroupClient}'s thread. It steps the {@link RequestPump} of each group that has a new request, a message or a due
 * timeout. An idle group costs no time, except that it follows a new leader once, so that the leader keeps its session.
 *
 * <p>Threading: one thread calls {@link #run}, or {@link #step} repeatedly. Any thread calls {@link #add}, {@link #clusterId} and {@link #close}.
 */
final class GroupPumps implements Runnable {
    /** Time after which an idle group releases its large buffers. */
    private static final long TRIM_NS = TimeUnit.SECONDS.toNanos(5);

    /** Time after which an idle group looks for a lost leader. Until then, the elections and the groups with requests go first. */
    private static final long FOLLOW_NS = TimeUnit.MILLISECONDS.toNanos(1200);

    /** Shortest time between two searches for due timeouts. A search visits all groups that were used recently. */
    private static final long SCAN_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Number of steps after which the requests are sent, so that the hosts can work while the other groups are stepped. */
    private static final int STEPS_PER_FLUSH = 256;

    private static final AtomicIntegerFieldUpdater<Seat> IS_READY =
            AtomicIntegerFieldUpdater.newUpdater(Seat.class, "isReady");

    private final NanoClock clock;
    private final ClientWiring wiring;
    private final HostConnections hosts;

    /** Guarded by itself. */
    private final Set<Seat> seats = new LinkedHashSet<>();

    /** The newest of the seats that need a step. They are linked by {@link Seat#next}. */
    private final AtomicReference<@Nullable Seat> ready = new AtomicReference<>();

    private final ArrayList<Seat> timed = new ArrayList<>();
    private long scanNs;
    private long nowNs;
    private volatile boolean isWaiting;
    private volatile boolean closed;

    GroupPumps(final ClientConfig config, final NanoClock clock, final SelectorProvider sockets) {
        this.clock = clock;
        wiring = ClientWiring.open(config, sockets);
        hosts = new HostConnections(config, wiring);
        scanNs = clock.nanoTime();
    }

    /**
     * Adds the pump of a group. After {@link #close}, the pump fails all requests.
     *
     * @param onUnused is called when the pump has been idle for a while, and has no connection
     */
    RequestPump add(final ClientConfig config, final Consumer<RequestPump> onUnused) {
        final Seat seat = new Seat(config, onUnused);
        synchronized (seats) {
            if (closed) {
                seat.finish();
            } else {
                seats.add(seat);
            }
        }
        if (config.eventHandler() != null) {
            seat.run();
        }
        return seat.pump;
    }

    long clusterId() {
        return wiring.cluster().id();
    }

    void close() {
        closed = true;
        wiring.wakeUp().run();
    }

    @Override
    public void run() {
        boolean goesOn = true;
        while (goesOn) {
            try {
                goesOn = step();
            } catch (final OutOfMemoryError e) {
                // Keep looping until the heap has room to fail all requests. Otherwise their callers would wait
                // forever.
                closed = true;
            } catch (final Throwable e) {
                closed = true;
                finish();
                throw e;
            }
        }
    }

    /** Does the pending work and waits for the next event; returns false once the client has ended. */
    boolean step() {
        if (closed) {
            finish();
            return false;
        }
        work();
        if (ready.get() == null) {
            final long waitNs = hosts.prepareWait(scanNs - nowNs);
            // A caller first adds a seat and then reads this flag. So either it sees the flag, or this thread sees the
            // seat.
            isWaiting = true;
            if (waitNs > 0 && ready.get() == null) {
                wiring.await(waitNs);
            }
            isWaiting = false;
        }
        return true;
    }

    /** Does the pending work. */
    void work() {
        nowNs = clock.nanoTime();
        hosts.poll(nowNs);
        if (nowNs - scanNs >= 0) {
            wakeDue();
        }
        Seat seat = takeReady();
        for (int count = 1; seat != null; count++) {
            final Seat next = seat.next;
            seat.step();
            seat = next;
            if (count % STEPS_PER_FLUSH == 0) {
                hosts.flush();
            }
        }
        hosts.flush();
    }

    /** Returns the ready seats, oldest first. */
    private @Nullable Seat takeReady() {
        Seat oldest = null;
        Seat seat = ready.getAndSet(null);
        while (seat != null) {
            final Seat older = seat.next;
            seat.next = oldest;
            oldest = seat;
            seat = older;
        }
        return oldest;
    }

    private void wakeDue() {
        long waitNs = TRIM_NS;
        for (int i = timed.size() - 1; i >= 0; i--) {
            final Seat seat = timed.get(i);
            if (seat.dueNs - nowNs > 0) {
                waitNs = Math.min(waitNs, seat.dueNs - nowNs);
            } else {
                ArrayListUtil.fastUnorderedRemove(timed, i);
                seat.onDue();
            }
        }
        scanNs = nowNs + Math.max(SCAN_NS, waitNs);
    }

    private void finish() {
        final List<Seat> open;
        synchronized (seats) {
            open = List.copyOf(seats);
        }
        for (int i = 0; i < open.size(); i++) {
            open.get(i).finish();
            if (i % STEPS_PER_FLUSH == 0) {
                hosts.flush();
            }
        }
        hosts.flush();
        hosts.close();
        CloseHelper.quietClose(wiring.selector());
    }

    /** The place of one group in the schedule. */
    private final class Seat implements Runnable {
        /** 1 while the seat is in the list of ready seats. */
        volatile int isReady;

        private final RequestPump pump;
        private final Consumer<RequestPump> onUnused;
        private @Nullable Seat next;
        private boolean isTimed;
        private long dueNs;
        private boolean isAtRisk;
        private long followNs;

        Seat(final ClientConfig config, final Consumer<RequestPump> onUnused) {
            this.onUnused = onUnused;
            pump = new RequestPump(config, false, clock, wiring.forGroup(hosts, this));
        }

        /** Requests a step. Any thread may call this. */
        @Override
        public void run() {
            if (isReady == 0 && IS_READY.compareAndSet(this, 0, 1)) {
                Seat newest;
                do {
                    newest = ready.get();
                    next = newest;
                } while (!ready.compareAndSet(newest, this));
                if (isWaiting) {
                    wiring.wakeUp().run();
                }
            }
        }

        void step() {
            next = null;
            isReady = 0;
            if (pump.hasEnded() || !pump.step()) {
                synchronized (seats) {
                    seats.remove(this);
                }
                return;
            }
            followNs = isAtRisk ? followNs : nowNs + FOLLOW_NS;
            isAtRisk = pump.isSessionAtRisk();
            if (!pump.isIdle()) {
                dueNs = pump.dueNs();
            } else if (isAtRisk) {
                dueNs = followNs - pump.dueNs() > 0 ? followNs : pump.dueNs();
            } else {
                dueNs = nowNs + TRIM_NS;
            }
            if (dueNs - clock.nanoTime() <= 0) {
                run();
                return;
            }
            scanNs = dueNs - scanNs < 0 ? dueNs : scanNs;
            if (!isTimed) {
                isTimed = true;
                timed.add(this);
            }
        }

        void onDue() {
            isTimed = false;
            final boolean isIdle = !pump.isClosed() && pump.isIdle();
            if (isIdle) {
                pump.trim();
                if (!pump.isConnected()) {
                    onUnused.accept(pump);
                }
            }
            if (!isIdle || isAtRisk) {
                run();
            }
        }

        void finish() {
            pump.close();
            pump.run();
        }
    }
}
