package io.balsa.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.balsa.client.BalsaClient;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service of these tests reuses its objects, so each allocated byte is the library's. */
class SbeFlyweightsTest {
    private static final int COUNT = 500;
    private static final int LENGTH = 16;
    private static final Long[] NUMBERS = LongStream.range(0, COUNT).boxed().toArray(Long[]::new);
    private static final Codec<Long> CODEC = codecWith(NumberFlyweight::number);
    private static final Codecs<Long, Long, Long> CODECS = new Codecs<>(CODEC, CODEC, CODEC);

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_000]);

    @Test
    void shouldAllocateNothingToEncodeAndDecode() throws Exception {
        assertThat(Allocation.leastBytesPerRound(() -> {
                    for (final Long number : NUMBERS) {
                        CODEC.decodeFrom(buffer, 3, CODEC.encodeInto(number, buffer, 3, LENGTH));
                    }
                }))
                .isZero();
    }

    @Test
    @Slow
    void shouldAllocateNothingOnANodeAndLessThanAFutureOfBytesInAClient(@TempDir final Path directory)
            throws Exception {
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", Ports.free(), Ports.free()))
                .dataDirectory(directory)
                .build();
        try (RaftNode node = RaftNode.launch(config, new Echo());
                BalsaClient plain = BalsaClient.of(node);
                TypedClient<Long, Long, Long> typed = new TypedClient<>(plain, CODECS)) {
            assertThat(typed.command(7L)).isEqualTo(7);
            assertThat(Spin.join(typed.queryAsync(8L))).isEqualTo(8);
            final byte[] command = CommandBytes.encode(CODECS, 1L);
            final byte[] query = CODEC.encode(1L);
            final Allocation.Round objects =
                    () -> send(i -> typed.commandAsync(NUMBERS[i]), i -> typed.queryAsync(NUMBERS[i]));
            final Allocation.Round bytes = () -> send(_ -> plain.commandAsync(command), _ -> plain.queryAsync(query));
            final LongSupplier all =
                    ManagementFactory.getPlatformMXBean(ThreadMXBean.class)::getTotalThreadAllocatedBytes;

            assertThat(Allocation.leastBytesPerRound(Allocation.ofCommitThreads(), objects))
                    .isZero();
            assertThat(Allocation.leastBytesPerRound(all, objects))
                    .isLessThan(Allocation.leastBytesPerRound(all, bytes));
        }
    }

    private static void send(
            final IntFunction<CompletableFuture<?>> command, final IntFunction<CompletableFuture<?>> query) {
        final List<CompletableFuture<?>> futures = new ArrayList<>(2 * COUNT);
        for (int i = 0; i < COUNT; i++) {
            futures.add(command.apply(i));
            futures.add(query.apply(i));
        }
        Spin.join(futures.get(2 * COUNT - 2));
        Spin.join(futures.getLast());
    }

    @Test
    void shouldNotReadBeyondACutMessage() {
        CODEC.encodeInto(5L, buffer, 3, LENGTH);

        assertThatThrownBy(() -> CODEC.decodeFrom(buffer, 3, LENGTH - 1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThat(CODEC.decodeFrom(buffer, 3, LENGTH)).isEqualTo(5);
    }

    @Test
    void shouldWriteNothingWhenTheValueDoesNotFit() {
        assertThat(CODEC.encodeInto(5L, buffer, 0, LENGTH - 1)).isEqualTo(LENGTH);
        assertThat(Codec.LONG.encodeInto(5L, buffer, 0, 7)).isEqualTo(8);
        assertThat(Codec.STRING.encodeInto("abc", buffer, 0, 2)).isEqualTo(3);

        assertThat(buffer.byteArray()).containsOnly(0);
    }

    @Test
    void shouldFillSkippedBytesWithZerosWhateverWasEncodedBefore() {
        final Codec<Long> codec = codecWith((encoder, number) -> {
            if (number == 1) {
                encoder.number(number).skip(500);
            } else {
                encoder.skip(200);
                encoder.buffer().setMemory(LENGTH, 200, (byte) -1);
                encoder.number(NUMBERS[number.intValue()]);
            }
        });
        final byte[] expected = Arrays.copyOf(CODEC.encode(1L), LENGTH + 500);

        codec.encode(2L);
        assertThat(codec.encode(1L)).isEqualTo(expected);
        assertThatThrownBy(() -> codec.encode(-1L)).isInstanceOf(IndexOutOfBoundsException.class);
        buffer.setMemory(0, buffer.capacity(), (byte) -1);
        codec.encodeInto(1L, buffer, 0, buffer.capacity());

        assertThat(buffer.byteArray()).startsWith(expected);
    }

    @Test
    void shouldEncodeMessagesOfAnyLength() {
        final Codec<Long> codec = codecWith((encoder, count) -> {
            for (int i = 0; i < count; i++) {
                encoder.skip(1);
                encoder.buffer().putByte(LENGTH + i, (byte) i);
            }
        });

        for (final int count : new int[] {112, 113, 300_000, 5, 300_000}) {
            final byte[] expected = Arrays.copyOf(CODEC.encode(0L), LENGTH + count);
            IntStream.range(0, count).forEach(i -> expected[LENGTH + i] = (byte) i);
            assertThat(codec.encode((long) count)).isEqualTo(expected);
        }
    }

    @Test
    void shouldWriteTheStandardHeaderAndFillANewObject() {
        final Codec<long[]> codec = new SbeCodec<long[]>(NumberFlyweight.SCHEMA_ID)
                .withFlyweights(
                        long[].class,
                        NumberFlyweight::new,
                        (encoder, box) -> encoder.number(box[0]),
                        NumberFlyweight::new,
                        () -> new long[1],
                        (decoder, box) -> box[0] = decoder.number());

        assertThat(codec.encode(new long[] {5})).containsExactly(8, 0, 44, 1, 7, 0, 2, 0, 5, 0, 0, 0, 0, 0, 0, 0);
        assertThat(codec.decode(CODEC.encode(5L))).containsExactly(5);
    }

    @Test
    void shouldRefuseFlyweightsOfAnotherSchema() {
        assertThatThrownBy(() -> new SbeCodec<Long>(NumberFlyweight.SCHEMA_ID + 1)
                        .withFlyweights(
                                Long.class,
                                NumberFlyweight::new,
                                NumberFlyweight::number,
                                NumberFlyweight::new,
                                NumberFlyweight::number))
                .hasMessageContaining("not those of one message of this schema");
    }

    @Test
    void shouldLetTheDecoderOfAnArrayKeepItsBuffer() {
        final Codec<DirectBuffer> keeping = new SbeCodec<DirectBuffer>(NumberFlyweight.SCHEMA_ID)
                .with(
                        NumberFlyweight.TEMPLATE_ID,
                        DirectBuffer.class,
                        DirectBuffer::byteArray,
                        (kept, _, _, _) -> kept);
        final DirectBuffer kept = keeping.decodeFrom(buffer, 3, CODEC.encodeInto(5L, buffer, 3, LENGTH));

        keeping.decodeFrom(buffer, 3, CODEC.encodeInto(6L, buffer, 3, LENGTH));

        assertThat(CODEC.decode(keeping.encode(kept))).isEqualTo(5);
    }

    @Test
    void shouldServeManyThreadsAtOnce() {
        final Codec<Long> yielding = codecWith((encoder, number) -> {
            encoder.number(number);
            Thread.yield();
        });

        final List<CompletableFuture<Long>> results = Arrays.stream(NUMBERS)
                .map(number -> Background.supply(() -> yielding.decode(yielding.encode(number))))
                .toList();

        assertThat(results.stream().map(Spin::join)).containsExactly(NUMBERS);
    }

    private static Codec<Long> codecWith(final BiConsumer<NumberFlyweight, Long> encode) {
        return new SbeCodec<Long>(NumberFlyweight.SCHEMA_ID)
                .withFlyweights(
                        Long.class,
                        NumberFlyweight::new,
                        encode,
                        NumberFlyweight::new,
                        decoder -> NUMBERS[(int) decoder.number()]);
    }

    private static final class Echo implements TypedStateMachine<Long, Long, Long> {
        @Override
        public Codecs<Long, Long, Long> codecs() {
            return CODECS;
        }

        @Override
        public Long apply(final Long command, final CommittedCommand entry) {
            return command;
        }

        @Override
        public Long query(final Long query) {
            return query;
        }

        @Override
        public byte[] save() {
            return new byte[0];
        }

        @Override
        public void load(final byte[] state) {}
    }
}
