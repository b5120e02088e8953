package io.balsa.ranges.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.ranges.RangeStore;
import java.util.Arrays;
import java.util.HexFormat;
import picocli.CommandLine.Option;

/** How keys and values are typed and printed. */
final class KeyText {
    @Option(names = "--hex", description = "All keys and values are hexadecimal, also in the output.")
    private boolean isHex;

    byte[] key(final String text) {
        return parse("key", text, RangeStore.MAX_KEY_BYTES);
    }

    byte[] value(final String text) {
        return parse("value", text, RangeStore.MAX_VALUE_BYTES);
    }

    private byte[] parse(final String name, final String text, final int maxBytes) {
        if (isHex && (text.length() % 2 != 0 || !text.chars().allMatch(HexFormat::isHexDigit))) {
            throw new IllegalArgumentException("not hexadecimal: " + name + "=" + text + "; write two digits per byte");
        }
        final byte[] bytes = isHex ? HexFormat.of().parseHex(text) : text.getBytes(UTF_8);
        if (bytes.length > maxBytes) {
            throw new IllegalArgumentException(
                    "the " + name + " is too long: length=" + bytes.length + ", max=" + maxBytes + "; shorten it");
        }
        return bytes;
    }

    byte[] shown(final byte[] bytes) {
        return isHex ? HexFormat.of().formatHex(bytes).getBytes(UTF_8) : bytes;
    }

    byte[] json(final byte[] key, final byte[] value) {
        final ObjectNode entry = JsonNodeFactory.instance.objectNode();
        put(entry, "key", key);
        put(entry, "value", value);
        return entry.toString().getBytes(UTF_8);
    }

    /** Bytes that are no UTF-8 go into a field whose name ends with {@code Hex}, so that none is lost. */
    void put(final ObjectNode object, final String name, final byte[] bytes) {
        final String text = new String(bytes, UTF_8);
        if (isHex || !Arrays.equals(text.getBytes(UTF_8), bytes)) {
            object.put(name + "Hex", HexFormat.of().formatHex(bytes));
        } else {
            object.put(name, text);
        }
    }
}
