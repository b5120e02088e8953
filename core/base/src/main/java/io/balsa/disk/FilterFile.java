package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A file that forwards all calls to another file. Subclasses override the methods that should behave differently. Only {@link #word} is not
 * forwarded: it calls this filter's own {@link #write} method.
 *
 * <p>Threading, ownership and errors: same as for the wrapped file.
 */
public class FilterFile implements DiskFile {
    private final DiskFile file;

    /** Creates a filter for an open file. Closing the filter also closes the file. */
    protected FilterFile(final DiskFile file) {
        this.file = file;
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void read(final long position, final ByteBuffer destination) throws IOException {
        file.read(position, destination);
    }

    @Override
    public void write(final long position, final ByteBuffer source) throws IOException {
        file.write(position, source);
    }

    @Override
    public void writeZeroes(final long position, final long length) throws IOException {
        file.writeZeroes(position, length);
    }

    @Override
    public void force() throws IOException {
        file.force();
    }

    @Override
    public DiskMapping map(final int length) throws IOException {
        return file.map(length);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
