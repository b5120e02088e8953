package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.etcd.KvMessages.DeleteRangeResponse;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.PutResponse;
import io.balsa.etcd.KvMessages.RangeResponse;
import io.balsa.etcd.KvMessages.ResponseOp;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.etcd.memory.CallMemory;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.Spool;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.JsonWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.etcd.protobuf.SpooledList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares spooled lists with lists on the heap. The parameter of a test is its seed. */
final class SpooledListTest {
    private long freeDirectBytes = 64 << 20;
    private final MessageMemory limits = new MessageMemory(1 << 20, () -> freeDirectBytes);
    private final CallMemory memory = new CallMemory(limits);

    @AfterEach
    void release() {
        memory.release();
        assertThat(limits.usedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldEncodeLikeListsOnTheHeap(final int seed) {
        final MessageType<TxnResponse> type = MessageType.of(TxnResponse.class);
        final TxnResponse plain = answer(new Random(seed), Function.identity(), 2);
        final Spool bytes = memory.newSpool();

        BinaryWriter.write(type, answer(new Random(seed), this::spooled, 2), bytes);
        assertThat(bytes.take(Integer.MAX_VALUE)).isEqualTo(BinaryWriter.toBytes(type, plain));
        JsonWriter.write(type, answer(new Random(seed), this::spooled, 2), bytes);
        assertThat(bytes.take(Integer.MAX_VALUE)).isEqualTo(JsonWriter.write(type, plain));
        assertThat(limits.usedBytes()).isZero();
    }

    @Test
    void shouldSortInSeveralPassesWithoutMemoryForACopy() {
        freeDirectBytes = 36 << 20;
        final Random random = new Random(1);
        final byte[] value = new byte[100_000];
        final List<KeyValue> records = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            records.add(new KeyValue(new byte[0], i, 0, random.nextInt(20), value, 0));
        }
        final Comparator<KeyValue> order = Comparator.comparingLong(KeyValue::version);

        final SpooledList<KeyValue> sorted = spooled(records).sorted(order);

        records.sort(order);
        records.forEach(each -> assertThat(sorted.take().createRevision()).isEqualTo(each.createRevision()));
        assertThat(sorted.size()).isZero();
    }

    @Test
    void shouldUseTheHeapAndThenRefuseWhenDirectMemoryIsUsedUp() {
        freeDirectBytes = 1 << 20;
        final Spool spool = memory.newSpool();
        spool.write(new byte[2 << 20]);

        assertThatThrownBy(() -> spool.write(1)).hasMessageContaining("too many requests");
        assertThat(limits.usedBytes()).isEqualTo(2 << 20);
    }

    @Test
    void shouldStopAllWorkWhenTheCallHasEnded() {
        final SpooledList<byte[]> keys = SpooledList.ofBytes(memory);
        keys.add(new byte[1]);
        memory.countHeap(1);

        memory.release();

        assertThatThrownBy(keys::take).hasMessage("CANCELLED");
        assertThatThrownBy(() -> keys.add(new byte[1])).hasMessage("CANCELLED");
        assertThatThrownBy(() -> memory.countHeap(0)).hasMessage("CANCELLED");
    }

    private SpooledList<KeyValue> spooled(final List<KeyValue> records) {
        final SpooledList<KeyValue> list = SpooledList.of(KeyValue.class, memory);
        list.addAll(records);
        return list;
    }

    private static TxnResponse answer(
            final Random random, final Function<List<KeyValue>, List<KeyValue>> lists, final int depth) {
        final List<ResponseOp> answers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            final List<KeyValue> records = IntStream.range(0, random.nextInt(5))
                    .mapToObj(n -> keyValue(random))
                    .toList();
            answers.add(new ResponseOp(
                    new RangeResponse(Headers.nested(i), lists.apply(records), random.nextBoolean(), i),
                    new PutResponse(null, keyValue(random)),
                    new DeleteRangeResponse(null, i, lists.apply(records)),
                    depth == 0 ? null : answer(random, lists, depth - 1)));
        }
        return new TxnResponse(null, random.nextBoolean(), answers);
    }

    private static KeyValue keyValue(final Random random) {
        final byte[] value = new byte[random.nextInt(1 << random.nextInt(18))];
        random.nextBytes(value);
        return new KeyValue(new byte[random.nextInt(2)], 0, 0, 0, value, -random.nextInt(2));
    }
}
