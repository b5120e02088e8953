package io.balsa.bench.load;

import io.balsa.bench.workload.TypedWorkload;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;

/** A user's service: it adds positive numbers. */
public final class Tally implements TypedStateMachine<Long, String, Long> {
    static final Codecs<Long, String, Long> CODECS = new Codecs<>(Codec.LONG, Codec.STRING, Codec.LONG);

    private long sum;

    @Override
    public Codecs<Long, String, Long> codecs() {
        return CODECS;
    }

    @Override
    public Long apply(final Long amount, final CommittedCommand entry) {
        if (amount < 0) {
            throw new CommandRejectedException("negative");
        }
        sum += amount;
        return sum;
    }

    @Override
    public Long query(final String query) {
        return sum;
    }

    @Override
    public byte[] save() {
        return Codec.LONG.encode(sum);
    }

    @Override
    public void load(final byte[] state) {
        sum = Codec.LONG.decode(state);
    }

    /** A valid workload. */
    public static class Load extends TypedWorkload<Long, String, Long> {
        public Load() {
            super(CODECS);
            prepare(300, number -> 1L);
            prepare(1, number -> number).check(total -> total == 300);
            command("add", 3, random -> random.nextLong(-1, 5)).mayBeRejected("negative");
            query("sum", 1, random -> "").check(total -> total >= 300);
        }
    }

    /** Expects a wrong result. */
    public static final class Wrong extends Load {
        public Wrong() {
            query("zero", 4, random -> "").check(total -> total == 0);
        }
    }

    /** Is rejected for another reason than it expects. */
    public static final class Rejected extends Load {
        public Rejected() {
            command("take", 4, random -> -1L).mayBeRejected("empty");
        }
    }

    /** Has one name for two kinds. */
    public static final class Twice extends Load {
        public Twice() {
            query("sum", 1, random -> "");
        }
    }

    /** Throws in its constructor. */
    public static final class Weightless extends Load {
        public Weightless() {
            query("never", 0, random -> "");
        }
    }
}
