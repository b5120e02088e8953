package io.balsa.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes fields, and omits those that are 0 or empty. A first pass only counts the bytes, so that each payload is copied once. */
final class FieldWriter {
    /** Writes the same fields in each call. */
    interface Fields {
        void writeTo(FieldWriter out) throws IOException;
    }

    /** Null while counting. */
    private final @Nullable CodedOutputStream out;

    private long countedBytes;

    private FieldWriter(final @Nullable CodedOutputStream out) {
        this.out = out;
    }

    static byte[] bytesOf(final Fields fields) {
        try {
            final byte[] bytes = new byte[sizeOf(fields)];
            fields.writeTo(new FieldWriter(CodedOutputStream.newInstance(bytes)));
            return bytes;
        } catch (final IOException e) {
            throw new IllegalStateException("the fields are longer than counted", e);
        }
    }

    private static int sizeOf(final Fields fields) throws IOException {
        final FieldWriter counter = new FieldWriter(null);
        fields.writeTo(counter);
        if (counter.countedBytes > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("the value is too large for Protocol Buffers: lengthBytes="
                    + counter.countedBytes + ", max=" + Integer.MAX_VALUE + "; transfer large data separately");
        }
        return (int) counter.countedBytes;
    }

    void number(final int field, final long value) throws IOException {
        if (value != 0) {
            numberEvenIfZero(field, value);
        }
    }

    void numberEvenIfZero(final int field, final long value) throws IOException {
        if (out == null) {
            countedBytes += CodedOutputStream.computeUInt64Size(field, value);
        } else {
            out.writeUInt64(field, value);
        }
    }

    void flag(final int field, final boolean value) throws IOException {
        number(field, value ? 1 : 0);
    }

    void nodeIds(final int field, final long[] ids) throws IOException {
        for (final long id : ids) {
            numberEvenIfZero(field, id);
        }
    }

    void bytes(final int field, final byte[] value) throws IOException {
        if (value.length == 0) {
            return;
        }
        if (out == null) {
            countDelimited(field, value.length);
        } else {
            out.writeByteArray(field, value);
        }
    }

    /** Also writes an empty message, because it may be an element of a list. */
    void nested(final int field, final Fields fields) throws IOException {
        final int lengthBytes = sizeOf(fields);
        if (out == null) {
            countDelimited(field, lengthBytes);
        } else {
            out.writeTag(field, WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(lengthBytes);
            fields.writeTo(this);
        }
    }

    private void countDelimited(final int field, final long lengthBytes) {
        countedBytes += CodedOutputStream.computeUInt64Size(field, lengthBytes) + lengthBytes;
    }
}
