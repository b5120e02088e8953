package io.balsa.ranges;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;

/** Keys and values as text. */
public final class Texts {
    private Texts() {}

    public static byte[] bytes(final Object text) {
        return text.toString().getBytes(UTF_8);
    }

    public static String text(final byte[] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    public static long number(final byte[] bytes) {
        return bytes == null ? 0 : Long.parseLong(text(bytes));
    }

    public static List<String> texts(final List<Map.Entry<byte[], byte[]>> entries) {
        return entries.stream()
                .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                .toList();
    }
}
