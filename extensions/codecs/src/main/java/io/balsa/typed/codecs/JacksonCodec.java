package io.balsa.typed.codecs;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.balsa.node.Library;
import io.balsa.typed.Codec;
import java.io.IOException;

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
 *   <li>Kotlin classes need {@code jackson-module-kotlin}. If a constructor has required parameters, and also default values or value
 *       classes, all its parameters are written. To leave out a new one whose default is null, annotate it with {@code @JsonInclude(NON_NULL)}.
 * </ul>
 *
 * <p>The codec needs Jackson 2, from 2.19 on. Otherwise, {@code of} throws an {@link IllegalStateException}.
 *
 * <p>Threading: immutable.
 */
public final class JacksonCodec<T> implements Codec<T> {
    private final JavaType type;
    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final SpotCheck check;

    private JacksonCodec(final JavaType type) {
        this.type = type;
        writer = JsonMapping.MAPPER.writerFor(type);
        reader = JsonMapping.MAPPER.readerFor(type);
        check = new SpotCheck(type.toCanonical());
    }

    /** Returns a codec for a class, or for all classes of a sealed interface. */
    public static <T> JacksonCodec<T> of(final Class<T> type) {
        return new JacksonCodec<>(mapper().constructType(type));
    }

    /** Returns a codec for a generic type: {@code JacksonCodec.of(new TypeReference<TreeMap<String, Long>>() {})}. */
    public static <T> JacksonCodec<T> of(final TypeReference<T> type) {
        return new JacksonCodec<>(mapper().constructType(type));
    }

    @Override
    public byte[] encode(final T value) {
        try {
            final byte[] bytes = writer.writeValueAsBytes(value);
            check.onEncoded(this, value, bytes);
            return bytes;
        } catch (final IOException e) {
            throw new IllegalArgumentException("the object cannot be written as JSON: type=" + type.toCanonical(), e);
        }
    }

    @Override
    public T decode(final byte[] bytes) {
        try (JsonParser json = reader.createParser(bytes)) {
            final T value = reader.readValue(json);
            // FAIL_ON_TRAILING_TOKENS would also fail the nested reads of a deserializer.
            if (json.nextToken() != null) {
                throw new IOException("more JSON follows the value: token=" + json.currentToken());
            }
            return value;
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "bytes are not JSON of this type: type=" + type.toCanonical() + ", length=" + bytes.length
                            + KotlinClasses.advice(e),
                    e);
        }
    }

    /** This class must load without Jackson 2, so that the checks can run. Spring Boot 4 brings only Jackson 3, in other packages. */
    private static JsonMapper mapper() {
        final Library databind = jackson("databind");
        if (!Library.hasClass(JacksonCodec.class.getClassLoader(), "com.fasterxml.jackson.databind.JavaType")) {
            throw databind.refusal("none (Jackson 3 does not replace it, and both can be used together)");
        }
        databind.check(PackageVersion.VERSION.toString());
        jackson("core").check(com.fasterxml.jackson.core.json.PackageVersion.VERSION.toString());
        return JsonMapping.MAPPER;
    }

    private static Library jackson(final String part) {
        return new Library("JacksonCodec", "com.fasterxml.jackson.core:jackson-" + part, JsonMapping.OLDEST_JACKSON);
    }
}
