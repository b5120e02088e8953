package io.balsa.peers.etcd;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One call of etcd's API. An operation is one call, or several in a row.
 *
 * @param method service and method, such as {@code KV/Put}
 * @param isWatched whether an operation that ends with this call must also wait for its watch event
 */
record StoreCall(String method, MessageLite request, boolean isWatched, Reader reader) {
    static final Reader IGNORED = answer -> null;

    /** Reads the answer to a call. */
    @FunctionalInterface
    interface Reader {
        /**
         * Returns the next call of the operation, or null after the last.
         *
         * @throws IOException if the answer is wrong
         */
        @Nullable
        StoreCall read(ByteBuffer answer) throws IOException;
    }
}
