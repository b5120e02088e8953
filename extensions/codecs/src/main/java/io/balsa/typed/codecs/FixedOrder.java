package io.balsa.typed.codecs;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes Jackson sort unordered maps and sets by the text of their keys and elements. Without sorting, the order could depend on what the
 * collection contained earlier, or differ between processes. The replicas would then write different bytes.
 */
final class FixedOrder extends BeanSerializerModifier {
    private static final Set<Class<?>> UNORDERED = Set.of(
            HashMap.class,
            UnorderedMap.class,
            HashSet.class,
            ConcurrentHashMap.class,
            ConcurrentHashMap.KeySetView.class,
            Map.of(1, 1, 2, 2).getClass(),
            Set.of(1, 2).getClass(),
            Set.of(1, 2, 3).getClass());

    private static final Comparator<Object> BY_TEXT = Comparator.comparing(String::valueOf);

    /**
     * A decoded {@code HashMap}. It iterates in the order of the JSON, like every decoded map. But it is sorted when it is encoded, like the
     * map of a replica that has loaded no snapshot.
     */
    static final class UnorderedMap extends LinkedHashMap<Object, Object> {}

    @Override
    public JsonSerializer<?> modifyMapSerializer(
            final SerializationConfig config,
            final MapType type,
            final BeanDescription description,
            final JsonSerializer<?> serializer) {
        return afterSorting(type, serializer);
    }

    @Override
    public JsonSerializer<?> modifyCollectionSerializer(
            final SerializationConfig config,
            final CollectionType type,
            final BeanDescription description,
            final JsonSerializer<?> serializer) {
        return afterSorting(type, serializer);
    }

    private static JsonSerializer<?> afterSorting(final JavaType type, final JsonSerializer<?> serializer) {
        final StdConverter<Object, Object> converter = new StdConverter<>() {
            @Override
            public Object convert(final Object value) {
                return of(value);
            }
        };
        return new StdDelegatingSerializer(converter, type, serializer);
    }

    /** Returns a map or collection in the order in which it is encoded. */
    static Object of(final Object value) {
        return UNORDERED.contains(value.getClass()) ? sorted(value) : value;
    }

    private static Object sorted(final Object value) {
        if (value instanceof Map<?, ?> map) {
            final Map<Object, Object> sorted = new LinkedHashMap<>();
            map.keySet().stream().sorted(BY_TEXT).forEach(key -> sorted.put(key, map.get(key)));
            return sorted;
        }
        return ((Collection<?>) value).stream().sorted(BY_TEXT).toList();
    }
}
