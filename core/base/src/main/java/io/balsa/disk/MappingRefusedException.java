package io.balsa.disk;

import java.io.IOException;

/** The file system has refused to map a file into memory. Some user-space and network file systems do not support mappings. */
final class MappingRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    MappingRefusedException(final IOException cause) {
        super(cause.getMessage(), cause);
    }
}
