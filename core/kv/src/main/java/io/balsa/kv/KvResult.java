package io.balsa.kv;

/** The result of one operation of a transaction: {@link KvTxnResult} for a nested transaction, {@link KvRecords} for all others. */
public sealed interface KvResult permits KvRecords, KvTxnResult {
    /** Returns the newest revision directly after the operation. */
    long revision();

    /**
     * Returns whether the result contains all its records with their whole values. If a read asked for keys only, the omitted values count
     * as missing.
     */
    boolean isWhole();
}
