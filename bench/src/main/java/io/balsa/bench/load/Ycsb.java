package io.balsa.bench.load;

import io.balsa.bench.load.YcsbMix.Action;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.workload.Operation;
import io.balsa.bench.workload.Workload;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The core workloads A to F of the Yahoo! Cloud Serving Benchmark, for the key-value store.
 *
 * <p>A record is one value, so an update replaces all of it. Its key is the hash of its number, which spreads inserts over the key space.
 * The value starts with the number, which each read checks. Allocates nothing.
 */
public final class Ycsb implements Workload {
    private static final String PREFIX = "ycsb/";
    private static final int HASH_DIGITS = 16;
    private static final int KEY_LENGTH = PREFIX.length() + HASH_DIGITS;
    private static final int KEY_OFFSET = KvRequestLayout.HEADER_LENGTH;
    private static final int VALUE_OFFSET = KEY_OFFSET + KEY_LENGTH;
    private static final int SCAN_AFTER_OFFSET = KEY_OFFSET + PREFIX.length();
    /** The note of an operation that has sent its write. */
    private static final long WRITTEN = -1;

    private final List<Action> actions;
    private final YcsbMix mix;
    private final int initialRecords;
    private final int[] valueBytes;
    private final UnsafeBuffer request;

    Ycsb(final char letter, final int records, final List<Integer> valueBytes) {
        if (valueBytes.isEmpty()
                || valueBytes.stream().anyMatch(size -> size < Long.BYTES || size > KvRequestLayout.MAX_VALUE_LENGTH)) {
            throw new IllegalArgumentException("bad value: key=" + BenchSetting.WORKLOAD_VALUE_BYTES.key() + ", found="
                    + valueBytes + ", expected=sizes from " + Long.BYTES + " to " + KvRequestLayout.MAX_VALUE_LENGTH);
        }
        mix = new YcsbMix(letter, records);
        actions = mix.actions();
        initialRecords = records;
        this.valueBytes = valueBytes.stream().mapToInt(Integer::intValue).toArray();
        final byte[] bytes =
                new byte[VALUE_OFFSET + Arrays.stream(this.valueBytes).max().orElseThrow()];
        new SplittableRandom(0).nextBytes(bytes);
        request = new UnsafeBuffer(bytes);
        request.putStringWithoutLengthAscii(KEY_OFFSET, PREFIX);
    }

    @Override
    public List<String> kinds() {
        return actions.stream()
                .map(action -> action.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
    }

    @Override
    public int clients() {
        return 16;
    }

    @Override
    public long preparations() {
        return initialRecords;
    }

    @Override
    public void prepare(final Operation operation) {
        operation.note(WRITTEN);
        put(operation, operation.number());
    }

    @Override
    public int next(final Operation operation) {
        final Action action = mix.action(operation.random());
        final long record = mix.record(action, operation.random());
        operation.note(action == Action.UPDATE ? WRITTEN : record);
        switch (action) {
            case UPDATE, INSERT -> put(operation, record);
            case READ, READ_MODIFY_WRITE -> {
                KvRequestLayout.putHeader(request, 0, KvRequestLayout.GET, KEY_LENGTH, 0, 0);
                putKey(KEY_OFFSET, record);
                operation.query(request, 0, VALUE_OFFSET);
            }
            case SCAN -> {
                // A scan starts after a key. Without its last digit, the key sorts just before the record.
                putKey(SCAN_AFTER_OFFSET, record);
                scan(operation, KEY_LENGTH - 1, YcsbMix.scanLength(operation.random()));
            }
        }
        return actions.indexOf(action);
    }

    @Override
    public void onAnswer(final Operation operation, final DirectBuffer buffer, final int offset, final int length) {
        KvCommands.checkStatus(buffer, offset, length);
        final long record = operation.note();
        if (record == WRITTEN) {
            return;
        }
        final Action action = actions.get(operation.kind());
        if (action == Action.SCAN) {
            onScanned(operation, buffer, offset);
        } else if (action == Action.INSERT) {
            mix.onInserted(record);
        } else if (buffer.getLong(offset + KvResponseLayout.HEADER_LENGTH) != record) {
            throw new IllegalStateException("a read returned the value of another key: record=" + record);
        } else if (action == Action.READ_MODIFY_WRITE) {
            operation.note(WRITTEN);
            put(operation, record);
        }
    }

    /** Asks for the rest of a scan that did not fit into one response. */
    private void onScanned(final Operation operation, final DirectBuffer buffer, final int offset) {
        final int count = KvResponseLayout.count(buffer, offset);
        if (count < 1 || count > operation.note()) {
            throw new IllegalStateException("a scan returned a wrong number of records: found=" + count
                    + ", expected=1 to " + operation.note());
        }
        if (count < operation.note() && KvResponseLayout.hasMore(buffer, offset)) {
            int entry = offset + KvResponseLayout.HEADER_LENGTH;
            for (int i = 1; i < count; i++) {
                final int held = KvResponseLayout.entryHoldsValue(buffer, entry)
                        ? KvResponseLayout.entryValueLength(buffer, entry)
                        : 0;
                entry += KvResponseLayout.ENTRY_HEADER_LENGTH + KvResponseLayout.entryKeyLength(buffer, entry) + held;
            }
            request.putBytes(SCAN_AFTER_OFFSET, buffer, entry + KvResponseLayout.ENTRY_HEADER_LENGTH, KEY_LENGTH);
            scan(operation, KEY_LENGTH, operation.note() - count);
        }
    }

    private void scan(final Operation operation, final int afterLength, final long count) {
        KvRequestLayout.putHeader(request, 0, KvRequestLayout.SCAN, PREFIX.length(), afterLength, count);
        operation.note(count);
        operation.query(request, 0, SCAN_AFTER_OFFSET + afterLength);
    }

    private void put(final Operation operation, final long record) {
        final int length = valueBytes[operation.random().nextInt(valueBytes.length)];
        KvRequestLayout.putHeader(request, 0, KvRequestLayout.PUT, KEY_LENGTH, length, 0);
        putKey(KEY_OFFSET, record);
        request.putLong(VALUE_OFFSET, record);
        operation.command(request, 0, VALUE_OFFSET + length);
    }

    private void putKey(final int offset, final long record) {
        request.putStringWithoutLengthAscii(offset, PREFIX);
        final long hash = YcsbMix.hash(record);
        for (int i = 0; i < HASH_DIGITS; i++) {
            request.putByte(offset + KEY_LENGTH - 1 - i, (byte) Character.forDigit((int) (hash >>> (4 * i)) & 0xF, 16));
        }
    }
}
