package io.balsa.etcd.protobuf;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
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
    /** The factory remembers thousands of names for later parsers, so long names could fill the heap. */
    private static final int MAX_NAME_LENGTH = 256;

    private static final int MAX_QUOTED_LENGTH = 100;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(MAX_NAME_LENGTH)
                    .build())
            .build();

    private final JsonParser json;
    private final ReadLimits limits;

    private JsonReader(final JsonParser json, final ReadLimits limits) {
        this.json = json;
        this.limits = limits;
    }

    /**
     * Reads a message. An empty text is an empty message.
     *
     * @param text the JSON text, in UTF-8
     * @throws InvalidMessageException if the text is not a message of this type
     */
    public static <T extends Record> T read(final MessageType<T> type, final byte[] text) {
        return read(type, text, 1).get(0);
    }

    /** Reads at least one and at most {@code most} messages that follow each other; see {@link #read(MessageType, byte[])}. */
    public static <T extends Record> List<T> read(final MessageType<T> type, final byte[] text, final int most) {
        try (JsonParser json = FACTORY.createParser(text)) {
            final JsonReader reader = new JsonReader(json, new ReadLimits(text.length));
            final List<T> messages = new ArrayList<>(1);
            while (json.nextToken() != null) {
                if (messages.size() == most) {
                    throw new InvalidMessageException(
                            "unexpected text after the JSON message: type=" + type.name() + ", maxMessages=" + most);
                }
                messages.add(reader.readMessage(type));
            }
            return messages.isEmpty() ? List.of(type.create(type.defaults())) : messages;
        } catch (final IOException e) {
            throw new InvalidMessageException("not JSON: cause=" + e.getMessage(), e);
        }
    }

    private <T extends Record> T readMessage(final MessageType<T> type) throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw new InvalidMessageException("not an object: type=" + type.name() + ", found=" + found());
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
                type.set(values, position, field.isRepeated ? readList(field) : readValue(field));
            }
        }
        return type.create(values);
    }

    private List<Object> readList(final MessageField field) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw bad(field);
        }
        final List<Object> list = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            limits.countElement();
            list.add(readValue(field));
        }
        return list;
    }

    private Object readValue(final MessageField field) throws IOException {
        return switch (field.kind) {
            case LONG -> readLong(field);
            case INT -> (int) readLong(field);
            case BOOLEAN -> {
                if (!json.currentToken().isBoolean()) {
                    throw bad(field);
                }
                yield json.getBooleanValue();
            }
            case ENUM -> readConstant(field);
            case STRING -> readString(field);
            case BYTES -> readBytes(readString(field), field);
            case MESSAGE -> {
                limits.enterMessage();
                final Object message = readMessage(field.messageType());
                limits.leaveMessage();
                yield message;
            }
        };
    }

    private long readLong(final MessageField field) throws IOException {
        if (!json.currentToken().isNumeric() && json.currentToken() != JsonToken.VALUE_STRING) {
            throw bad(field);
        }
        // Languages with one type of numbers write 10.0.
        final String text = json.currentToken() == JsonToken.VALUE_NUMBER_FLOAT
                ? json.getText().replaceFirst("\\.0+$", "")
                : json.getText();
        try {
            return field.isUnsigned ? Long.parseUnsignedLong(text) : Long.parseLong(text);
        } catch (final NumberFormatException e) {
            throw bad(field);
        }
    }

    private Object readConstant(final MessageField field) throws IOException {
        final boolean isNumber = json.currentToken() == JsonToken.VALUE_NUMBER_INT;
        for (final Object constant : field.constants) {
            if (isNumber
                    ? ((Enum<?>) constant).ordinal() == json.getLongValue()
                    : ((Enum<?>) constant).name().equals(json.getText())) {
                return constant;
            }
        }
        throw bad(field);
    }

    private String readString(final MessageField field) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw bad(field);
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

    private InvalidMessageException bad(final MessageField field) throws IOException {
        return new InvalidMessageException("bad value: field=" + field.name + ", found=" + found());
    }

    private String found() throws IOException {
        final String text = json.getText();
        return text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text;
    }
}
