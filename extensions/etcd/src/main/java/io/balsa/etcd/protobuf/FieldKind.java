package io.balsa.etcd.protobuf;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The kinds of fields, which determine the encoding in the binary format and in JSON. */
enum FieldKind {
    /** A 64-bit integer. */
    LONG(0, 0L),
    /** An unsigned 32-bit integer. */
    INT(0, 0),
    BOOLEAN(0, false),
    /** A Java enum; each constant is encoded as its ordinal. */
    ENUM(0, null),
    STRING(BinaryWriter.LENGTH_PREFIXED, ""),
    BYTES(BinaryWriter.LENGTH_PREFIXED, new byte[0]),
    /** Another record. */
    MESSAGE(BinaryWriter.LENGTH_PREFIXED, null);

    private static final Map<Class<?>, FieldKind> KINDS =
            Map.of(long.class, LONG, int.class, INT, boolean.class, BOOLEAN, String.class, STRING, byte[].class, BYTES);

    /** How the binary format stores a value of this kind. */
    final int wireType;
    /** Value of a missing field; null if it depends on the type. */
    final @Nullable Object defaultValue;

    FieldKind(final int wireType, final @Nullable Object defaultValue) {
        this.wireType = wireType;
        this.defaultValue = defaultValue;
    }

    static FieldKind of(final Class<?> type) {
        if (type.isEnum()) {
            return ENUM;
        }
        if (type.isRecord()) {
            return MESSAGE;
        }
        final FieldKind kind = KINDS.get(type);
        if (kind == null) {
            throw new IllegalArgumentException("a field cannot have this type: type=" + type.getName());
        }
        return kind;
    }
}
