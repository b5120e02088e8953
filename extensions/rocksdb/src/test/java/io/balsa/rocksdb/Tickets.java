package io.balsa.rocksdb;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.nio.ByteBuffer;
import java.util.Random;

/**
 * Hands out the numbers 1, 2, 3 and so on. Each number has a timer, which sends it as an event. A command is the delay of that timer. A negative
 * delay is rejected, after all changes. A query names a counter.
 */
final class Tickets extends TypedRocksStateMachine<Long, String, Long>
        implements TimedStateMachine, SessionStateMachine {
    static final Codecs<Long, String, Long> CODECS = new Codecs<>(Codec.LONG, Codec.STRING, Codec.LONG);

    Tickets() {
        super(1 << 20);
    }

    @Override
    public Codecs<Long, String, Long> codecs() {
        return CODECS;
    }

    @Override
    protected Long apply(final Long delayMs, final CommittedCommand entry, final Batch batch) {
        final long number = count("issued", batch);
        // Long values cause flushes and compactions between two snapshots.
        final byte[] value = new byte[1000];
        new Random(number).nextBytes(value);
        batch.put(
                Codec.LONG.encode(number),
                ByteBuffer.wrap(value).putLong(entry.sessionId()).array());
        batch.schedule(number, entry.timeMs() + delayMs);
        if (delayMs < 0) {
            throw new CommandRejectedException("negative");
        }
        return number;
    }

    @Override
    protected void onTimer(final long number, final long expiryMs, final Batch batch) {
        final byte[] key = Codec.LONG.encode(number);
        final byte[] value = batch.get(key);
        count(value == null ? "wrong" : "fired", batch);
        if (value != null) {
            batch.send(ByteBuffer.wrap(value).getLong(), key);
            batch.delete(key);
        }
    }

    @Override
    protected Long query(final String counter, final StateReader state) {
        final byte[] value = state.get(Codec.STRING.encode(counter));
        return value == null ? 0 : Codec.LONG.decode(value);
    }

    @Override
    protected boolean isSlow(final String counter) {
        return counter.equals("issued");
    }

    private long count(final String counter, final Batch batch) {
        final long next = query(counter, batch) + 1;
        batch.put(Codec.STRING.encode(counter), Codec.LONG.encode(next));
        return next;
    }
}
