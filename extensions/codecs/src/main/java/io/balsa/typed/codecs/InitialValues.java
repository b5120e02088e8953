package io.balsa.typed.codecs;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson leave out a field only if a new object has the same value there. Decoding does not set a missing field. So if a 0 were left
 * out for {@code int seats = 2}, it would be decoded as 2.
 *
 * <p>A parameter of a constructor needs no such care: it gets null, 0 or false if it is missing. But in Kotlin it gets its
 * default value, which can be any expression. A missing value class is rejected. So the parameters of such a constructor are always
 * written, unless their own annotation says otherwise.
 */
final class InitialValues extends BeanSerializerModifier {
    /** Stands for an initial value that cannot be found. No value equals it, so the field is always written. */
    private static final Object UNKNOWN = new Object();

    @Override
    public List<BeanPropertyWriter> changeProperties(
            final SerializationConfig config,
            final BeanDescription description,
            final List<BeanPropertyWriter> fields) {
        final boolean hasBuilder = description.findPOJOBuilder() != null;
        final boolean needsAll = KotlinClasses.needsAllParameters(description.getBeanClass());
        if (description.isRecordType() && !hasBuilder && !needsAll) {
            return fields;
        }
        final Set<String> parameters = description.findProperties().stream()
                .filter(property -> property.hasConstructorParameter() && !hasBuilder)
                .map(BeanPropertyDefinition::getName)
                .collect(Collectors.toSet());
        final Object blank = parameters.isEmpty() && !hasBuilder ? tryCreate(description) : null;
        // InitialCollections needs the object before it reads a collection. Jackson creates the object as soon as it
        // has all parameters.
        final boolean needsParameters = fields.stream()
                .anyMatch(field -> field.getType().isContainerType() && !parameters.contains(field.getName()));
        // A subclass of the writer, such as the one for @JsonUnwrapped, writes no field of its own.
        fields.replaceAll(field -> field.getClass() != BeanPropertyWriter.class
                        || (parameters.contains(field.getName())
                                && !needsParameters
                                && (!needsAll || field.getAnnotation(JsonInclude.class) != null))
                ? field
                : new FieldWriter(field, field.getFullName(), initialValue(config, field, blank)));
        return fields;
    }

    private static @Nullable Object tryCreate(final BeanDescription description) {
        try {
            return description.instantiateBean(true);
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    private static @Nullable Object initialValue(
            final SerializationConfig config, final BeanPropertyWriter field, final @Nullable Object blank) {
        try {
            field.fixAccess(config);
            return blank == null ? UNKNOWN : field.get(blank);
        } catch (final Exception e) {
            // An annotated getter may fail on an object whose fields are not set.
            return UNKNOWN;
        }
    }

    /** Writes a field that Jackson has left out, unless the field has its initial value. */
    private static final class FieldWriter extends BeanPropertyWriter {
        private final transient @Nullable Object initial;

        FieldWriter(final BeanPropertyWriter field, final PropertyName name, final @Nullable Object initial) {
            super(field, name);
            this.initial = initial;
        }

        @Override
        protected BeanPropertyWriter _new(final PropertyName name) {
            return new FieldWriter(this, name, initial);
        }

        @Override
        public void serializeAsField(final Object owner, final JsonGenerator json, final SerializerProvider provider)
                throws Exception {
            super.serializeAsField(owner, json, provider);
            if (getName().equals(json.getOutputContext().getCurrentName())) {
                return;
            }
            final Object value = get(owner);
            if (Objects.deepEquals(value, initial)) {
                return;
            }
            json.writeFieldName(getName());
            if (value != null && hasSerializer()) {
                getSerializer().serialize(value, json, provider);
            } else {
                provider.defaultSerializeValue(value, json);
            }
        }
    }
}
