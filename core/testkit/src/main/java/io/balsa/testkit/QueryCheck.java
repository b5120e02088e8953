package io.balsa.testkit;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the answer to a query does not depend on borrowed memory. Only one replica answers a query, so that replica is asked both with
 * and without provocation. An answer may be random or depend on the time, so a difference counts only if it is steady.
 */
final class QueryCheck {
    private final LendingCalls provoking;
    private final LendingCalls sparing;
    private final Replicas<?, ?, ?> replicas;
    private byte @Nullable [] previous;

    QueryCheck(final LendingCalls provoking, final LendingCalls sparing, final Replicas<?, ?, ?> replicas) {
        this.provoking = provoking;
        this.sparing = sparing;
        this.replicas = replicas;
    }

    /** Also repeats the previous query, whose answer may suffer from what the state machine keeps of this one. */
    void check(final byte[] query) {
        final List<byte[]> queries = previous == null ? List.of(query) : List.of(query, previous);
        previous = query;
        if (Contrast.isSteady(() -> askAll(provoking, queries), () -> askAll(sparing, queries))) {
            final List<Optional<ByteBuffer>> provoked = askAll(provoking, queries);
            final List<Optional<ByteBuffer>> spared = askAll(sparing, queries);
            final int wrong = provoked.getFirst().equals(spared.getFirst()) ? 1 : 0;
            throw replicas.fail(
                    "a query has two answers in the same state: " + replicas.queryText(queries.get(wrong))
                            + line(spared.get(wrong)) + line(provoked.get(wrong)),
                    null);
        }
    }

    private static List<Optional<ByteBuffer>> askAll(final LendingCalls calls, final List<byte[]> queries) {
        return queries.stream().map(query -> ask(calls, query)).toList();
    }

    /** An exception is not a failure of the run: a real node would send the error to the client and continue. */
    static Optional<ByteBuffer> ask(final LendingCalls calls, final byte[] query) {
        try {
            return Optional.of(ByteBuffer.wrap(calls.query(query)));
        } catch (final Exception e) {
            return Optional.empty();
        }
    }

    private String line(final Optional<ByteBuffer> answer) {
        return "\n  " + answer.map(bytes -> replicas.resultText(bytes.array())).orElse("an exception");
    }
}
