package io.balsa.protobuf.mixed;

import java.util.List;
import java.util.stream.IntStream;

/** The test numbers its nodes from 1 on. The libraries see these ids instead: hashes as in etcd, 53 bits as in Qdrant, and the limits. */
final class Ids {
    private static final List<Long> BY_NUMBER =
            List.of(0L, 0x9c41_77e2_05ab_d3f6L, 0x8e9e_05c5_2164_694dL, 0x1f_3a07_c2d9_41b5L, 4L, -1L, 1L << 30);

    private Ids() {}

    static long of(final int number) {
        return BY_NUMBER.get(number);
    }

    static long[] of(final IntStream numbers) {
        return numbers.mapToLong(Ids::of).toArray();
    }

    static String textOf(final int number) {
        return Long.toUnsignedString(of(number));
    }

    static int numberOf(final long id) {
        if (!BY_NUMBER.contains(id)) {
            throw new AssertionError("no node has this id: nodeId=" + Long.toUnsignedString(id));
        }
        return BY_NUMBER.indexOf(id);
    }
}
