package io.balsa.ranges.register;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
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
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The state machine of group 0. It decodes each {@link RegisterOperation}, and passes it to one of its three parts. */
public final class Register implements TimedStateMachine {
    private static final int TIME_STEP_MS = 100;
    private static final int MAX_LISTED_CHANGES = 32;
    private static final int MAX_LISTED_BYTES = 32 << 10;

    private Outcomes outcomes = new Outcomes();
    private Horizon horizon = new Horizon();
    private Directory directory = new Directory();

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final In in = In.copyOf(command.buffer(), command.offset(), command.length());
        final Out out = new Out();
        switch (RegisterOperation.read(in)) {
            case COMMIT -> out.number(commit(in.id(), in.list(In::span), in.list(In::id), command.timeMs()));
            case RELEASE -> in.list(In::id).forEach(outcomes::release);
            case SETTLE -> out.number(outcomes.settle(in.id()));
            case FINISHED -> outcomes.onFinished(in.id(), horizon.nowMs());
            case PIN -> pin(in.number(), in.flag() ? in.number() : outcomes.version(), command.timeMs(), out);
            case UNPIN -> horizon.unpin(in.id());
            case HORIZON -> out.number(advance(command.timeMs()).version());
            case BEGIN_SPLIT -> write(directory.beginSplit(in.integer(), in.key()), out);
            case BEGIN_MERGE -> write(directory.beginMerge(in.integer(), in.key()), out);
            case END_CHANGE -> directory.end(in.number(), in.flag());
            default -> in.require(false);
        }
        advance(command.timeMs());
        out.copyTo(response);
    }

    private Horizon advance(final long timeMs) {
        horizon.advance(timeMs);
        outcomes.expire(horizon.nowMs(), horizon.oldestAttempt());
        return horizon;
    }

    private long commit(final Id id, final List<Span> spans, final List<Id> released, final long timeMs) {
        released.forEach(outcomes::release);
        final long version = outcomes.commit(id, spans, advance(timeMs).oldestAttempt());
        horizon.onCommit(outcomes.version());
        return version;
    }

    private void pin(final long nonce, final long version, final long timeMs, final Out out) {
        out.flag(advance(timeMs).tryPin(new Id(version, nonce))).number(version);
    }

    private static void write(final Collection<Change> changes, final Out out) {
        out.list(changes, (to, change) -> change.writeTo(to));
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final In in = In.copyOf(query, offset, length);
        final Out out = new Out();
        switch (RegisterOperation.read(in)) {
            case VERSION -> out.number(outcomes.version());
            case COMMITTED -> out.list(committed(in.number(), in.list(In::id)), Out::id);
            case ROUTES -> {
                final byte[] key = in.bytesOrNull();
                out.list(directory.routesAround(key == null ? Key.END : Key.of(key)), (to, route) -> route.writeTo(to));
            }
            case WORK -> listWork(in.number(), in.integer(), out);
            case ENDED ->
                out.list(
                        in.list(In::integer).stream()
                                .filter(directory::hasEnded)
                                .toList(),
                        Out::integer);
            default -> in.require(false);
        }
        out.copyTo(response);
    }

    private List<Id> committed(final long version, final List<Id> ids) {
        return ids.stream()
                .filter(id -> outcomes.versionOf(id) != Commit.NONE && outcomes.versionOf(id) <= version)
                .toList();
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
    }

    private byte[] encode() {
        final Out out = Format.begin();
        outcomes.writeTo(out);
        horizon.writeTo(out);
        directory.writeTo(out);
        return out.toBytes();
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
