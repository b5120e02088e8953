package io.balsa.kv;

/** Thrown when the store rejects a request, or when its response cannot be used. A rejected request has changed nothing. */
public final class KvException extends RuntimeException {
    private final KvStatus status;
    private final long revision;

    KvException(final KvStatus status, final String message) {
        this(status, 0, message);
    }

    /** @hidden only the store uses it */
    public KvException(final KvStatus status, final long revision, final String message) {
        super(message);
        this.status = status;
        this.revision = revision;
    }

    /** Returns the reason. */
    public KvStatus status() {
        return status;
    }

    /**
     * Returns the revision that the store reported with the error; 0 if it reported none. With {@link KvStatus#COMPACTED}, this is
     * the oldest revision that the request could have used. With any other status, it is the newest revision.
     */
    public long revision() {
        return revision;
    }
}
