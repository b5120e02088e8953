package io.balsa.apply;

import io.balsa.apply.call.ResponseBuffer;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores all commands and returns the number of each. So a command that is applied twice, or not at all, is detected.
 *
 * <p>Some commands and queries throw exceptions, see {@link #answer}. The command {@code large N ...} returns {@code N} bytes. A snapshot
 * is a copy, which is written line by line.
 */
final class JournalMachine implements StateMachine {
    final List<String> journal = new ArrayList<>();
    final List<CommittedCommand> lentCommands = new ArrayList<>();
    final List<ResponseWriter> lentResponses = new ArrayList<>();
    final List<DirectBuffer> lentQueries = new ArrayList<>();
    final List<String> batchEnds = new ArrayList<>();
    boolean failsAtBatchEnd;
    boolean closed;
    boolean withoutSnapshots;
    boolean withoutMemory;
    int closedViews;
    private long hash = StateHash.SEED;

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final String text = command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length());
        lentCommands.add(command);
        journal.add(command.index() + ":" + command.term() + ":" + command.sessionId() + ":" + text);
        hash = StateHash.mix(hash, command.buffer(), command.offset(), command.length());
        answer(text, journal.size() + " " + text, response);
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        batchEnds.add(appliedIndex + " after " + journal.size());
        if (failsAtBatchEnd) {
            throw new IllegalStateException("asked to fail at the end of a batch");
        }
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final String text = query.getStringWithoutLengthUtf8(offset, length);
        lentQueries.add(query);
        answer(text, text + " after " + journal.size(), response);
    }

    private void answer(final String request, final String reply, final ResponseWriter response) {
        lentResponses.add(response);
        if (request.equals("fail")) {
            throw new UnsupportedOperationException("asked to fail");
        }
        if (request.equals("break")) {
            throw new InternalError("asked to break");
        }
        if (request.equals("reject")) {
            throw new CommandRejectedException("asked to reject");
        }
        if (request.equals("reject an error")) {
            final CommandRejectedException rejection = new CommandRejectedException("asked to reject an error");
            rejection.initCause(new OutOfMemoryError("planted"));
            throw rejection;
        }
        if (request.equals("lose disk")) {
            throw new ApplyException("asked to lose the disk", new IOException("planted"));
        }
        if (request.equals("misread")) {
            throw new UncheckedIOException(new IOException("asked to misread, as a parser does"));
        }
        if (request.equals("recurse")) {
            throw new StackOverflowError("asked to recurse");
        }
        if (request.equals("wrap an error")) {
            throw new IllegalStateException("asked to wrap an error", new OutOfMemoryError("planted"));
        }
        if (request.equals("leak")) {
            // Other languages of the JVM do not declare checked exceptions.
            LangUtil.rethrowUnchecked(new IOException("asked to leak"));
        }
        if (request.equals("leak an error")) {
            LangUtil.rethrowUnchecked(
                    new ExecutionException("asked to leak an error", new OutOfMemoryError("planted")));
        }
        if (request.equals("mumble")) {
            throw new ExceptionWithoutText();
        }
        if (request.equals("babble")) {
            throw new ExceptionWithEndlessText();
        }
        if (request.startsWith("large ")) {
            final int length = Integer.parseInt(request.split(" ", 3)[1]);
            response.buffer().setMemory(0, Math.min(length, response.capacity()), (byte) 'x');
            response.length(length);
            return;
        }
        final byte[] bytes = reply.getBytes(StandardCharsets.UTF_8);
        response.buffer().putBytes(0, bytes);
        response.length(bytes.length);
    }

    @Override
    public long stateHash() {
        return hash;
    }

    @Override
    public @Nullable StateSnapshot beginSnapshot() {
        return withoutSnapshots ? null : new View(new ArrayList<>(journal), hash);
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        if (withoutMemory) {
            throw new OutOfMemoryError("planted");
        }
        final UnsafeBuffer head = new UnsafeBuffer(new byte[12]);
        source.read(head, 0, 12);
        journal.clear();
        hash = head.getLong(0);
        final int count = head.getInt(8);
        for (int i = 0; i < count; i++) {
            source.read(head, 0, 4);
            final UnsafeBuffer line = new UnsafeBuffer(new byte[head.getInt(0)]);
            source.read(line, 0, line.capacity());
            journal.add(line.getStringWithoutLengthUtf8(0, line.capacity()));
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public boolean canTake(final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
        answer(command.getStringWithoutLengthUtf8(offset, length), "", new ResponseBuffer(1));
        return true;
    }

    /** An exception whose text cannot be read. */
    private static final class ExceptionWithoutText extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("planted");
        }
    }

    /** An exception whose text needs more stack than available. */
    private static final class ExceptionWithEndlessText extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new StackOverflowError("planted");
        }
    }

    private final class View implements StateSnapshot {
        private final List<String> lines;
        private final long hashThen;
        private int next = -1;

        private View(final List<String> lines, final long hashThen) {
            this.lines = lines;
            this.hashThen = hashThen;
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            if (next < 0) {
                final UnsafeBuffer head = new UnsafeBuffer(new byte[12]);
                head.putLong(0, hashThen);
                head.putInt(8, lines.size());
                sink.write(head, 0, 12);
            } else {
                final byte[] line = lines.get(next).getBytes(StandardCharsets.UTF_8);
                final UnsafeBuffer bytes = new UnsafeBuffer(new byte[4 + line.length]);
                bytes.putInt(0, line.length);
                bytes.putBytes(4, line);
                sink.write(bytes, 0, bytes.capacity());
            }
            next++;
            return next < lines.size();
        }

        @Override
        public void close() {
            closedViews++;
        }
    }
}
