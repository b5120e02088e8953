package io.balsa.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * One case of a fuzz test: its random choices, and a mutator. A test builds valid input, and damages parts of it.
 *
 * <p>Besides the assertions of the test, a case fails if it does not end, overflows a small stack, or logs a warning with an exception.
 *
 * <p>The property {@code balsa.fuzz.factor} multiplies the number of cases; 0 means one case. {@code balsa.fuzz.seed} is the seed of the
 * first case, and each further case has the next seed.
 */
public final class Fuzz {
    private static final int STACK_BYTES = 512 << 10;
    private static final int HANG_S = 120;
    private static final long[] EDGES = {
        0, 1 << 7, 1 << 8, 1 << 12, 1 << 15, 1 << 16, 1 << 24, 1L << 31, 1L << 32, 1L << 63
    };
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final SplittableRandom random;
    private long excessBytes;

    /** The body of a test. It must depend on nothing but its random choices. */
    public interface Case {
        /** Runs one case. */
        void run(Fuzz fuzz) throws Exception;
    }

    private Fuzz(final long seed) {
        random = new SplittableRandom(seed);
    }

    /** Runs cases until one fails. The failure names the command that replays this case. */
    public static void run(final Class<?> test, final int cases, final Case body) {
        final long firstSeed = Long.getLong("balsa.fuzz.seed", 1);
        final long count = Math.max(1, cases * Long.getLong("balsa.fuzz.factor", 1));
        final AtomicLong seed = new AtomicLong(firstSeed);
        final FutureTask<Long> task = new FutureTask<>(() -> {
            try (Warnings warnings = new Warnings()) {
                Logger.getLogger("").addHandler(warnings);
                for (; seed.get() - firstSeed < count; seed.incrementAndGet()) {
                    // The first run of some code allocates a lot, because it loads classes.
                    if (excessBytes(body, seed.get()) > 0) {
                        assertThat(excessBytes(body, seed.get()))
                                .as("bytes allocated above the limit")
                                .isZero();
                    }
                    assertThat(warnings.causes).as("logged exceptions").isEmpty();
                }
            }
            return count;
        });
        final Thread thread = new Thread(null, task, "fuzz", STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        try {
            await(task, seed);
        } catch (final ExecutionException | InterruptedException | TimeoutException e) {
            throw new AssertionError(
                    "failed: seed=" + seed + "; replay with: mvn test -am -pl "
                            + Path.of("").toAbsolutePath().getFileName()
                            + " -Dsurefire.failIfNoSpecifiedTests=false -Dtest=" + test.getSimpleName()
                            + " -Dbalsa.fuzz.factor=0 -Dbalsa.fuzz.seed=" + seed,
                    Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private static long excessBytes(final Case body, final long seed) throws Exception {
        final Fuzz fuzz = new Fuzz(seed);
        body.run(fuzz);
        return fuzz.excessBytes;
    }

    private static void await(final Future<?> task, final AtomicLong seed)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            final long before = seed.get();
            try {
                task.get(HANG_S, TimeUnit.SECONDS);
                return;
            } catch (final TimeoutException e) {
                if (seed.get() == before) {
                    throw e;
                }
            }
        }
    }

    /** Returns the result of some work. The case fails if the work allocates more than {@code mostBytes} on the heap. */
    public <T> T within(final long mostBytes, final Supplier<T> work) {
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            return work.get();
        } finally {
            excessBytes = Math.max(excessBytes, THREADS.getCurrentThreadAllocatedBytes() - before - mostBytes);
        }
    }

    /** Returns a number from 0 to {@code bound - 1}. */
    public int below(final int bound) {
        return random.nextInt(bound);
    }

    /** Returns true in one of {@code count} calls. */
    public boolean oneIn(final int count) {
        return below(count) == 0;
    }

    /** Returns one of the choices. */
    public <T> T pick(final List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** Returns a small number, or a number next to the limit of some type. */
    public long number() {
        return oneIn(2) ? below(8) : EDGES[below(EDGES.length)] + below(3) - 1;
    }

    /** Returns up to {@code mostLength} random bytes. */
    public byte[] bytes(final int mostLength) {
        final byte[] bytes = new byte[below(mostLength + 1)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Splits bytes into pieces, as a network does. */
    public List<byte[]> split(final byte[] bytes) {
        final List<byte[]> pieces = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            final int end = Math.min(bytes.length, at + 1 + below(oneIn(2) ? 8 : bytes.length));
            pieces.add(Arrays.copyOfRange(bytes, at, end));
            at = end;
        }
        return pieces;
    }

    /** Returns a damaged copy in one of {@code count} calls, and otherwise the input. The damage may insert words of the format. */
    public byte[] mutateOneIn(final int count, final byte[] input, final String... words) {
        byte[] bytes = input;
        for (boolean more = oneIn(count); more; more = oneIn(3)) {
            bytes = mutate(bytes, words);
        }
        return bytes;
    }

    private byte[] mutate(final byte[] bytes, final String[] words) {
        final int at = below(bytes.length + 1);
        final int rest = bytes.length - at;
        final int span = below(1 + (oneIn(4) ? rest : Math.min(rest, 8)));
        final int width = Math.min(rest, 1 << below(4));
        return switch (below(words.length == 0 ? 8 : 11)) {
            case 0, 1 -> rest == 0 ? bytes : splice(bytes, at, 1, new byte[] {(byte) (bytes[at] ^ (1 << below(8)))});
            case 2, 3 -> splice(bytes, at - at % Math.max(1, width), width, number(width));
            case 4 -> Arrays.copyOf(bytes, at);
            case 5 -> splice(bytes, at, span, bytes(2));
            case 6 -> splice(bytes, below(bytes.length + 1), 0, Arrays.copyOfRange(bytes, at, at + span));
            case 7 -> splice(bytes, at, 0, repeated(new String(bytes, at, Math.min(span, 8), ISO_8859_1)));
            default -> splice(bytes, at, oneIn(2) ? span : 0, repeated(pick(List.of(words))));
        };
    }

    private byte[] number(final int width) {
        final long number = number();
        final boolean isBigEndian = oneIn(2);
        final byte[] bytes = new byte[width];
        for (int i = 0; i < width; i++) {
            bytes[isBigEndian ? width - 1 - i : i] = (byte) (number >> (Byte.SIZE * i));
        }
        return bytes;
    }

    private byte[] repeated(final String text) {
        return text.repeat(oneIn(8) ? 1 << below(13) : 1).getBytes(ISO_8859_1);
    }

    private static byte[] splice(final byte[] bytes, final int at, final int removed, final byte[] added) {
        return ByteBuffer.allocate(bytes.length - removed + added.length)
                .put(bytes, 0, at)
                .put(added)
                .put(bytes, at + removed, bytes.length - at - removed)
                .array();
    }

    /** Collects the exceptions that one thread logs. A server catches and logs an unexpected exception, so a test would miss it. */
    private static final class Warnings extends Handler implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final List<Throwable> causes = new ArrayList<>();

        @Override
        public void publish(final LogRecord line) {
            if (thread.equals(Thread.currentThread())
                    && line.getThrown() != null
                    && line.getLevel().intValue() >= Level.WARNING.intValue()) {
                causes.add(line.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {
            Logger.getLogger("").removeHandler(this);
        }
    }
}
