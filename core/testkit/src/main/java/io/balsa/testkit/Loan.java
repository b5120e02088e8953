package io.balsa.testkit;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import org.agrona.MutableDirectBuffer;

/** The time in which a state machine may use a borrowed object. A later use fails the run, even if the state machine catches the error. */
final class Loan implements AutoCloseable {
    private final String what;
    private final String advice;
    private final Replicas<?, ?, ?> replicas;
    private boolean hasEnded;

    /** The cause of such a failure. Its stack trace shows the use. */
    static final class LateUse extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        LateUse(final String message) {
            super(message);
        }
    }

    Loan(final String what, final String advice, final Replicas<?, ?, ?> replicas) {
        this.what = what;
        this.advice = advice;
        this.replicas = replicas;
    }

    /** Called before each use of the object. */
    void check() {
        if (hasEnded) {
            final String text = "the state machine has kept the borrowed " + what;
            throw replicas.fail(text + "\n" + advice, new LateUse(text));
        }
    }

    @Override
    public void close() {
        hasEnded = true;
    }

    /** Returns a source that works until this loan ends. */
    SnapshotSource of(final SnapshotSource source) {
        return new SnapshotSource() {
            @Override
            public long remaining() {
                check();
                return source.remaining();
            }

            @Override
            public void read(final MutableDirectBuffer target, final int offset, final int length) {
                check();
                source.read(target, offset, length);
            }
        };
    }

    /** Returns a snapshot whose sink works until the snapshot is closed, which ends this loan. */
    StateSnapshot of(final StateSnapshot state) {
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                return state.write((buffer, offset, length) -> {
                    check();
                    sink.write(buffer, offset, length);
                });
            }

            @Override
            public void close() {
                try {
                    state.close();
                } finally {
                    hasEnded = true;
                }
            }
        };
    }

    boolean isOpen() {
        return !hasEnded;
    }
}
