package io.balsa.counters;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that all ways to copy a block of memory and to sleep are counted. */
class CountingLoaderTest {
    private static final int LENGTH = 40;

    /** Copies once and returns the count of the meter in its own class loader. Public for that loader. */
    public static final class Copier implements LongSupplier {
        private final byte[] array = new byte[LENGTH];
        private final ByteBuffer direct = ByteBuffer.allocateDirect(LENGTH);
        private final ByteBuffer heap = ByteBuffer.allocate(LENGTH);
        private final UnsafeBuffer agrona = new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH));
        private final Way way;

        /** Copies memory in the given way. */
        public Copier(final String way) {
            this.way = Way.valueOf(way);
        }

        @Override
        public long getAsLong() {
            Meter.start();
            copy();
            Meter.stop();
            return Meter.copies() == 1 ? Meter.copiedBytes() : -Meter.copies();
        }

        private void copy() {
            switch (way) {
                case ARRAYCOPY -> System.arraycopy(array, 0, new byte[LENGTH], 0, LENGTH);
                case PUT_ARRAY -> direct.put(array);
                case PUT_PART_OF_ARRAY -> direct.put(array, 0, LENGTH);
                case PUT_AT -> direct.put(0, array, 0, LENGTH);
                case PUT_BUFFER -> direct.put(heap);
                case PUT_BUFFER_AT -> direct.put(0, heap, 0, LENGTH);
                case GET_ARRAY -> direct.get(array);
                case GET_AT -> direct.get(0, array);
                case AGRONA_PUT_ARRAY -> agrona.putBytes(0, array);
                case AGRONA_PUT_BUFFER -> agrona.putBytes(0, heap, 0, LENGTH);
                case AGRONA_PUT_AGRONA -> agrona.putBytes(0, new UnsafeBuffer(heap), 0, LENGTH);
                case AGRONA_GET -> agrona.getBytes(0, array);
            }
        }
    }

    /** Sleeps once and returns the count of the meter in its own class loader. Public for that loader. */
    public static final class Sleeper implements LongSupplier {
        private final Sleep sleep;

        /** Sleeps in the given way. */
        public Sleeper(final String sleep) {
            this.sleep = Sleep.valueOf(sleep);
        }

        @Override
        public long getAsLong() {
            Meter.start();
            try {
                sleep();
            } catch (final InterruptedException e) {
                throw new IllegalStateException(e);
            }
            Meter.stop();
            return Meter.waits();
        }

        private void sleep() throws InterruptedException {
            switch (sleep) {
                case SLEEP -> Thread.sleep(0);
                case SLEEP_IN_UNIT -> TimeUnit.MILLISECONDS.sleep(0);
                case YIELD -> Thread.yield();
                case PARK -> LockSupport.parkNanos(1);
                case PARK_FOR -> LockSupport.parkNanos(this, 1);
            }
        }
    }

    /** The ways in which a thread can give up its processor. */
    enum Sleep {
        SLEEP,
        SLEEP_IN_UNIT,
        YIELD,
        PARK,
        PARK_FOR
    }

    /** The ways to copy memory. */
    enum Way {
        ARRAYCOPY,
        PUT_ARRAY,
        PUT_PART_OF_ARRAY,
        PUT_AT,
        PUT_BUFFER,
        PUT_BUFFER_AT,
        GET_ARRAY,
        GET_AT,
        AGRONA_PUT_ARRAY,
        AGRONA_PUT_BUFFER,
        AGRONA_PUT_AGRONA,
        AGRONA_GET
    }

    @Slow
    @ParameterizedTest
    @EnumSource(Way.class)
    void shouldCountEachCopiedByteOnce(final Way way) throws ReflectiveOperationException {
        final Class<?> copier = new CountingLoader(getClass().getClassLoader()).loadClass(Copier.class.getName());

        final LongSupplier copies =
                (LongSupplier) copier.getConstructor(String.class).newInstance(way.name());

        assertThat(copies.getAsLong()).isEqualTo(LENGTH);
    }

    @ParameterizedTest
    @EnumSource(Sleep.class)
    void shouldCountEachSleepOfAThread(final Sleep sleep) throws ReflectiveOperationException {
        final Class<?> sleeper = new CountingLoader(getClass().getClassLoader()).loadClass(Sleeper.class.getName());

        final LongSupplier sleeps =
                (LongSupplier) sleeper.getConstructor(String.class).newInstance(sleep.name());

        assertThat(sleeps.getAsLong()).isEqualTo(1);
    }
}
