package io.balsa.typed.codecs;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.util.List;

/**
 * Encodes objects as JSON, with Jackson. It accepts records and other classes with fields. Jackson's annotations work.
 *
 * <ul>
 *   <li>Equal objects give equal bytes. The elements of a {@code HashMap} or {@code HashSet} are sorted.
 *   <li>The codec uses fields and ignores getters. A field that is null, 0 or false is left out, unless a new object has another
 *       value there. So while a newly added field keeps such an initial value, old builds can read what new builds write.
 *   <li>A map or set keeps its order and its comparator if its field starts with that kind: {@code Set<String> names = new TreeSet<>()}.
 *       Elsewhere, as in a record or inside another collection, only the declared type counts. Declare {@code TreeMap}, {@code TreeSet} or
 *       {@code LinkedHashSet} there, and use no comparator.
 *   <li>JSON does not name the class of a value. So a {@code Long} that is declared as {@code Object} may be decoded as an {@code Integer}.
 *       The codec decodes a sample of the values up to 16 KiB that it encodes, and logs a warning if one has changed.
 *   <li>Decoding fails if the JSON has a field that the class does not have. To let old clients read the results of a newer service, annotate
 *       the class of the results with {@code @JsonIgnoreProperties(ignoreUnknown = true)}.
 *   <li>If the declared type of a value is a sealed interface, the JSON contains the simple name of the value's class. So do not rename
 *       these classes.
 *   <li>Objects may be nested up to 200 levels deep. Deeper nesting causes an error.
 *   <li>The codec uses all Jackson modules on the class path, such as {@code jackson-datatype-jsr310} for {@code java.time}.
 * </ul>
 *
 * <p>Threading: immutable.
 */
public final class JacksonCodec<T> implements Codec<T> {
    /**
     * Maximum depth of nested objects. Jackson needs more stack to read an object than to write it. So without a limit, a client could
     * write a deeply nested command that stops all nodes with a {@link StackOverflowError}. Reading an object of the maximum depth needs at
     * most a third of the usual stack size.
     */
    private static final int MOST_NESTED = 200;

    private static final JsonMapper MAPPER = mapper();

    private final JavaType type;
    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final SpotCheck check;

    private JacksonCodec(final JavaType type) {
        this.type = type;
        writer = MAPPER.writerFor(type);
        reader = MAPPER.readerFor(type);
        check = new SpotCheck(type.toCanonical());
    }

    /** Returns a codec for a class, or for all classes of a sealed interface. */
    public static <T> JacksonCodec<T> of(final Class<T> type) {
        return new JacksonCodec<>(MAPPER.constructType(type));
    }

    /** Returns a codec for a generic type: {@code JacksonCodec.of(new TypeReference<TreeMap<String, Long>>() {})}. */
    public static <T> JacksonCodec<T> of(final TypeReference<T> type) {
        return new JacksonCodec<>(MAPPER.constructType(type));
    }

    @Override
    public byte[] encode(final T value) {
        try {
            final byte[] bytes = writer.writeValueAsBytes(value);
            check.onEncoded(this, value, bytes);
            return bytes;
        } catch (final JsonProcessingException e) {
            throw new IllegalArgumentException("the object cannot be written as JSON: type=" + type.toCanonical(), e);
        }
    }

    @Override
    public T decode(final byte[] bytes) {
        try {
            return reader.readValue(bytes);
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "bytes are not JSON of this type: type=" + type.toCanonical() + ", length=" + bytes.length, e);
        }
    }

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
                .findAndAddModules()
                .addModule(new SimpleModule("balsa").setSerializerModifier(new FixedOrder()))
                .addModule(new SimpleModule("balsa-initial")
                        .setSerializerModifier(new InitialValues())
                        .setDeserializerModifier(new InitialCollections()))
                .annotationIntrospector(new SealedTypes())
                .visibility(PropertyAccessor.GETTER, Visibility.NONE)
                .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                .visibility(PropertyAccessor.FIELD, Visibility.ANY)
                .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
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
