package io.balsa.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.SessionOpenPayload;
import io.balsa.snapshot.SnapshotSource;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The part of a snapshot that contains the owners of sessions. It comes between the events and the sessions. If no session has an owner, a
 * snapshot does not contain this part.
 *
 * <pre>
 *   0               4               8                16
 *   +---------------+---------------+----------------+
 *   | -3            | owner count   | 0              |
 *   +---------------+---------------+----------------+
 *   per session with an owner:
 *   +----------------+--------+----------------+
 *   | session id     | length | name, UTF-8 ...|
 *   +----------------+--------+----------------+
 * </pre>
 *
 * <p>All fields are little endian. This part starts with a negative number. Older releases expect the number of
 * sessions at that position. So older releases reject a snapshot with owners instead of misreading it.
 *
 * <p>Threading: stateless.
 */
final class OwnerImage {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int MARK = -3;
    private static final int HEADER_LENGTH = 16;
    private static final int OWNER_LENGTH = 12;

    private OwnerImage() {}

    /** Adds the owner of each session to the image. Adds nothing if no session has an owner. */
    static void add(final SessionTable table, final SessionImage image) {
        final Map<Long, String> owners = new LinkedHashMap<>();
        table.forEach((session, replies) -> {
            final String owner = session.owner();
            if (owner != null) {
                owners.put(session.id(), owner);
            }
        });
        if (owners.isEmpty()) {
            return;
        }
        final UnsafeBuffer scratch = image.scratch(OWNER_LENGTH + SessionOpenPayload.MAX_OWNER_LENGTH);
        scratch.putInt(0, MARK, ORDER);
        scratch.putInt(4, owners.size(), ORDER);
        scratch.putLong(8, 0, ORDER);
        image.add(HEADER_LENGTH);
        owners.forEach((sessionId, owner) -> {
            final byte[] name = owner.getBytes(UTF_8);
            scratch.putLong(0, sessionId, ORDER);
            scratch.putInt(8, name.length, ORDER);
            scratch.putBytes(OWNER_LENGTH, name);
            image.add(OWNER_LENGTH + name.length);
        });
    }

    /**
     * Returns the owner for each session id. The map is empty if the next part of the snapshot does not contain owners.
     *
     * @param header the first 16 bytes of the next part, which the caller has already read; on return, it contains the first 16 bytes of
     *     the sessions
     */
    static Map<Long, String> load(final SnapshotSource source, final UnsafeBuffer header) {
        final Map<Long, String> owners = new LinkedHashMap<>();
        if (header.getInt(0, ORDER) != MARK) {
            return owners;
        }
        final UnsafeBuffer name = new UnsafeBuffer(new byte[SessionOpenPayload.MAX_OWNER_LENGTH]);
        for (int left = header.getInt(4, ORDER); left > 0; left--) {
            SessionImage.read(source, header, OWNER_LENGTH);
            final int length = header.getInt(8, ORDER);
            SessionImage.require(length >= 0 && length <= name.capacity(), "ownerLength", length);
            SessionImage.read(source, name, length);
            owners.put(header.getLong(0, ORDER), name.getStringWithoutLengthUtf8(0, length));
        }
        SessionImage.read(source, header, HEADER_LENGTH);
        return owners;
    }
}
