package io.balsa.kv.protocol;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of a command or query to the store.
 *
 * <pre>
 *   0        1        2                 4                 8                16
 *   +--------+--------+-----------------+-----------------+-----------------+-----+-------+----------+
 *   | opera- | format | key length      | value length    | argument        | key | value | expected |
 *   | tion   |        | (uint16)        | (int32)         | (int64)         |     |       | value    |
 *   +--------+--------+-----------------+-----------------+-----------------+-----+-------+----------+
 *
 *   operation             key          value                argument                          expected value
 *   PUT                   key          new value            0                                 -
 *   DELETE                key          -                    0                                 -
 *   COMPARE_VERSION       key          new value            expected version, 0: no such key  -
 *   COMPARE_VALUE         key          new value            length of the expected value      expected value
 *   APPEND                key          bytes to append      0                                 -
 *   DELETE_IF_VERSION     key          -                    expected version                  -
 *   DELETE_IF_VALUE       key          expected value       0                                 -
 *   GET        (query)    key          -                    offset of the first value byte    -
 *   SCAN       (query)    prefix       start after this     bits 0 to 30: maximum number of   -
 *                                      key, which has the   entries, 0: as many as fit;
 *                                      prefix; or empty     bit 31: omit the values
 *   TRANSACTION           -            a transaction        0                                 -
 *   COMPACT               -            -                    oldest revision to keep           -
 *   LIMIT_HISTORY         -            three limits         0                                 -
 *   READ       (query)    slice start  a read               number of changes of its revision -
 *                                                           that the read sees, 0: all
 *   STATE      (query)    -            -                    0                                 -
 *   CHANGES    (query)    -            ranges and the       0                                 -
 *                                      first revision
 *   LEASE_GRANT and other requests about leases: see {@link KvLeaseLayout}
 *   AS_USER               token        a request            0                                 -
 *   LOGIN, SALT, REPLACE_KEY: see {@link KvLogins}
 *   CHANGE_RIGHTS         -            new rights           current version of the rights     -
 *   RIGHTS     (query)    -            -                    0                                 -
 *   OWN_RIGHTS (query)    -            -                    0                                 -
 *   SET_STRICT            -            -                    1 for the strict policy, or 0     -
 *   SET_SECRET            -            random bytes         1 to replace a secret in use      -
 *   REFUSED               -            -                    code of the status to answer with -
 *   RAISE_ALARM, DISARM_ALARM, ALARMS: see {@link KvAlarmLayout}
 * </pre>
 *
 * <p>All fields are little endian. Keys are 1 to {@link #MAX_KEY_LENGTH} bytes; a prefix may be empty. Values are 0 to
 * {@link #MAX_VALUE_LENGTH} bytes. The length of the request is exactly the sum of its parts. {@link KvItemLayout} defines transactions and
 * reads.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
public final class KvRequestLayout {
    /** Version of this layout. */
    public static final int FORMAT = 1;
    /** Newest version of the store's commands; see {@link io.balsa.statemachine.StateMachine#commandVersion}. */
    public static final int COMMAND_VERSION = 9;
    /** First command version in which changes have revisions. */
    public static final int REVISIONS_SINCE = 2;
    /** First command version in which a request is executed with the rights of the user of its session. */
    public static final int SESSION_USERS_SINCE = 3;
    /** First command version in which clients can raise alarms. */
    public static final int ALARMS_SINCE = 4;
    /** First command version in which leases are extended at each change of leader, even if the change is very fast. */
    public static final int LEASE_TERMS_SINCE = 5;
    /** First command version in which a read can show the state between two operations of a transaction. */
    static final int INNER_READS_SINCE = 5;
    /** First command version that limits the work of reads and conditions in a transaction. */
    public static final int BOUNDED_READS_SINCE = 6;
    /** First command version in which the search for an unused lease id does not try one id after the other. */
    public static final int SCATTERED_IDS_SINCE = 6;
    /** First command version with the strict policy, with tokens that are extended by their use, and with {@link #REFUSED}. */
    public static final int STRICT_ACCESS_SINCE = 6;
    /** First command version in which leases are extended after very many others have ended. */
    public static final int LEASE_WORK_SINCE = 6;
    /** First command version in which the log and the state contain no secrets, see {@link KvLogins}. */
    public static final int CONCEALED_SINCE = 7;
    /** First command version with {@link #trimsHistory}. */
    public static final int TRIMS_SINCE = 8;
    /** First command version without the extension of {@link #LEASE_WORK_SINCE}. The leader's clock stands still while commands wait. */
    public static final int MEASURED_WAITS_SINCE = 9;
    /** First command version in which only the role root may compact, and {@link #REFUSED} can say that the sender is no administrator. */
    public static final int ADMINISTRATORS_SINCE = 9;
    /** First command version in which a sorted read in a command does not start again if its key to continue after is missing. */
    public static final int CHECKED_AFTER_SINCE = 9;
    /** First command version in which a restored store raises its revision, its versions and its lease ids. */
    public static final int RENUMBERS_SINCE = 9;
    /** From this version on, a query for changes can have several ranges. */
    public static final int SEVERAL_RANGES_SINCE = 9;
    /** Number of bytes before the key. */
    public static final int HEADER_LENGTH = 16;
    /** Maximum length of a key in bytes. */
    public static final int MAX_KEY_LENGTH = 4096;
    /** Maximum length of a value in bytes, even after appends. */
    public static final int MAX_VALUE_LENGTH = 16 * 1024 * 1024;

    /** Sets a value, whether the key exists or not. */
    public static final int PUT = 1;
    /** Removes a key. */
    public static final int DELETE = 2;
    /** Sets a value if the key has the expected version. */
    public static final int COMPARE_VERSION = 3;
    /** Sets a value if the key has the expected value. */
    public static final int COMPARE_VALUE = 4;
    /** Appends bytes to a value. A key that does not exist is treated as having an empty value. */
    public static final int APPEND = 5;
    /** Removes a key if it has the expected version. */
    public static final int DELETE_IF_VERSION = 6;
    /** Removes a key if it has the expected value. */
    public static final int DELETE_IF_VALUE = 7;
    /** Checks conditions, and then executes one of two lists of operations atomically. */
    public static final int TRANSACTION = 8;
    /** Discards old revisions. */
    public static final int COMPACT = 9;
    /** Sets how much history the store keeps. */
    public static final int LIMIT_HISTORY = 10;
    /** Creates a lease. */
    public static final int LEASE_GRANT = 11;
    /** Ends a lease and deletes its keys. */
    public static final int LEASE_REVOKE = 12;
    /** Renews leases. */
    public static final int LEASE_RENEW = 13;
    /** Executes a command or query with the rights of a user. */
    public static final int AS_USER = 14;
    /** Registers a login token for a user. */
    public static final int LOGIN = 15;
    /** Reads a value. */
    public static final int GET = 16;
    /** Reads the entries whose keys begin with a prefix, in key order. */
    public static final int SCAN = 17;
    /** Reads the records of a range, at the newest revision or an earlier one. */
    public static final int READ = 18;
    /** Returns the size and the revisions of the store. */
    public static final int STATE = 19;
    /** Returns a lease and its keys. */
    public static final int LEASE = 20;
    /** Returns all leases. */
    public static final int LEASES = 21;
    /** Returns the changes since a revision. */
    public static final int CHANGES = 22;
    /** Returns the salt of a user, which a client needs to log in. */
    public static final int SALT = 23;
    /** Returns the users and their rights. */
    public static final int RIGHTS = 24;
    /** Replaces the users and their rights. */
    public static final int CHANGE_RIGHTS = 25;
    /** Raises the alarm of a member. */
    public static final int RAISE_ALARM = 26;
    /** Ends the alarm of a member. */
    public static final int DISARM_ALARM = 27;
    /** Returns the members with an alarm. */
    public static final int ALARMS = 28;
    /** Returns the user who sent the request, with that user's roles but without the password. */
    public static final int OWN_RIGHTS = 29;
    /** Turns the strict policy on or off, see {@link io.balsa.kv.KvUsers#setStrict}. */
    public static final int SET_STRICT = 40;
    /** Stands in the log for a command that the leader has refused because of its sender. */
    public static final int REFUSED = 41;

    /** Sets the source of the gateway tokens. Changes nothing from {@link #CONCEALED_SINCE} on. */
    public static final int SET_SECRET = 42;
    /** Replaces the login key of the sender, if the log of an older command version may contain it. */
    public static final int REPLACE_KEY = 43;

    /** If this bit is set in the argument of {@link #SCAN}, the response omits the values. */
    public static final long SCAN_KEYS_ONLY = 1L << 31;
    /** Maximum number of entries that a {@link #SCAN} can request. */
    public static final int SCAN_MAX_LIMIT = Integer.MAX_VALUE;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int OPERATION_OFFSET = 0;
    private static final int FORMAT_OFFSET = 1;
    private static final int KEY_LENGTH_OFFSET = 2;
    private static final int VALUE_LENGTH_OFFSET = 4;
    private static final int ARGUMENT_OFFSET = 8;
    /** A bit in the byte of the format. */
    private static final int TRIMS_HISTORY = 0x80;

    private KvRequestLayout() {}

    /**
     * Returns the command version that introduced an operation. Queries have a version, too, because a client can send a query as a
     * command.
     */
    static int sinceVersion(final int operation) {
        return switch (operation) {
            case PUT, DELETE, COMPARE_VERSION, COMPARE_VALUE, APPEND, GET, SCAN -> 0;
            case DELETE_IF_VERSION, DELETE_IF_VALUE -> 1;
            case RAISE_ALARM, DISARM_ALARM, ALARMS, OWN_RIGHTS -> ALARMS_SINCE;
            case SET_STRICT, SET_SECRET, REFUSED -> STRICT_ACCESS_SINCE;
            case REPLACE_KEY -> CONCEALED_SINCE;
            default -> REVISIONS_SINCE;
        };
    }

    /** Writes the header, which is everything before the key. */
    public static void putHeader(
            final MutableDirectBuffer buffer,
            final int offset,
            final int operation,
            final int keyLength,
            final int valueLength,
            final long argument) {
        buffer.putByte(offset + OPERATION_OFFSET, (byte) operation);
        buffer.putByte(offset + FORMAT_OFFSET, (byte) FORMAT);
        buffer.putShort(offset + KEY_LENGTH_OFFSET, (short) keyLength, ORDER);
        buffer.putInt(offset + VALUE_LENGTH_OFFSET, valueLength, ORDER);
        buffer.putLong(offset + ARGUMENT_OFFSET, argument, ORDER);
    }

    /** Returns the operation. */
    public static int operation(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + OPERATION_OFFSET) & 0xFF;
    }

    /** Returns the version number of the request format, as a command version reads it. */
    static int format(final DirectBuffer buffer, final int offset, final int version) {
        return buffer.getByte(offset + FORMAT_OFFSET) & (version >= TRIMS_SINCE ? TRIMS_HISTORY - 1 : 0xFF);
    }

    /** Returns whether the oldest history must make room for the changes of a command. A compaction then also discards large changes of its own revision. Only the leader sets this, in the outermost header. */
    public static boolean trimsHistory(final DirectBuffer buffer, final int offset) {
        return (buffer.getByte(offset + FORMAT_OFFSET) & TRIMS_HISTORY) != 0;
    }

    /** Sets or clears {@link #trimsHistory(DirectBuffer, int)}. */
    public static void trimsHistory(final MutableDirectBuffer buffer, final int offset, final boolean trims) {
        if (trims != trimsHistory(buffer, offset)) {
            buffer.putByte(offset + FORMAT_OFFSET, (byte) (buffer.getByte(offset + FORMAT_OFFSET) ^ TRIMS_HISTORY));
        }
    }

    /** Returns the length of the key in bytes, 0 to 65535. */
    public static int keyLength(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + KEY_LENGTH_OFFSET, ORDER) & 0xFFFF;
    }

    /** Returns the length of the value in bytes; negative in a malformed request. */
    public static int valueLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + VALUE_LENGTH_OFFSET, ORDER);
    }

    /** Returns the argument. */
    public static long argument(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + ARGUMENT_OFFSET, ORDER);
    }
}
