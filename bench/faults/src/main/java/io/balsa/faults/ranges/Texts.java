package io.balsa.faults.ranges;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/** Keys and values as text. A missing value is an empty text, or 0. */
final class Texts {
    private Texts() {}

    static byte[] bytes(final Object text) {
        return text.toString().getBytes(UTF_8);
    }

    static String text(final byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, UTF_8);
    }

    static long number(final byte @Nullable [] bytes) {
        return bytes == null ? 0 : Long.parseLong(text(bytes));
    }
}
