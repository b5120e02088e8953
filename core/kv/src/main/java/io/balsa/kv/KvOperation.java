package io.balsa.kv;

import org.agrona.MutableDirectBuffer;

/** An operation of a transaction. */
public sealed interface KvOperation permits KvPut, KvDelete, KvRead, KvTxn {
    /** Returns the length of the encoded operation in bytes. */
    int length();

    /** Encodes the operation in the layout of {@link io.balsa.kv.protocol.KvItemLayout}. */
    void encode(MutableDirectBuffer buffer, int offset);
}
