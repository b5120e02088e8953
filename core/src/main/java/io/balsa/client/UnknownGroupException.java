package io.balsa.client;

/** Every host has answered that it has no replica of the group. The group was never created, or it was removed. */
public final class UnknownGroupException extends ClientException {
    /** Creates an exception whose message names the group and the hosts. */
    public UnknownGroupException(final String message) {
        super(message);
    }
}
