package io.balsa.bench.load;

import java.util.List;
import java.util.random.RandomGenerator;

/** Chooses the operations and the records of one of YCSB's core workloads. Threading: one thread at a time. Allocates nothing. */
public final class YcsbMix {
    private static final int LONGEST_SCAN = 100;

    /** YCSB draws from this many ranks and hashes them to records. So the hottest record gets 3.8%, however many there are. */
    private static final long RANKS = 10_000_000_000L;

    /** The kinds of operation. */
    public enum Action {
        READ,
        UPDATE,
        INSERT,
        SCAN,
        READ_MODIFY_WRITE
    }

    private final List<Action> actions;
    private final int firstPercent;
    private final boolean readsLatest;
    private final int initialRecords;
    /** Ring of the records whose inserts were answered. Answers to different clients arrive in any order. */
    private final long[] inserted = new long[SendTimes.CAPACITY];

    private long nextRecord;
    /** All records below this number exist. */
    private long records;

    /**
     * Creates a mix.
     *
     * @param letter the workload, from {@code a} to {@code f}
     * @param records number of records that exist before the first operation
     */
    public YcsbMix(final char letter, final int records) {
        actions = switch (letter) {
            case 'a', 'b' -> List.of(Action.READ, Action.UPDATE);
            case 'c' -> List.of(Action.READ);
            case 'd' -> List.of(Action.READ, Action.INSERT);
            case 'e' -> List.of(Action.SCAN, Action.INSERT);
            default -> List.of(Action.READ, Action.READ_MODIFY_WRITE);
        };
        firstPercent = firstPercent(letter);
        readsLatest = letter == 'd';
        initialRecords = records;
        nextRecord = records;
        this.records = records;
    }

    /** Returns the share of a workload's first action, which is a read or a scan. */
    public static int firstPercent(final char letter) {
        return switch (letter) {
            case 'a', 'f' -> 50;
            case 'c' -> 100;
            default -> 95;
        };
    }

    List<Action> actions() {
        return actions;
    }

    /** Chooses the next action. */
    public Action action(final RandomGenerator random) {
        return actions.get(random.nextInt(100) < firstPercent ? 0 : 1);
    }

    /** Chooses the record of an action. */
    public long record(final Action action, final RandomGenerator random) {
        if (action == Action.INSERT) {
            return nextRecord++;
        }
        final double uniform = random.nextDouble();
        return readsLatest ? records - 1 - Zipfian.rank(records, uniform) : popularRecord(initialRecords, uniform);
    }

    /** Allows reads of a record whose insert was answered. */
    public void onInserted(final long record) {
        inserted[(int) (record % inserted.length)] = record;
        while (inserted[(int) (records % inserted.length)] == records) {
            records++;
        }
    }

    /** Chooses the number of records in a scan. */
    public static int scanLength(final RandomGenerator random) {
        return 1 + random.nextInt(LONGEST_SCAN);
    }

    /** Chooses one of the records with YCSB's skew, given a uniform number from 0 to 1. */
    public static long popularRecord(final int records, final double uniform) {
        return Math.floorMod(hash(Zipfian.rank(RANKS, uniform)), records);
    }

    /** Returns the 64-bit FNV-1a hash of a number. */
    public static long hash(final long number) {
        long hash = 0xCBF29CE484222325L;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            hash = (hash ^ ((number >>> shift) & 0xFF)) * 0x100000001B3L;
        }
        return hash;
    }
}
