package io.balsa.node;

import io.balsa.apply.MemoryGauge;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** While a view is open, each command takes one unit of memory, as if it copied a page. The state is a hash of the commands. */
final class CopyingMachine implements StateMachine {
    static final int LIMIT = 64;
    /** The units that the state leaves free. */
    static final int ROOM = 12;

    private static final int PIECE_BYTES = 8 << 10;

    final AtomicInteger copies = new AtomicInteger();
    final AtomicInteger mostCopies = new AtomicInteger();
    /** A view ends when it has written this many pieces, and {@link #mayEnd} is set. */
    volatile int pieces = 1;

    volatile boolean mayEnd = true;
    volatile long spareUnits;
    volatile long freedUnits;
    volatile long declaredUnits = Long.MAX_VALUE;
    volatile boolean isViewOpen;
    volatile boolean hasLoadedBesideView;
    volatile Runnable afterLoadedPiece = () -> {};
    private volatile long hash = StateHash.SEED;

    MemoryGauge directMemory() {
        return gaugeOf(() -> ROOM + freedUnits - Math.max(0, copies.get() - spareUnits));
    }

    /** Returns the gauge of a memory without garbage. */
    static MemoryGauge gaugeOf(final LongSupplier freeUnits) {
        return new MemoryGauge(BooleanSupplier::getAsBoolean, List.of(MemoryGauge.Area.outsideHeap(LIMIT, freeUnits)));
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        hash = StateHash.mix(hash, command.index());
        synchronized (this) {
            if (isViewOpen) {
                mostCopies.accumulateAndGet(copies.incrementAndGet(), Math::max);
            }
        }
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.length(0);
    }

    @Override
    public long stateHash() {
        return hash;
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[PIECE_BYTES]);
        piece.putLong(0, hash);
        isViewOpen = true;
        return new StateSnapshot() {
            private int written;

            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                if (written < pieces) {
                    sink.write(piece, 0, PIECE_BYTES);
                    written++;
                }
                return written < pieces || !mayEnd;
            }

            @Override
            public long keptBytes() {
                return declaredUnits;
            }

            @Override
            public void close() {
                synchronized (CopyingMachine.this) {
                    isViewOpen = false;
                    copies.set(0);
                }
            }
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        hasLoadedBesideView |= isViewOpen;
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[PIECE_BYTES]);
        while (source.remaining() > 0) {
            source.read(piece, 0, PIECE_BYTES);
            hash = piece.getLong(0);
            afterLoadedPiece.run();
        }
    }

    @Override
    public void close() {
        // The state is one number.
    }
}
