package io.balsa.testkit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Lends commands, queries or records to a state machine. During the call, reused memory looks exactly like fresh memory. */
final class LentBytes {
    private static final int MOST_RECENT = 64;

    private final boolean isReused;
    private final boolean isMoving;
    private final byte garbage;
    private final Map<Integer, byte[]> memoryByLength = new HashMap<>();
    /** The last content of the memory that was lent since {@link #isSeenBy}. */
    private final Map<byte[], byte[]> recent = new IdentityHashMap<>();

    private final UnsafeBuffer view = new UnsafeBuffer();
    private byte[] memory = {};

    /**
     * @param isReused whether all calls get the same view, whose memory is overwritten after each; otherwise a kept buffer stays intact
     * @param isMoving whether that view gets other memory in each call, as in a log. Otherwise a kept key equals each new key, as in a ring
     */
    LentBytes(final boolean isReused, final boolean isMoving, final byte garbage) {
        this.isReused = isReused;
        this.isMoving = isMoving;
        this.garbage = garbage;
    }

    DirectBuffer lend(final byte[] bytes) {
        if (!isReused) {
            return new UnsafeBuffer(bytes.clone());
        }
        memory = isMoving ? new byte[bytes.length] : memoryByLength.computeIfAbsent(bytes.length, byte[]::new);
        System.arraycopy(bytes, 0, memory, 0, bytes.length);
        if (recent.size() < MOST_RECENT || recent.containsKey(memory)) {
            recent.put(memory, bytes);
        }
        view.wrap(memory);
        return view;
    }

    /** Called when the call has returned or thrown. */
    void takeBack() {
        Arrays.fill(memory, garbage);
    }

    /** Returns whether an observation of the state changes when recently lent memory gets its content back. */
    boolean isSeenBy(final Supplier<?> observation) {
        final boolean isSeen = !recent.isEmpty()
                && Contrast.isSteady(observation, () -> {
                    recent.forEach((lent, bytes) -> System.arraycopy(bytes, 0, lent, 0, bytes.length));
                    final Object result = observation.get();
                    recent.keySet().forEach(lent -> Arrays.fill(lent, garbage));
                    return result;
                });
        recent.clear();
        return isSeen;
    }
}
