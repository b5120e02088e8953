package io.balsa.kv.protocol;

import io.balsa.client.CommandTooLargeException;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.ResponseLostException;
import io.balsa.kv.KvException;
import io.balsa.kv.KvStatus;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Recognizes the key-value store by the way it rejects two invalid queries. All releases reject them with the same bytes, and before they
 * check a login. The expected responses differ from each other and from the queries, so neither a constant answer nor an echo passes.
 */
public final class KvProbe {
    private KvProbe() {}

    /** @throws KvException if another service answers the queries */
    public static void check(final UnaryOperator<byte[]> queries) {
        final byte[] withoutKey = new byte[KvRequestLayout.HEADER_LENGTH];
        KvRequestLayout.putHeader(new UnsafeBuffer(withoutKey), 0, KvRequestLayout.GET, 0, 0, 0);
        expect(queries, withoutKey, KvStatus.MALFORMED);
        final byte[] withoutFormat = new byte[KvRequestLayout.HEADER_LENGTH];
        expect(queries, withoutFormat, KvStatus.UNSUPPORTED);
    }

    private static void expect(final UnaryOperator<byte[]> queries, final byte[] query, final KvStatus status) {
        final byte[] expected = new byte[KvResponseLayout.HEADER_LENGTH];
        KvResponseLayout.putHeader(new UnsafeBuffer(expected), status, 0, 0);
        try {
            final byte[] found = queries.apply(query);
            if (!Arrays.equals(found, expected)) {
                throw otherService("an unknown response of " + found.length + " bytes");
            }
        } catch (final RequestRejectedException | ResponseLostException | CommandTooLargeException e) {
            throw otherService("an error (" + e.getMessage() + ")");
        }
    }

    private static KvException otherService(final String found) {
        return new KvException(
                KvStatus.UNSUPPORTED,
                0,
                "the cluster does not run the key-value store, so nothing was written: a test query got " + found
                        + "; check the addresses");
    }
}
