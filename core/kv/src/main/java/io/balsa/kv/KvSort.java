package io.balsa.kv;

/** The property by which a read sorts its records. The order of the constants is part of the protocol. */
public enum KvSort {
    /** The key. */
    KEY,
    /** The number of changes since the key was created. */
    CHANGE_COUNT,
    /** The revision that created the key. */
    CREATE_REVISION,
    /** The revision of the last change. */
    MOD_REVISION,
    /** The value. */
    VALUE
}
