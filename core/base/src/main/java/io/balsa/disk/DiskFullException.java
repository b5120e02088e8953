package io.balsa.disk;

import java.io.IOException;

/** The device is full, or the user's quota is used up. */
public final class DiskFullException extends IOException {
    /** Creates the exception when a check finds too little free space. No write has failed yet. */
    public DiskFullException(final String message) {
        super(message);
    }

    /**
     * Creates the exception.
     *
     * @param message text that names the file and the failed operation
     */
    public DiskFullException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
