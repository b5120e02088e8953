package io.balsa.ranges.register;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Pin;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Restore;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The state machine of group 0. It decodes each {@link RegisterOperation}, and passes it to one of its three parts. */
public final class Register implements TimedStateMachine {
    private static final int TIME_STEP_MS = 100;
    private static final int MAX_LISTED_CHANGES = 32;
    private static final int MAX_LISTED_BYTES = 32 << 10;

    private static final int MAX_CLIENT_BYTES = 128;
    private static final int HASH_BITS = 16;

    private Outcomes outcomes = new Outcomes();
    private Horizon horizon = new Horizon();
    private Directory directory = new Directory();
    private long storeId = Format.NO_STORE;
    /** The restore that has closed the store to other clients. */
    private volatile @Nullable Restore unfinished;

    @Override
    public int commandVersion() {
        return Format.THIRD_COMMAND_VERSION;
    }

    @Override
    public boolean needsAdministrator(final DirectBuffer command, final int offset, final int length) {
        return length > 0 && RegisterOperation.needsAdministrator(command.getByte(offset));
    }

    @Override
    public String whyNoBackup() {
        return Format.NO_GROUP_BACKUP;
    }

    @Override
    public String whyNoClients() {
        return unfinished == null ? "" : Restore.UNFINISHED;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final In in = In.copyOf(command.buffer(), command.offset(), command.length());
        final boolean knowsThree = command.version() >= Format.THIRD_COMMAND_VERSION;
        final RegisterOperation first = RegisterOperation.read(in);
        in.require(first != RegisterOperation.RESTORE || knowsThree);
        final Restore restore = first == RegisterOperation.RESTORE ? Restore.read(in) : null;
        final RegisterOperation operation = restore == null ? first : RegisterOperation.read(in);
        if (storeId == Format.NO_STORE && command.version() >= Format.COMMAND_VERSION) {
            // A store that replaces another one begins later, or at least with another session.
            storeId = (command.timeMs() << HASH_BITS) + Math.floorMod(command.sessionId(), 1 << HASH_BITS) + 1;
        }
        final Out out = new Out();
        switch (operation) {
            case COMMIT -> out.number(commit(in, command.timeMs(), restore));
            case RELEASE -> in.list(In::id).forEach(outcomes::release);
            case SETTLE -> out.number(outcomes.settle(in.id()));
            case FINISHED -> outcomes.onFinished(in.id(), horizon.nowMs());
            case PIN -> pin(in, command.timeMs(), restore, out);
            case UNPIN -> horizon.unpin(in.id());
            case HORIZON -> out.number(advance(command.timeMs()).version());
            case BEGIN_SPLIT -> write(directory.beginSplit(in.integer(), in.key()), out);
            case BEGIN_MERGE -> write(directory.beginMerge(in.integer(), in.key()), out);
            case END_CHANGE -> directory.end(in.number(), in.flag());
            default -> in.require(false);
        }
        advance(command.timeMs());
        if (sign(out)
                && (operation == RegisterOperation.COMMIT || (knowsThree && operation == RegisterOperation.SETTLE))) {
            out.number(horizon.keepBelow());
        }
        out.copyTo(response);
    }

    /** Appends the id of the store. Returns false if the register has format 1, and the answer ends here. */
    private boolean sign(final Out out) {
        if (storeId != Format.NO_STORE) {
            out.number(storeId);
        }
        return storeId != Format.NO_STORE;
    }

    private boolean hasMore(final In in) {
        return storeId != Format.NO_STORE && in.hasMore();
    }

    private Horizon advance(final long timeMs) {
        horizon.advance(timeMs);
        outcomes.expire(horizon.nowMs(), horizon.oldestAttempt());
        return horizon;
    }

    /** A restore of another backup may read, and then finds the mark of the unfinished one. */
    private void checkOpen(final @Nullable Restore restore) {
        if (unfinished != null && restore == null) {
            throw new CommandRejectedException(Restore.UNFINISHED);
        }
    }

    private long commit(final In in, final long timeMs, final @Nullable Restore restore) {
        final Id id = in.id();
        final List<Span> spans = in.list(In::span);
        final List<Id> released = in.list(In::id);
        final long expectedStoreId = hasMore(in) ? in.number() : Format.NO_STORE;
        final int count = hasMore(in) ? in.integer() : 1;
        in.require(count > 0);
        if (expectedStoreId != Format.NO_STORE && expectedStoreId != storeId) {
            return Commit.NONE;
        }
        released.forEach(outcomes::release);
        if (unfinished != null && (restore == null || restore.backupId() != unfinished.backupId())) {
            return outcomes.versionOf(id);
        }
        if (restore != null) {
            outcomes.skipTo(restore.version());
        }
        final long version = outcomes.commit(id, spans, count, advance(timeMs).oldestAttempt());
        if (restore != null && version != Commit.NONE) {
            unfinished = restore.isLast() ? null : restore;
        }
        horizon.onCommit(outcomes.version());
        return version;
    }

