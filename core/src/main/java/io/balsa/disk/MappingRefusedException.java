package io.balsa.disk;

import java.io.IOException;

/** The file system does not map a file into memory. Some user-space and network file systems never do. */
final class MappingRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    MappingRefusedException(final IOException cause) {
        super(cause.getMessage(), cause);
    }
}
