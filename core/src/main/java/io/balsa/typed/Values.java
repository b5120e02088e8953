package io.balsa.typed;

import java.util.Objects;

/** Checks what the built-in codecs encode. */
final class Values {
    private Values() {}

    static <T> T present(final T value) {
        return Objects.requireNonNull(
                value,
                "this codec cannot encode null; for a missing result, return an empty value or reject the request");
    }
}
