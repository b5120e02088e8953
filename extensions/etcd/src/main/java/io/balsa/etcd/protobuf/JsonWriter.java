package io.balsa.etcd.protobuf;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Writes messages in the JSON format. Default values are omitted, 64-bit integers are strings, and bytes are in Base64.
 *
 * <p>Threading: any thread.
 */
public final class JsonWriter {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonWriter() {}

    /** Returns a message as one line of JSON, in UTF-8. */
    public static <T extends Record> byte[] write(final MessageType<T> type, final T message) {
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        write(type, message, text);
        return text.toByteArray();
    }

    /** Writes a message as one line of JSON, in UTF-8. Each {@link SpooledList} in it is empty afterwards. */
    public static <T extends Record> void write(final MessageType<T> type, final T message, final OutputStream text) {
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            write(json, type, message);
        } catch (final IOException e) {
            throw new UncheckedIOException("a message cannot be printed: type=" + type.name(), e);
        }
    }

    private static void write(final JsonGenerator json, final MessageType<?> type, final Record message)
            throws IOException {
        json.writeStartObject();
        for (final MessageField field : type.fields) {
            final Object value = field.get(message);
            if (value == null || (field.isRepeated ? ((List<?>) value).isEmpty() : field.isDefault(value))) {
                continue;
            }
            json.writeFieldName(field.name);
            if (field.isRepeated) {
                json.writeStartArray();
                for (final Object element : (List<?>) value) {
                    writeValue(json, field, element);
                }
                json.writeEndArray();
            } else {
                writeValue(json, field, value);
            }
        }
        json.writeEndObject();
    }

    private static void writeValue(final JsonGenerator json, final MessageField field, final Object value)
            throws IOException {
        switch (field.kind) {
            case LONG ->
                json.writeString(field.isUnsigned ? Long.toUnsignedString((Long) value) : Long.toString((Long) value));
            case INT -> json.writeNumber(Integer.toUnsignedLong((Integer) value));
            case BOOLEAN -> json.writeBoolean((Boolean) value);
            case ENUM -> json.writeString(((Enum<?>) value).name());
            case STRING -> json.writeString((String) value);
            case BYTES -> json.writeBinary((byte[]) value);
            case MESSAGE -> write(json, MessageType.of(field.type.asSubclass(Record.class)), (Record) value);
        }
    }
}
