package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The alarms that clients have raised, see {@link KvAlarmLayout}. They are part of the replicated state.
 *
 * <p>Threading: the state machine's thread.
 */
public final class KvAlarms {
    private static final UnsafeBuffer KEY = new UnsafeBuffer("alarms".getBytes(UTF_8));
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final RevisionStore store;
    /**
     * The ids of the members with an alarm, copied from the store. With this copy, a put can check for alarms without searching the store.
     */
    private final UnsafeBuffer memberIds = new UnsafeBuffer(new byte[KvAlarmLayout.MOST * Long.BYTES]);

    private int lengthBytes;
    private long[] raised = {};

    KvAlarms(final RevisionStore store) {
        this.store = store;
    }

    /** Reads the alarms from the store. Called after a snapshot was loaded. */
    public void reload() {
        final BPlusTree system = store.system();
        lengthBytes = system.seek(KEY, 0, KEY.capacity()) ? system.valueLength() : 0;
        if (lengthBytes > 0) {
            system.copyValue(0, memberIds, 0, lengthBytes);
        }
        copyIds();
    }

    /** Returns the member ids. Each change creates a new array, and the caller must not modify it. */
    public long[] raised() {
        return raised;
    }

    private void copyIds() {
        raised = new long[lengthBytes / Long.BYTES];
        Arrays.setAll(raised, i -> memberIds.getLong(i * Long.BYTES, ORDER));
    }

    boolean isRaised() {
        return lengthBytes > 0;
    }

    void raise(final long memberId, final ResponseWriter response) {
        if (offsetOf(memberId) == lengthBytes) {
            if (lengthBytes == memberIds.capacity()) {
                KvResultWriter.answer(response, KvStatus.TOO_MANY_OPERATIONS, store.revision());
                return;
            }
            memberIds.putLong(lengthBytes, memberId, ORDER);
            lengthBytes += Long.BYTES;
            save();
        }
        KvResultWriter.answer(response, KvStatus.OK, store.revision());
    }

    void disarm(final long memberId, final ResponseWriter response) {
        final int at = offsetOf(memberId);
        if (at < lengthBytes) {
            lengthBytes -= Long.BYTES;
            memberIds.putLong(at, memberIds.getLong(lengthBytes));
            save();
        }
        KvResultWriter.answer(response, KvStatus.OK, store.revision());
    }

    void list(final ResponseWriter response) {
        KvResultWriter.answer(response, KvStatus.OK, store.revision());
        response.buffer().putBytes(KvResultLayout.HEADER_LENGTH, memberIds, 0, lengthBytes);
        response.length(KvResultLayout.HEADER_LENGTH + lengthBytes);
    }

    /** Returns the offset of a member id in the list. If the id is missing, returns the length of the list. */
    private int offsetOf(final long memberId) {
        int at = 0;
        while (at < lengthBytes && memberIds.getLong(at, ORDER) != memberId) {
            at += Long.BYTES;
        }
        return at;
    }

    private void save() {
        copyIds();
        store.system().put(KEY, 0, KEY.capacity(), memberIds, 0, lengthBytes, 1);
    }
}
