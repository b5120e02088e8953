package io.balsa.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;
import static com.google.protobuf.WireFormat.getTagFieldNumber;
import static com.google.protobuf.WireFormat.getTagWireType;

import com.google.protobuf.CodedInputStream;
import io.balsa.consensus.membership.Membership;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Reads fields, and checks their wire types and ranges. {@link #next} skips a field whose value the caller has not read. */
final class FieldReader {
    static final byte[] NO_BYTES = {};

    /** Reads a value, up to the end of its fields. */
    interface Parser<T> {
        T read(FieldReader in) throws IOException;
    }

    private final CodedInputStream in;
    /** Tag of the current field; 0 after its value has been read. */
    private int tag;

    FieldReader(final byte[] bytes) {
        in = CodedInputStream.newInstance(bytes);
    }

    boolean next() throws IOException {
        if (tag != 0 && (getTagWireType(tag) == WIRETYPE_START_GROUP || !in.skipField(tag))) {
            throw new IllegalArgumentException("the format has no groups: field=" + field());
        }
        tag = in.readTag();
        return tag != 0;
    }

    int field() {
        return getTagFieldNumber(tag);
    }

    int offset() {
        return in.getTotalBytesRead();
    }

    long number() throws IOException {
        take(WIRETYPE_VARINT);
        return in.readUInt64();
    }

    boolean flag() throws IOException {
        return number() != 0;
    }

    /** Reads an enum whose numbers are the positions in the list. */
    <T> T oneOf(final String name, final List<T> values) throws IOException {
        final long number = number();
        if (number < 0 || number >= values.size()) {
            throw new IllegalArgumentException(
                    "unknown " + name + ": number=" + number + ", max=" + (values.size() - 1));
        }
        return values.get((int) number);
    }

    /** Returns the earlier ids of a list, and those of this field. The field is one id, or several packed ones. */
    long[] moreNodeIds(final long[] earlier) throws IOException {
        if (getTagWireType(tag) == WIRETYPE_VARINT) {
            return with(earlier, number());
        }
        return nested(packed -> {
            long[] ids = earlier;
            while (!in.isAtEnd()) {
                ids = with(ids, in.readUInt64());
            }
            return ids;
        });
    }

    byte[] bytes() throws IOException {
        take(WIRETYPE_LENGTH_DELIMITED);
        return in.readByteArray();
    }

    <T> T nested(final Parser<T> parser) throws IOException {
        take(WIRETYPE_LENGTH_DELIMITED);
        final int outerLimit = in.pushLimit(in.readRawVarint32());
        final T value = parser.read(this);
        in.popLimit(outerLimit);
        return value;
    }

    private void take(final int wireType) {
        if (getTagWireType(tag) != wireType) {
            throw new IllegalArgumentException(
                    "wrong wire type: field=" + field() + ", expected=" + wireType + ", found=" + getTagWireType(tag));
        }
        tag = 0;
    }

    private static long[] with(final long[] ids, final long id) {
        if (ids.length == Membership.MAX_MEMBERS) {
            throw new IllegalArgumentException("too many members: max=" + Membership.MAX_MEMBERS);
        }
        final long[] more = Arrays.copyOf(ids, ids.length + 1);
        more[ids.length] = id;
        return more;
    }
}
