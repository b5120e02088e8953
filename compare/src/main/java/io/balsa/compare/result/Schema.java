package io.balsa.compare.result;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;

/**
 * Describes the JSON format of a record type, and how to read old records.
 *
 * <p>A new field does not change the version. New code gives the field a default value when it reads an old record. Old code ignores
 * the field.
 *
 * @param type class of the record
 * @param name name for messages, as in {@code not a fork}
 * @param version version of the format; increases if a field changes its meaning or is removed. A record without a version has version 1
 * @param addedFields adds default values for fields that old records do not have
 */
public record Schema<T>(Class<T> type, String name, int version, Consumer<ObjectNode> addedFields) {
    /** Creates a schema whose fields have never changed. */
    public Schema(final Class<T> type, final String name, final int version) {
        this(type, name, version, fields -> {});
    }
}
