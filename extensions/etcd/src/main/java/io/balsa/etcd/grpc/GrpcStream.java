package io.balsa.etcd.grpc;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.MessageRoom;
import io.balsa.etcd.memory.Spool;
import io.balsa.monitoring.Logs;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One call of gRPC.
 *
 * <p>Threading: any thread may call the public methods, except {@link #expectLongWait}, {@link #expectStream} and {@link #holdRequests}. All other methods run
 * on the thread of the connection. Answers are sent in the order in which they were passed to the stream.
 * Ownership: the stream keeps the bytes of an answer.
 */
public final class GrpcStream {
    /** A stream with fewer unsent bytes than this is ready for the next answer. */
    private static final int READY_BYTES = 64 << 10;

    /** While a listener keeps more bytes of requests than this, its client gets no more flow-control window. */
    private static final int FEW_HELD_BYTES = 16 << 10;

    /** Heap of the objects of one call. */
    private static final int CALL_BYTES = 1 << 10;

    /** Heap of a queued buffer without its content. Most answers to renewals and watch requests are shorter. */
    private static final int BUFFER_BYTES = 80;

    private static final long NO_TIMEOUT = -1;
    private static final Status EXPIRED = Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded");
    private static final Status STOPPED = Status.UNAVAILABLE.withDescription("etcdserver: server stopped");
    private static final System.Logger LOGGER = Logs.named(GrpcServer.class.getName());

    private static final Listener NO_LISTENER = new Listener() {
        @Override
        public void onRequest(final byte[] request) {}

        @Override
        public void onLastRequest() {}

        @Override
        public void onReady() {}

        @Override
        public void onCancel() {}
    };

    /**
     * Receives the client's actions. Called on the thread of the connection. If a method throws an exception, the call ends with the status
     * of that exception.
     */
    public interface Listener {
        /** The client has sent a request. */
        void onRequest(byte[] request);

        /** The client will send no more requests. */
        void onLastRequest();

        /** Called when {@link #isReady} may return true again, after it has returned false. */
        void onReady();

        /** The call has ended without {@link #end}, for example because the client has cancelled it. */
        void onCancel();
    }

    final int id;

    /** Whether the stream waits in the {@link SendScheduler}. */
    boolean hasTurn;

    private final GrpcConnection connection;
    private final GrpcServer server;
    private final Http2Headers headers;
    private final MessageAssembler requests;
    private Listener listener = NO_LISTENER;
    private final long startNs;
    private long timeoutNs = NO_TIMEOUT;
    private int receivedBytes;
    private long heldBytes;
    private long openBytes;
    private int ownBytes;
    private OpenCalls.@Nullable Kind kind;
    private boolean isStream;
    private boolean isWindowWide;
    private int countedBuffers;
    private boolean isClientDone;

    private final Queue<ByteBuffer> answers = new ArrayDeque<>(2);
    private long queuedBytes;

    /** The unsent rest of a long answer, which counts its memory itself. */
    private @Nullable Spool longAnswer;

    /** The memory budget for the answers. It does not change after the first answer is passed to the connection's thread. */
    private MessageRoom room;

    /** Length of all unsent answers, including those that other threads have queued for the connection's thread. */
    private final AtomicLong unsentBytes = new AtomicLong();

    /** Flow-control window of this stream minus the initial window, in bytes. Window updates increase it, and sent bytes decrease it. */
    private final AtomicLong addedWindowBytes = new AtomicLong();

    private boolean isStarted;

    /** Number of calls of {@code sweep} since the stream last made progress. Only calls during a memory shortage are counted. */
    private int stillSweeps;

    private boolean isLongWaitExpected;
    private @Nullable Future<?> deadline;
    private @Nullable Status result;
    private boolean isClosed;
    private volatile boolean isCancelled;
    private volatile boolean isReadyAwaited;

    GrpcStream(final int id, final Http2Headers headers, final GrpcConnection connection, final GrpcServer server) {
        this.id = id;
        this.headers = headers;
        this.connection = connection;
        this.server = server;
        requests = new MessageAssembler(server, headers);
        room = server.memory.streamAnswers();
        startNs = connection.nanoTime();
    }

    /** Returns the memory limits of the server. */
    public MessageMemory memory() {
        return server.memory;
    }

    /** Returns the header fields of the request. The caller must not change them. */
    public Http2Headers headers() {
        return headers;
    }

    /** Returns the channel of the connection, for its attributes. */
    public Channel channel() {
        return connection.channel;
    }

    /** Sends an answer. Ignored after the end of the call. */
    public void send(final byte[] answer) {
        count(MessageAssembler.PREFIX_LENGTH + answer.length);
        connection.execute(() -> queue(answer));
    }

    /**
     * Ends the call after all its answers are sent. Does nothing if the call has already ended.
     *
     * @param unaryAnswer the only answer of a call that does not use {@link #send}, or null
     */
    public void end(final byte @Nullable [] unaryAnswer, final Status status) {
        if (unaryAnswer != null) {
            room = server.memory.unaryAnswers();
            count(MessageAssembler.PREFIX_LENGTH + unaryAnswer.length);
        }
        connection.execute(() -> {
            if (unaryAnswer != null) {
                queue(unaryAnswer);
            }
            finish(status);
        });
    }

    /** Ends a unary call with a long answer. The stream releases the spool. */
    public void end(final Spool answer) {
        connection.execute(() -> {
            if (result != null || isClosed) {
                answer.release();
                return;
            }
            longAnswer = answer;
            count(MessageAssembler.PREFIX_LENGTH + (long) answer.lengthBytes());
            startAnswer(answer.lengthBytes());
            finish(Status.OK);
        });
    }

    /** Returns why the call has ended. Only {@link Listener#onCancel} may call this. */
    public Status endStatus() {
        return result == null ? Status.CANCELLED : result;
    }

    /** Ends the call against the will of its listener, whose {@code onCancel} is called. */
    public void interrupt(final Status status) {
        connection.execute(() -> abandon(status));
    }

    /**
     * Counts the memory of a request that the listener keeps for later.
     *
     * @throws io.balsa.etcd.call.StatusException if there is no memory
     */
    public void holdRequests(final int bytes) {
        final MessageRoom all = memory().requests();
        // The request will also need memory for its answer.
        if ((heldBytes > FEW_HELD_BYTES ? all.isReserveFull() : all.isOverdrawn())
                || (queuedBytes > READY_BYTES && room.isOverdrawn())) {
            throw MessageMemory.refusal();
        }
        countHeld(bytes);
    }

    /** Stops counting bytes of {@link #holdRequests}. */
    public void releaseRequests(final int bytes) {
        connection.execute(() -> {
            if (!isClosed) {
                countHeld(-bytes);
                acceptMore();
                connection.scheduler.schedule();
            }
        });
    }

    /**
     * Declares that the call may last for an unlimited time, and that its handler keeps no large request in memory. If the client has set a
     * deadline, this method starts a timer that ends the call at that deadline. Calls without this declaration end soon, so they need no
     * timer. Call this method at most once, on the thread of the connection.
     */
    public void expectLongWait() {
        isLongWaitExpected = true;
        if (timeoutNs != NO_TIMEOUT && !isClosed) {
            deadline = connection.schedule(() -> abandon(EXPIRED), remainingNs());
        }
    }

    /**
     * Declares that the call lasts until its client ends it, see {@link #expectLongWait}.
     *
     * @throws io.balsa.etcd.call.StatusException if there is no memory for such a call
     */
    public void expectStream() {
        isStream = true;
        requests.countAll();
        countEndless();
        expectLongWait();
    }

    /** Reports that the call now waits for another client. The call ends if there is no memory for such a wait. */
    public void onEndlessWait() {
        connection.execute(() -> {
            try {
                if (!isClosed && kind != OpenCalls.Kind.ENDLESS) {
                    requests.endTurn();
                    countEndless();
                }
            } catch (final StatusException e) {
                abandon(e.status());
            }
        });
    }

    private void countEndless() {
        countAs(OpenCalls.Kind.ENDLESS);
        countOpen(ownBytes);
        if (!connection.calls.hasRoomFor(OpenCalls.Kind.ENDLESS)) {
            throw MessageMemory.refusal();
        }
    }

    /** Returns whether answers of any call still wait to be sent on the connection. */
    public boolean hasConnectionUnsentBytes() {
        return connection.unsentBytes.get() > 0;
    }

    /** Returns whether the call has ended without {@link #end}, for example because the client has cancelled it. */
    public boolean isCancelled() {
        return isCancelled;
    }

    /** Returns whether an answer of about this length can be sent soon. If not, the stream calls the listener's {@code onReady} later. */
    public boolean isReady(final long bytes) {
        if (hasRoom(bytes)) {
            return true;
        }
        isReadyAwaited = true;
        // Check again: the connection's thread may have sent everything before isReadyAwaited was set. That thread
        // would then not call onReady.
        return hasRoom(bytes);
    }

    /**
     * Returns whether there is memory for an answer. If the client can receive the answer at once, the answer may also use reserve memory
     * above the normal limit. So stalled clients that fill the normal memory do not delay other clients.
     */
    private boolean hasRoom(final long bytes) {
        final long unsent = unsentBytes.get();
        final boolean isAccepted = unsent + bytes <= windowBytes() && connection.isWritable();
        return !isCancelled && unsent < READY_BYTES && !(isAccepted ? room.isReserveFull() : room.isFull());
    }

    /** Returns how many more bytes the client accepts on this stream. */
    private long windowBytes() {
        return addedWindowBytes.get() + connection.initialWindowBytes();
    }

    void start(final int headerBytes) {
        try {
            final CharSequence timeout = headers.get(GrpcTimeout.NAME);
            if (timeout != null) {
                timeoutNs = GrpcTimeout.toNanos(timeout);
            }
            ownBytes = CALL_BYTES + headerBytes;
            countAs(timeout == null ? OpenCalls.Kind.WITHOUT_DEADLINE : OpenCalls.Kind.WITH_DEADLINE);
            countRequest();
            listener = server.calls.apply(this);
        } catch (final RuntimeException e) {
            fail(e);
        }
    }

    /** @param frameBytes length of the frame, with its padding */
    void onData(final ByteBuf data, final int frameBytes, final boolean isLast) {
        if (isClientDone) {
            connection.floods.onProvokedReset();
            reset(Http2Error.STREAM_CLOSED);
            return;
        }
        isClientDone = isLast;
        if (queuedBytes == 0) {
            stillSweeps = 0;
        }
        receivedBytes += frameBytes;
        acceptMore();
        if (remainingNs() <= 0) {
            abandon(EXPIRED);
        }
        try {
            countRequest();
            while (data.isReadable() && result == null) {
                final byte[] request = requests.read(data);
                if (request != null) {
                    listener.onRequest(request);
                }
            }
            if (isLast && result == null) {
                if (requests.isWithinMessage()) {
                    throw Status.INTERNAL.withDescription("unexpected EOF").asRuntimeException();
                }
                listener.onLastRequest();
            } else if (!isStream && result == null) {
                requests.askForTurn(channel(), () -> connection.execute(this::widenWindow));
            }
        } catch (final RuntimeException e) {
            fail(e);
        }
    }

    /** Returns the time until the deadline of the call, or {@link Long#MAX_VALUE} if it has none. */
    public long remainingNs() {
        return timeoutNs == NO_TIMEOUT ? Long.MAX_VALUE : timeoutNs - (connection.nanoTime() - startNs);
    }

    private void acceptMore() {
        if (!isStream || isClientDone || heldBytes > FEW_HELD_BYTES) {
            return;
        }
        if (!isWindowWide && receivedBytes >= GrpcConnection.FIRST_WINDOW_BYTES / 2) {
            widenWindow();
        } else if (receivedBytes >= GrpcConnection.WINDOW_BYTES / 2) {
            connection.frames.windowUpdate(id, receivedBytes);
            receivedBytes = 0;
        }
    }

    /** Lets the client send a request of any valid length, with a prefix and padding. */
    private void widenWindow() {
        if (!isClosed && !isClientDone) {
            isWindowWide = true;
            connection.frames.windowUpdate(id, isStream ? GrpcConnection.WINDOW_BYTES : 2 * server.maxMessageBytes);
            connection.scheduler.schedule();
        }
    }

    /** Called when the client has reset the stream. */
    void onReset() {
        if (!isStarted) {
            connection.floods.onCancel(startNs);
        }
        cancel();
    }

    /** Ends the call if it may wait without limit, because the connection is about to close. */
    void endLongWait() {
        if (isLongWaitExpected) {
            abandon(STOPPED);
        }
    }

    /** Called when the client has increased the flow-control window of this stream. */
    void widen(final int bytes) {
        addedWindowBytes.addAndGet(bytes);
        if (windowBytes() > Integer.MAX_VALUE) {
            connection.floods.onProvokedReset();
            reset(Http2Error.FLOW_CONTROL_ERROR);
        } else {
            connection.scheduler.offer(this);
        }
    }

    /** Returns how many of the waiting bytes the client accepts now; 0 or less for none. */
    long sendableBytes() {
        return Math.min(queuedBytes, windowBytes());
    }

    /** Sends the next bytes of the answers, at most {@link #sendableBytes}. */
    void writeFrame(final int length) {
        final ByteBuf out = connection.frames.data(id, length);
        int missing = length;
        while (missing > 0) {
            if (answers.isEmpty() && longAnswer != null) {
                answers.add(ByteBuffer.wrap(longAnswer.take(missing)));
            }
            final ByteBuffer next = answers.element();
            final int part = Math.min(missing, next.remaining());
            out.writeBytes(next.array(), next.position(), part);
            if (!next.position(next.position() + part).hasRemaining()) {
                answers.remove();
            }
            missing -= part;
        }
        countBuffers();
        connection.floods.onDataSent();
        addedWindowBytes.addAndGet(-length);
        queuedBytes -= length;
        count(-length);
        stillSweeps = 0;
        if (result == null) {
            tellIfReady();
        } else {
            endIfSent(result);
        }
    }

    /**
     * Resets the stream if it has stalled, see {@link GrpcServer#sweep}. After the reset, a client of etcd restarts its watches at the
     * revision that it has reached.
     */
    void sweep() {
        // Count the stream as stalled only if the client causes the delay. If this thread is busy, sweep() may run
        // several times before the stream's next turn to send.
        final boolean isHeldUp = queuedBytes > 0 && !connection.scheduler.canSend(this);
        final boolean isScarce = longAnswer == null ? room.isScarce() : memory().isScarceForSpools();
        final boolean holdsRequests = heldBytes > 0 ? isHeldUp : requests.isWithinMessage() && !requests.awaitsTurn();
        final boolean isInTheWay = (isHeldUp && isScarce) || (holdsRequests && memory().isScarceForRequests());
        stillSweeps = isInTheWay ? stillSweeps + 1 : 0;
        if (isLongWaitExpected) {
            requests.age(MessageMemory.MOST_STILL_SWEEPS);
        }
        if (stillSweeps > MessageMemory.MOST_STILL_SWEEPS) {
            reset(Http2Error.INTERNAL_ERROR);
        } else {
            // If there is still no memory for an answer, tellIfReady reports the shortage. The server then calls
            // sweep() on this stream again.
            tellIfReady();
        }
    }

    /** Ends the call without sending another frame. */
    void cancel() {
        close();
        tellCancelled();
    }

    private void queue(final byte[] answer) {
        final int length = MessageAssembler.PREFIX_LENGTH + answer.length;
        if (result != null || isClosed) {
            count(-length);
            return;
        }
        startAnswer(answer.length);
        if (answer.length > 0) {
            answers.add(ByteBuffer.wrap(answer));
        }
        countBuffers();
    }

    private void startAnswer(final int length) {
        if (!isStarted) {
            isStarted = true;
            connection.frames.start(id);
        }
        answers.add(ByteBuffer.allocate(MessageAssembler.PREFIX_LENGTH).putInt(1, length));
        queuedBytes += MessageAssembler.PREFIX_LENGTH + (long) length;
        connection.scheduler.offer(this);
    }

    private void finish(final Status status) {
        if (result == null && !isClosed) {
            result = described(status);
            requests.release();
            if (queuedBytes == 0) {
                connection.scheduler.schedule();
            }
            endIfSent(result);
        }
    }

    /** Logs an unexpected exception, and adds its text to the status for the client. */
    private Status described(final Status status) {
        final Throwable cause = status.cause();
        if (cause == null || status.description() != null) {
            return status;
        }
        LOGGER.log(System.Logger.Level.WARNING, "a call fails: method=" + headers.path(), cause);
        return status.withDescription("balsa: " + cause);
    }

    private void abandon(final Status status) {
        if (result == null) {
            finish(status);
            tellCancelled();
        }
    }

    private void endIfSent(final Status status) {
        if (queuedBytes == 0) {
            connection.floods.onCallEnded();
            connection.frames.end(id, isStarted, status);
            if (!isClientDone) {
                connection.frames.reset(id, Http2Error.NO_ERROR);
            }
            close();
        }
    }

    private void fail(final RuntimeException cause) {
        finish(Status.fromThrowable(cause));
        tellCancelled();
    }

    private void reset(final Http2Error error) {
        connection.frames.reset(id, error);
        cancel();
    }

    private void close() {
        isClosed = true;
        if (deadline != null) {
            deadline.cancel(false);
        }
        requests.release();
        countHeld(-heldBytes);
        countAs(null);
        countOpen(0);
        answers.clear();
        countBuffers();
        if (longAnswer != null) {
            longAnswer.release();
        }
        count(-queuedBytes);
        queuedBytes = 0;
        connection.remove(this);
    }

    private void tellIfReady() {
        if (isReadyAwaited && hasRoom(0)) {
            isReadyAwaited = false;
            try {
                listener.onReady();
            } catch (final RuntimeException e) {
                fail(e);
            }
        }
    }

    private void tellCancelled() {
        if (!isCancelled) {
            isCancelled = true;
            listener.onCancel();
        }
    }

    private void countAs(final OpenCalls.@Nullable Kind newKind) {
        if (kind != null) {
            connection.calls.remove(kind);
        }
        kind = newKind;
        if (newKind != null) {
            connection.calls.add(newKind);
        }
    }

    /**
     * Counts the start of a single request. A call without a deadline counts its whole window until the request is complete, so that the
     * {@link StreamLimit} does not grow on memory that is promised already.
     */
    private void countRequest() {
        final OpenCalls.Kind counted = kind;
        if (counted == null || counted == OpenCalls.Kind.ENDLESS) {
            return;
        }
        final int promised =
                counted == OpenCalls.Kind.WITHOUT_DEADLINE && !isClientDone ? GrpcConnection.FIRST_WINDOW_BYTES : 0;
        final int bytes = ownBytes + Math.clamp(receivedBytes, promised, Http2CodecUtil.DEFAULT_WINDOW_SIZE);
        if (bytes > openBytes && !connection.calls.hasRoomFor(counted)) {
            throw MessageMemory.refusal();
        }
        countOpen(bytes);
    }

    private void countOpen(final int totalBytes) {
        memory().openCalls().add(totalBytes - openBytes);
        openBytes = totalBytes;
    }

    private void countBuffers() {
        if (isLongWaitExpected) {
            room.add((long) BUFFER_BYTES * (answers.size() - countedBuffers));
            countedBuffers = answers.size();
        }
    }

    private void countHeld(final long bytes) {
        if (bytes != 0) {
            heldBytes += bytes;
            memory().requests().add(bytes);
        }
    }

    private void count(final long bytes) {
        connection.unsentBytes.addAndGet(bytes);
        if (bytes != 0 && longAnswer == null) {
            unsentBytes.addAndGet(bytes);
            room.add(bytes);
        }
    }
}
