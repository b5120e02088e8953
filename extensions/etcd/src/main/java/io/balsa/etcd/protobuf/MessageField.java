package io.balsa.etcd.protobuf;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One field of a message. */
final class MessageField {
    final int number;
    final String name;
    /** The alternative name of the field in JSON. */
    final String camelName;

    final FieldKind kind;
    final boolean isRepeated;
    final boolean isUnsigned;
    final boolean isOneOf;
    /** Value to use if a received message does not contain this field. */
    final @Nullable Object defaultValue;
    /** Java type of the value. For a repeated field, the type of its elements. */
    final Class<?> type;

    /** All constants of the field's type, if it is an enum. */
    final Object[] constants;

    private final MethodHandle getter;

    /**
     * The type is looked up at its first use. The constructor cannot do this, because a message can contain messages of its own type. Two
     * threads may both set this field, which is harmless.
     */
    private @Nullable MessageType<?> messageType;

    /** @param position position of the component in its Java record, starting at 1; the default field number */
    MessageField(final RecordComponent component, final int position) {
        final Field field = component.getAnnotation(Field.class);
        number = field == null || field.number() == 0 ? position : field.number();
        name = field == null || field.name().isEmpty() ? snakeCase(component.getName()) : field.name();
        camelName = component.getName();
        isUnsigned = field != null && field.unsigned();
        isOneOf = field != null && field.oneOf();
        isRepeated = component.getType() == List.class;
        type = isRepeated
                ? (Class<?>) ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0]
                : component.getType();
        kind = FieldKind.of(type);
        constants = kind == FieldKind.ENUM ? type.getEnumConstants() : new Object[0];
        defaultValue = isRepeated ? List.of() : kind == FieldKind.ENUM ? constants[0] : kind.defaultValue;
        try {
            component.getAccessor().setAccessible(true);
            getter = MethodHandles.lookup()
                    .unreflect(component.getAccessor())
                    .asType(MethodType.methodType(Object.class, Record.class));
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException("cannot access a record component: name=" + component, e);
        }
    }

    private static String snakeCase(final String camelCase) {
        final StringBuilder name = new StringBuilder();
        for (int i = 0; i < camelCase.length(); i++) {
            final char letter = camelCase.charAt(i);
            if (Character.isUpperCase(letter)) {
                name.append('_');
            }
            name.append(Character.toLowerCase(letter));
        }
        return name.toString();
    }

    /** Returns the message type of the value, or of a list's elements. The field must contain messages. */
    MessageType<?> messageType() {
        MessageType<?> known = messageType;
        if (known == null) {
            known = MessageType.of(type.asSubclass(Record.class));
            messageType = known;
        }
        return known;
    }

    /** Returns the value of the field in a message. */
    @Nullable
    Object get(final Record message) {
        try {
            return (Object) getter.invokeExact(message);
        } catch (final Throwable e) {
            throw new IllegalStateException("cannot read a record component: name=" + name, e);
        }
    }

    /** Returns whether a value is the default. The binary format and JSON both omit default values. */
    @SuppressWarnings("ReferenceEquality")
    boolean isDefault(final Object value) {
        return switch (kind) {
            case LONG -> (Long) value == 0;
            case INT -> (Integer) value == 0;
            case BOOLEAN -> !(Boolean) value;
            case ENUM -> value == constants[0];
            case STRING -> ((String) value).isEmpty();
            case BYTES -> ((byte[]) value).length == 0;
            case MESSAGE -> false;
        };
    }
}
