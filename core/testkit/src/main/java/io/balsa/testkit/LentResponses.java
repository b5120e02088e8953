package io.balsa.testkit;

import io.balsa.statemachine.ResponseWriter;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Lends a state machine the memory for its answers. Two calls in a row never get the same memory, so a write to the earlier one is seen. */
final class LentResponses {
    private static final int CAPACITY = 64 << 10;

    private final boolean isReused;
    private final byte initial;
    private final Replicas<?, ?, ?> replicas;

    /** The memory of the previous call, and what its first bytes were after that call. */
    private byte[] previous = {};

    private byte[] previousBytes = {};
    /** The memory of the call before the previous one. */
    private byte[] spare = {};
    /** Length of the longest answer, or more. Overwriting the whole capacity after each call would be slow. */
    private int usedLength = 256;

    LentResponses(final Set<Misuse> provoked, final byte garbage, final Replicas<?, ?, ?> replicas) {
        isReused = provoked.contains(Misuse.KEPT_RESPONSE);
        initial = provoked.contains(Misuse.UNWRITTEN_ANSWER) ? garbage : 0;
        this.replicas = replicas;
    }

    /** Returns the writer for one call. It must be closed. */
    Writer open(final boolean isQuery) {
        return new Writer(isQuery);
    }

    private byte[] nextMemory() {
        if (isReused && spare.length > 0) {
            return spare;
        }
        final byte[] memory = new byte[CAPACITY];
        if (initial != 0) {
            Arrays.fill(memory, initial);
        }
        return memory;
    }

    private void takeBack(final byte[] memory, final int length) {
        if (!Arrays.equals(previous, 0, previousBytes.length, previousBytes, 0, previousBytes.length)) {
            throw Misuse.KEPT_RESPONSE.fail(replicas, "that buffer has changed after its call");
        }
        usedLength = Math.clamp(length, usedLength, CAPACITY);
        if (isReused) {
            Arrays.fill(memory, 0, usedLength, initial);
        }
        spare = previous;
        previous = memory;
        previousBytes = Arrays.copyOf(memory, usedLength);
    }

    final class Writer implements ResponseWriter, AutoCloseable {
        private final byte[] memory = nextMemory();
        private final UnsafeBuffer buffer = new UnsafeBuffer(memory);
        private final Loan loan = new Loan(
                "ResponseWriter",
                "answer before the call returns; an answer that runs later must use the writer that it gets",
                replicas);
        private final boolean isQuery;
        private int length;
        private @Nullable Consumer<ResponseWriter> lateAnswer;

        private Writer(final boolean isQuery) {
            this.isQuery = isQuery;
        }

        @Override
        public MutableDirectBuffer buffer() {
            loan.check();
            return buffer;
        }

        @Override
        public int capacity() {
            loan.check();
            return CAPACITY;
        }

        @Override
        public void length(final int newLength) {
            loan.check();
            if (newLength < 0) {
                throw new IllegalArgumentException("response length is negative: length=" + newLength);
            }
            length = newLength;
        }

        /** A run has one thread, so the executor is not used. */
        @Override
        public void later(final Executor executor, final Consumer<ResponseWriter> answer) {
            loan.check();
            if (isQuery) {
                lateAnswer = answer;
            } else {
                answer.accept(this);
            }
        }

        @Nullable
        Consumer<ResponseWriter> lateAnswer() {
            return lateAnswer;
        }

        /** Returns the answer. If it is too long, returns as many zeroes. A real client would not get its content either. */
        byte[] toArray() {
            return length > CAPACITY ? new byte[length] : Arrays.copyOf(memory, length);
        }

        @Override
        public void close() {
            loan.close();
            takeBack(memory, length);
        }
    }
}
