package io.balsa.testkit;

import io.balsa.apply.StateImage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testkit.Replicas.Applied;
import io.balsa.testkit.ThrownCommands.Sight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs two state machines on one node: that of a service, and that of the simulator. The simulator's state machine stores registers, which its
 * clients read and write. For each command to the registers, the service gets one generated command. Within one simulation, the generated
 * command depends only on the log index. On a host, a {@link KeyWatch} takes the place of the registers, and a client chooses the commands.
 */
class ServiceMachine implements SessionStateMachine {
    /**
     * Length of the head of a snapshot, which has six fields. The first two are the index of the last command and a hash of the state. The
     * next two are the number of timers that expired after that command, and a hash of the events sent after it. The fifth says whether the
     * node still ran the old build of the service, or whether the state is the part of a split. The last is a hash of all starts and stops of timers.
     */
    private static final int HEAD_LENGTH = 6 * Long.BYTES;

    private static final int TIMERS_OFFSET = 2 * Long.BYTES;
    private static final int EVENTS_OFFSET = 3 * Long.BYTES;
    private static final int BUILD_OFFSET = 4 * Long.BYTES;
    private static final int CHANGED_TIMERS_OFFSET = 5 * Long.BYTES;

    // Values of the fifth field.
    private static final long NEW_BUILD = 0;
    private static final long PREVIOUS_BUILD = 1;
    private static final long PART = 2;

    /** In place of the hash of a state that is about to change. */
    private static final long UNKNOWN_HASH = Long.MIN_VALUE;
    /**
     * If this many timers expire without a command in between, the clients are assumed to have stopped. The service is then no longer
     * notified of expired timers. Otherwise, timers that start other timers would add entries forever, and the logs could not be compared.
     */
    private static final int MOST_IDLE_TIMERS = 50;
    /** Number of commands between two calls of {@link StateMachine#canTake}. */
    private static final int ADMISSION_EVERY = 16;

    private final int nodeId;
    private final boolean isPrevious;
    private final StateMachine registers;
    private final StateMachine machine;
    private final LendingCalls provoking;
    /** For commands. Even nodes provoke nothing, so any three nodes differ if the service misuses memory. */
    private final LendingCalls calls;
    /** Null if the service never sees the buffers of a query. */
    private final @Nullable QueryCheck queries;

    private final @Nullable SessionStateMachine sessions;
    private final Replicas<?, ?, ?> replicas;
    private final @Nullable KeyWatch<?, ?, ?, ?> keys;
    private final SentEvents events = new SentEvents();
    private final ChangedTimers timers = new ChangedTimers();
    private @Nullable Loan snapshotLoan;
    private long appliedIndex;
    private long snapshotIndex;
    private long idleTimers;

    ServiceMachine(
            final int nodeId,
            final boolean isPrevious,
            final StateMachine registers,
            final StateMachine machine,
            final Replicas<?, ?, ?> replicas) {
        this.nodeId = nodeId;
        this.isPrevious = isPrevious;
        this.registers = registers;
        this.machine = machine;
        this.replicas = replicas;
        keys = registers instanceof KeyWatch<?, ?, ?, ?> watch ? watch : null;
        final StateMachine requests =
                isPrevious ? machine : CheckedAnswers.of(machine, text -> replicas.fail(text, null));
        provoking = new LendingCalls(requests, replicas.provoked(), nodeId, replicas);
        final LendingCalls sparing = new LendingCalls(requests, Set.of(), nodeId, replicas);
        calls = nodeId % 2 == 0 ? sparing : provoking;
        queries = requests instanceof CheckedAnswers ? null : new QueryCheck(provoking, sparing, replicas);
        sessions = machine instanceof SessionStateMachine aware ? aware : null;
    }

    /**
     * Creates the machine of a starting node.
     *
     * @param build number of the build; 0 if the node is not upgraded yet
     */
    static StateMachine create(
            final int nodeId,
            final int build,
            final StateMachine registers,
            final Disk disk,
            final Replicas<?, ?, ?> replicas) {
        final Supplier<? extends StateMachine> previous =
                build == 0 ? replicas.service().previous() : null;
        final StateMachine machine = (previous == null ? replicas.service().machines() : previous).get();
        return around(nodeId, previous != null, registers, machine, disk, replicas);
    }

