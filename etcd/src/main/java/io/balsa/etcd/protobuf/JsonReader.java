package io.balsa.etcd.protobuf;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages in the JSON format. Names may be in snake case or camel case, integers may be numbers or strings, and bytes are in any
 * variant of Base64. Fields that the record does not have are skipped.
 *
 * <p>Threading: any thread.
 */
public final class JsonReader {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonReader() {}

    /**
     * Reads a message. An empty text is an empty message.
     *
     * @param text the JSON text, in UTF-8
     * @throws InvalidMessageException if the text is not a message of this type
     */
    public static <T extends Record> T read(final MessageType<T> type, final byte[] text) {
        try (JsonParser json = FACTORY.createParser(text)) {
            final JsonToken first = json.nextToken();
            if (first == null) {
                return type.create(type.defaults());
            }
            final T message = readMessage(json, type);
            if (json.nextToken() != null) {
                throw new InvalidMessageException("unexpected text after the JSON message: type=" + type.name());
            }
            return message;
        } catch (final IOException e) {
            throw new InvalidMessageException("not JSON: cause=" + e.getMessage(), e);
        }
    }

    private static <T extends Record> T readMessage(final JsonParser json, final MessageType<T> type)
            throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw new InvalidMessageException("not an object: type=" + type.name() + ", found=" + json.getText());
        }
        final @Nullable Object[] values = type.defaults();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            final int position = type.position(json.currentName());
            if (json.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            if (position < 0) {
                json.skipChildren();
            } else {
                final MessageField field = type.fields[position];
                values[position] = field.isRepeated ? readList(json, field) : readValue(json, field);
            }
        }
        return type.create(values);
    }

    private static List<Object> readList(final JsonParser json, final MessageField field) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw bad(json, field);
        }
        final List<Object> list = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            list.add(readValue(json, field));
        }
        return list;
    }

    private static Object readValue(final JsonParser json, final MessageField field) throws IOException {
        return switch (field.kind) {
            case LONG -> readLong(json, field);
            case INT -> (int) readLong(json, field);
            case BOOLEAN -> {
                if (!json.currentToken().isBoolean()) {
                    throw bad(json, field);
                }
                yield json.getBooleanValue();
            }
            case ENUM -> readConstant(json, field);
            case STRING -> readString(json, field);
            case BYTES -> readBytes(readString(json, field), field);
            case MESSAGE -> readMessage(json, MessageType.of(field.type.asSubclass(Record.class)));
        };
    }

    private static long readLong(final JsonParser json, final MessageField field) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_NUMBER_INT && json.currentToken() != JsonToken.VALUE_STRING) {
            throw bad(json, field);
        }
        final String text = json.getText();
        try {
            return field.isUnsigned ? Long.parseUnsignedLong(text) : Long.parseLong(text);
        } catch (final NumberFormatException e) {
            throw bad(json, field);
        }
    }

    private static Object readConstant(final JsonParser json, final MessageField field) throws IOException {
        final boolean isNumber = json.currentToken() == JsonToken.VALUE_NUMBER_INT;
        for (final Object constant : field.constants) {
            if (isNumber
                    ? ((Enum<?>) constant).ordinal() == json.getLongValue()
                    : ((Enum<?>) constant).name().equals(json.getText())) {
                return constant;
            }
        }
        throw bad(json, field);
    }

    private static String readString(final JsonParser json, final MessageField field) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw bad(json, field);
        }
        return json.getText();
    }

    private static byte[] readBytes(final String text, final MessageField field) {
        final boolean isForUrls = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
        try {
            return (isForUrls ? Base64Variants.MODIFIED_FOR_URL : Base64Variants.MIME_NO_LINEFEEDS)
                    .withPaddingAllowed()
                    .decode(text);
        } catch (final IllegalArgumentException e) {
            throw new InvalidMessageException("not Base64: field=" + field.name + ", cause=" + e.getMessage(), e);
        }
    }

    private static InvalidMessageException bad(final JsonParser json, final MessageField field) throws IOException {
        return new InvalidMessageException("bad value: field=" + field.name + ", found=" + json.getText());
    }
}
