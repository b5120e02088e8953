package io.balsa.client.hosts;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What a host has of one group: the evidence on which other hosts delete their replicas.
 *
 * <pre>
 *   | kind 1 | origin 8 | appliedIndex 8 | appliedTerm 8 | voters | learners | length 2 | termStarts |
 * </pre>
 *
 * <p>The fields after the kind are set only for {@link Kind#SERVING}. An {@link Kind#UNSURE} host may know the origin.
 *
 * @param origin number of the origin of the group's log
 * @param termStarts where the last terms of that log began
 */
public record Standing(
        Kind kind,
        long origin,
        long appliedIndex,
        long appliedTerm,
        List<Integer> voters,
        List<Integer> learners,
        byte[] termStarts) {
    private static final int MAX_BYTES = 1024;

    /** The position of a constant is its code. */
    public enum Kind {
        /** The host may have entries, but cannot vouch for the group now. */
        UNSURE,
        /** The host has no entry of the group, and has deleted none. */
        EMPTY,
        /** The host has deleted its replica. The group may have moved. */
        DELETED,
        /** The group was removed from all hosts. */
        DISSOLVED,
        /** The host is a voter with a leader and a loaded state. Its members are durable, and no change of them is in its log. */
        SERVING
    }

    public static Standing of(final Kind kind) {
        return of(kind, 0);
    }

    public static Standing of(final Kind kind, final long origin) {
        return new Standing(kind, origin, 0, 0, List.of(), List.of(), new byte[0]);
    }

    /** Decodes the answer to a call. A host that does not answer is {@link Kind#UNSURE}. */
    public static CompletableFuture<Standing> ask(final CompletableFuture<byte[]> answer) {
        return answer.thenApply(Standing::decode).exceptionally(_ -> of(Kind.UNSURE));
    }

    public byte[] encode() {
        final ByteBuffer out = ByteBuffer.allocate(MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        out.put((byte) kind.ordinal()).putLong(origin).putLong(appliedIndex).putLong(appliedTerm);
        HostPage.putIds(out, voters);
        HostPage.putIds(out, learners);
        out.putShort((short) termStarts.length).put(termStarts);
        return Arrays.copyOf(out.array(), out.position());
    }

    public static Standing decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return new Standing(
                Kind.values()[in.get()],
                in.getLong(),
                in.getLong(),
                in.getLong(),
                HostPage.getIds(in),
                HostPage.getIds(in),
                getStarts(in));
    }

    private static byte[] getStarts(final ByteBuffer in) {
        final byte[] starts = new byte[in.getShort()];
        in.get(starts);
        return starts;
    }
}
