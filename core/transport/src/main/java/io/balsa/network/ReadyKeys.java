package io.balsa.network;

import java.nio.channels.SelectionKey;
import java.util.function.Consumer;

/**
 * Passes ready selection keys to their owners. The attachment of each key is a {@code Consumer<SelectionKey>}. Programs that own the
 * selector of a transport or client gateway use this class.
 *
 * <p>Threading: the thread that selects. Allocates nothing.
 */
public final class ReadyKeys {
    private ReadyKeys() {}

    /** Calls the attachment of a ready key. */
    @SuppressWarnings("unchecked")
    public static void dispatch(final SelectionKey key) {
        ((Consumer<SelectionKey>) key.attachment()).accept(key);
    }
}
