package io.balsa.node.snapshot;

import io.balsa.disk.DiskFullException;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.LogOrigin;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotId;
import io.balsa.snapshot.SnapshotReceiver;
import io.balsa.snapshot.SnapshotReceiver.Received;
import io.balsa.snapshot.SnapshotSender;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Transfers snapshot files between nodes. It sends the parts that other nodes request, and requests the parts that this node needs.
 *
 * <p>A node that needs a snapshot requests a few parts at a time. It requests more when half of them have arrived. So a slow disk or
 * network slows down the sender, and no queue grows. If no byte of a part arrives in time, the node asks the next member, because any
 * member may have the file. The timeout is {@value #ANSWER_TICKS} ticks of 5 ms, or an election timeout if that is longer. In its first
 * round through the members, the node skips disconnected members without waiting.
 *
 * <p>After too many unanswered requests, the node switches to another snapshot, if a member has one that is new enough. "Too many" means
 * {@value #PATIENCE} requests, or the number of members if that is more. If no member has such a snapshot, the node gives up, and the
 * leader makes a new offer. The incomplete snapshot with the most received bytes stays on disk. A later transfer resumes that snapshot, if
 * the leader's log still has all entries after that snapshot.
 *
 * <p>The files of different members have little in common. So a node that has received some files stays with their writer, even under a new
 * leader, and prefers that writer's newer snapshot.
 *
 * <p>After a disk error, such as a full disk, the node waits {@value #REST_TICKS} ticks before it informs the leader. The leader then
 * offers a snapshot again. The node waits the same number of ticks if it has the snapshot but could not install it.
 *
 * <p>A witness requests only the first part of a file, which is the head of the snapshot. It never tells other nodes about its own
 * snapshots.
 *
 * <p>Threading: the snapshot thread, which may block on disk I/O. Messages to other nodes and to the consensus thread go through a
 * {@link SnapshotQueue}. Errors: a disk error ends only the current transfer. Damaged files are not sent.
 */
final class SnapshotTransfer implements Agent {
    /** Maximum number of requested parts that have not arrived yet. */
    private static final int CREDIT = 8;

    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int ANSWER_TICKS = 100;
    /**
     * The timeout is multiplied by this factor while a part is arriving. The sender has then received the request, and only the network is
     * slow.
     */
    private static final int STALL_FACTOR = 4;

    private static final int PATIENCE = 8;
    /**
     * Received files of this length allow one more unanswered request, up to {@link #MOST_EXTRA_PATIENCE}. A short pause of their sender must
     * not cost the work of minutes.
     */
    private static final long BYTES_PER_PATIENCE = 8 << 20;

    private static final int MOST_EXTRA_PATIENCE = 240;
    /** Number of ticks to wait after a disk error. */
    private static final int REST_TICKS = 200;

    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int BATCH = 16;

    private final SnapshotThread thread;
    private final int nodeId;
    private final Supplier<int[]> nodeIds;
    private final boolean prefersFollowers;
    private final boolean isWitness;
    private final SnapshotStore store;
    private final LogOrigin origin;
    private final NanoClock clock;
    private final SnapshotQueue in;
    private final SnapshotQueue out;
    private final Runnable wakeup;
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final SnapshotQueue.Handler handler = this::onMessage;
    private final SnapshotSender.PartHandler parts = this::sendPart;

    private final int answerTicks;
    private final PartRequests requests;
    private final AtomicBoolean lacksRoom = new AtomicBoolean();
    private long tickNs;
    private long progressNs;
    private @Nullable SnapshotId wanted;
    private int sourceId;
    /** The member whose files this node had partly received at the last offer, or 0. */
    private int writerId;

    /** Number of ticks since the last message from the member that should send the parts, or since the end of the last transfer. */
    private int silentTicks;

    /** Whether a part has started to arrive and is not complete yet. */
    private boolean isInPart;

    private int restTicks;
    private int unanswered;
    private long leastIndex;
    /** A snapshot that this node could receive instead of the wanted one. {@link #insteadAt} is the member that has it. */
    private @Nullable SnapshotId instead;

    private int insteadAt;
    private SnapshotQueue.@Nullable Kind owedEnd;
    private @Nullable SnapshotId endedId;

    /**
     * Creates an idle agent.
     *
     * @param nodeIds returns the ids of this node and its peers
     * @param in messages from the consensus thread
     * @param out messages to the consensus thread
     * @param wakeup called after a message to the consensus thread
     */
    SnapshotTransfer(
            final SnapshotThread thread,
            final Supplier<int[]> nodeIds,
            final SnapshotStore store,
            final LogOrigin origin,
            final SnapshotQueue in,
            final SnapshotQueue out,
            final Runnable wakeup) {
        final SnapshotPolicy policy = thread.policy;
        this.thread = thread;
        nodeId = policy.nodeId();
        this.nodeIds = nodeIds;
        prefersFollowers = policy.prefersFollowers();
        answerTicks = (int) Math.max(ANSWER_TICKS, policy.electionTimeoutNs() / TICK_NS);
        isWitness = policy.isWitness();
        requests = new PartRequests(isWitness ? 1 : CREDIT, STALL_FACTOR * answerTicks);
        this.store = store;
        this.origin = origin;
        clock = thread.clock;
        this.in = in;
        this.out = out;
        this.wakeup = wakeup;
        sender = new SnapshotSender(store, TICK_NS, thread.budget.sending);
        receiver = new SnapshotReceiver(store);
        tickNs = clock.nanoTime();
        progressNs = tickNs - PROGRESS_NS;
    }

    @Override
    public String roleName() {
        return "snapshot-transfer";
    }

    @Override
    public int doWork() {
        thread.budget.takeInTime(clock.nanoTime());
        takeInTime();
        int work = tellEnd() ? 1 : 0;
        work += in.poll(handler, BATCH);
        // Check the timeout only after the poll, because messages may have arrived while the disk blocked this thread.
        if (wanted != null && silentTicks >= (isInPart ? STALL_FACTOR : 1) * answerTicks) {
            askAnother();
        }
        work += send();
        work += check();
        work += ask() ? 1 : 0;
        if (work > 0) {
            wakeup.run();
        }
        return work;
    }

    private void takeInTime() {
        final long passed = (clock.nanoTime() - tickNs) / TICK_NS;
        if (passed <= 0) {
            return;
        }
        tickNs += passed * TICK_NS;
        sender.tick((int) Math.min(passed, ANSWER_TICKS));
        // Count only one tick without an answer, even if more time has passed. This thread may have been blocked by the
        // disk, and unable to receive or send messages.
        requests.tick();
        silentTicks++;
        if (wanted != null && tickNs - progressNs >= PROGRESS_NS && receiver.listedFileBytes() > 0) {
            progressNs = tickNs;
            SnapshotEvents.receivesFiles(nodeId, sourceId, receiver.begunFileBytes(), receiver.listedFileBytes());
        }
    }

    /**
     * Returns whether the agent has work that depends on time. For example, the bandwidth limit delays a part, or a request may time out.
     */
    boolean isUnderWay() {
        return wanted != null || owedEnd != null || !sender.isIdle() || !in.isEmpty();
    }

    boolean hasReaders() {
        return sender.hasReaders();
    }

    /** Returns and clears a flag that is set when the disk has no space for an incoming snapshot. Any thread may call this. */
    boolean takeLackOfRoom() {
        return lacksRoom.get() && lacksRoom.getAndSet(false);
    }

    @Override
    public void onClose() {
        CloseHelper.closeAll(sender, receiver, receiver::freeBuffer);
    }

    private boolean onMessage(
            final SnapshotQueue.Kind kind,
            final int from,
            final SnapshotId id,
            final long number,
            final int count,
            final ByteBuffer buffer,
            final int offset,
            final int length) {
        switch (kind) {
            case RECEIVE -> {
                // The origin must be durable first. After a crash, the node could otherwise join this snapshot with a
                // different log.
                if (origin.isWriting()) {
                    return false;
                }
                final IOException failure = origin.failure();
                if (failure == null) {
                    receiver.offeredAt(count);
                    onOffer(from, id, number);
                } else {
                    fail(id, failure);
                }
            }
            case PULL -> {
                if (!isServed(from, id, (int) number, count)) {
                    final SnapshotFile newest = isWitness ? null : store.latest();
                    final SnapshotId instead = newest == null ? SnapshotExchange.NO_SNAPSHOT : newest.id();
                    out.offer(SnapshotQueue.Kind.GONE, from, instead, 0, 0);
                }
            }
            case PART -> {
                part.wrap(buffer, offset, length);
                onArriving(false);
                onPart(id, (int) number, length);
            }
            case ARRIVING -> onArriving(true);
            case GONE -> onGone(from, id);
            case AWAY -> onAway(from);
            case LEFT -> onLeft(from);
            case RECEIVED, FAILED, DAMAGED ->
                throw new IllegalStateException("unexpected message on this thread: kind=" + kind);
        }
        return true;
    }

    // ---- Sending

    private int send() {
        try {
            return sender.send(parts);
        } catch (final StorageException e) {
            onDamaged(e);
            return 1;
        }
    }

    private boolean isServed(final int from, final SnapshotId id, final int fromPart, final int count) {
        try {
            return sender.onRequest(from, id, fromPart, count);
        } catch (final StorageException e) {
            onDamaged(e);
            return false;
        }
    }

    /**
     * Handles a snapshot that was found to be damaged while it was being sent. The receiver gets the file from another member, or it gets a
     * newer snapshot later.
     */
    private void onDamaged(final StorageException damage) {
        SnapshotEvents.damaged(nodeId, damage);
        out.offer(SnapshotQueue.Kind.DAMAGED, nodeId, SnapshotExchange.NO_SNAPSHOT, 0, 0);
    }

    private boolean sendPart(
            final int to,
            final SnapshotId id,
            final int number,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return out.offerPart(to, id, number, buffer, offset, length);
    }

    // ---- Receiving

    private void onOffer(final int from, final SnapshotId id, final long newLeastIndex) {
        leastIndex = newLeastIndex;
        unanswered = 0;
        // Discard the unreported result of the previous transfer. The sender of this offer does not wait for that
        // result.
        owedEnd = null;
        try {
            final SnapshotFile newest = store.latest();
            if (newest != null && newest.head().index() >= leastIndex && !isWithdrawn(newest)) {
                // This node already has a suitable snapshot, but could not install it yet, for example because of a
                // full disk.
                end(SnapshotQueue.Kind.RECEIVED, newest.id(), REST_TICKS);
                return;
            }
            final int firstId = firstToAsk(from);
            final SnapshotId begun = receiver.longestBegun(leastIndex);
            if (begun == null && thread.hasGroups) {
                requireRoomFor(id);
            }
            begin(begun == null ? id : begun, firstId);
            if (begun != null && !begun.equals(id)) {
                instead = id;
                insteadAt = from;
            }
        } catch (final IOException e) {
            fail(id, e);
        }
    }

    /** A snapshot for one group must not take the space that the log and the snapshots of the other groups need. */
    private void requireRoomFor(final SnapshotId id) throws DiskFullException {
        final long availableBytes = store.spareBytes() - thread.reservedBytes() - thread.policy.segmentBytes();
        if (id.length() > Math.max(availableBytes, store.config().chunkLength())) {
            throw new DiskFullException("the snapshot would use space that the other groups need: available="
                    + availableBytes + " bytes, needed=" + id.length() + " bytes");
        }
    }

    private int firstToAsk(final int leaderId) throws IOException {
        writerId = receiver.writerOfBegunFiles();
        if (writerId != 0 && writerId != nodeId && Arrays.stream(nodeIds.get()).anyMatch(id -> id == writerId)) {
            return writerId;
        }
        return prefersFollowers ? memberAfter(nodeId, leaderId) : leaderId;
    }

    /** Returns whether a snapshot is damaged. If so, withdraws it from the store. This node must then receive the snapshot again. */
    private boolean isWithdrawn(final SnapshotFile newest) {
        final StorageException damage = store.withdrawIfDamaged(newest);
        if (damage != null) {
            SnapshotEvents.damaged(nodeId, damage);
        }
        return damage != null;
    }

    private void begin(final SnapshotId id, final int from) {
        instead = null;
        try {
            switch (receiver.begin(id)) {
                case STARTED, RESUMED -> {
                    SnapshotEvents.begins(nodeId, from, id, receiver.wantedPart());
                    wanted = id;
                    turnTo(from);
                }
                // The snapshot has already arrived.
                case NOT_NEWER -> end(SnapshotQueue.Kind.RECEIVED, id);
                case IMPOSSIBLE -> end(SnapshotQueue.Kind.FAILED, id);
            }
        } catch (final IOException e) {
            fail(id, e);
        }
    }

    /**
     * Called when a member does not have the requested file. That member's newest snapshot can be used instead, if its index is at least
     * {@code leastIndex}.
     */
    private void onGone(final int from, final SnapshotId other) {
        final SnapshotId asked = wanted;
        if (asked == null || from != sourceId) {
            return;
        }
        if (other.index() >= leastIndex && !other.equals(asked)) {
            final boolean sharesFiles = other.writer() == asked.writer()
                    ? other.index() > asked.index() && receiver.begunFileBytes() > 0
                    : from == writerId && receiver.wantedPart() == 0;
            if (sharesFiles) {
                writerId = 0;
                begin(other, from);
                return;
            }
            instead = other;
            insteadAt = from;
        }
        askAnother();
    }

    /**
     * Handles a member that is not connected. In the first round through the members, the node asks the next member immediately. In later
     * rounds, the node waits, so that disconnected members have time to return.
     */
    private void onAway(final int from) {
        if (from == sourceId && unanswered < nodeIds.get().length - 1) {
            askAnother();
        }
    }

    /** Handles a broken connection. The requests that were sent to that node are lost, even if it has connected again. */
    private void onLeft(final int from) {
        sender.onDisconnected(from);
        if (from == sourceId) {
            isInPart = false;
            requests.restart();
        }
    }

    /**
     * Restarts the timeout when bytes of a part arrive, even if they come from a member that was asked earlier. Another request would not
     * help, because the requested parts would wait behind the parts that are already arriving.
     */
    private void onArriving(final boolean isIncomplete) {
        thread.receivedParts.incrementAndGet();
        if (wanted != null) {
            isInPart = isIncomplete;
            silentTicks = 0;
            requests.onArriving();
        }
    }

    private void onPart(final SnapshotId id, final int number, final int length) {
        if (!id.equals(wanted)) {
            return;
        }
        try {
            final Received received = receiver.onPart(id, number, part, 0, length);
            switch (received) {
                case ACCEPTED -> {
                    unanswered = 0;
                    silentTicks = 0;
                    if (isWitness) {
                        receiver.publishHead();
                        end(SnapshotQueue.Kind.RECEIVED, id);
                    }
                }
                case COMPLETE -> {
                    SnapshotEvents.received(nodeId, id);
                    end(SnapshotQueue.Kind.RECEIVED, id);
                }
                case DAMAGED, FOREIGN, RESTARTED -> {
                    SnapshotEvents.partRefused(nodeId, sourceId, id, number, received.name());
                    askAnother();
                }
                case NOT_WANTED, OTHER_SNAPSHOT -> {
                    // Ignore the part: it arrived too late, or it is a duplicate.
                }
            }
        } catch (final IOException e) {
            fail(id, e);
        }
    }

    /** Lets the receiver examine the files that this node already has. */
    private int check() {
        final SnapshotId id = wanted;
        if (id == null || !receiver.isChecking()) {
            return 0;
        }
        // The receiver ignores parts meanwhile, so request them again afterwards.
        turnTo(sourceId);
        try {
            if (receiver.check()) {
                out.offer(SnapshotQueue.Kind.PULL, sourceId, id, SnapshotSender.NO_MORE_PARTS, 1);
                SnapshotEvents.received(nodeId, id);
                end(SnapshotQueue.Kind.RECEIVED, id);
            }
        } catch (final IOException e) {
            fail(id, e);
        }
        return 1;
    }

    private boolean ask() {
        final SnapshotId id = wanted;
        if (id == null
                || receiver.isChecking()
                || !requests.isDue(receiver.wantedPart())
                || !out.offer(SnapshotQueue.Kind.PULL, sourceId, id, requests.fromPart(), requests.count())) {
            return false;
        }
        requests.onAsked();
        return true;
    }

    /** Asks the next member, because the current one has not answered or does not have the file. */
    private void askAnother() {
        final SnapshotId id = wanted;
        if (id == null) {
            return;
        }
        final long extra = Math.min(MOST_EXTRA_PATIENCE, receiver.begunFileBytes() / BYTES_PER_PATIENCE);
        final boolean noMemberSendsIt = ++unanswered > extra + Math.max(PATIENCE, nodeIds.get().length);
        final SnapshotId other = instead;
        if (other != null && (noMemberSendsIt || (receiver.wantedPart() == 0 && unanswered > extra))) {
            unanswered = noMemberSendsIt ? 0 : unanswered;
            begin(other, insteadAt);
        } else if (noMemberSendsIt) {
            SnapshotEvents.givenUp(nodeId, id, "no member sends the snapshot");
            // Wait before reporting the failure. Otherwise the leader could repeat its offer at once, and offers and
            // failures would form a busy loop.
            end(SnapshotQueue.Kind.FAILED, id, REST_TICKS);
        } else {
            turnTo(memberAfter(sourceId, 0));
        }
    }

    private void turnTo(final int memberId) {
        sourceId = memberId;
        isInPart = false;
        silentTicks = 0;
        requests.restart();
    }

    /**
     * Returns the id of the next member after {@code memberId}. Skips this node. Also skips {@code leftOut}, unless no other member
     * remains.
     */
    private int memberAfter(final int memberId, final int leftOut) {
        final int[] memberIds = nodeIds.get();
        int position = 0;
        while (position < memberIds.length && memberIds[position] != memberId) {
            position++;
        }
        for (int i = 1; i <= memberIds.length; i++) {
            final int next = memberIds[(position + i) % memberIds.length];
            if (next != nodeId && next != leftOut) {
                return next;
            }
        }
        return leftOut;
    }

    private void fail(final SnapshotId id, final IOException e) {
        if (e instanceof DiskFullException) {
            lacksRoom.set(true);
        }
        SnapshotEvents.givenUp(nodeId, id, String.valueOf(e.getMessage()));
        end(SnapshotQueue.Kind.FAILED, id, REST_TICKS);
    }

    private void end(final SnapshotQueue.Kind how, final SnapshotId id) {
        end(how, id, 0);
    }

    private void end(final SnapshotQueue.Kind how, final SnapshotId id, final int ticksLater) {
        wanted = null;
        owedEnd = how;
        endedId = id;
        silentTicks = 0;
        restTicks = ticksLater;
        tellEnd();
    }

    /**
     * Reports the end of a transfer. If the queue is full, the next call tries again. The report must not be lost, because nothing would
     * request it again.
     */
    private boolean tellEnd() {
        final SnapshotQueue.Kind how = owedEnd;
        final SnapshotId id = endedId;
        if (how == null || id == null || silentTicks < restTicks || !out.offer(how, sourceId, id, 0, 0)) {
            return false;
        }
        owedEnd = null;
        return true;
    }
}