    /** Returns a machine with the same abilities as that of the service. */
    static StateMachine around(
            final int nodeId,
            final boolean isPrevious,
            final StateMachine registers,
            final StateMachine machine,
            final Disk disk,
            final Replicas<?, ?, ?> replicas) {
        if (machine instanceof DiskStateMachine onDisk) {
            return machine instanceof TimedStateMachine
                    ? new DiskServiceMachine.TimedOnDisk(nodeId, isPrevious, registers, onDisk, replicas, disk)
                    : new DiskServiceMachine(nodeId, isPrevious, registers, onDisk, replicas, disk);
        }
        return machine instanceof TimedStateMachine timed
                ? new Timed(nodeId, isPrevious, registers, timed, replicas)
                : new ServiceMachine(nodeId, isPrevious, registers, machine, replicas);
    }

    @Override
    public int sessionsSince() {
        return sessions == null ? 0 : sessions.sessionsSince();
    }

    @Override
    public void useEvents(final Events newEvents) {
        events.connect(newEvents);
        if (sessions != null) {
            sessions.useEvents(events);
        }
    }

    @Override
    public void onSessionOpened(final long sessionId) {
        if (sessions != null) {
            tell("the start of a session", sessionId, () -> sessions.onSessionOpened(sessionId));
        }
    }

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        if (sessions != null) {
            tell("the end of a session", sessionId, () -> sessions.onSessionClosed(sessionId, reason));
        }
    }

    /**
     * Notifies the service of a timer, or of the start or end of a session. If the service throws an exception, the run fails. A real node would
     * only log the exception.
     */
    private void tell(final String what, final long id, final Runnable call) {
        replicas.check();
        final long before = replicas.comparesAll() ? hash() + events.hash() + timers.hash() : 0;
        try {
            call.run();
        } catch (final Throwable e) {
            final boolean hasChanged = replicas.comparesAll()
                    && e instanceof Exception
                    && hash() + events.hash() + timers.hash() != before;
            throw replicas.fail(
                    what + " throws " + e + (hasChanged ? " after it has changed the state" : "") + ": id=" + id
                            + "\nan exception undoes nothing, and no client learns of it; handle this case without one",
                    e);
        }
    }

    @Override
    public int commandVersion() {
        return machine.commandVersion();
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        replicas.check();
        appliedIndex = command.index();
        idleTimers = 0;
        if (keys != null) {
            keys.beforeCommand(command, this);
        }
        if (nodeId == 1 && command.index() % ADMISSION_EVERY == 0) {
            askAdmission(command.index());
        }
        final Applied applied = applyToService(command);
        replicas.onApplied(command, applied);
        if (keys != null) {
            keys.afterCommand(command, applied, this);
        }
        if (!(this instanceof DiskStateMachine)) {
            onSettled();
        }
        events.restart(0);
        registers.apply(command, response);
    }

    /** Only a leader is asked, so the call must leave no trace. */
    private void askAdmission(final long index) {
        final long before = hash();
        provoking.canTake(machine, replicas.bytesAt(index));
        final long after = hash();
        if (after != before && after == hash()) {
            throw replicas.fail("canTake has changed the state: " + replicas.textAt(index), null);
        }
    }

    private Applied applyToService(final CommittedCommand entry) {
        final long index = entry.index();
        final ServiceCommand command = new ServiceCommand(entry, this, replicas);
        final byte[] bytes = replicas.bytesAt(index);
        final Sight before = replicas.comparesAll() || replicas.thrown().needsSight(index) ? sight() : null;
        final long eventsBefore = events.hash();
        final long timersBefore = timers.hash();
        final long allBefore = (before == null ? 0 : before.hash()) + eventsBefore + timersBefore;
        Exception failure = null;
        byte[] result = {};
        try {
            result = calls.apply(command, bytes);
        } catch (final ApplyException | Error e) {
            throw replicas.fail("a command stops the node with " + e + ": " + replicas.textAt(index), e);
        } catch (final Exception e) {
            failure = e;
            replicas.thrown().onThrown(index, e, !replicas.isApplied(index), before, this::sight);
            if (events.hash() != eventsBefore || timers.hash() != timersBefore || command.hasSplit()) {
                final String other = events.hash() != eventsBefore ? "sent an event" : "changed a timer";
                throw replicas.thrown().fail(index, e, command.hasSplit() ? "split the group" : other);
            }
        }
        if (command.isTooNew()) {
            replicas.hideFromModel(index);
        }
        final long hash = replicas.isCompared(index) ? hash() : 0;
        // Without a hash, the replicas need not differ in anything that is compared.
        if (replicas.isCompared(index) && hash == 0 && calls.commands.isSeenBy(this::sight)) {
            throw Misuse.KEPT_COMMAND.fail(
                    replicas, "the snapshot changes with that memory, at or before " + replicas.textAt(index));
        }
        return new Applied(
                nodeId, isPrevious, snapshotIndex, failure, result, allBefore, hash, events.hash(), timers.hash());
    }

    /** A state machine without a hash shows its state in a snapshot, but it need not support two at a time. */
    private Sight sight() {
        final long hash = hash();
        if (hash != 0 || machine instanceof DiskStateMachine || (snapshotLoan != null && snapshotLoan.isOpen())) {
            return new Sight(hash, 0);
        }
        try {
            final byte[] image = StateImage.of(sinkLoan().of(Objects.requireNonNull(machine.beginSnapshot())));
            return new Sight(0, StateHash.mix(StateHash.SEED, new UnsafeBuffer(image), 0, image.length));
        } catch (final Exception e) {
            // The next snapshot of the node reports this.
            return new Sight(0, 0);
        }
    }

    /** Called when the state shows all effects of the last command. */
    final void onSettled() {
        if (keys != null) {
            keys.onSettled(this);
        }
    }

    /** @param call asks the node for the split, and throws if the node refuses */
    final void split(final CommittedCommand entry, final int childId, final long[] timerIds, final Runnable call) {
        final Map<Long, Long> moved = timers.all();
        moved.keySet().retainAll(LongStream.of(timerIds).boxed().toList());
        call.run();
        Objects.requireNonNull(keys).onSplit(entry, childId, moved, partHead().byteArray());
    }

    final StateSnapshot withHead(final StateSnapshot part) {
        return keys == null
                ? part
                : new Parts(keys.beginSnapshot(), partHead(), sinkLoan().of(part));
    }

    private Loan sinkLoan() {
        return new Loan(
                "SnapshotSink", "a sink serves one snapshot; write to the one that StateSnapshot.write gets", replicas);
    }

    private UnsafeBuffer partHead() {
        final UnsafeBuffer head = new UnsafeBuffer(new byte[HEAD_LENGTH]);
        head.putLong(0, appliedIndex);
        head.putLong(BUILD_OFFSET, PART);
        return head;
    }

    /** Called when the service has loaded a state. */
    final void onLoaded(final UnsafeBuffer head) {
        if (keys != null && head.getLong(BUILD_OFFSET) == PART) {
            if (machine instanceof TimedStateMachine && !timers.isConnected()) {
                machine.useTimers(timers);
            }
            keys.onPartLoaded(this);
        }
    }

    final ChangedTimers timers() {
        return timers;
    }

    /** Passes a query to the service, and returns its response. */
    final byte[] answer(final byte[] query) {
        return provoking.query(query);
    }

    final LentBytes records() {
        return provoking.records;
    }

    @Override
    public void onBatchEnd(final long index) {
        machine.onBatchEnd(index);
        registers.onBatchEnd(index);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final byte[] own = replicas.nextQuery();
        if (own != null) {
            queryService(own);
        }
        registers.query(query, offset, length, response);
    }

    private void queryService(final byte[] query) {
        final long before = hash();
        if (queries == null) {
            QueryCheck.ask(provoking, query);
        } else {
            queries.check(query);
        }
        if (hash() != before) {
            throw replicas.fail("a query has changed the state: " + replicas.queryText(query), null);
        }
    }

    @Override
    public long stateHash() {
        return StateHash.mix(registers.stateHash(), hash());
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer head = head(hash());
        final StateSnapshot state;
        try {
            state = machine.beginSnapshot();
        } catch (final Throwable e) {
            throw replicas.fail("a snapshot throws " + e + ", appliedIndex=" + appliedIndex, e);
        }
        if (state == null) {
            throw replicas.fail("the state machine has no snapshots; implement beginSnapshot and loadSnapshot", null);
        }
        snapshotLoan = sinkLoan();
        return new Parts(Objects.requireNonNull(registers.beginSnapshot()), head, snapshotLoan.of(state));
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer head = loadOwnImage(source);
        final boolean isOfPrevious = head.getLong(BUILD_OFFSET) == PREVIOUS_BUILD;
        try (Loan loan = new Loan("SnapshotSource", "read the whole state before loadSnapshot returns", replicas)) {
            machine.loadSnapshot(loan.of(source));
        } catch (final StorageException e) {
            throw e;
        } catch (final Exception e) {
            final String problem = " throws " + e + ", appliedIndex=" + appliedIndex;
            if (isOfPrevious == isPrevious) {
                throw replicas.fail("loading a snapshot" + problem, e);
            }
            throw replicas.fail(
                    "loading a snapshot of the " + (isOfPrevious ? "previous" : "new") + " build" + problem
                            + "\n"
                            + "until the new commandVersion is active, each build must be able to load the"
                            + " snapshots of the other",
                    e);
        }
        if (differsFrom(head)) {
            throw replicas.fail(
                    "the state differs after a snapshot was saved and loaded: node=" + nodeId + ", appliedIndex="
                            + appliedIndex
                            + "\nusual causes: a field that is missing in the snapshot, old state that loadSnapshot"
                            + " does not replace, or the order of a HashMap",
                    null);
        }
        onLoaded(head);
    }

    private UnsafeBuffer head(final long stateHash) {
        final UnsafeBuffer head = new UnsafeBuffer(new byte[HEAD_LENGTH]);
        head.putLong(0, appliedIndex);
        head.putLong(Long.BYTES, stateHash);
        head.putLong(TIMERS_OFFSET, idleTimers);
        head.putLong(EVENTS_OFFSET, events.hash());
        head.putLong(BUILD_OFFSET, build());
        head.putLong(CHANGED_TIMERS_OFFSET, timers.hash());
        return head;
    }

    /** Returns the registers and the head: all state except that of the service. The length never changes. */
    final byte[] ownImage(final long stateHash) {
        final byte[] image = StateImage.of(registers);
        return ByteBuffer.allocate(image.length + HEAD_LENGTH)
                .put(image)
                .put(head(stateHash).byteArray())
                .array();
    }

    /** Loads the registers and the head, and returns the head. */
    final UnsafeBuffer loadOwnImage(final SnapshotSource source) {
        registers.loadSnapshot(source);
        final UnsafeBuffer head = new UnsafeBuffer(new byte[HEAD_LENGTH]);
        source.read(head, 0, HEAD_LENGTH);
        appliedIndex = head.getLong(0);
        snapshotIndex = appliedIndex;
        idleTimers = head.getLong(TIMERS_OFFSET);
        events.restart(head.getLong(EVENTS_OFFSET));
        timers.restart(head.getLong(CHANGED_TIMERS_OFFSET));
        return head;
    }

    /** Compares the state with the hash in a head of the same build. Another build may save the same state in a different way. */
    final boolean differsFrom(final UnsafeBuffer head) {
        final long expected = head.getLong(Long.BYTES);
        return head.getLong(BUILD_OFFSET) == build() && expected != UNKNOWN_HASH && hash() != expected;
    }

    /** Returns the hash that a state on disk will have after its next batch. That batch may drop the part of a split. */
    final long hashAfterBatch() {
        return keys != null && keys.isSplitting() ? UNKNOWN_HASH : hash();
    }

    private long build() {
        return isPrevious ? PREVIOUS_BUILD : NEW_BUILD;
    }

    /** Combines the full hash and the quick hash of the service, so that a wrong {@link StateMachine#quickHash} is found, too. */
    final long hash() {
        return machine.stateHash() + machine.quickHash();
    }

    @Override
    public void close() {
        machine.close();
        registers.close();
    }

    // The next four methods are for the subclasses that implement TimedStateMachine.

    public final int timedSince() {
        return timed().timedSince();
    }

    public final int timeStepMs() {
        return timed().timeStepMs();
    }

    @Override
    public final void useTimers(final Timers newTimers) {
        timers.connect(newTimers);
        timed().useTimers(timers);
    }

    public final void onTimer(final long timerId, final long expiryMs) {
        if (++idleTimers > MOST_IDLE_TIMERS) {
            return;
        }
        final Runnable call = () -> tell("a timer", timerId, () -> timed().onTimer(timerId, expiryMs));
        if (keys == null) {
            call.run();
        } else {
            keys.aroundTimer(timerId, expiryMs, this, call);
        }
    }

    private TimedStateMachine timed() {
        return (TimedStateMachine) machine;
    }

    /** A machine that uses the clock of the cluster. */
    private static final class Timed extends ServiceMachine implements TimedStateMachine {
        private Timed(
                final int nodeId,
                final boolean isPrevious,
                final StateMachine registers,
                final TimedStateMachine machine,
                final Replicas<?, ?, ?> replicas) {
            super(nodeId, isPrevious, registers, machine, replicas);
        }
    }

    /** A snapshot of three parts, in this order: the registers, the head, and the state of the service. */
    private static final class Parts implements StateSnapshot {
        private final StateSnapshot registers;
        private final StateSnapshot state;
        private @Nullable UnsafeBuffer head;
        private boolean areRegistersWritten;

        private Parts(final StateSnapshot registers, final UnsafeBuffer head, final StateSnapshot state) {
            this.registers = registers;
            this.head = head;
            this.state = state;
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            if (!areRegistersWritten) {
                areRegistersWritten = !registers.write(sink);
                return true;
            }
            if (head != null) {
                sink.write(head, 0, HEAD_LENGTH);
                head = null;
                return true;
            }
            return state.write(sink);
        }

        @Override
        public void close() {
            registers.close();
            state.close();
        }
    }
}
