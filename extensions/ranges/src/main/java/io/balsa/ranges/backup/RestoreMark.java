package io.balsa.ranges.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.client.ClientException;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Restore;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An entry that is in the store from the first write of a restore until its last one. The register refuses other clients meanwhile. It
 * does not know of a restore by an earlier release, so a client also looks for this entry before its first call. Threading: any thread.
 */
public final class RestoreMark {
    private static final String KEY = "\0balsa.restore";
    private static final String VALUE_PREFIX = "\0unfinished restore of the backup ";

    private final StoreClient client;
    private volatile boolean isAbsent;
    private @Nullable CompletableFuture<Void> look;

    public RestoreMark(final StoreClient client) {
        this.client = client;
    }

    static byte[] key() {
        return KEY.getBytes(ISO_8859_1);
    }

    static byte[] of(final long backupId) {
        return (VALUE_PREFIX + HexFormat.of().toHexDigits(backupId)).getBytes(ISO_8859_1);
    }

    static void checkAbsent(final byte @Nullable [] value) {
        if (value != null && new String(value, ISO_8859_1).startsWith(VALUE_PREFIX)) {
            throw new ClientException(Restore.UNFINISHED);
        }
    }

    /** Returns whether this client has seen the store without the mark. */
    public boolean isAbsent() {
        return isAbsent;
    }

    /** Fails if the store has the mark. Concurrent calls share one read. If that fails, the calls that have come later read again. */
    public synchronized CompletableFuture<Void> look() {
        final CompletableFuture<Void> earlier = look;
        return earlier == null || earlier.isDone() ? sharedLook() : earlier.exceptionallyCompose(error -> sharedLook());
    }

    private synchronized CompletableFuture<Void> sharedLook() {
        if (look == null || look.isCompletedExceptionally()) {
            look = client.getAsync(key()).thenAccept(value -> {
                checkAbsent(value);
                isAbsent = true;
            });
        }
        return look;
    }

    /** Makes the next call look again, because this client has run a restore, which may have failed. */
    public synchronized void forget() {
        isAbsent = false;
        look = null;
    }
}
