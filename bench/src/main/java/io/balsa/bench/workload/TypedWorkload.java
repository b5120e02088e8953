package io.balsa.bench.workload;

import io.balsa.typed.Codecs;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A random mix of the commands and queries of a {@link io.balsa.typed.TypedStateMachine}. A subclass declares it in its constructor:
 *
 * <pre>{@code
 * super(Ledger.CODECS);
 * prepare(1000, number -> new Open("account-" + number, 500));
 * command("transfer", 80, random -> new Transfer(account(random), account(random), 1)).mayBeRejected("the same");
 * query("balance", 20, random -> account(random)).check(balance -> balance >= 0);
 * }</pre>
 */
public abstract class TypedWorkload<C, Q, R> implements Workload {
    private final Codecs<C, Q, R> codecs;
    private final List<String> kinds = new ArrayList<>();
    private final List<Requests> mix = new ArrayList<>();
    private final List<Requests> preparations = new ArrayList<>();

    /** Creates an empty mix for the service with these codecs. */
    protected TypedWorkload(final Codecs<C, Q, R> codecs) {
        this.codecs = codecs;
    }

    /** Adds {@code count} commands that build the initial state. The function gets the numbers from 0 to {@code count - 1}. */
    protected final Requests prepare(final long count, final LongFunction<? extends C> commands) {
        final long first = total(preparations);
        return add(preparations, count, operation -> send(operation, commands.apply(operation.number() - first)));
    }

    @Override
    public final void prepare(final Operation operation) {
        requestsOf(operation).sender.accept(operation);
    }

    /** Adds a kind of command. Its share of all operations is its weight, divided by the sum of the weights. */
    protected final Requests command(
            final String kind, final int weight, final Function<RandomGenerator, ? extends C> commands) {
        kinds.add(kind);
        return add(mix, weight, operation -> send(operation, commands.apply(operation.random())));
    }

    /** Adds a kind of linearizable query; see {@link #command}. */
    protected final Requests query(
            final String kind, final int weight, final Function<RandomGenerator, ? extends Q> queries) {
        kinds.add(kind);
        return add(mix, weight, operation -> {
            final byte[] bytes = codecs.queries().encode(queries.apply(operation.random()));
            operation.query(new UnsafeBuffer(bytes), 0, bytes.length);
        });
    }

    @Override
    public final List<String> kinds() {
        return List.copyOf(kinds);
    }

    @Override
    public final long preparations() {
        return total(preparations);
    }

    @Override
    public final int next(final Operation operation) {
        final int kind = indexAt(mix, operation.random().nextLong(total(mix)));
        mix.get(kind).sender.accept(operation);
        return kind;
    }

    @Override
    public final void onAnswer(
            final Operation operation, final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        final R result = codecs.results().decode(bytes);
        if (!requestsOf(operation).isRight.test(result)) {
            throw new IllegalStateException("the result fails the workload's check: result=" + result);
        }
    }

    @Override
    public final boolean allowsRejection(final Operation operation, final String reason) {
        return requestsOf(operation).rejections.stream().anyMatch(reason::contains);
    }

    /** Sends a command in the layout that the package {@link io.balsa.typed} documents. */
    private void send(final Operation operation, final C command) {
        final byte[] encoded = codecs.commands().encode(command);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Short.BYTES + encoded.length]);
        buffer.putShort(0, (short) codecs.neededVersion().applyAsInt(command), ByteOrder.LITTLE_ENDIAN);
        buffer.putBytes(Short.BYTES, encoded);
        operation.command(buffer, 0, buffer.capacity());
    }

    private Requests requestsOf(final Operation operation) {
        return operation.kind() == Operation.PREPARATION
                ? preparations.get(indexAt(preparations, operation.number()))
                : mix.get(operation.kind());
    }

    private Requests add(final List<Requests> list, final long size, final Consumer<Operation> sender) {
        if (size < 1) {
            throw new IllegalArgumentException("a weight or a count must be 1 or more: found=" + size);
        }
        final Requests requests = new Requests(total(list) + size, sender);
        list.add(requests);
        return requests;
    }

    private long total(final List<Requests> list) {
        return list.isEmpty() ? 0 : list.get(list.size() - 1).untilExclusive;
    }

    private int indexAt(final List<Requests> list, final long position) {
        int index = 0;
        while (position >= list.get(index).untilExclusive) {
            index++;
        }
        return index;
    }

    /** Requests of one kind, and the answers that they may get. */
    public final class Requests {
        private final long untilExclusive;
        private final Consumer<Operation> sender;
        private final List<String> rejections = new ArrayList<>();
        private Predicate<R> isRight = result -> true;

        private Requests(final long untilExclusive, final Consumer<Operation> sender) {
            this.untilExclusive = untilExclusive;
            this.sender = sender;
        }

        /** Fails the load if a result does not meet this condition. */
        public Requests check(final Predicate<? super R> condition) {
            isRight = isRight.and(condition);
            return this;
        }

        /** Counts a rejection as a normal answer if its reason contains this text. Any other rejection fails the load. */
        public Requests mayBeRejected(final String reason) {
            rejections.add(reason);
            return this;
        }
    }
}