    private void pin(final In in, final long timeMs, final @Nullable Restore restore, final Out out) {
        final long nonce = in.number();
        final boolean isRenewal = in.flag();
        if (!isRenewal) {
            checkOpen(restore);
        }
        final Id id = new Id(isRenewal ? in.number() : outcomes.version(), nonce);
        final Key client = hasMore(in) ? in.key() : Key.FIRST;
        in.require(client.bytes().length <= MAX_CLIENT_BYTES);
        final Pin pin = new Pin(id, storeId == Format.NO_STORE ? 0 : timeMs, client);
        advance(timeMs);
        // In format 2, the commits after the end of a pin drop its values at once. So it must not come back.
        final boolean hasEnded = isRenewal && storeId != Format.NO_STORE && !horizon.has(id);
        out.flag(!hasEnded && horizon.tryPin(pin)).number(id.version());
    }

    private static void write(final Collection<Change> changes, final Out out) {
        out.list(changes, (to, change) -> change.writeTo(to));
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final In in = In.copyOf(query, offset, length);
        final Out out = new Out();
        final RegisterOperation first = RegisterOperation.read(in);
        final Restore restore = first == RegisterOperation.RESTORE ? Restore.read(in) : null;
        switch (restore == null ? first : RegisterOperation.read(in)) {
            case VERSION -> {
                checkOpen(restore);
                sign(out.number(outcomes.version()));
            }
            case COMMITTED -> listCommitted(in.number(), in.list(In::id), out);
            case ROUTES -> {
                final byte[] key = in.bytesOrNull();
                sign(out.list(
                        directory.routesAround(key == null ? Key.END : Key.of(key)), (to, route) -> route.writeTo(to)));
            }
            case WORK -> listWork(in.number(), in.integer(), out);
            case ENDED ->
                sign(out.list(
                        in.list(In::integer).stream()
                                .filter(directory::hasEnded)
                                .toList(),
                        Out::integer));
            case PINS -> {
                final Set<Id> asked = Set.copyOf(in.list(In::id));
                sign(writePins(
                        horizon.pins().stream().filter(pin -> asked.isEmpty() || asked.contains(pin.id())), out));
            }
            default -> in.require(false);
        }
        out.copyTo(response);
    }

    private static Out writePins(final Stream<Pin> pins, final Out out) {
        return out.list(pins.toList(), (to, pin) -> pin.writeTo(to));
    }

    private void listCommitted(final long version, final List<Id> ids, final Out out) {
        final List<Id> committed = ids.stream()
                .filter(id -> outcomes.versionOf(id) != Commit.NONE && outcomes.versionOf(id) <= version)
                .toList();
        if (sign(out.list(committed, Out::id))) {
            committed.forEach(id -> out.number(outcomes.versionOf(id)));
        }
    }

    /** Each list begins at a place that the keeper varies. So work that waits for a failed range hides no other work. */
    private void listWork(final long lastVersion, final int offset, final Out out) {
        final List<Commit> commits = new ArrayList<>(outcomes.unfinished());
        commits.removeIf(commit -> commit.version() > lastVersion);
        Collections.rotate(commits, offset);
        int count = 0;
        for (final Out measured = new Out(); count < commits.size() && measured.length() < MAX_LISTED_BYTES; count++) {
            commits.get(count).writeTo(measured);
        }
        final List<Change> changes = new ArrayList<>(directory.changes());
        Collections.rotate(changes, offset);
        out.number(outcomes.version()).list(commits.subList(0, count), (to, commit) -> commit.writeTo(to));
        write(changes.subList(0, Math.min(changes.size(), MAX_LISTED_CHANGES)), out);
        if (sign(out)) {
            final List<Pin> pins = horizon.pins();
            writePins(pins.stream().limit(1), out.number(pins.size()));
        }
    }

    private byte[] encode() {
        final Out out = new Out().number(Format.of(storeId, unfinished != null));
        outcomes.writeTo(out);
        horizon.writeTo(out);
        directory.writeTo(out);
        if (sign(out)) {
            writePins(horizon.pins().stream(), out);
        }
        return (unfinished == null ? out : unfinished.writeTo(out)).toBytes();
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return new CopiedState(encode());
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final byte[] bytes = new byte[Math.toIntExact(source.remaining())];
        source.read(new UnsafeBuffer(bytes), 0, bytes.length);
        final In in = Format.open(bytes, Route.REGISTER_GROUP);
        outcomes = Outcomes.read(in);
        horizon = Horizon.read(in);
        directory = Directory.read(in);
        storeId = in.numberOr(Format.NO_STORE);
        if (in.hasMore()) {
            in.list(Pin::read).forEach(horizon::describe);
        }
        unfinished = in.hasMore() ? Restore.read(in) : null;
    }

    @Override
    public long stateHash() {
        return Arrays.hashCode(encode());
    }

    @Override
    public int timeStepMs() {
        return TIME_STEP_MS;
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        // The register needs only the time of its commands.
    }

    @Override
    public void close() {
        // The state is on the heap.
    }

    private static final class CopiedState implements StateSnapshot {
        private static final int STEP_BYTES = 64 << 10;

        private final UnsafeBuffer bytes;
        private int position;

        CopiedState(final byte[] state) {
            bytes = new UnsafeBuffer(state);
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            final int length = Math.min(STEP_BYTES, bytes.capacity() - position);
            sink.write(bytes, position, length);
            position += length;
            return position < bytes.capacity();
        }

        @Override
        public void close() {
            // The copy is on the heap.
        }
    }
}
