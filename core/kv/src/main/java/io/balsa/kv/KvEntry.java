package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.PrintableText;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A key, its value and its version.
 *
 * <p>Ownership: the caller owns the arrays.
 *
 * @param value the value; empty if only keys were requested
 * @param version identifies the last change; a later change has a higher version
 */
public record KvEntry(byte[] key, byte[] value, long version) {
    /** Returns the key decoded as UTF-8. */
    public String keyText() {
        return new String(key, UTF_8);
    }

    /** Returns the value decoded as UTF-8. */
    public String valueText() {
        return new String(value, UTF_8);
    }

    /** Returns the first bytes of key and value as quoted text, or as hexadecimal digits if they are not text. */
    @Override
    public String toString() {
        return PrintableText.bytes(new UnsafeBuffer(key), 0, key.length) + "="
                + PrintableText.bytes(new UnsafeBuffer(value), 0, value.length) + ", version=" + version;
    }
}
