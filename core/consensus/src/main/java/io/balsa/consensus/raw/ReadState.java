package io.balsa.consensus.raw;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A confirmed read. It is linearizable if the state machine answers it after it has applied {@code index}.
 *
 * @param index index to wait for
 * @param context the argument of {@link RawNode#readIndex(byte[])}
 */
public record ReadState(long index, byte[] context) {
    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof ReadState that && index == that.index && Arrays.equals(context, that.context);
    }

    @Override
    public int hashCode() {
        return Objects.hash(index, Arrays.hashCode(context));
    }
}
