package io.balsa.etcd.protobuf;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes a record class as a message type. Components are {@code long}, {@code int} (unsigned), {@code boolean}, {@code String},
 * {@code byte[]}, enums, other records, or lists of these. Components that are records may be null. All other components must not be null.
 *
 * <p>Threading: immutable.
 *
 * @param <T> the record
 */
public final class MessageType<T extends Record> {
    private static final ClassValue<MessageType<?>> TYPES = new ClassValue<>() {
        @Override
        protected MessageType<?> computeValue(final Class<?> type) {
            return new MessageType<>(type.asSubclass(Record.class));
        }
    };

    final MessageField[] fields;
    private final Class<T> recordClass;
    private final MethodHandle constructor;
    private final @Nullable Object[] defaults;
    /** Maps the number of a field to its position. An array is enough, because the numbers are small. */
    private final int[] positions;

    private final Map<String, Integer> positionsByName = new HashMap<>();

    private MessageType(final Class<T> recordClass) {
        this.recordClass = recordClass;
        final RecordComponent[] components = recordClass.getRecordComponents();
        fields = new MessageField[components.length];
        defaults = new Object[components.length];
        final Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = new MessageField(components[i], i + 1);
            defaults[i] = fields[i].defaultValue;
            types[i] = components[i].getType();
            positionsByName.put(fields[i].camelName, i);
            positionsByName.put(fields[i].name, i);
        }
        positions = new int
                [Arrays.stream(fields).mapToInt(field -> field.number).max().orElse(0) + 1];
        Arrays.fill(positions, -1);
        for (int i = 0; i < fields.length; i++) {
            positions[fields[i].number] = i;
        }
        constructor = constructor(recordClass, types);
    }

    /** Returns the type of a record class. */
    @SuppressWarnings("unchecked") // the type was created from the same class
    public static <T extends Record> MessageType<T> of(final Class<T> recordClass) {
        return (MessageType<T>) TYPES.get(recordClass);
    }

    private static MethodHandle constructor(final Class<? extends Record> recordClass, final Class<?>[] types) {
        try {
            final Constructor<? extends Record> constructor = recordClass.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return MethodHandles.lookup()
                    .unreflectConstructor(constructor)
                    .asSpreader(Object[].class, types.length)
                    .asType(MethodType.methodType(Object.class, Object[].class));
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("no access to the record: name=" + recordClass.getName(), e);
        }
    }

    /** Returns the name of the message. */
    String name() {
        return recordClass.getSimpleName();
    }

    /** Returns the values of an empty message, in the order of the fields. */
    @Nullable
    Object[] defaults() {
        return defaults.clone();
    }

    /** Returns the position of a field, or -1 if the message has no field with this number. */
    int position(final int number) {
        return number < positions.length ? positions[number] : -1;
    }

    /** Returns the position of a field, or -1 if the message has no field with this name. */
    int position(final String name) {
        return positionsByName.getOrDefault(name, -1);
    }

    /** Returns the values of a message, in the order of the fields. */
    @Nullable
    Object[] values(final Record message) {
        final @Nullable Object[] values = defaults();
        for (int i = 0; i < fields.length; i++) {
            values[i] = fields[i].get(message);
        }
        return values;
    }

    /** Sets the value of a field. A field of the {@code oneof} resets its alternatives. */
    void set(final @Nullable Object[] values, final int position, final Object value) {
        if (fields[position].isOneOf) {
            for (int i = 0; i < fields.length; i++) {
                if (fields[i].isOneOf) {
                    values[i] = defaults[i];
                }
            }
        }
        values[position] = value;
    }

    /** Creates a message from the values of its fields. */
    T create(final @Nullable Object[] values) {
        try {
            return recordClass.cast((Object) constructor.invokeExact(values));
        } catch (final RuntimeException | Error e) {
            throw e;
        } catch (final Throwable e) {
            throw new IllegalStateException("a message cannot be created: type=" + name(), e);
        }
    }
}
