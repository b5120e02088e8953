package io.balsa.client;

/**
 * No host that answers has a replica of the group. The group was never created, or it was removed, or all its hosts are among the silent ones
 * that the message names.
 */
public final class UnknownGroupException extends ClientException {
    /** Creates an exception whose message names the group and the hosts. */
    public UnknownGroupException(final String message) {
        super(message);
    }
}
