package io.balsa.client.hosts;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of the restore or the recovery of a group: the other kind of request to a host, beside a {@link HostCall}. Every call is safe to repeat.
 *
 * <pre>
 *   | 1000 + step 4 | groupId 4 | token 8 | number 8 | position 8 | number of ids 1 | id 4 ... | body ... |
 * </pre>
 *
 * @param token identifies the run. A host accepts only the token of its last {@link Step#CLAIM}
 * @param number the origin of the new log, or the length of the file for {@link Step#WRITE}
 * @param position the index at which the new log begins, or an offset in the file
 * @param body a piece of the file; the {@link RestoreMembers} for {@link Step#ADOPT}; otherwise empty, unless the step may delete a replica
 *     with data. It then has the term of the new origin in 8 bytes, big endian
 */
@SuppressWarnings("ArrayRecordComponent") // Calls are never compared.
public record RestoreCall(
        Step step, int groupId, long token, long number, long position, List<Integer> memberIds, byte[] body) {
    /** The position of a {@link Step#CHECK} that also looks at the log. */
    public static final long FOR_COMMANDS = 1;

    private static final int FIRST_CODE = 1000;

    /** The position of a constant is its code. */
    public enum Step {
        /** Ends any other run for the group, and returns a {@link RestoreMark}. */
        CLAIM("completes an earlier change of the group"),
        /** Checks the token. With {@link #FOR_COMMANDS}, returns one byte if the log of a restored replica certainly has no command. */
        CHECK("is busy"),
        /** Stores the next piece of a backup. */
        WRITE("stores the backup"),
        /** Checks the backup, and turns it into a first snapshot. */
        ADOPT("checks the backup"),
        /** Starts a replica with that snapshot, in place of any other. */
        START("loads the backup"),
        /** Starts an empty replica of the new log, in place of any other. */
        JOIN("joins the group"),
        /** Deletes a replica of another log, and notes that the new log has the id. */
        RETIRE("deletes its old replica"),
        /** Stops the replica, and writes a backup from its whole log. Returns a text if entries were left out. */
        REPLAY("replays its log"),
        /** Returns the length of that backup in 8 bytes, big endian, and a piece of it. */
        READ("reads the backup"),
        /** Ends the run, and deletes its files. */
        RELEASE("deletes its copy of the backup");

        private final String activity;

        Step(final String activity) {
            this.activity = activity;
        }

        /** Returns what a host does during the step. */
        public String activity() {
            return activity;
        }
    }

    public RestoreCall with(final byte[] piece) {
        return new RestoreCall(step, groupId, token, number, position, memberIds, piece);
    }

    public RestoreCall replacing(final long originTerm) {
        return with(ByteBuffer.allocate(Long.BYTES).putLong(originTerm).array());
    }

    /** Returns the term of the new origin, or {@code otherwise} if the call has none. */
    public long originTerm(final long otherwise) {
        return body.length == Long.BYTES ? ByteBuffer.wrap(body).getLong() : otherwise;
    }

    public boolean replaces() {
        return body.length > 0;
    }

    public int[] members() {
        return memberIds.stream().mapToInt(id -> id).toArray();
    }

    public byte[] encode() {
        final ByteBuffer out = ByteBuffer.allocate(
                        (2 + memberIds.size()) * Integer.BYTES + 3 * Long.BYTES + 1 + body.length)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putInt(FIRST_CODE + step.ordinal())
                .putInt(groupId)
                .putLong(token)
                .putLong(number)
                .putLong(position);
        HostPage.putIds(out, memberIds);
        return out.put(body).array();
    }

    /** Returns null if the bytes are no such call. */
    public static @Nullable RestoreCall decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            final int code = in.getInt() - FIRST_CODE;
            return code < 0 || code >= Step.values().length
                    ? null
                    : new RestoreCall(
                            Step.values()[code],
                            in.getInt(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            HostPage.getIds(in),
                            Arrays.copyOfRange(bytes, in.position(), bytes.length));
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("request to the host is too short: length=" + bytes.length, e);
        }
    }
}
