package io.balsa.tools.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * The state from a file of another system.
 *
 * <p>Threading: one owner, which must close this object.
 */
public interface ImportedBackup extends AutoCloseable {
    /** Writes a backup in Balsa's format. */
    void write(Path to);

    /** Returns facts about the file. */
    ObjectNode json();

    /** Returns the same facts as one line of text. */
    default String description() {
        return json().properties().stream()
                .map(field -> field.getKey() + "=" + field.getValue().asText())
                .collect(Collectors.joining(", "));
    }

    @Override
    void close();
}
