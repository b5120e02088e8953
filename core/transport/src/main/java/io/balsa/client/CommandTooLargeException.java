package io.balsa.client;

/** A command or query is larger than the cluster accepts. The message names the limit. Nothing was applied. */
public final class CommandTooLargeException extends ClientException {
    private final int length;
    private final int limit;

    /**
     * Creates an exception that names the length and the limit.
     *
     * @param length length of the command or query, in bytes
     * @param limit largest length that is accepted, in bytes
     */
    public CommandTooLargeException(final int length, final int limit) {
        super(text(length, limit));
        this.length = length;
        this.limit = limit;
    }

    static String text(final int length, final int limit) {
        return "command or query too large: length=" + length + ", limit=" + limit
                + "; send a smaller request, or raise max.command.bytes on every node";
    }

    /** Returns the length of the command or query in bytes. */
    public int length() {
        return length;
    }

    /** Returns the largest length that is accepted, in bytes. */
    public int limit() {
        return limit;
    }
}
