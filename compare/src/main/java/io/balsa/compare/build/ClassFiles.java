package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The files on a class path. */
final class ClassFiles implements AutoCloseable {
    /** Length of each kind of constant in a class file, by its tag; see section 4.4 of the JVM specification. */
    private static final int[] CONSTANT_BYTES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    /** The first element of the class path that contains each file. */
    final Map<String, Path> homes = new TreeMap<>();

    private final URLClassLoader loader;

    ClassFiles(final List<BenchmarkModule> modules) throws IOException {
        final List<URL> urls = new ArrayList<>();
        for (final Path element : BuildStore.complete(modules.stream()
                .flatMap(module -> module.classPath().stream())
                .distinct()
                .toList())) {
            urls.add(element.toUri().toURL());
            BuildDigest.checksums(element).keySet().forEach(name -> homes.putIfAbsent(name, element));
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), null);
    }

    /** Returns the content of a file; empty if the file does not exist. */
    byte[] read(final String file) throws IOException {
        try (InputStream bytes = loader.getResourceAsStream(file)) {
            return bytes == null ? new byte[0] : bytes.readAllBytes();
        }
    }

    /** Returns the texts of a class file. They include the names of its annotations, and of the classes that it uses. */
    List<String> texts(final String file) throws IOException {
        return texts(read(file), file + ", in=" + homes.get(file));
    }

    static List<String> texts(final byte[] bytes, final String file) throws IOException {
        final List<String> texts = new ArrayList<>();
        final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        int left = in.skipBytes(Long.BYTES) == 0 ? 0 : in.readUnsignedShort() - 1;
        while (left > 0) {
            final int tag = in.readUnsignedByte();
            if (tag >= CONSTANT_BYTES.length) {
                throw new IOException("not a class: file=" + file);
            }
            if (tag == 1) {
                texts.add(in.readUTF());
            }
            left -= in.skipBytes(CONSTANT_BYTES[tag]) == Long.BYTES ? 2 : 1;
        }
        return texts;
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
