package io.balsa.protobuf;

import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import java.io.IOException;
import java.util.List;

/** The fields of an {@link Entry}. The data of a change of the members is the encoded change. */
final class EntryLayout {
    private enum Type {
        NORMAL,
        CONF_CHANGE,
        CONF_CHANGE_V2
    }

    private static final List<Type> TYPES = List.of(Type.values());

    private EntryLayout() {}

    static void write(final FieldWriter out, final WireFormat format, final Entry entry) throws IOException {
        final ConfChange change = entry.confChange();
        if (change != null) {
            out.number(1, TYPES.indexOf(change.isV1() ? Type.CONF_CHANGE : Type.CONF_CHANGE_V2));
        }
        out.number(2, entry.term());
        out.number(3, entry.index());
        out.bytes(
                4,
                change == null ? entry.data() : FieldWriter.bytesOf(data -> ChangeLayout.write(data, format, change)));
        out.bytes(contextField(format), entry.context());
    }

    static Entry read(final FieldReader in, final WireFormat format) throws IOException {
        Type type = Type.NORMAL;
        long term = 0;
        long index = 0;
        byte[] data = FieldReader.NO_BYTES;
        byte[] context = FieldReader.NO_BYTES;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> type = in.oneOf("type of entry", TYPES);
                case 2 -> term = in.number();
                case 3 -> index = in.number();
                case 4 -> data = in.bytes();
                default -> {
                    if (in.field() == contextField(format)) {
                        context = in.bytes();
                    }
                }
            }
        }
        final ConfChange change = switch (type) {
            case NORMAL -> null;
            case CONF_CHANGE -> ChangeLayout.readV1(new FieldReader(data), format);
            case CONF_CHANGE_V2 -> ChangeLayout.readV2(new FieldReader(data), format);
        };
        return new Entry(index, term, change == null ? data : FieldReader.NO_BYTES, context, change);
    }

    private static int contextField(final WireFormat format) {
        return format == WireFormat.ERAFTPB ? 6 : 100;
    }
}
