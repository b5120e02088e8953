package io.balsa.typed.codecs;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.List;

/** The settings of Jackson for {@link JacksonCodec}. They decide the bytes in logs and snapshots. */
final class JsonMapping {
    static final String OLDEST_JACKSON = "2.19";

    /**
     * Maximum depth of nested objects. Jackson needs more stack to read an object than to write it. So without a limit, a client could
     * write a deeply nested command that stops all nodes with a {@link StackOverflowError}. Reading an object of the maximum depth needs at
     * most a third of the usual stack size.
     */
    private static final int MOST_NESTED = 200;

    static final JsonMapper MAPPER = mapper();

    private JsonMapping() {}

    /**
     * Creates a factory with the same limits for reading and writing. By default, Jackson limits only reading. With that default, a node
     * could write a snapshot that no node can load.
     */
    private static JsonFactory factory() {
        return JsonFactory.builder()
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(MOST_NESTED)
                        .build())
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MOST_NESTED)
                        .maxNameLength(Integer.MAX_VALUE)
                        .maxNumberLength(Integer.MAX_VALUE)
                        .maxStringLength(Integer.MAX_VALUE)
                        .build())
                .build();
    }

    private static JsonMapper mapper() {
        final JsonMapper.Builder builder = JsonMapper.builder(factory())
                // This replaces all introspectors, so it must come before the modules add theirs.
                .annotationIntrospector(new SealedTypes())
                .findAndAddModules()
                .addModule(new SimpleModule("balsa").setSerializerModifier(new FixedOrder()))
                .addModule(new SimpleModule("balsa-initial")
                        .setSerializerModifier(new InitialValues())
                        .setDeserializerModifier(new InitialCollections()))
                .addModule(new KotlinClasses())
                .visibility(PropertyAccessor.GETTER, Visibility.NONE)
                .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                .visibility(PropertyAccessor.FIELD, Visibility.ANY)
                .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS));
        for (final Class<?> primitive : List.of(
                boolean.class, byte.class, short.class, char.class, int.class, long.class, float.class, double.class)) {
            builder.withConfigOverride(
                    primitive,
                    field -> field.setInclude(JsonInclude.Value.construct(Include.NON_DEFAULT, Include.ALWAYS)));
        }
        return builder.build();
    }
}
