package io.balsa.testkit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Lends commands, queries or records to a state machine. During the call, reused memory looks exactly like fresh memory. */
final class LentBytes {
    private final boolean isReused;
    private final boolean isMoving;
    private final byte garbage;
    private final Map<Integer, byte[]> memoryByLength = new HashMap<>();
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
        view.wrap(memory);
        return view;
    }

    /** Called when the call has returned or thrown. */
    void takeBack() {
        Arrays.fill(memory, garbage);
    }
}
