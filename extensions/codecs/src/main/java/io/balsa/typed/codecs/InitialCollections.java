package io.balsa.typed.codecs;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.deser.std.ContainerDeserializerBase;
import com.fasterxml.jackson.databind.deser.std.MapDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringCollectionDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson decode a map or a collection as the kind that its field has in a new object, with the same comparator. JSON does not name
 * the kind. By the declared type alone, {@code Map<K, V> prices = new TreeMap<>()} would no longer sort its keys after a snapshot.
 *
 * <p>The field may have held another kind when it was encoded. So the initial kind is used only if it keeps all elements in their order.
 */
final class InitialCollections extends BeanDeserializerModifier {
    /** The deserializers that can fill any map or collection. */
    private static final Set<Class<?>> GENERAL =
            Set.of(MapDeserializer.class, CollectionDeserializer.class, StringCollectionDeserializer.class);

    @Override
    public BeanDeserializerBuilder updateBuilder(
            final DeserializationConfig config,
            final BeanDescription description,
            final BeanDeserializerBuilder builder) {
        for (final BeanPropertyDefinition definition : description.findProperties()) {
            final SettableBeanProperty property = builder.findProperty(definition.getFullName());
            if (property != null
                    && property.getType().isContainerType()
                    && !property.hasValueTypeDeserializer()
                    && property.getMetadata().getMergeInfo() == null
                    && definition.hasField()
                    && !definition.hasConstructorParameter()
                    && definition.getField().getAnnotated().trySetAccessible()) {
                builder.addOrReplaceProperty(new FieldReader(property, definition.getField()), true);
            }
        }
        return builder;
    }

    /** Returns a copy of a map or collection whose kind decides the order, or else null. Other objects may share the original. */
    private static @Nullable Object copyOf(final @Nullable Object initial) {
        if (initial instanceof TreeMap<?, ?> map) {
            return map.clone();
        } else if (initial instanceof LinkedHashMap<?, ?> map) {
            return map.clone();
        } else if (initial instanceof EnumMap<?, ?> map) {
            return map.clone();
        } else if (initial instanceof ConcurrentSkipListMap<?, ?> map) {
            return map.clone();
        } else if (initial instanceof HashMap || initial instanceof ConcurrentHashMap) {
            return new FixedOrder.UnorderedMap();
        } else if (initial instanceof TreeSet<?> set) {
            return set.clone();
        } else if (initial instanceof HashSet<?> set) {
            return set.clone();
        } else if (initial instanceof EnumSet<?> set) {
            return set.clone();
        } else if (initial instanceof ConcurrentSkipListSet<?> set) {
            return set.clone();
        }
        return initial instanceof PriorityQueue<?> queue ? new PriorityQueue<>(queue) : null;
    }

    /** Fills a map or collection. Returns whether it would be encoded with the same elements in the same order. */
    private static boolean tryFill(final Object target, final Object content) {
        try {
            return Arrays.equals(elements(FixedOrder.of(fill(target, content))), elements(content));
        } catch (final RuntimeException e) {
            // This kind rejects an element, such as null.
            return false;
        }
    }

    @SuppressWarnings("unchecked")
    private static Object fill(final Object target, final Object content) {
        if (content instanceof Map<?, ?> entries) {
            ((Map<?, ?>) target).clear();
            entries.forEach(((Map<Object, Object>) target)::put);
        } else {
            ((Collection<?>) target).clear();
            ((Collection<Object>) target).addAll((Collection<?>) content);
        }
        return target;
    }

    /** Returns whether elements may refer to later objects. Jackson adds such elements later, so a copy would lack them. */
    private static boolean hasReferences(final @Nullable JsonDeserializer<?> elements) {
        return elements != null && elements.getObjectIdReader() != null;
    }

    private static Object[] elements(final Object container) {
        return (container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container).toArray();
    }

    /** Decodes one field of an object that still has its initial value there. */
    private static final class FieldReader extends SettableBeanProperty.Delegating {
        private final AnnotatedField field;

        FieldReader(final SettableBeanProperty property, final AnnotatedField field) {
            super(property);
            this.field = field;
        }

        @Override
        protected SettableBeanProperty withDelegate(final SettableBeanProperty property) {
            return new FieldReader(property, field);
        }

        @Override
        public void deserializeAndSet(final JsonParser json, final DeserializationContext context, final Object owner)
                throws IOException {
            final ValueInstantiator declared = declaredKind();
            final Object copy = copyOf(field.getValue(owner));
            if (declared == null
                    || copy == null
                    || !getType().getRawClass().isInstance(copy)
                    || !json.currentToken().isStructStart()) {
                delegate.deserializeAndSet(json, context, owner);
                return;
            }
            final Object content = getValueDeserializer()
                    .deserialize(json, context, copy instanceof Map ? new LinkedHashMap<>() : new ArrayList<>());
            set(owner, tryFill(copy, content) ? copy : fill(declared.createUsingDefault(context), content));
        }

        /** Returns the factory for the declared type, or null if Jackson decodes this field in a special way. */
        private @Nullable ValueInstantiator declaredKind() {
            return getValueDeserializer() instanceof ContainerDeserializerBase<?> reader
                            && GENERAL.contains(reader.getClass())
                            && !hasReferences(reader.getContentDeserializer())
                            && reader.getValueInstantiator().canCreateUsingDefault()
                    ? reader.getValueInstantiator()
                    : null;
        }
    }
}
