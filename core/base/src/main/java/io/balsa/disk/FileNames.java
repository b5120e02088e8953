package io.balsa.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The operations of a {@link Disk} whose rules depend on the {@link Platform}. */
interface FileNames {
    /** Returns false for a symbolic link. */
    boolean isDirectory(Path path);

    List<Path> list(Path directory) throws IOException;

    void delete(Path path) throws IOException;

    void rename(Path from, Path to) throws IOException;
}
